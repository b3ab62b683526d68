package io.distric.workflow.state.effects;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One request of a task in an {@link EffectRecord}, with its outcome and its undo. Immutable.
 *
 * @param step id of the task
 * @param since position in the record of the first attempt
 * @param order position in the record of the last start or end of an attempt
 * @param flags a sum of the constants of this class
 * @param values what its undo reads, as far as this could change
 * @param undo null if the task has none
 */
public record Effect(
    String step,
    Request request,
    int since,
    int order,
    int flags,
    KeptValues values,
    @Nullable Undo undo) {

  /** The task only reads or computes. */
  public static final int HARMLESS = 1;

  /** The task is a step of {@code on_failure}. */
  public static final int ON_FAILURE = 2;

  /** The same request would be another effect now, and so gets another key. */
  public static final int SUPERSEDED = 4;

  /** The steps have run again since, so their current results do not belong to this effect. */
  public static final int EARLIER_RUN = 8;

  /** A step has started a detached workflow. The key of the request is the id of its instance. */
  public static final int START = 16;

  /** A refusal behind a doubt has failed the instance. Nothing is undone until an operator acts. */
  public static final int CONTESTED = 32;

  /** An operator's retry sends a contested request again, and no attempt has settled it yet. */
  public static final int ASKED_AGAIN = 64;

  public static final int FLAGS_MAX = 127;

  private static final long OVERHEAD = 120;

  /** Creates the entry for counted effects with an undo, which lacks the values to run. */
  public static Effect ofMany(String path, String undo, int position) {
    Request request = new Request("", "", 0, Request.State.CERTAIN, false);
    return new Effect(path, request, position, position, 0, KeptValues.LOST, new Undo(undo));
  }

  /**
   * Creates the entry for a detached start.
   *
   * @param identity see {@link StartedWorkflows}
   */
  public static Effect ofStart(
      String step, String instance, long identity, int position, boolean onFailure) {
    Request request = new Request(instance, "", identity, Request.State.CERTAIN, false);
    int flags = START + (onFailure ? ON_FAILURE : 0);
    return new Effect(step, request, position, position, flags, KeptValues.NONE, null);
  }

  /** Returns whether it has one of some flags. */
  public boolean is(int flag) {
    return (flags & flag) != 0;
  }

  /** Returns whether the effect is certain or possible, and was not undone. */
  public boolean stands() {
    return request.mayHaveEffect() && !isUndone() && (undo != null || !is(HARMLESS));
  }

  public boolean isUndone() {
    return undo != null && undo.stage() == Undo.Stage.DONE;
  }

  /** Returns whether the effect stands, and has an undo that has not failed. */
  public boolean awaitsUndo() {
    return undo != null && undo.stage() == Undo.Stage.PENDING && stands();
  }

  public boolean hasFailedUndo() {
    return undo != null && undo.stage() == Undo.Stage.FAILED;
  }

  /** Returns the undo of an effect that has one. */
  public Undo requireUndo() {
    return Objects.requireNonNull(undo, "the effect has no undo");
  }

  public Effect with(Request sent, int position) {
    return new Effect(step, sent, since, position, flags, values, undo);
  }

  public Effect with(KeptValues kept) {
    return new Effect(step, request, since, order, flags, kept, undo);
  }

  public Effect withUndo(@Nullable Undo other) {
    return new Effect(step, request, since, order, flags, values, other);
  }

  public Effect undone() {
    return withUndo(requireUndo().done()).superseded();
  }

  public Effect superseded() {
    return new Effect(step, request, since, order, flags | SUPERSEDED, values, undo);
  }

  public Effect contested(boolean is) {
    int others = flags & ~(CONTESTED | ASKED_AGAIN);
    return new Effect(step, request, since, order, is ? others | CONTESTED : others, values, undo);
  }

  /** Lets the next attempt decide about a contested effect. */
  public Effect askedAgain() {
    return is(CONTESTED)
        ? new Effect(step, request, since, order, flags | ASKED_AGAIN, values, undo)
        : this;
  }

  /** Returns the effect after an attempt that the receiver has judged, or may have acted on. */
  public Effect afterAttempt() {
    return is(ASKED_AGAIN) ? contested(false) : this;
  }

  /** Returns whether the effect stands, and has no result. */
  public boolean isInDoubt() {
    return stands() && request.isInDoubt();
  }

  public boolean isContested() {
    return is(CONTESTED) && isInDoubt();
  }

  /** Returns whether a further refusal would not run the block {@code on refusal}. */
  public boolean keepsDoubt() {
    return is(CONTESTED) && !is(ASKED_AGAIN);
  }

  public Effect ofEarlierRun() {
    return new Effect(step, request, since, order, flags | EARLIER_RUN, values.unshared(), undo);
  }

  /** Returns the effect after the current run has sent its request again. */
  public Effect ofCurrentRun() {
    KeptValues known = values.without(part -> !part.hasCopy());
    return new Effect(step, request, since, order, flags & ~EARLIER_RUN, known, undo);
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return OVERHEAD
        + request.bytes()
        + values.bytes()
        + (undo == null ? 0 : OVERHEAD + undo.failure().length());
  }

  /** Returns a copy without {@link #HARMLESS}. */
  public Effect notHarmless() {
    return new Effect(step, request, since, order, flags & ~HARMLESS, values, undo);
  }
}
