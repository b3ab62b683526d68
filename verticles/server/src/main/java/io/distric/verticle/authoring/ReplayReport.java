package io.distric.verticle.authoring;

import io.distric.codec.JsonText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of a {@link Replay}.
 *
 * @param messages number of evaluated messages
 * @param unreadable number of other messages
 * @param changed number of messages whose decision differs
 * @param changes the same for each part of a decision
 * @param rules matches of each rule that matched at all, including shadow rules
 * @param notes limits of the result, one sentence each
 */
public record ReplayReport(
    long messages,
    long unreadable,
    long changed,
    Map<String, Long> changes,
    Map<String, Counts> rules,
    List<Example> examples,
    List<String> notes,
    Period period) {

  /**
   * How far back the replay has seen, in milliseconds since the epoch.
   *
   * @param first receipt of the first message; 0 without messages
   * @param last receipt of the last message
   * @param completeSince the node has all messages from this time on; 0 if it has deleted none, and
   *     -1 for the messages of a file
   */
  public record Period(long first, long last, long completeSince) {}

  /** The matches of a rule in the old and in the new catalog. */
  public record Counts(long before, long after) {}

  /**
   * A message whose decision differs in some parts.
   *
   * @param client its sender; empty if it is unknown
   */
  public record Example(
      String message,
      String client,
      long time,
      List<String> parts,
      Value.Fields before,
      Value.Fields after) {}

  /** Returns the report as a JSON object. */
  public JsonText json() {
    JsonText out = new JsonText(1 << 12).object();
    out.name("messages").number(messages).name("unreadable").number(unreadable);
    if (period.completeSince() >= 0) {
      out.name("first_at").timeOrNothing(period.first());
      out.name("last_at").timeOrNothing(period.last());
      out.name("complete_since").timeOrNothing(period.completeSince());
    }
    out.name("changed").number(changed).name("changes").object();
    changes.forEach((part, count) -> out.name(part).number(count));
    out.endObject().name("rules").object();
    rules.forEach(
        (id, counts) -> {
          out.name(id).object().name("before").number(counts.before());
          out.name("after").number(counts.after()).endObject();
        });
    out.endObject().name("examples").list();
    for (Example example : examples) {
      out.object().name("message").text(example.message()).name("time").time(example.time());
      if (!example.client().isEmpty()) {
        out.name("client").text(example.client());
      }
      out.name("changes").texts(example.parts());
      out.name("before").raw(Json.write(example.before()));
      out.name("after").raw(Json.write(example.after())).endObject();
    }
    return out.endList().name("notes").texts(notes).endObject();
  }

  /** Returns the report for people. */
  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add("%d of %d results change".formatted(changed, messages));
    changes.forEach(
        (part, count) -> {
          if (count > 0) {
            lines.add("  %s: %d".formatted(part, count));
          }
        });
    rules.forEach(
        (id, counts) -> {
          if (counts.before() != counts.after()) {
            lines.add("rule %s: %d -> %d matches".formatted(id, counts.before(), counts.after()));
          }
        });
    for (Example example : examples) {
      lines.add("%s at %s".formatted(example.message(), Instant.ofEpochMilli(example.time())));
      for (String part : example.parts()) {
        lines.add(
            "  %s: %s -> %s"
                .formatted(part, text(example.before(), part), text(example.after(), part)));
      }
    }
    if (period.completeSince() >= 0 && messages > 0) {
      lines.add(
          "note: the replayed messages are from %s to %s"
              .formatted(
                  Instant.ofEpochMilli(period.first()), Instant.ofEpochMilli(period.last())));
    }
    notes.forEach(note -> lines.add("note: " + note));
    return String.join("\n", lines);
  }

  private static String text(Value.Fields decision, String part) {
    Value value = decision.fields().get(part);
    return value == null ? "none" : Json.text(value);
  }
}
