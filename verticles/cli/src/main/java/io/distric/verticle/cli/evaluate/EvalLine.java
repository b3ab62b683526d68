package io.distric.verticle.cli.evaluate;

import io.distric.api.Problem;
import io.distric.catalog.runs.MatchedSignals;
import io.distric.codec.JsonText;
import io.distric.command.KeyText;
import io.distric.dsl.match.Matches;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats the output of {@code distric eval}, one message at a time. */
final class EvalLine {

  private final boolean plain;
  private final JsonText json = new JsonText(1 << 10);

  EvalLine(boolean plain) {
    this.plain = plain;
  }

  byte[] matched(long number, @Nullable String messageId, Matches matches, Value.Fields windows) {
    if (plain) {
      return bytes(plain(number, messageId, matches));
    }
    json.clear();
    json.object().name("line").number(number).name("message_id").text(messageId);
    json.name("matched").list();
    for (int i = 0; i < matches.size(); i++) {
      json.text(matches.ruleId(i));
    }
    json.endList();
    if (matches.shadows() > 0) {
      json.name("shadows").texts(shadows(matches));
    }
    byte[] reply = matches.reply();
    if (reply != null) {
      json.name("reply").raw(reply);
    }
    if (!matches.scores().isEmpty()) {
      json.name("scores").raw(Json.write(new Value.Fields(new LinkedHashMap<>(matches.scores()))));
    }
    if (!windows.fields().isEmpty()) {
      json.name("windows").raw(Json.write(windows));
    }
    if (!matches.uncounts().isEmpty()) {
      json.name("uncounts").texts(matches.uncounts());
    }
    edits(matches);
    json.name("runs").list();
    for (int i = 0; i < matches.runs(); i++) {
      Matches.Run run = matches.run(i);
      json.object().name("rule_id").text(run.ruleId()).name("workflow").text(run.workflow());
      json.name("input").raw(run.input()).endObject();
    }
    json.endList().name("emits").list();
    for (int i = 0; i < matches.emits(); i++) {
      Matches.Emit emit = matches.emit(i);
      json.object().name("rule_id").text(emit.ruleId()).name("topic").text(emit.topic());
      json.name("data").raw(emit.data()).endObject();
    }
    if (!matches.signals().isEmpty()) {
      json.endList().name("signals").list();
      List<Matches.Signal> signals = matches.signals();
      for (int i = 0; i < signals.size(); i++) {
        signal(signals.get(i));
        MatchedSignals.start(json, matches, i);
        json.endObject();
      }
    }
    if (!matches.cancels().isEmpty()) {
      json.endList().name("cancellations").list();
      matches.cancels().forEach(this::cancel);
    }
    return json.endList().endObject().toBytes();
  }

  private void signal(Matches.Signal signal) {
    json.object().name("rule_id").text(signal.ruleId()).name("workflow").text(signal.workflow());
    json.name("signal").text(signal.name()).name("key").text(KeyText.of(signal.key()));
    MatchedSignals.labels(json, signal.labels());
    json.name("payload").raw(signal.payload());
  }

  private void cancel(Matches.Cancel cancel) {
    json.object().name("rule_id").text(cancel.ruleId()).name("workflow").text(cancel.workflow());
    json.name("key").text(KeyText.of(cancel.key()));
    MatchedSignals.labels(json, cancel.labels());
    json.endObject();
  }

  byte[] refused(long number, Problem problem) {
    if (plain) {
      return bytes("%d  %s  %s".formatted(number, problem.code(), problem.detail()));
    }
    json.clear();
    json.object().name("line").number(number).name("error").object();
    json.name("code").text(problem.code()).name("title").text(problem.title());
    json.name("detail").text(problem.detail()).name("pointer").text(problem.pointer());
    return json.endObject().endObject().toBytes();
  }

  private static String plain(long number, @Nullable String messageId, Matches matches) {
    StringBuilder text = new StringBuilder().append(number).append("  ");
    text.append(messageId == null ? "-" : messageId).append(' ');
    for (int i = 0; i < matches.size(); i++) {
      text.append(' ').append(matches.ruleId(i));
    }
    shadows(matches).forEach(id -> text.append(' ').append(id).append("(shadow)"));
    byte[] reply = matches.reply();
    if (reply != null) {
      text.append("  ").append(new String(reply, StandardCharsets.UTF_8));
    }
    return text.toString();
  }

  /** Writes the fields that rules changed or removed. */
  private void edits(Matches matches) {
    Map<String, Value> last = new LinkedHashMap<>();
    for (Matches.Edit edit : matches.edits()) {
      String path = String.join(".", edit.path());
      // Replaces earlier changes of this field and of fields inside it.
      last.keySet().removeIf(other -> other.equals(path) || other.startsWith(path + "."));
      last.put(path, edit.value());
    }
    json.name("set").object();
    last.forEach(
        (path, value) -> {
          if (!(value instanceof Value.Missing)) {
            json.name(path).raw(Json.write(value));
          }
        });
    json.endObject().name("removed").list();
    last.forEach(
        (path, value) -> {
          if (value instanceof Value.Missing) {
            json.text(path);
          }
        });
    json.endList();
  }

  private static List<String> shadows(Matches matches) {
    return IntStream.range(0, matches.shadows()).mapToObj(matches::shadowId).toList();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
