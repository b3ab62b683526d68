package io.distric.workflow.endings;

/** The requests of a task that have one idempotency key, and their undo. */
final class Effect {

  /** The key of an effect that an operator has made, and for which no request was sent. */
  static final String SUPPLIED = "supplied";

  /** Whether its request was first sent in the first version. */
  boolean predatesMove;

  /** The number of its last request among all that the partner has got. */
  int lastRequest;

  /** Whether a retry from a step has come after its last request. */
  boolean isOfEarlierRun;

  enum Undo {
    NONE,
    BEGUN,
    FAILED,
    DONE
  }

  final Place place;
  final String key;

  /** The truth, which only the partner knows. */
  boolean isBooked;

  boolean isRefunded;

  /** The engine has a result. */
  boolean isCertain;

  /** An attempt has ended without a clear answer. */
  boolean wasUnclear;

  /** The time until which such an attempt can still arrive. */
  long unclearUntil;

  /** The task was refused behind a doubt. */
  boolean isContested;

  /** An operator has then retried it, and thus said that the next answer counts. */
  boolean isAskedAgain;

  /** An earlier end or an operator has accepted its doubt. */
  boolean isAccepted;

  Undo undo = Undo.NONE;

  Effect(Place place, String key) {
    this.place = place;
    this.key = key;
  }

  /** Returns whether the engine has to assume the effect. */
  boolean stands() {
    return (isCertain || wasUnclear) && undo != Undo.DONE;
  }

  boolean isInDoubt() {
    return stands() && !isCertain;
  }

  /** Returns whether the partner has the effect. */
  boolean exists() {
    return isBooked && !isRefunded;
  }

  @Override
  public String toString() {
    return place.name;
  }
}
