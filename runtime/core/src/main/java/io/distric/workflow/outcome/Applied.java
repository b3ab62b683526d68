package io.distric.workflow.outcome;

import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import java.util.List;
import java.util.UUID;

/**
 * The results of a log entry, and the actions that the leader has to take.
 *
 * @param index log index of the entry
 * @param outcomes one for each command, in order
 * @param events in order
 * @param assignments task attempts to send to workers
 * @param cancellations tasks whose running attempt the workers must interrupt. Send them before the
 *     assignments, which can contain the next attempt of the same task.
 * @param awaited attempts whose end their workers have to confirm
 * @param finished instances that have ended
 * @param conditionFaults the missing values and wrong types that conditions have read
 * @param otherInputs the starts whose key an instance with another input has used
 * @param keyQuestions the detached steps that wait for a look-up in the other partitions
 * @param slotsUsed number of slots that tasks have taken, for each reservation of worker slots in
 *     the entry
 */
public record Applied(
    long index,
    List<Outcome> outcomes,
    List<Event> events,
    List<Assignment> assignments,
    List<UUID> cancellations,
    List<Awaited> awaited,
    List<InstanceRecord> finished,
    List<Fault> conditionFaults,
    List<OtherInput> otherInputs,
    List<KeyQuestion> keyQuestions,
    int[] slotsUsed) {

  /** The fault of a condition in a workflow. */
  public record Fault(String workflow, ConditionFault fault) {}

  /**
   * A start that {@code once} has stopped, although its input is new.
   *
   * @param option the value of {@code other_input}, or {@link #DEFAULT}
   */
  public record OtherInput(String workflow, String key, String option) {
    /** The workflow has no {@code other_input}, so its author may not know of the loss. */
    public static final String DEFAULT = "default";
  }

  /**
   * A detached step that would start a workflow with {@code once}.
   *
   * @param standard the standard spelling of the key
   */
  public record KeyQuestion(
      UUID instance, int ordinal, String workflow, String key, String standard) {}

  /** An attempt that the engine has given up, and the session that runs it. */
  public record Awaited(String session, AttemptId attempt) {}
}
