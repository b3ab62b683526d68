package io.distric.api;

import io.distric.dsl.source.Suggestion;
import java.util.ArrayList;
import java.util.List;

/**
 * A selection of event types.
 *
 * @param words types such as {@code task.failed}, and groups of types such as {@code node.*}
 */
public record EventTypes(List<String> words) {

  private static final String ALL = "*";

  /** All types of events, without those that describe a stream. */
  public static final List<String> KNOWN =
      List.of(
          "cancel.delivered",
          "cancel.delivering",
          "cancel.refused",
          "cancel.unmatched",
          "catalog.changed",
          "catalog.rejected",
          "dead_letter.removed",
          "instance.cancelled",
          "instance.compensated",
          "instance.compensating",
          "instance.completed",
          "instance.failed",
          "instance.pending",
          "instance.started",
          "leader.changed",
          "message.accepted",
          "node.changed",
          "node.conflict",
          "node.failed",
          "node.incompatible",
          "node.joined",
          "node.left",
          "node.refuted",
          "node.resumed",
          "node.silent",
          "node.suspected",
          "partition.healed",
          "partition.suspected",
          "proposal.created",
          "rule.emitted",
          "signal.delivered",
          "signal.delivering",
          "signal.expired",
          "signal.kept",
          "signal.refused",
          "signal.unmatched",
          "signal.unused",
          "task.completed",
          "task.failed",
          "task.retrying",
          "task.started",
          "wait.timed_out");

  public EventTypes {
    words = List.copyOf(words);
  }

  /**
   * Reads words that commas separate.
   *
   * @throws IllegalArgumentException if a word selects no type; the message is for users
   */
  public static EventTypes parse(String text) {
    List<String> words = new ArrayList<>();
    for (String part : text.split(",", -1)) {
      String word = part.strip();
      if (KNOWN.stream().noneMatch(type -> matches(word, type))) {
        throw new IllegalArgumentException(
            "there is no event type '" + word + "'; " + Suggestion.hint(word, suggestions()));
      }
      words.add(word);
    }
    return new EventTypes(words);
  }

  /** Reads the text of {@link #toString}. Types that another release has added select nothing. */
  public static EventTypes stored(String text) {
    return new EventTypes(List.of(text.split(",", -1)));
  }

  /** Returns all types, and the groups of types. */
  private static List<String> suggestions() {
    List<String> all = new ArrayList<>(KNOWN);
    KNOWN.stream().map(type -> type.replaceFirst("\\..*", ".*")).distinct().forEach(all::add);
    return all;
  }

  /** Returns whether events of a type are selected. */
  public boolean includes(String type) {
    for (String word : words) {
      if (matches(word, type)) {
        return true;
      }
    }
    return false;
  }

  private static boolean matches(String word, String type) {
    return word.equals(type)
        || word.equals(ALL)
        || (word.endsWith(".*") && type.startsWith(word.substring(0, word.length() - 1)));
  }

  /** Returns the text that {@link #parse} and {@link #stored} read. */
  @Override
  public String toString() {
    return String.join(",", words);
  }
}
