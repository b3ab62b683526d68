package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.ErasureTarget;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confined to the apply thread. The business keys for which no instance starts until some time.
 * Their memory counts as that of open instances, so a full partition refuses messages and forgets
 * no key early.
 */
public final class Cooldowns implements StatePart<Cooldowns.Change> {

  /** Estimated memory of a cooldown without its texts, in bytes. */
  private static final long OVERHEAD = 280;

  /** Ended cooldowns are removed at this interval, so that they need few log entries. */
  private static final long SWEEP_MILLIS = 10_000;

  private static final int CAPACITY_MIN = 16;
  private static final Comparator<Key> BY_KEY =
      Comparator.comparing(Key::workflow).thenComparing(Key::businessKey);
  private static final Comparator<Cooldown> BY_END =
      Comparator.comparingLong(Cooldown::until).thenComparing(Cooldown::key, BY_KEY);

  private final TreeMap<Key, Cooldown> byKey = new TreeMap<>(BY_KEY);
  private final TreeSet<Cooldown> byEnd = new TreeSet<>(BY_END);

  /**
   * The cooldowns in the order of their beginning, also some removed ones. Copies share the array,
   * so its elements are never overwritten.
   */
  private Cooldown[] log = new Cooldown[CAPACITY_MIN];

  private int length;

  /** Cooldowns are removed in the order of their ends, so this one tells which are removed. */
  private @Nullable Cooldown lastRemoved;

  private long bytes;

  /** A change of the cooldowns. */
  sealed interface Change {}

  /** The starts to which a cooldown applies. */
  public record Key(String workflow, String businessKey) {}

  /**
   * A cooldown. As a change, it begins.
   *
   * @param until engine time of its end, which is in the future when it begins
   * @param instance the instance that has begun it
   */
  public record Cooldown(Key key, long until, UUID instance) implements Change {

    /** Returns its id for {@link Erased}. */
    public UUID id() {
      return ErasureTarget.idOf(until, instance.toString());
    }

    long bytes() {
      return OVERHEAD + key.workflow.length() + 2L * key.businessKey.length();
    }
  }

  /** Removes at most {@code max} cooldowns that have ended. */
  public record Swept(long now, int max) implements Change {}

  /** Removes the cooldowns with some ids. */
  public record Erased(List<UUID> ids) implements Change {}

  /** Returns the cooldown of a key; null if there is none, or if it has ended. */
  public @Nullable Cooldown find(Key key, long now) {
    Cooldown found = byKey.get(key);
    return found != null && found.until > now ? found : null;
  }

  /** Returns the cooldowns that a sweep is going to remove. */
  public List<Cooldown> removedBy(Swept sweep) {
    return byEnd.stream().takeWhile(it -> it.until <= sweep.now).limit(sweep.max).toList();
  }

  /** Returns the engine time of the next sweep, or {@link Long#MAX_VALUE}. */
  public long nextExpiry() {
    return byEnd.isEmpty()
        ? Long.MAX_VALUE
        : Math.ceilDiv(byEnd.first().until, SWEEP_MILLIS) * SWEEP_MILLIS;
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return bytes;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.COOLDOWNS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Cooldown cooldown -> add(cooldown);
      case Swept(long now, int max) -> sweep(now, max);
      case Erased(List<UUID> ids) -> erase(ids);
    }
  }

  private void add(Cooldown cooldown) {
    byKey.put(cooldown.key, cooldown);
    byEnd.add(cooldown);
    bytes += cooldown.bytes();
    if (length == log.length) {
      compact();
    }
    log[length++] = cooldown;
  }

  private void sweep(long now, int max) {
    for (int i = 0; i < max && !byEnd.isEmpty() && byEnd.first().until <= now; i++) {
      Cooldown ended = byEnd.removeFirst();
      // The key can already have its next cooldown.
      byKey.remove(ended.key, ended);
      bytes -= ended.bytes();
      lastRemoved = ended;
    }
    if (length > 2 * byEnd.size()) {
      compact();
    }
  }

  private void erase(List<UUID> ids) {
    Set<Cooldown> erased = new TreeSet<>(BY_END);
    for (UUID id : ids) {
      long until = id.getMostSignificantBits();
      byEnd.tailSet(new Cooldown(new Key("", ""), until, id)).stream()
          .takeWhile(it -> it.until == until)
          .filter(it -> it.id().equals(id))
          .forEach(erased::add);
    }
    if (erased.isEmpty()) {
      return;
    }
    for (Cooldown cooldown : erased) {
      byEnd.remove(cooldown);
      byKey.remove(cooldown.key, cooldown);
      bytes -= cooldown.bytes();
    }
    Cooldown[] left = new Cooldown[log.length];
    int end = length;
    length = 0;
    Arrays.stream(log, 0, end)
        .filter(it -> !erased.contains(it))
        .forEach(it -> left[length++] = it);
    log = left;
  }

  /** Returns a function that lists the current cooldowns. Any thread can call it. */
  public Supplier<List<Cooldown>> current() {
    Cooldown[] shared = log;
    int end = length;
    Cooldown removed = lastRemoved;
    return () -> kept(shared, end, removed);
  }

  private void compact() {
    List<Cooldown> kept = kept(log, length, lastRemoved);
    length = kept.size();
    log = kept.toArray(new Cooldown[Math.max(CAPACITY_MIN, 2 * length)]);
  }

  private static List<Cooldown> kept(Cooldown[] log, int length, @Nullable Cooldown lastRemoved) {
    return Arrays.stream(log, 0, length)
        .filter(it -> lastRemoved == null || BY_END.compare(it, lastRemoved) > 0)
        .toList();
  }

  @Override
  public Copy copy() {
    Supplier<List<Cooldown>> all = current();
    return new Copy(
        byEnd.size(),
        snapshot -> snapshot.records(all.get().stream().map(Cooldowns::encode).toList()));
  }

  private static byte[] encode(Cooldown cooldown) {
    WireWriter out = new WireWriter(64);
    out.text(cooldown.key.workflow);
    out.text(cooldown.key.businessKey);
    out.signed(cooldown.until);
    out.uuid(cooldown.instance);
    return out.toByteArray();
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    add(new Cooldown(new Key(in.text(), in.text()), in.signed(), in.uuid()));
  }
}
