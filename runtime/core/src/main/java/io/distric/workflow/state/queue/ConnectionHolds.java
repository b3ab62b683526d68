package io.distric.workflow.state.queue;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The times until which connections start no tasks, because a server has sent {@code Retry-After}.
 * Confined to the apply thread.
 *
 * <p>A time stays when it has passed, because the {@code start_timeout} of a task counts from it.
 */
public final class ConnectionHolds implements StatePart<ConnectionHolds.Hold> {

  /** Beyond this number, the hold that has ended first is forgotten. */
  private static final int CONNECTIONS_MAX = 1000;

  private final TreeMap<String, Long> ends = new TreeMap<>();
  private long lastEnd = Long.MIN_VALUE;

  /** A connection starts no tasks before an engine time. This shortens no other hold. */
  public record Hold(String connection, long until) {}

  /** Returns the end of the last hold of a connection; {@link Long#MIN_VALUE}: it had none. */
  public long end(String connection) {
    return ends.getOrDefault(connection, Long.MIN_VALUE);
  }

  public boolean holds(String connection, long now) {
    return lastEnd > now && end(connection) > now;
  }

  /** Returns the connections that start no tasks at an engine time. */
  public List<String> held(long now) {
    return lastEnd > now ? ends.keySet().stream().filter(it -> end(it) > now).toList() : List.of();
  }

  @Override
  public void apply(Hold hold) {
    ends.merge(hold.connection, hold.until, Math::max);
    lastEnd = Math.max(lastEnd, hold.until);
    if (ends.size() > CONNECTIONS_MAX) {
      ends.remove(Collections.min(ends.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.CONNECTION_HOLDS;
  }

  @Override
  public Copy copy() {
    return Copy.encoded(ends, WireWriter::signed);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    apply(new Hold(in.text(), in.signed()));
    in.expectEnd();
  }
}
