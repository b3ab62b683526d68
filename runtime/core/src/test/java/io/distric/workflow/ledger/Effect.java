package io.distric.workflow.ledger;

import java.util.HashSet;
import java.util.Set;

/** A line of the ledger: what has happened to the requests with one key. */
final class Effect {

  final int id;
  final Request request;
  final Place place;

  /** The effects before this one that stood, without a begun undo, when it was sent. */
  final Set<Effect> basis = new HashSet<>();

  /** For a task of {@code on failure}: the failure for which it was sent first. */
  String failure = "";

  /** Whether the provider has made it. */
  boolean made;

  /** The version in which the engine has first accepted its result. */
  int answeredIn = Step.NEVER;

  /** Whether the engine has left it to the operator, because it has no details of it. */
  boolean forgotten;

  /** Whether an undo was sent whose success the engine has not learned. */
  boolean undoOpen;

  /** Whether the provider or an operator has undone it. */
  boolean undone;

  /** Whether the undo did not name it, so that it may have meant an equal effect. */
  boolean undoneWithoutId;

  /** Whether an undo was sent for a task that this one may be behind. */
  boolean mayGetNewKey;

  /** Whether an operator has left it open if the effect stands. No rule applies then. */
  boolean doubtful;

  /** Whether its undo may have failed without a request, by {@code cancel --now}. */
  boolean abandoned;

  Effect(int id, Request request) {
    this.id = id;
    this.request = request;
    this.place = request.place();
  }

  boolean stands() {
    return made && !undone && !doubtful;
  }

  boolean isAnswered() {
    return answeredIn != Step.NEVER;
  }

  /** Returns whether the engine knows that the effect was undone. */
  boolean isKnownAsUndone() {
    return made && undone && !undoOpen && !doubtful;
  }

  @Override
  public String toString() {
    return "#" + id + " at " + place.text();
  }
}
