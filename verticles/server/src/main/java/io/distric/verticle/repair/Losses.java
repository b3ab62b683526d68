package io.distric.verticle.repair;

import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes the effects of a dry run in refusals and warnings. */
public final class Losses {

  /** Leaves room for the other words within the length of a warning. */
  private static final int LIST_LENGTH_MAX = 250;

  /** The sentence for each kind that it names, with a place for the list of its effects. */
  private static final Map<Kind, String> TEXTS =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(Kind.REPEAT, "these effects can happen a second time: %s"),
              Map.entry(Kind.ABANDON, "nothing will undo or settle these effects: %s"),
              Map.entry(
                  Kind.REFUSAL,
                  "if these tasks are refused, their 'on refusal' runs, although an earlier attempt"
                      + " may have had its effect: %s"),
              Map.entry(Kind.DOUBT, "its effects have no record, so %s"),
              Map.entry(
                  Kind.OUTDATED,
                  "these detached instances stay, and do not get the changed input: %s"),
              Map.entry(
                  Kind.MISSING,
                  "the next round misses these values of the last one, and ?? gives their fallbacks"
                      + " as in the first round: %s"),
              Map.entry(Kind.RESET, "%s"),
              Map.entry(Kind.UNFIT, "%s"),
              Map.entry(Kind.FUTILE, "%s"),
              Map.entry(
                  Kind.FORGET,
                  "in this retry, %s. Forgotten signals need new keys or ids if you send them"
                      + " again"),
              Map.entry(
                  Kind.UNCOUNTED,
                  "these effects stand, but the carried values of one loop do not include their"
                      + " rounds: %s. An inner loop may have counted them, so check the state"
                      + " before you correct a balance"),
              Map.entry(Kind.KEY, "%s; rules that use the new key do not find it"),
              Map.entry(Kind.KEEP, "these detached instances stay as they are: %s"),
              Map.entry(
                  Kind.WITHHELD,
                  "without --resend-signals, the new instance gets no repetitions of these signals"
                      + " if their effects stand; their senders get check_effects: %s")));

  private Losses() {}

  /**
   * Returns the warnings for the answer to an action: one for each kind, since an answer has only
   * room for a few. It leaves out the effects that the sender has accepted.
   */
  public static List<String> warnings(List<MoveEffect> effects, Acceptance accepted) {
    return risks(
        Stream.concat(
                accepted.lacking(effects).stream(),
                effects.stream().filter(it -> !it.kind().needsAcceptance()))
            .toList());
  }

  /** Returns whether an effect is worth a count after the action has happened. */
  public static boolean isNamed(MoveEffect effect) {
    return TEXTS.containsKey(effect.kind());
  }

  /** Returns one sentence for each kind of effects that an operator must know of. */
  static List<String> risks(List<MoveEffect> effects) {
    List<String> sentences = new ArrayList<>();
    TEXTS.forEach(
        (kind, sentence) -> {
          List<String> names = texts(effects, kind, Losses::name);
          if (!names.isEmpty()) {
            sentences.add(sentence.replace("%s", joined(names, ", ")));
          }
        });
    return sentences;
  }

  /** Refusals reach clients that may not read data, so they name no idempotency key. */
  private static String name(MoveEffect effect) {
    String step = effect.step();
    String detail = effect.detail();
    return switch (effect.kind()) {
      case DOUBT, UNFIT -> detail;
      case MISSING -> effect.subject();
      case FUTILE -> "at '" + step + "', " + detail;
      case FORGET, RESET -> (step.isEmpty() ? "it" : "'" + step + "'") + " forgets " + detail;
      case KEY -> (step.isEmpty() ? "the instance" : "'" + step + "'") + " " + detail;
      case KEEP, OUTDATED -> step.isEmpty() ? detail : detail + " (" + step + ")";
      case WITHHELD -> "'" + detail + "'" + (step.isEmpty() ? "" : " (task " + step + ")");
      default -> step.isEmpty() ? detail : step + (isPossible(effect) ? " (possible)" : "");
    };
  }

  private static boolean isPossible(MoveEffect effect) {
    return effect.kind() == Kind.REPEAT
        ? !effect.detail().isEmpty()
        : Boolean.FALSE.equals(effect.certain());
  }

  private static List<String> texts(
      List<MoveEffect> effects, Kind kind, Function<MoveEffect, String> text) {
    return effects.stream().filter(it -> it.kind() == kind).map(text).distinct().toList();
  }

  /** Joins the first texts, and counts those for which a warning has no room. */
  static String joined(List<String> texts, String separator) {
    StringBuilder list = new StringBuilder(texts.getFirst());
    int named = 1;
    while (named < texts.size() && list.length() + texts.get(named).length() < LIST_LENGTH_MAX) {
      list.append(separator).append(texts.get(named++));
    }
    return list + (named == texts.size() ? "" : " and " + (texts.size() - named) + " more");
  }
}
