package io.distric.workflow.decide;

import io.distric.command.EngineFeature;
import io.distric.command.KeyText;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.message.JsonHash;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.UrlTemplate;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.TaskState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the default idempotency keys of tasks. The same intended effect keeps its key. Another
 * effect, or one that was undone, gets a new key.
 *
 * <p>In the first run, a key names only the place of the task. After a retry, the input of the task
 * is computed a second time with the results of the first run, see {@link InstanceScope#first}. If
 * the two inputs differ, the key gets a hash of the new one.
 */
final class IdempotencyKeys {

  /** Headers of HTTP tasks are not compared, because a new access token is no new effect. */
  private static final String HEADERS = "headers";

  private IdempotencyKeys() {}

  /** Returns the key of a task. All its attempts have the same key. */
  static String of(InstanceDraft instance, PlanNode node) {
    var own = node.task().idempotencyKey();
    @Nullable String key = own == null ? null : KeyText.of(own.evaluate(instance.scope()));
    if (key != null) {
      return key;
    }
    String place = place(instance.header, node);
    return instance.header.history.hasChanges()
        ? place + changes(instance, node, InstanceScope.first(instance))
        : place;
  }

  /** Returns the key that a task has in its first run. */
  static String place(InstanceHeader header, PlanNode node) {
    if (header.idempotencyKey != null) {
      return header.idempotencyKey + ":" + node.id();
    }
    SortedMap<String, String> moved = header.history.moved();
    return moved.isEmpty()
        ? header.taskId(node.ordinal()).toString()
        : moved.getOrDefault(node.id(), header.id() + ":" + node.id());
  }

  /** Returns the end of a key that tells the effect from that of the first run; empty: the same. */
  private static String changes(InstanceDraft instance, PlanNode node, Scope first) {
    boolean undoable = node.part() == PlanNode.Part.UNDO || node.task().undo() >= 0;
    long undos = undoable ? undos(instance, node) : 0;
    Value effect = effect(instance, node.task(), instance.scope());
    String beforeMove = instance.header.history.inputs().get(place(instance.header, node));
    boolean same =
        beforeMove == null
            ? effect.equals(effect(instance, node.task(), first))
            : beforeMove.equals(hash(instance, effect));
    return (undos == 0 ? "" : ":again" + undos) + (same ? "" : ":" + hash(instance, effect));
  }

  /** Returns how often a task was undone: alone, with its instance, or with an outer one. */
  private static long undos(InstanceDraft instance, PlanNode node) {
    InstanceHeader header = instance.header;
    long undos =
        instance.context.has(EngineFeature.KEYS_AFTER_PARTIAL_UNDOS)
            ? header.history.undone().getOrDefault(place(header, node), 0L)
            : 0;
    while (header != null && header.nesting != null) {
      undos += header.history.undone().getOrDefault(header.idempotencyKey, 0L);
      InstanceState outer = instance.decision.instances.get(header.nesting.outer());
      header = outer == null ? null : outer.header;
    }
    return undos;
  }

  /** Returns the parts of the input of a task that decide about its effect. */
  static Value effect(InstanceDraft instance, PlanNode.RunTask task, Scope scope) {
    Value input = instance.context.language().parse(task.input().bind(scope));
    if (!UrlTemplate.isHttp(task.type()) || !(input instanceof Value.Fields(var fields))) {
      return input;
    }
    LinkedHashMap<String, Value> request = new LinkedHashMap<>(fields);
    request.remove(HEADERS);
    request.remove(TaskSettings.KEY);
    return new Value.Fields(request);
  }

  static String hash(InstanceDraft instance, Value value) {
    byte[] json = instance.context.language().print(value);
    return Long.toHexString(new JsonHash().of(json, 0, json.length));
  }

  /** Returns whether a step has another effect than in the first run, and so another result. */
  static boolean hasChanged(InstanceDraft instance, PlanNode node, Scope first) {
    Scope now = instance.scope();
    return switch (node.work()) {
      case PlanNode.RunTask _ -> !changes(instance, node, first).isEmpty();
      case PlanNode.RunWorkflow child ->
          !Arrays.equals(child.input().bind(now), child.input().bind(first));
      case PlanNode.Foreach loop -> !loop.in().evaluate(now).equals(loop.in().evaluate(first));
      case PlanNode.Repeat _,
          PlanNode.Block _,
          PlanNode.Wait _,
          PlanNode.Choose _,
          PlanNode.Fail _ ->
          false;
    };
  }

  /**
   * Returns the beginning of the keys in a nested instance. It does not contain the id of that
   * instance, because a retry can create another one.
   */
  static String ofNested(InstanceDraft outer, int ordinal, int number) {
    String key = outer.header.idempotencyKey;
    String step = outer.plan.node(ordinal).id();
    String label = NestedSteps.runs(outer, ordinal).label(number);
    return (key == null ? outer.id() : key) + ":" + step + ":" + label;
  }

  /**
   * Returns the history with which a retry continues a failed instance.
   *
   * @param anew the steps that run again, also if they have finished
   */
  static KeyHistory beforeRetry(InstanceDraft failed, BitSet anew) {
    KeyHistory history = failed.header.history;
    SortedMap<String, Long> undone = new TreeMap<>(history.undone());
    NestedUndos.keys(failed.tasks).forEach(key -> undone.merge(key, 1L, Long::sum));
    SortedMap<String, byte[]> first = new TreeMap<>(history.first());
    for (String id : failed.plan.stepIds()) {
      PlanNode node = failed.plan.named(id);
      TaskState task =
          node == null || !anew.get(node.ordinal()) ? null : failed.tasks[node.ordinal()];
      if (failed.context.has(EngineFeature.KEYS_FOLLOW_DATA)
          && node != null
          && task != null
          && Resets.isFinished(node, task)
          && failed.scope().lookup(id) instanceof Value.Fields step) {
        first.putIfAbsent(id, failed.context.language().print(step));
      }
    }
    return new KeyHistory(
        history.moved(), undone, first, history.inputs(), EarlierEffects.beforeRetry(failed, anew));
  }

  /** Returns the history for a move after which task ids belong to other steps. */
  static KeyHistory beforeMove(InstanceState instance, KeyHistory history) {
    InstanceHeader header = instance.header;
    // In these cases, the keys do not depend on task ids.
    if (header.idempotencyKey != null || !history.moved().isEmpty()) {
      return history;
    }
    SortedMap<String, String> moved = new TreeMap<>();
    for (PlanNode node : header.plan.nodes) {
      TaskState task = instance.tasks[node.ordinal()];
      if (task != null && task.attempt() > 0) {
        moved.put(node.id(), place(header, node));
      }
    }
    return new KeyHistory(
        moved, history.undone(), history.first(), history.inputs(), history.effects());
  }
}
