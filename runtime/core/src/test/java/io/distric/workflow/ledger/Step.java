package io.distric.workflow.ledger;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of a random workflow in all its versions. Only {@link RandomSteps} sets the fields. Those
 * that end with {@code Since} name the first version with a property.
 */
final class Step {

  static final int NEVER = Integer.MAX_VALUE;

  enum Kind {
    /** A task whose result stays the same for its key. */
    EFFECT,
    /** A task without an undo whose result changes with each request. */
    LOOKUP,
    /** A task that sends the signal of the wait before it. */
    PROBE,
    FINISH,
    /** A step with {@code detached}, and the workflow that only this step starts. */
    DETACHED,
    FOREACH,
    REPEAT,
    BLOCK,
    /** The outermost workflow, or a child workflow that no other step runs. */
    WORKFLOW
  }

  /** Unique among all workflows of a catalog. */
  final String id;

  final Kind kind;
  final List<Step> after = new ArrayList<>();
  final List<Step> steps = new ArrayList<>();
  final List<Step> onFailure = new ArrayList<>();

  /** The text, with expressions, that a task sends or a child workflow gets. */
  String values = "";

  /**
   * The lookup that gives a loop its list or ends it, the wait of a probe, or the task that decides
   * about a finish.
   */
  @Nullable Step source;

  boolean optional;
  boolean inOnFailure;
  boolean ownKey;
  boolean undoReadsResult;
  boolean endsWithSteps;
  boolean readsClock;

  /** Whether a workflow has {@code steps}, or another step is a part of such a workflow. */
  boolean ordered;

  /** In {@code steps}: the position in its list. Steps with the same one run in parallel. */
  int stage;

  /** Whether a {@code commit} stands just before its stage. */
  boolean afterCommit;

  /** Whether a workflow has a {@code finish}. */
  boolean mayFinish;

  /** The task in the block {@code on refusal} of this one, or null. */
  @Nullable Step fallback;

  /** The task in whose block {@code on refusal} this one stands, or null. */
  @Nullable Step refused;

  /** Whether its block {@code on refusal} ends with {@code fail} instead of {@code continue}. */
  boolean givesUp;

  /** The attempts of a task, or the elements that run at the same time. */
  int count = 1;

  /** The value of {@code keep_going} in each version; 0 for none. Empty for most steps. */
  List<Integer> keepGoing = List.of();

  int existsSince = 1;
  int undoSince = NEVER;
  int otherBodySince = NEVER;
  int otherUndoSince = NEVER;
  int compensatesSince = NEVER;
  int handledSince = NEVER;

  Step(String id, Kind kind) {
    this.id = id;
    this.kind = kind;
  }

  String undoId() {
    return "undo_" + id;
  }

  String failId() {
    return "declined_" + id;
  }

  /** Returns whether this step waits for another one, directly or through others. */
  boolean follows(Step other) {
    for (Step before : after) {
      if (before.equals(other) || before.follows(other)) {
        return true;
      }
    }
    return false;
  }
}
