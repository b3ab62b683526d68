package io.distric.workflow.decide.legacy;

import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.decide.effects.IdempotencyKeys;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link IdempotencyKeys} of an instance without a record.
 *
 * <p>In the first run, a key names only the place of the task. After a retry, the input of the task
 * is computed a second time with the results of the first run, see {@link InstanceScope#first}. If
 * the two inputs differ, the key gets a hash of the new one.
 */
final class LegacyKeys {

  /** The entry of {@link KeyHistory#undone} that counts the retries for {@code on_failure}. */
  private static final String RETRIES = " retries";

  private LegacyKeys() {}

  /** Returns the key of a task. All its attempts have the same key. */
  static String of(InstanceDraft instance, PlanNode node) {
    String stored = instance.attempts().undoKeys().get(node.id());
    String key = stored == null ? IdempotencyKeys.own(instance, node) : stored;
    return key == null ? ofEffect(instance, node) + failure(instance) : key;
  }

  /**
   * Returns the key that an undo task has sent below {@link EngineFeature#EFFECT_RECORD}, see
   * {@link LegacyUndoKeys}.
   *
   * @param waits whether its instance has not been opened again since the last retry
   */
  static String ofSentUndo(InstanceDraft instance, PlanNode node, boolean waits) {
    String own = IdempotencyKeys.own(instance, node);
    if (own != null) {
      return own;
    }
    boolean retriedSince = waits || instance.task(node.ordinal()).startedAt() == 0;
    return ofEffect(retriedSince ? withoutLastRetry(instance) : instance, node);
  }

  /**
   * Returns a copy for reading, with the history from before the last retry of its undos. That
   * retry has counted each completed undo of the instance and its outer ones once more.
   */
  private static InstanceDraft withoutLastRetry(InstanceDraft instance) {
    Lineage lineage = instance.lineage();
    KeyHistory now = instance.header().history;
    SortedMap<String, Long> undone = new TreeMap<>(now.undone());
    for (InstanceState each : lineage.instances()) {
      InstanceDraft draft = instance.decision().view(each);
      for (String key : LegacyNestedUndos.keysOfCompletedUndos(draft)) {
        undone.computeIfPresent(key, (_, count) -> count == 1 ? null : count - 1);
      }
    }
    KeyHistory before =
        new KeyHistory(now.moved(), undone, now.first(), now.inputs(), now.effects());
    Decision reading = Decision.forReading(instance.context());
    for (InstanceState each : lineage.instances().reversed()) {
      reading.instances.put(
          each.with(each.header.movedTo(each.header.plan, TaggedFields.NONE, before)));
    }
    return reading.view(Objects.requireNonNull(reading.instances.get(instance.id())));
  }

  private static String ofEffect(InstanceDraft instance, PlanNode node) {
    String changes =
        instance.header().history.hasChanges()
            ? changes(instance, node, IdempotencyKeys.firstRun(instance))
            : "";
    return place(instance.header(), node) + changes;
  }

  /** Returns the end of a key that tells the failures apart for which {@code on_failure} runs. */
  private static String failure(InstanceDraft instance) {
    long retries = instance.header().history.undone().getOrDefault(RETRIES, 0L);
    boolean again =
        retries > 0
            ? IdempotencyKeys.isInOnFailure(instance)
            : IdempotencyKeys.mayRepeatOnFailure(instance);
    return again ? ":failure" + (retries + 1) : "";
  }

  /**
   * Gives the steps of {@code on_failure} new keys if they may have run before. Earlier engine
   * levels did not count their runs. The mark is stored, so that a task that began at such a level
   * keeps its key.
   */
  static void beforeOnFailure(InstanceDraft instance) {
    if (instance.has(EngineFeature.EFFECT_RECORD)
        && !instance.header().history.undone().containsKey(RETRIES)
        && Arrays.stream(instance.plan().nodes).anyMatch(it -> mayHaveHandled(instance, it))) {
      instance.mark(Field.FAILED_BEFORE);
    }
  }

  /** A loop or child that starts again has no state of its earlier run. */
  private static boolean mayHaveHandled(InstanceDraft instance, PlanNode node) {
    return node.part() == PlanNode.Part.ON_FAILURE
        && (instance.find(node.ordinal()) != null
            || node.work() instanceof PlanNode.RunNested
            || instance.header().nesting != null);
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
  static String changes(InstanceDraft instance, PlanNode node, Scope first) {
    boolean undoable = node.part() == PlanNode.Part.UNDO || node.undo() >= 0;
    long undos = undoable ? undos(instance, node) : 0;
    Value effect = IdempotencyKeys.effect(instance, node.task(), instance.scope());
    String beforeMove = instance.header().history.inputs().get(place(instance.header(), node));
    boolean same =
        beforeMove == null
            ? effect.equals(IdempotencyKeys.effect(instance, node.task(), first))
            : beforeMove.equals(IdempotencyKeys.hash(instance, effect));
    return (undos == 0 ? "" : ":again" + undos)
        + (same ? "" : ":" + IdempotencyKeys.hash(instance, effect));
  }

  /** Returns how often a task was undone: alone, with its instance, or with an outer one. */
  private static long undos(InstanceDraft instance, PlanNode node) {
    InstanceHeader header = instance.header();
    long undos =
        instance.has(EngineFeature.KEYS_AFTER_PARTIAL_UNDOS)
            ? header.history.undone().getOrDefault(place(header, node), 0L)
            : 0;
    while (header != null && header.nesting != null) {
      undos += header.history.undone().getOrDefault(header.idempotencyKey, 0L);
      InstanceState outer = instance.decision().instances.get(header.nesting.outer());
      header = outer == null ? null : outer.header;
    }
    return undos;
  }

  /**
   * Returns the history with which a retry continues a failed instance.
   *
   * @param anew the steps that run again, also if they have finished
   */
  static KeyHistory beforeRetry(InstanceDraft failed, BitSet anew) {
    KeyHistory history = failed.header().history;
    SortedMap<String, Long> undone = new TreeMap<>(history.undone());
    LegacyNestedUndos.keys(failed.tasks()).forEach(key -> undone.merge(key, 1L, Long::sum));
    if (failed.has(EngineFeature.EFFECT_RECORD)) {
      undone.merge(RETRIES, 1L, Long::sum);
    }
    SortedMap<String, byte[]> first =
        failed.has(EngineFeature.KEYS_FOLLOW_DATA)
            ? IdempotencyKeys.firstResults(failed, anew)
            : history.first();
    return new KeyHistory(
        history.moved(),
        undone,
        first,
        history.inputs(),
        LegacyEarlierEffects.beforeRetry(failed, anew));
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
      TaskState task = instance.tasks.get(node.ordinal());
      if (task != null && task.attempt() > 0) {
        moved.put(node.id(), place(header, node));
      }
    }
    return new KeyHistory(
        moved, history.undone(), history.first(), history.inputs(), history.effects());
  }
}
