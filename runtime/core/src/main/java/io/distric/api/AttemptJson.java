package io.distric.api;

import io.distric.codec.JsonText;
import io.distric.command.LogLines;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** Writes the past attempts of an instance, and the logs of attempts, as JSON. */
final class AttemptJson {

  private AttemptJson() {}

  /** Writes the fields {@code log} and {@code log_dropped}, unless the log is empty. */
  static void log(JsonText out, LogLines log) {
    if (log.isEmpty()) {
      return;
    }
    out.name("log").list();
    for (LogLines.Line line : log.lines()) {
      out.object().name("time").time(line.time());
      out.name("level").text(line.level().name().toLowerCase(Locale.ROOT));
      out.name("text").text(line.text()).endObject();
    }
    out.endList().name("log_dropped").number(log.dropped());
  }

  /** Writes the field {@code past_attempts} of an instance, if it has any. */
  static void past(JsonText out, InstanceRecord instance, AttemptLogs logs) {
    byte[] stored = instance.fields().bytes(TaggedFields.Field.PAST_ATTEMPTS);
    if (stored != null && logs.isEmpty()) {
      out.name("past_attempts").raw(stored);
    } else {
      past(out, instance, logs, step -> true);
    }
  }

  /** Writes the field {@code past_attempts} for some steps, if they have any. */
  static void past(
      JsonText out, InstanceRecord instance, AttemptLogs logs, Predicate<String> steps) {
    byte[] stored = instance.fields().bytes(TaggedFields.Field.PAST_ATTEMPTS);
    if (stored == null) {
      return;
    }
    List<SequencedMap<String, Value>> attempts =
        ((Value.Items) Json.trusted(stored))
            .elements().stream()
                .map(attempt -> ((Value.Fields) attempt).fields())
                .filter(attempt -> steps.test(step(attempt)))
                .toList();
    if (attempts.isEmpty()) {
      return;
    }
    out.name("past_attempts").list();
    for (Map<String, Value> attempt : attempts) {
      out.object();
      attempt.forEach((name, value) -> out.name(name).raw(Json.write(value)));
      log(out, logs.find(step(attempt), number(attempt)));
      out.endObject();
    }
    out.endList();
  }

  private static String step(Map<String, Value> attempt) {
    return attempt.get("task_definition_id") instanceof Value.Text(String step) ? step : "";
  }

  private static int number(Map<String, Value> attempt) {
    return attempt.get("attempt") instanceof Value.Num(BigDecimal number) ? number.intValue() : 0;
  }
}
