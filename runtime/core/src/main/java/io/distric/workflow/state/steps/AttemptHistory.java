package io.distric.workflow.state.steps;

import io.distric.api.AttemptLogs;
import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.SentInputs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data that an instance keeps about its attempts, answers and conditions, also through retries
 * and moves. Immutable.
 *
 * @param past earlier attempts of the tasks, the oldest first
 * @param logs lines that the last and the earlier attempts have logged
 * @param approvals empty unless the instance is an outermost one
 * @param inputs the inputs of tasks that the instance cannot compute again
 * @param faults the first different faults of its conditions, and of those in its loops
 * @param taken empty unless the workflow declares a state
 * @param undoKeys the idempotency keys of the undo tasks that have started, by step; empty if the
 *     instance has an {@code EffectRecord}
 */
public record AttemptHistory(
    List<PastAttempt> past,
    AttemptLogs logs,
    ApprovalHistory approvals,
    SentInputs inputs,
    List<ConditionFault> faults,
    TakenSignals taken,
    SortedMap<String, String> undoKeys) {

  public static final AttemptHistory NONE =
      new AttemptHistory(
          List.of(),
          AttemptLogs.NONE,
          ApprovalHistory.NONE,
          SentInputs.NONE,
          List.of(),
          TakenSignals.NONE,
          Collections.emptySortedMap());

  /** Estimated memory of the key of an undo task without its texts, in bytes. */
  private static final long KEY_OVERHEAD = 100;

  /** Adds the last attempt of a task, see {@link PastAttempt#add}. */
  public AttemptHistory withPast(String step, TaskState task, long now, Event.Failure error) {
    return new AttemptHistory(
        PastAttempt.add(past, step, task, now, error),
        logs,
        approvals,
        inputs,
        faults,
        taken,
        undoKeys);
  }

  /** Adds the last attempt of a step that has ended, if it has an error. */
  public AttemptHistory withLastError(String step, TaskState task) {
    Event.Failure error = task.error();
    return error == null ? this : withPast(step, task, task.completedAt(), error);
  }

  public AttemptHistory withLog(AttemptLogs.Entry log) {
    return new AttemptHistory(
        past, logs.with(log).limited(this::isPast), approvals, inputs, faults, taken, undoKeys);
  }

  public AttemptHistory with(ApprovalHistory changed) {
    return changed.equals(approvals)
        ? this
        : new AttemptHistory(past, logs, changed, inputs, faults, taken, undoKeys);
  }

  public AttemptHistory with(SentInputs changed) {
    return changed.isEmpty() && inputs.isEmpty()
        ? this
        : new AttemptHistory(past, logs, approvals, changed, faults, taken, undoKeys);
  }

  public AttemptHistory withFaults(List<ConditionFault> more) {
    return more.isEmpty()
        ? this
        : new AttemptHistory(
            past, logs, approvals, inputs, ConditionFault.joined(faults, more), taken, undoKeys);
  }

  public AttemptHistory with(TakenSignals changed) {
    return changed.isEmpty() && taken.isEmpty()
        ? this
        : new AttemptHistory(past, logs, approvals, inputs, faults, changed, undoKeys);
  }

  public AttemptHistory withUndoKey(String step, String key) {
    SortedMap<String, String> more = new TreeMap<>(undoKeys);
    more.put(step, key);
    return new AttemptHistory(past, logs, approvals, inputs, faults, taken, more);
  }

  /** Returns whether no attempt has ended, and no wait has got an answer or a signal. */
  public boolean hasNoAnswers() {
    return past.isEmpty() && approvals.bytes() == 0 && taken.bytes() == 0;
  }

  private boolean isPast(AttemptLogs.Entry log) {
    return past.stream()
        .anyMatch(it -> it.attempt() == log.attempt() && it.step().equals(log.step()));
  }

  /** Returns the estimated memory in bytes. */
  @SuppressWarnings("ReferenceEquality") // most instances share this object
  public long bytes() {
    if (this == NONE) {
      return 0;
    }
    long bytes = logs.bytes() + approvals.bytes() + inputs.bytes() + taken.bytes();
    for (PastAttempt attempt : past) {
      bytes += attempt.bytes();
    }
    for (ConditionFault fault : faults) {
      bytes += fault.bytes();
    }
    for (Map.Entry<String, String> key : undoKeys.entrySet()) {
      bytes += KEY_OVERHEAD + key.getKey().length() + key.getValue().length();
    }
    return bytes;
  }
}
