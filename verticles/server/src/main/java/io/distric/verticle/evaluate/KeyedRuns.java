package io.distric.verticle.evaluate;

import io.distric.command.Command.Run;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.message.StartKeys;
import io.distric.protocol.InboundMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds {@link StartKeys} to the runs of a message whose sender or source has chosen its id. */
final class KeyedRuns {

  private KeyedRuns() {}

  /**
   * Returns the runs with their keys. A restart gets none, because it must have new keys.
   *
   * @param body the message without its source, time and headers, which a repetition can change
   * @param changed the message after the changes of the rules; null if they have made none
   */
  static List<Run> of(
      List<Run> runs, String namespace, InboundMessage body, String id, byte @Nullable [] changed) {
    if (runs.isEmpty() || body.generatedId() || body.start().text(Field.RETRIED_BY) != null) {
      return runs;
    }
    StartKeys keys = keys(List.of(namespace, body.client(), id, part(body, id)), body, changed);
    List<Run> keyed = new ArrayList<>(runs.size());
    for (Run run : runs) {
      keyed.add(run.with(Field.START_KEY, keys.next(run.ruleId(), run.workflow())));
    }
    return keyed;
  }

  /** An id from an offset is unique only in its part: a topic that is created again repeats it. */
  private static String part(InboundMessage message, String id) {
    SourceOffset source = SourceOffset.of(message.start());
    return source != null && source.messageId().equals(id) ? source.part() : "";
  }

  private static StartKeys keys(
      List<String> origin, InboundMessage body, byte @Nullable [] changed) {
    if (changed == null) {
      return new StartKeys(origin, body.bytes(), body.offset(), body.length());
    }
    Value sent = LazyJson.copyOf(body.bytes(), body.offset(), body.length());
    byte[] content = Json.write(withoutAdded(LazyJson.trusted(changed), sent));
    return new StartKeys(origin, content, 0, content.length);
  }

  /**
   * Returns the stored values of the fields that were sent. Rules can add values that differ in a
   * repetition, such as the time. The sent values of removed or masked fields must not be hashed,
   * because a short value could be guessed from the key.
   */
  private static Value withoutAdded(Value stored, Value sent) {
    if (!(stored instanceof Value.Fields(var all)) || !(sent instanceof Value.Fields(var given))) {
      return stored;
    }
    LinkedHashMap<String, Value> kept = new LinkedHashMap<>();
    for (var field : all.entrySet()) {
      Value before = given.get(field.getKey());
      if (before != null) {
        kept.put(field.getKey(), withoutAdded(field.getValue(), before));
      }
    }
    return new Value.Fields(kept);
  }
}
