package io.distric.workflow.state.effects;

import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that authors have given to undone effects and to their undos. A receiver would
 * ignore a new request with such a key.
 *
 * <p>A restart gets them in {@link Field#UNDONE_KEYS}, as sorted pairs of hashes: one of a key, and
 * one of the key of its effect. An empty field means that there were too many.
 */
public final class UndoneKeys {

  /** Maximum number of keys that a restart gets. */
  public static final int KEYS_MAX = 10_000;

  private static final int PAIR_BYTES = 2 * Long.BYTES;

  /**
   * A key that was sent.
   *
   * @param key its hash
   * @param effect the key of the effect that it has made or undone
   */
  record Use(long key, String effect) {}

  private UndoneKeys() {}

  /** Returns the text to search for. Other tasks can send the same key to other receivers. */
  public static String ofStep(String step, String key) {
    return step + " " + key;
  }

  /** Hashes a key. The result is stored. */
  public static long hash(String key) {
    return Mix.mix(0, "undone " + key);
  }

  /** Returns the hash of the key of an undone effect that has used a key, or null. */
  public static @Nullable Long find(EffectRecord record, String key) {
    StartIndex.Start use = StartIndex.of(record).with(hash(key)).last();
    return use == null ? null : hash(use.instance());
  }

  /** Does the same for the instances that an outermost one repeats. */
  public static @Nullable Long find(TaggedFields outermost, String key) {
    ByteBuffer pairs = pairs(outermost);
    long wanted = hash(key);
    int low = 0;
    int high = pairs.limit() / PAIR_BYTES;
    while (low < high) {
      int middle = (low + high) >>> 1;
      long found = pairs.getLong(middle * PAIR_BYTES);
      if (found == wanted) {
        return pairs.getLong(middle * PAIR_BYTES + Long.BYTES);
      }
      if (found < wanted) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return null;
  }

  /** Returns whether the record of a nested instance has such a key, at any depth. */
  public static boolean areIn(EffectRecord record) {
    return !inNested(record).isEmpty();
  }

  /** Returns whether a restart lacks the keys, because there were too many. */
  public static boolean areLost(TaggedFields fields) {
    byte[] stored = fields.bytes(Field.UNDONE_KEYS);
    return stored != null && stored.length == 0;
  }

  /** Adds the keys in the record of an outermost instance to those that it has got. */
  public static TaggedFields addTo(TaggedFields ended, EffectRecord record, WorkflowPlan plan) {
    if (record.counts().undone() == 0) {
      return ended;
    }
    List<Use> uses = new ArrayList<>();
    record.own().forEach(effect -> uses.addAll(of(effect, (step, _) -> setsKey(plan, step))));
    record.ended().list().forEach(run -> uses.addAll(inNested(run.record())));
    if (uses.isEmpty()) {
      return ended;
    }
    SortedMap<Long, Long> all = new TreeMap<>();
    for (ByteBuffer earlier = pairs(ended); earlier.hasRemaining(); ) {
      all.put(earlier.getLong(), earlier.getLong());
    }
    uses.forEach(use -> all.put(use.key, hash(use.effect)));
    if (all.size() > KEYS_MAX) {
      all.clear();
    }
    ByteBuffer out = ByteBuffer.allocate(all.size() * PAIR_BYTES);
    all.forEach((key, effect) -> out.putLong(key).putLong(effect));
    return ended.withBytes(Field.UNDONE_KEYS, out.array());
  }

  private static ByteBuffer pairs(TaggedFields fields) {
    byte[] stored = fields.bytes(Field.UNDONE_KEYS);
    return ByteBuffer.wrap(stored == null ? new byte[0] : stored);
  }

  /** A move can have removed the step. */
  private static boolean setsKey(WorkflowPlan plan, String step) {
    PlanNode node = plan.named(step);
    return node == null
        || (node.work() instanceof PlanNode.RunTask task && task.idempotencyKey() != null);
  }

  private static List<Use> inNested(EffectRecord record) {
    List<Use> uses = new ArrayList<>();
    if (record.counts().undone() > 0) {
      record.own().forEach(effect -> uses.addAll(of(effect, record.place())));
      record.ended().list().forEach(run -> uses.addAll(inNested(run.record())));
    }
    return uses;
  }

  /** Returns the keys of an effect. In a nested instance, a default key ends with its place. */
  static List<Use> of(Effect effect, @Nullable RunPlace place) {
    return of(
        effect,
        (step, sent) ->
            place == null
                || !sent.key()
                    .endsWith(
                        ":" + place.step() + ":" + place.label() + ":" + step + sent.suffix()));
  }

  private static List<Use> of(Effect effect, BiPredicate<String, Request> isOwn) {
    if (!effect.isUndone()) {
      return List.of();
    }
    List<Use> uses = new ArrayList<>(2);
    String key = effect.request().key();
    // An effect whose result an operator has supplied can have no key.
    if (!key.isEmpty() && isOwn.test(effect.step(), effect.request())) {
      uses.add(new Use(hash(ofStep(effect.step(), key)), key));
    }
    Undo undo = effect.requireUndo();
    Request sent = undo.request();
    if (sent != null && isOwn.test(undo.step(), sent)) {
      uses.add(new Use(hash(ofStep(undo.step(), sent.key())), key));
    }
    return uses;
  }
}
