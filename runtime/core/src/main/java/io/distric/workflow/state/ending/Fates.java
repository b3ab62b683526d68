package io.distric.workflow.state.ending;

import io.distric.api.StandingEffects;
import io.distric.api.ends.Trouble;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.Undo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the effects and troubles of an {@link EndVerdict}. Used once. */
final class Fates {

  static final String CONTESTED = "was refused, but an earlier attempt may have had its effect";

  private final List<StandingEffects.Listed> undos = new ArrayList<>();
  private final List<StandingEffects.Listed> stays = new ArrayList<>();
  private final List<Trouble> troubles = new ArrayList<>();
  private int undoCount;
  private boolean isBlocked;
  private @Nullable String point;

  /** Returns the number of all undos so far. */
  int undoCount() {
    return undoCount;
  }

  boolean hasTroubles() {
    return !troubles.isEmpty();
  }

  /** Returns whether there is a trouble that no repeated undo or {@code on failure} can end. */
  boolean isBlocked() {
    return isBlocked;
  }

  void undo(String prefix, Effect effect) {
    undoCount++;
    add(undos, listed(prefix, effect));
  }

  void stay(String prefix, Effect effect) {
    add(stays, listed(prefix, effect));
  }

  void prevented(String place, String why) {
    point = point == null ? why : point;
    trouble(Trouble.Kind.PREVENTED_UNDO, place, "is not undone, because " + why);
  }

  void remains(String place, boolean isInDoubt) {
    if (isInDoubt) {
      trouble(Trouble.Kind.DOUBT, place, "may have had its effect, and is not undone");
    } else {
      trouble(Trouble.Kind.EFFECT_REMAINS, place, "has had its effect, and is not undone");
    }
  }

  /** Adds a trouble. The predicate completes a sentence that begins with the place. */
  void trouble(Trouble.Kind kind, String place, String predicate) {
    isBlocked |= kind != Trouble.Kind.FAILED_UNDO && kind != Trouble.Kind.FAILED_HANDLER;
    add(troubles, new Trouble(kind, place, "'" + place + "' " + predicate));
  }

  /** Returns why the first undo is prevented, or else another reason. */
  String pointOr(String other) {
    return point == null ? other : point;
  }

  EndVerdict toVerdict(EffectRecord record, String why) {
    return new EndVerdict(record, undos, stays, troubles, why);
  }

  private static StandingEffects.Listed listed(String prefix, Effect effect) {
    Undo undo = effect.undo();
    return new StandingEffects.Listed(
        prefix + effect.step(),
        effect.request().key(),
        effect.request().isCertain(),
        undo == null ? "" : undo.step(),
        undo == null ? "" : undo.failure());
  }

  private static <T> void add(List<T> list, T entry) {
    if (list.size() < Trouble.LISTED_MAX) {
      list.add(entry);
    }
  }
}
