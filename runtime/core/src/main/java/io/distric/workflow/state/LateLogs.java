package io.distric.workflow.state;

import io.distric.api.AttemptLogs;
import io.distric.api.InstanceRecord;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.LogLines;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Logs that have arrived after the end of their instance, usually of attempts that were cancelled
 * or timed out. The journal already has the record of the instance, so queries add these logs to
 * it. The apply thread makes all changes.
 */
public final class LateLogs implements StatePart<LateLogs.Change> {

  /** Maximum memory for each partition. The oldest logs are removed. */
  static final int BYTES_MAX = 4 << 20;

  private static final int OVERHEAD = 150;

  private final ConcurrentSkipListMap<Key, LogLines> logs =
      new ConcurrentSkipListMap<>(Comparator.comparing(Key::task).thenComparingInt(Key::attempt));
  private final ArrayDeque<Key> byAge = new ArrayDeque<>();
  private long bytes;

  /** A change of the logs. */
  sealed interface Change {}

  /** An attempt of a task. */
  public record Key(UUID task, int attempt) {}

  /** A log to keep. It replaces a shorter one of the same attempt. */
  public record Late(Key key, LogLines log) implements Change {}

  /** The logs of instances are erased. */
  public record Erased(List<UUID> instances) implements Change {}

  /** Returns a record with the logs of its tasks that have arrived late. Any thread. */
  public InstanceRecord addTo(InstanceRecord instance) {
    List<AttemptLogs.Entry> found = new ArrayList<>();
    for (InstanceRecord.TaskRecord task : instance.tasks()) {
      logs.subMap(new Key(task.id(), 0), true, new Key(task.id(), task.attempt()), true)
          .forEach((key, log) -> found.add(new AttemptLogs.Entry(task.step(), key.attempt, log)));
    }
    if (found.isEmpty()) {
      return instance;
    }
    AttemptLogs all = AttemptLogs.of(instance);
    for (AttemptLogs.Entry entry : found) {
      all = all.with(entry);
    }
    return instance.with(all.addTo(instance.fields()));
  }

  /** Returns the instances that have such logs. Any thread. */
  public List<UUID> instances() {
    return logs.keySet().stream().map(key -> InstanceIds.instanceOf(key.task)).distinct().toList();
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.LATE_LOGS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Late late -> add(late);
      case Erased(List<UUID> instances) -> erase(new TreeSet<>(instances));
    }
  }

  private void erase(Set<UUID> instances) {
    List<Key> erased =
        byAge.stream().filter(key -> instances.contains(InstanceIds.instanceOf(key.task))).toList();
    erased.forEach(key -> bytes -= bytes(Objects.requireNonNull(logs.remove(key))));
    byAge.removeIf(key -> instances.contains(InstanceIds.instanceOf(key.task)));
  }

  private void add(Late late) {
    LogLines known = logs.get(late.key);
    if (known == null) {
      byAge.add(late.key);
    }
    LogLines updated = known == null ? late.log : known.updatedBy(late.log);
    put(late.key, updated);
    if (updated.isLong()) {
      shortenOldest();
    }
    while (bytes > BYTES_MAX) {
      bytes -= bytes(Objects.requireNonNull(logs.remove(byAge.remove())));
    }
  }

  /** Long logs get half of the memory, so that a few of them do not displace all others. */
  private void shortenOldest() {
    long longBytes = 0;
    for (Key key : byAge.reversed()) {
      LogLines log = Objects.requireNonNull(logs.get(key));
      longBytes += log.isLong() ? log.size() : 0;
      if (log.isLong() && longBytes > BYTES_MAX / 2) {
        put(key, log.shortened());
      }
    }
  }

  private void put(Key key, LogLines log) {
    LogLines old = logs.put(key, log);
    bytes += bytes(log) - (old == null ? 0 : bytes(old));
  }

  private static int bytes(LogLines log) {
    return OVERHEAD + log.size();
  }

  @Override
  public Copy copy() {
    List<Late> all =
        byAge.stream().map(key -> new Late(key, Objects.requireNonNull(logs.get(key)))).toList();
    return new Copy(
        all.size(), snapshot -> snapshot.records(all.stream().map(LateLogs::encode).toList()));
  }

  private static byte[] encode(Late late) {
    WireWriter out = new WireWriter(OVERHEAD + late.log.size());
    out.uuid(late.key.task);
    out.varint(late.key.attempt);
    out.bytes(late.log.toByteArray());
    return out.toByteArray();
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    apply(new Late(new Key(in.uuid(), in.varintIn(0, Integer.MAX_VALUE)), LogLines.of(in.bytes())));
  }
}
