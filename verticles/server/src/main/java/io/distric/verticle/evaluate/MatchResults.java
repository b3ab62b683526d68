package io.distric.verticle.evaluate;

import io.distric.cause.ReleasedTexts;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.protocol.InboundMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies the results of the last match, which the next one overwrites. Confined to the evaluator's
 * context.
 */
final class MatchResults {

  private final Matches matches;

  /** The last result of {@link #ruleIds}. Many messages match the same rules, and share it. */
  private List<String> ruleIds = List.of();

  MatchResults(Matches matches) {
    this.matches = matches;
  }

  /**
   * Returns the message with the changes of the rules. Without changes, copies it out of the
   * request body, so that the whole body is not kept in memory.
   */
  byte[] payload(InboundMessage message) {
    if (matches.rewritten()) {
      return matches.payload();
    }
    int end = message.offset() + message.length();
    return message.offset() == 0 && end == message.bytes().length
        ? message.bytes()
        : Arrays.copyOfRange(message.bytes(), message.offset(), end);
  }

  FieldChanges changes(InboundMessage message) {
    if (!matches.rewritten()) {
      return FieldChanges.NONE;
    }
    Value sent = LazyJson.copyOf(message.bytes(), message.offset(), message.length());
    return FieldChanges.of((Value.Fields) sent, matches.edits());
  }

  /** Returns the violations without the values that rules have removed or overwritten. */
  List<Violation> storable(List<Violation> violations) {
    if (violations.isEmpty() || !matches.rewritten()) {
      return violations;
    }
    List<String> changed =
        matches.edits().stream()
            .map(edit -> edit.path().stream().map(Json::pointerTo).collect(Collectors.joining()))
            .toList();
    return violations.stream().map(it -> withoutValue(it, changed)).distinct().toList();
  }

  private static Violation withoutValue(Violation violation, List<String> changed) {
    for (String pointer : changed) {
      // The pointer to a part of the field can contain the keys of a map.
      if (violation.pointer().startsWith(pointer + "/")) {
        return new Violation(pointer, "has a part that does not fit the schema");
      }
    }
    return changed.contains(violation.pointer())
        ? new Violation(violation.pointer(), ReleasedTexts.withoutValue(violation.reason()))
        : violation;
  }

  /** Whether a message goes into the log of its partition because of the rules that matched. */
  static boolean hasEffect(Matches matches) {
    return matches.runs() > 0 || matches.emits() > 0 || signalsOrCancels(matches);
  }

  static boolean signalsOrCancels(Matches matches) {
    return !matches.signals().isEmpty() || !matches.cancels().isEmpty();
  }

  /** Returns the result of {@link Matches#reply} as text. */
  static @Nullable String text(byte @Nullable [] reply) {
    return reply == null ? null : new String(reply, StandardCharsets.UTF_8);
  }

  List<String> ruleIds() {
    if (!isCurrent(ruleIds)) {
      String[] rules = new String[matches.size()];
      Arrays.setAll(rules, matches::ruleId);
      ruleIds = List.of(rules);
    }
    return ruleIds;
  }

  private boolean isCurrent(List<String> rules) {
    int same = 0;
    while (same < Math.min(rules.size(), matches.size())
        && rules.get(same).equals(matches.ruleId(same))) {
      same++;
    }
    return same == rules.size() && same == matches.size();
  }

  List<Command.Emit> emits() {
    if (matches.emits() == 0) {
      return List.of();
    }
    List<Command.Emit> emits = new ArrayList<>(matches.emits());
    for (int i = 0; i < matches.emits(); i++) {
      Matches.Emit emit = matches.emit(i);
      emits.add(new Command.Emit(emit.ruleId(), emit.topic(), emit.data()));
    }
    return emits;
  }
}
