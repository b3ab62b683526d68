package io.distric.verticle.repair;

import io.distric.api.InstanceRecord;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The effects of a dry run of which the real move, repair or retry warns too. */
public final class Losses {

  /** Leaves room for the other words within the length of a warning. */
  private static final int LIST_LENGTH_MAX = 250;

  /** The types of the steps that are or can contain a loop. */
  private static final Set<String> NESTING = Set.of("repeat", "foreach", "while", "workflow");

  private Losses() {}

  /** Finds effects. */
  @FunctionalInterface
  public interface DryRun {
    /** Returns the effects, or throws the refusal. */
    List<MoveEffect> effects() throws IOException;
  }

  /** Returns the effects of an operation that is about to be sent; none if it seems impossible. */
  public static List<MoveEffect> expected(DryRun dryRun) throws IOException {
    try {
      return dryRun.effects();
    } catch (RefusedException _) {
      // This node may lag behind. The leader decides whether the operation is possible.
      return List.of();
    }
  }

  /**
   * Returns whether a move or a retry can find anything to lose in an instance. This is much
   * cheaper than a dry run.
   */
  public static boolean arePossible(InstanceRecord instance, boolean retries) {
    return retries
        || instance.tasks().stream()
            .map(InstanceRecord.TaskRecord::type)
            .anyMatch(NESTING::contains);
  }

  /**
   * Returns the effects that add, drop or forget values of loops or signals, the doubts, the
   * repeats, and the prospects of a retry.
   */
  public static List<MoveEffect> among(List<MoveEffect> effects) {
    Set<Kind> kinds =
        EnumSet.of(
            Kind.CARRY,
            Kind.MISSING,
            Kind.FORGET,
            Kind.DOUBT,
            Kind.UNCOUNTED,
            Kind.REPEAT,
            Kind.REFUSAL,
            Kind.FUTILE);
    return effects.stream().filter(it -> kinds.contains(it.kind())).toList();
  }

  /** Returns one warning for each kind, since an answer has only room for a few. */
  public static List<String> warnings(List<MoveEffect> effects) {
    List<String> warnings = new ArrayList<>();
    List<String> futile =
        texts(effects, Kind.FUTILE, it -> "at '" + it.step() + "', " + it.detail());
    if (!futile.isEmpty()) {
      warnings.add(joined(futile, "; "));
    }
    warningOfRepeats(effects).ifPresent(warnings::add);
    List<String> refusals = texts(effects, Kind.REFUSAL, MoveEffect::step);
    if (!refusals.isEmpty()) {
      warnings.add(
          "if these tasks are refused, their 'on refusal' runs, although an earlier attempt may"
              + " have had its effect: "
              + joined(refusals, ", "));
    }
    List<String> doubts = texts(effects, Kind.DOUBT, MoveEffect::detail);
    if (!doubts.isEmpty()) {
      warnings.add(
          "the effects have no record, and you have accepted that " + joined(doubts, "; "));
    }
    List<String> missing = texts(effects, Kind.MISSING, MoveEffect::subject);
    if (!missing.isEmpty()) {
      warnings.add(
          "the next round misses these values of the last one, and ?? gives their fallbacks as in"
              + " the first round: "
              + joined(missing, ", "));
    }
    List<String> forgotten =
        texts(effects, Kind.FORGET, it -> "'" + it.step() + "' forgets " + it.detail());
    if (!forgotten.isEmpty()) {
      warnings.add(
          "in this retry, "
              + joined(forgotten, "; ")
              + ". Forgotten signals need new keys or ids if you send them again");
    }
    warningOfUncounted(effects).ifPresent(warnings::add);
    return warnings;
  }

  static Optional<String> warningOfRepeats(List<MoveEffect> effects) {
    List<String> places =
        texts(
            effects,
            Kind.REPEAT,
            it -> it.detail().isEmpty() ? it.step() : it.step() + " (" + it.detail() + ")");
    return places.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these effects were not undone, and their tasks can run again: "
                + joined(places, ", ")
                + ". Each happens twice if its idempotency key changes or is ignored");
  }

  static Optional<String> warningOfUncounted(List<MoveEffect> effects) {
    List<String> places =
        texts(effects, Kind.UNCOUNTED, it -> it.step().isEmpty() ? it.detail() : it.step());
    return places.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these effects stand, but the carried values of one loop do not include their rounds: "
                + joined(places, ", ")
                + ". An inner loop may have counted them, so check the state before you correct a"
                + " balance");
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
