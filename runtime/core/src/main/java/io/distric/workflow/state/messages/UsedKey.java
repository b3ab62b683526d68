package io.distric.workflow.state.messages;

import io.distric.api.Event;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.TaggedFields.Field;
import io.distric.command.ViolationText;
import io.distric.dsl.ast.Options;
import io.distric.message.JsonHash;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.OtherInputs;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The business key of an instance whose workflow has {@code once}.
 *
 * @param until engine time from which the key is free
 * @param inputHash tells whether a second start has another input
 */
public record UsedKey(String workflow, String key, long until, UUID instance, int inputHash) {

  private static final String UNKNOWN = "unknown";

  /** Returns the key of an instance that has one. */
  public static UsedKey of(InstanceHeader instance, long until) {
    return new UsedKey(
        instance.plan.workflow, keyOf(instance), until, instance.id(), hash(instance.input));
  }

  /** Returns the standard spelling of the key of an instance that has one. */
  public static String keyOf(InstanceHeader instance) {
    return DeclaredKey.standard(instance.plan, Objects.requireNonNull(instance.start.key()));
  }

  /** Returns the use in another partition with which the leader has marked a run, or null. */
  public static @Nullable UsedKey elsewhere(Run run, InstanceHeader started) {
    String mark = run.fields().text(Field.USED_ELSEWHERE);
    if (mark == null) {
      return null;
    }
    String[] parts = mark.split(" ", 2);
    UUID instance = UUID.fromString(parts[0]);
    return new UsedKey(
        run.workflow(), keyOf(started), Long.MAX_VALUE, instance, Integer.parseInt(parts[1]));
  }

  /** Returns a message whose run at a position tells the engine about this use. */
  public AcceptMessage mark(AcceptMessage message, int position) {
    List<Run> runs = new ArrayList<>(message.runs());
    runs.set(position, runs.get(position).with(Field.USED_ELSEWHERE, instance + " " + inputHash));
    return withRuns(message, runs);
  }

  /** Returns a message that can only get its first answer, because its keys were not looked up. */
  public static AcceptMessage markUnknown(AcceptMessage message) {
    return withRuns(
        message,
        message.runs().stream().map(it -> it.with(Field.USED_ELSEWHERE, UNKNOWN)).toList());
  }

  /** Returns whether a run has the mark of {@link #markUnknown}. */
  public static boolean isUnknown(Run run) {
    return UNKNOWN.equals(run.fields().text(Field.USED_ELSEWHERE));
  }

  private static AcceptMessage withRuns(AcceptMessage message, List<Run> runs) {
    return new AcceptMessage(
        message.client(),
        message.messageId(),
        message.bodyHash(),
        message.key(),
        message.type(),
        message.receivedAt(),
        message.catalogVersion(),
        message.matched(),
        message.payload(),
        message.changes(),
        runs,
        message.emits(),
        message.fields());
  }

  /** Returns whether an instance has failed for its input before any step, and so uses no key. */
  public static boolean isLeftFreeBy(InstanceState instance) {
    if (OtherInputs.isMarked(instance.header.fields)) {
      return true;
    }
    Event.Failure error = instance.error;
    // An undo by an operator replaces the error, and a move can remove the violations.
    boolean isInvalid =
        instance.header.plan.defaults.isSet(Options.STRICT_INPUT)
            && ViolationText.isIn(instance.header.fields);
    if (error == null || !(isInvalid || error.code().equals("input_invalid"))) {
      return false;
    }
    // A step can fail with the same code.
    return Arrays.stream(instance.header.plan.nodes)
        .filter(node -> node.part() == PlanNode.Part.MAIN)
        .map(node -> instance.tasks.get(node.ordinal()))
        .filter(Objects::nonNull)
        .map(TaskState::stage)
        .allMatch(it -> it == TaskState.Stage.SKIPPED || it == TaskState.Stage.CANCELLED);
  }

  /** Compares an input with that of the instance, without regard to the order of its fields. */
  public boolean hasInput(byte[] input) {
    return inputHash == hash(input);
  }

  private static int hash(byte[] input) {
    try {
      return Long.hashCode(new JsonHash().of(input, 0, input.length));
    } catch (IllegalStateException beyondLimits) {
      // A computed input can have numbers that no message may have.
      return Arrays.hashCode(input);
    }
  }
}
