package io.distric.workflow.state.ending;

import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Marks the undos of one instance in its record. An instance with an {@link UndoLimit} keeps its
 * steps, so that a retry can continue it. One without is undone whole. Used once.
 */
final class UndoMarks {

  private final Set<String> steps = new TreeSet<>();
  private final Set<String> continued = new TreeSet<>();

  /** Adds a step with an undo to run. */
  void add(String step, boolean isUndoneInPart) {
    (isUndoneInPart ? continued : steps).add(step);
  }

  boolean isEmpty() {
    return steps.isEmpty() && continued.isEmpty();
  }

  /** Returns a record that is undone whole. */
  static EffectRecord whole(EffectRecord record) {
    return record.withoutLimit().with(Undoing.REPEATED);
  }

  /** Returns a record with these marks, and with those of an earlier verdict. */
  EffectRecord limited(EffectRecord record, String why) {
    if (record.isUndoneWhole()) {
      return whole(record);
    }
    UndoLimit earlier = record.limit();
    if (earlier != null) {
      steps.addAll(earlier.steps());
      continued.addAll(earlier.continued());
      continued.removeAll(steps);
    }
    return record
        .with(new UndoLimit(why, List.copyOf(steps), List.copyOf(continued), false))
        .with(Undoing.REPEATED);
  }

  /** Returns a record that has a limit with a reason, also if it undoes nothing. */
  static EffectRecord stoppedAt(EffectRecord record, String why) {
    UndoLimit limit = Objects.requireNonNullElse(record.limit(), new UndoLimit(why, List.of()));
    return record.isUndoneWhole()
        ? record
        : record.with(new UndoLimit(why, limit.steps(), limit.continued(), false));
  }

  /** Returns a record that is undone whole if it has undos to run. */
  static EffectRecord unlimited(EffectRecord record) {
    UndoLimit limit = record.limit();
    return limit != null && !limit.isEmpty() && record.undoing().isUnfinished()
        ? record.withoutLimit()
        : record;
  }
}
