package io.distric.workflow.outcome;

import io.distric.api.InputViolation;
import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.api.StartReceipt;
import io.distric.cause.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of a command. */
public sealed interface Outcome {

  /**
   * The message was accepted.
   *
   * @param catalogVersion version of the catalog whose rules were evaluated
   * @param matched ids of the rules that matched
   * @param instances ids of the workflow instances that were started, or got a signal
   * @param index log index of the entry that contains the message
   * @param ordinal position of the event {@code message.accepted} among the events of the entry
   * @param duplicate whether a message with this id and body was accepted before; the other values
   *     then describe the earlier message
   * @param signals the signals that rules have sent
   * @param reply the reply of the rules as JSON, or null
   * @param violations the invalid inputs that rules have passed to workflows
   * @param starts the effects of runs that look at other messages too
   */
  record Accepted(
      long catalogVersion,
      List<String> matched,
      List<UUID> instances,
      long index,
      int ordinal,
      boolean duplicate,
      List<SignalReceipt> signals,
      @Nullable String reply,
      List<InputViolation> violations,
      List<StartReceipt> starts)
      implements Outcome {

    /** Creates the result for a message without signals and reply. */
    public Accepted(
        long catalogVersion,
        List<String> matched,
        List<UUID> instances,
        long index,
        int ordinal,
        boolean duplicate) {
      this(
          catalogVersion,
          matched,
          instances,
          index,
          ordinal,
          duplicate,
          List.of(),
          null,
          List.of(),
          List.of());
    }

    /** Returns a copy in which the signal at a position has another result. */
    public Accepted withSignal(int position, SignalReceipt result) {
      List<SignalReceipt> results = new ArrayList<>(signals);
      SignalReceipt old = results.set(position, result);
      List<UUID> receivers = new ArrayList<>(instances);
      if (result.status() == SignalStatus.DELIVERED && !receivers.contains(result.instance())) {
        receivers.remove(old.instance());
        receivers.add(Objects.requireNonNull(result.instance()));
      }
      return new Accepted(
          catalogVersion,
          matched,
          List.copyOf(receivers),
          index,
          ordinal,
          duplicate,
          List.copyOf(results),
          reply,
          violations,
          starts);
    }
  }

  /** The command was processed, and the result has no details. */
  enum Done implements Outcome {
    DONE
  }

  /**
   * The partition does not know the definition of a workflow. Nothing was changed. The sender must
   * repeat the command in an entry that contains the definition.
   */
  record DefinitionMissing(String workflow, long version) implements Outcome {}

  /**
   * The current state does not allow the command. Nothing was changed.
   *
   * @param reason kind of the rejection
   * @param cause the cause by which the sender decides; it is not part of any hash
   */
  record Rejection(Reason reason, String message, Cause cause) implements Outcome {

    /** Creates a rejection without a special cause. */
    public Rejection(Reason reason, String message) {
      this(reason, message, Cause.OTHER);
    }
  }

  /** Kinds of rejections. */
  enum Reason {
    /** The message id was already used for a message with another body. */
    KEY_REUSED,
    /** The task or instance does not exist or has ended. */
    NOT_FOUND,
    /** The report is about an earlier attempt of the task. */
    STALE_ATTEMPT,
    /** A limit of the engine was reached. */
    OVERLOADED,
    /** The workflow definition is invalid. */
    BAD_DEFINITION,
    /** A bug in the engine. */
    INTERNAL,
    /** The state of the instance does not allow the operation. */
    NOT_POSSIBLE,
    /** The sender of a signal may not signal the workflow, or may not answer its waits. */
    ROLE_MISSING,
    /** A signal does not have the payload that the waits for it declare. */
    BAD_PAYLOAD,
    /** The sender may not start the workflow. */
    START_NOT_ALLOWED,
    /** A move, retry or cancellation would avoid an approval that its sender cannot answer. */
    APPROVAL_AVOIDED,
    /** Expressions of a workflow exceed their budget, and there is no step that could fail. */
    VALUE_TOO_LARGE,
    /** A start lacks the business key or the partition key that {@code once} needs. */
    BAD_KEY
  }
}
