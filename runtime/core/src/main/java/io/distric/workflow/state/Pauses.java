package io.distric.workflow.state;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.tables.InstanceTable;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The pauses of a partition, and the instances that a pause or resume has not reached yet. Only the
 * apply thread changes it; any thread may call the methods that say so.
 *
 * <p>A pause can concern millions of instances, so its command changes none of them. It begins a
 * <i>scan</i> of all open instances, which the next log entries continue. The pause of a single
 * instance is stored in that instance, see {@link PauseMark}.
 */
public final class Pauses implements StatePart<Pauses.Change> {

  /** Higher than each id, so that a scan begins with the newest instance. */
  private static final UUID TOP = new UUID(Long.MAX_VALUE, Long.MAX_VALUE);

  private volatile SortedMap<Pause.Target, Pause> named = Collections.emptySortedMap();

  /** The scan continues with the ids below this one; null: there is no scan. */
  private @Nullable UUID scanned;

  /** Whether another scan follows. A scan that began again each time might never end. */
  private boolean scansAgain;

  private final SequencedSet<UUID> toReview = new LinkedHashSet<>();

  // These three are computed from the instances.
  private final ConcurrentSkipListMap<String, Pause> ofInstances = new ConcurrentSkipListMap<>();
  private int marked;
  private final AtomicInteger waiting = new AtomicInteger();

  /** A change of the pauses. */
  sealed interface Change {}

  /** A task type, connection, schedule or workflow was paused. */
  public record Added(Pause pause) implements Change {}

  /** A task type, connection, schedule or workflow was resumed. */
  public record Removed(Pause.Target target) implements Change {}

  /** The marks of some instances may be out of date. */
  public record Affected(List<UUID> instances) implements Change {}

  /** The mark of an instance is up to date. */
  public record Reviewed(UUID instance) implements Change {}

  /**
   * The scan has continued.
   *
   * @param last the lowest id that it has reached; null: it has ended
   */
  public record Scanned(@Nullable UUID last) implements Change {}

  /** Returns all pauses except those of instances. The map is replaced, not changed. Any thread. */
  public SortedMap<Pause.Target, Pause> named() {
    return named;
  }

  /** Returns a view of the pauses of single instances, by the id as text. Any thread. */
  public NavigableMap<String, Pause> ofInstances() {
    return Collections.unmodifiableNavigableMap(ofInstances);
  }

  /** Returns the number of instances that wait for a pause, without loops. Any thread. */
  public int waitingInstances() {
    return waiting.get();
  }

  /** Returns the target if it is paused, and otherwise null. Any thread. */
  public Pause.@Nullable Target find(Pause.Kind kind, String name) {
    Pause.Target target = new Pause.Target(kind, name);
    return named.containsKey(target) ? target : null;
  }

  /** Returns the pause of an instance, of its workflow, or of one that contains it; else null. */
  public Pause.@Nullable Target stopping(InstanceHeader header, InstanceTable instances) {
    Pause own = header.pause == null ? null : header.pause.own();
    return own == null ? around(header, instances) : own.target();
  }

  /** Returns the pause of the workflow of an instance, or of one that contains it; else null. */
  public Pause.@Nullable Target around(InstanceHeader header, InstanceTable instances) {
    Pause.Target workflow = find(Pause.Kind.WORKFLOW, header.plan.workflow);
    InstanceState outer = header.nesting == null ? null : instances.get(header.nesting.outer());
    return workflow != null || outer == null ? workflow : stopping(outer.header, instances);
  }

  /** Returns false if no instance can wait for a pause. */
  public boolean isInUse() {
    return marked > 0 || !named.isEmpty();
  }

  /** Returns whether a pause or resume has not reached all instances yet. */
  public boolean isSpreading() {
    return scanned != null || !toReview.isEmpty();
  }

  /** Returns the id below which the scan continues, or null if there is no scan. */
  public @Nullable UUID scanned() {
    return scanned;
  }

  /** Returns the next instance whose mark may be out of date, or null. */
  public @Nullable UUID nextToReview() {
    return toReview.isEmpty() ? null : toReview.getFirst();
  }

  private void count(@Nullable InstanceState instance, int change) {
    PauseMark mark = instance == null ? null : instance.header.pause;
    if (instance == null || mark == null) {
      return;
    }
    marked += change;
    waiting.addAndGet(instance.header.plan.body == null ? change : 0);
  }

  /** Takes the named pauses of another state, without a scan. */
  void share(Pauses other) {
    named = other.named;
  }

  /** Ends all named pauses at once, and begins a scan. */
  void endNamed() {
    named = Collections.emptySortedMap();
    scanned = TOP;
  }

  /** Notes that an instance has entered the state, has changed, or has left it. */
  void replace(@Nullable InstanceState before, @Nullable InstanceState after) {
    count(after, 1);
    count(before, -1);
    Pause old = own(before);
    Pause pause = own(after);
    if (pause != null) {
      ofInstances.put(pause.target().name(), pause);
    } else if (old != null) {
      ofInstances.remove(old.target().name());
    }
  }

  /** Returns the pause of this very instance, or null. */
  public static @Nullable Pause own(@Nullable InstanceState instance) {
    return instance == null || instance.header.pause == null ? null : instance.header.pause.own();
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.PAUSES;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Added(Pause pause) -> set(pause.target(), pause);
      case Removed(Pause.Target target) -> set(target, null);
      case Affected(List<UUID> instances) -> toReview.addAll(instances);
      case Reviewed(UUID instance) -> toReview.remove(instance);
      case Scanned progress -> {
        boolean again = progress.last() == null && scansAgain;
        scanned = again ? TOP : progress.last();
        scansAgain &= !again;
      }
    }
  }

  private void set(Pause.Target target, @Nullable Pause pause) {
    TreeMap<Pause.Target, Pause> next = new TreeMap<>(named);
    next.compute(target, (_, _) -> pause);
    if (next.size() != named.size() && target.kind() != Pause.Kind.SCHEDULE) {
      scansAgain = scanned != null && !scanned.equals(TOP);
      scanned = scanned == null ? TOP : scanned;
    }
    named = Collections.unmodifiableSortedMap(next);
  }

  @Override
  public Copy copy() {
    if (named.isEmpty() && !isSpreading()) {
      return Copy.of(List.of());
    }
    WireWriter out = new WireWriter(256);
    out.varint(named.size());
    named.values().forEach(pause -> pause.writeTo(out));
    out.flag(scanned != null);
    if (scanned != null) {
      out.uuid(scanned);
    }
    out.flag(scansAgain);
    out.varint(toReview.size());
    toReview.forEach(out::uuid);
    return Copy.of(List.of(out.toByteArray()));
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    TreeMap<Pause.Target, Pause> all = new TreeMap<>();
    in.list(5, () -> Pause.readFrom(in)).forEach(pause -> all.put(pause.target(), pause));
    named = Collections.unmodifiableSortedMap(all);
    scanned = in.flag() ? in.uuid() : null;
    scansAgain = in.flag();
    toReview.addAll(in.list(16, in::uuid));
    in.expectEnd();
  }
}
