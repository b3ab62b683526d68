package io.distric.workflow.decide.values;

import io.distric.api.SentInputs;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the inputs that the tasks of an instance were sent, see {@link EngineFeature#SENT_INPUTS}.
 * They are computed again, because the results that they read do not change. An instance stores
 * only those that it could not compute after a move.
 */
public final class SentValues {

  /** Maximum size of an input that is kept, in bytes. */
  static final int INPUT_BYTES_MAX = 16 << 10;

  /** Maximum size of the inputs of one instance, element or round, in bytes. */
  static final int INSTANCE_BYTES_MAX = 64 << 10;

  /** Stands for an input that is not known. */
  private static final byte[] UNKNOWN = {};

  private SentValues() {}

  /** Returns the input of the last attempt of a task; null if it had none, or if it is unknown. */
  public static byte @Nullable [] of(InstanceDraft instance, PlanNode node) {
    TaskState task = instance.find(node.ordinal());
    if (task == null || !wasSent(node, task)) {
      return null;
    }
    byte[] stored = instance.attempts().inputs().find(node.id(), task.startedAt());
    if (stored != null) {
      return stored.length == 0 ? null : stored;
    }
    boolean main = node.part() == PlanNode.Part.MAIN;
    if (!readsSameOutside(instance, main)) {
      return null;
    }
    try {
      return TaskInputs.of(main ? withoutError(instance) : instance, node);
    } catch (RuntimeException | StackOverflowError fault) {
      // This is also called when an instance ends because of such an error.
      return null;
    }
  }

  private static boolean wasSent(PlanNode node, TaskState task) {
    return node.work() instanceof PlanNode.RunTask && task.attempt() > 0 && task.startedAt() != 0;
  }

  /** An outer instance can have ended, and a repeat can have the results of a later round. */
  private static boolean readsSameOutside(InstanceDraft instance, boolean main) {
    InstanceHeader header = instance.header();
    while (header.plan.body != null && header.nesting != null) {
      InstanceState outer = instance.decision().instances.get(header.nesting.outer());
      TaskState loop = outer == null ? null : outer.tasks.get(header.nesting.ordinal());
      NestedRuns runs = NestedRuns.of(loop);
      if (outer == null || runs == null) {
        return false;
      }
      if (main && header.plan.body.until() != null && !runs.open().contains(header.id())) {
        return false;
      }
      header = outer.header;
    }
    return true;
  }

  private static InstanceDraft withoutError(InstanceDraft instance) {
    if (instance.error() == null) {
      return instance;
    }
    InstanceDraft copy = instance.decision().view(instance.toState());
    copy.forgetFailure();
    return copy;
  }

  /** Returns the inputs for the record of an instance that ends. */
  public static SentInputs atEnd(InstanceDraft instance) {
    if (!instance.has(EngineFeature.SENT_INPUTS)) {
      return SentInputs.NONE;
    }
    List<SentInputs.Input> inputs = new ArrayList<>();
    int room = INSTANCE_BYTES_MAX;
    for (PlanNode node : instance.plan().nodes) {
      byte[] json = of(instance, node);
      if (json != null
          && json.length <= Math.min(room, INPUT_BYTES_MAX)
          && !Arrays.equals(json, InstanceDraft.NOTHING)) {
        room -= json.length;
        inputs.add(
            new SentInputs.Input(node.id(), instance.task(node.ordinal()).startedAt(), json));
      }
    }
    return new SentInputs(inputs);
  }

  /** Stores the inputs that an instance has sent, if its new version has others. */
  public static void keepChanged(InstanceDraft old, InstanceDraft moved) {
    keep(moved, SentInputs.NONE);
    keep(
        moved,
        stored(
            old,
            (node, sent) -> {
              PlanNode same = moved.plan().counterpart(node);
              return same != null && !Arrays.equals(sent, of(moved, same));
            }));
  }

  private static void keep(InstanceDraft instance, SentInputs inputs) {
    if (!inputs.isEmpty() || !instance.attempts().inputs().isEmpty()) {
      instance.keep(instance.attempts().with(inputs));
    }
  }

  /** Returns the inputs for a {@link StoppedRun}, whose workflow can move before its retry. */
  public static SentInputs ofStopped(InstanceDraft instance) {
    return instance.has(EngineFeature.SENT_INPUTS)
        ? stored(instance, (node, _) -> instance.task(node.ordinal()).result() != null)
        : SentInputs.NONE;
  }

  private static SentInputs stored(
      InstanceDraft instance, BiPredicate<PlanNode, byte @Nullable []> wanted) {
    List<SentInputs.Input> inputs = new ArrayList<>();
    int room = INSTANCE_BYTES_MAX;
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task == null || !wasSent(node, task)) {
        continue;
      }
      byte[] sent = of(instance, node);
      if (wanted.test(node, sent)) {
        byte[] kept =
            sent != null && sent.length <= Math.min(room, INPUT_BYTES_MAX) ? sent : UNKNOWN;
        room -= kept.length;
        inputs.add(new SentInputs.Input(node.id(), task.startedAt(), kept));
      }
    }
    return new SentInputs(inputs);
  }
}
