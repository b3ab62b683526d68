package io.distric.workflow.state.effects;

import java.util.List;

/**
 * The points of no return of one kind that a step is or contains. Immutable.
 *
 * @param step id of that step
 * @param name id of the innermost step that is such a point
 * @param first the lowest number of an element or round that has one, or {@link #WHOLE}
 * @param last the highest such number, or {@link #WHOLE}
 */
public record Point(String step, Kind kind, String name, int first, int last) {

  /** The number of a point that is the step itself, or whose element or round is unknown. */
  public static final int WHOLE = -1;

  /** The kinds of points. The ordinals are stored: only append constants. */
  public enum Kind {
    COMMIT,
    /** A loop with {@code keep_going} has failed. */
    FAILED_LOOP,
    /** A wait has taken a signal. */
    SIGNAL,
    /** A certain effect has no undo, and may not stay. */
    EFFECT,
    /** The same for a possible effect. */
    DOUBT,
    /** A nested instance has ended by {@code escalate}, and the outer one has not yet. */
    ESCALATION;

    /** Returns whether it keeps only the steps before it, and not those beside it. */
    public boolean isCommit() {
      return this == COMMIT || this == FAILED_LOOP || this == ESCALATION;
    }
  }

  /** Creates the point that a step is. */
  public Point(String step, Kind kind) {
    this(step, kind, step, WHOLE, WHOLE);
  }

  /** Returns the point of a nested instance as the outer one sees it. */
  public Point at(RunPlace place) {
    return new Point(place.step(), kind, name, place.number(), place.number());
  }

  Point renamed(String other) {
    return new Point(other, kind, name, first, last);
  }

  /** Adds this point to a list, which has one entry for each step and kind. */
  public void mergeInto(List<Point> points) {
    // The points of one step are usually added together.
    for (int i = points.size() - 1; i >= 0; i--) {
      Point old = points.get(i);
      if (old.kind == kind && old.step.equals(step)) {
        points.set(
            i, new Point(step, kind, name, Math.min(first, old.first), Math.max(last, old.last)));
        return;
      }
    }
    points.add(this);
  }

  /** Says why the point keeps effects, as a part of a sentence. */
  public String why() {
    return switch (kind) {
      case COMMIT -> "a commit was passed";
      case FAILED_LOOP -> "a loop with keep_going has failed";
      case SIGNAL -> "'" + name + "' has got its signal";
      case EFFECT -> "'" + name + "' has no undo, and has had its effect";
      case DOUBT -> "'" + name + "' has no undo, and may have had its effect";
      case ESCALATION -> "'" + name + "' has left the instance to an operator";
    };
  }
}
