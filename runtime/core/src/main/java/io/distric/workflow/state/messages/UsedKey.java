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
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The business key of an instance whose workflow has {@code once}.
 *
 * <p>With several partitions, the leader gives each start a <i>mark</i>. It names the use of the
 * key, or the {@link KeyClaim} under which the key is free, or is {@link #UNKNOWN}.
 *
 * @param until engine time from which the key is free
 * @param inputHash tells whether a second start has another input
 */
public record UsedKey(String workflow, String key, long until, UUID instance, int inputHash) {

  /** The mark of a start that must be refused. */
  public static final String UNKNOWN = "unknown";

  /** Returns the key of an instance that has one. */
  public static UsedKey of(InstanceHeader instance, long until) {
    return new UsedKey(
        instance.plan.workflow, keyOf(instance), until, instance.id(), hash(instance.input));
  }

  /** Returns the standard spelling of the key of an instance that has one. */
  public static String keyOf(InstanceHeader instance) {
    return DeclaredKey.standard(instance.plan, Objects.requireNonNull(instance.start.key()));
  }

  /** Returns the use that the mark of a start names, or null. */
  public static @Nullable UsedKey ofMark(@Nullable String mark, InstanceHeader started) {
    if (mark == null || KeyClaim.isMark(mark)) {
      return null;
    }
    String[] parts = mark.split(" ", 2);
    UUID id = UUID.fromString(parts[0]);
    return new UsedKey(
        started.plan.workflow, keyOf(started), Long.MAX_VALUE, id, Integer.parseInt(parts[1]));
  }

  /** Returns the mark that tells the engine about this use. */
  public String toMark() {
    return instance + " " + inputHash;
  }

  /** Returns a message whose run at a position has a mark. */
  public static AcceptMessage mark(AcceptMessage message, int position, String mark) {
    List<Run> runs = new ArrayList<>(message.runs());
    runs.set(position, runs.get(position).with(Field.USED_ELSEWHERE, mark));
    return withRuns(message, runs);
  }

  /** Returns a message that can only get its first answer, because its keys were not looked up. */
  public static AcceptMessage markUnknown(AcceptMessage message) {
    return withRuns(
        message,
        message.runs().stream().map(it -> it.with(Field.USED_ELSEWHERE, UNKNOWN)).toList());
  }

  /** Returns whether a mark leaves it open if another partition uses the key. */
  public static boolean isUnknown(@Nullable String mark, Map<String, byte[]> values) {
    return mark != null && (mark.equals(UNKNOWN) || KeyClaim.isLost(mark, values));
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
