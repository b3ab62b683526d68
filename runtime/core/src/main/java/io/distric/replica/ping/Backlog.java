package io.distric.replica.ping;

import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/**
 * The data that the leader of a log has sent to one member, and that has no answer. Thread-safe.
 */
public final class Backlog {

  /** The pieces of a snapshot that can wait for an answer. */
  private static final long SNAPSHOT_BYTES = 4 << 20;

  private final String member;
  private final LongSupplier stored;

  /** The size of each request, by the index of its last entry. */
  private final ConcurrentNavigableMap<Long, Integer> requests = new ConcurrentSkipListMap<>();

  private volatile boolean sendsSnapshot;

  /**
   * Creates an empty backlog.
   *
   * @param stored returns the index of the last entry that the member has confirmed
   */
  public Backlog(String member, LongSupplier stored) {
    this.member = member;
    this.stored = stored;
  }

  /** Adds a request. It replaces earlier requests for the same entries. */
  public void add(AppendEntriesRequestProto request) {
    if (request.getEntriesCount() > 0) {
      requests.headMap(stored.getAsLong(), true).clear();
      requests.tailMap(request.getEntries(0).getIndex(), true).clear();
      requests.put(request.getEntriesList().getLast().getIndex(), request.getSerializedSize());
    }
  }

  public void setSendsSnapshot(boolean sends) {
    sendsSnapshot = sends;
  }

  String member() {
    return member;
  }

  long bytes() {
    return sendsSnapshot
        ? SNAPSHOT_BYTES
        : requests.tailMap(stored.getAsLong(), false).values().stream().mapToLong(it -> it).sum();
  }
}
