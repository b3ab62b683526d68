package io.distric.verticle.lineage;

import io.distric.grpc.v1.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The coordinators of other clusters that are connected to this one. Thread-safe. */
public final class Strangers {

  private static final Logger LOG = LoggerFactory.getLogger(Strangers.class);
  private static final int STRANGERS_MAX = 16;
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Longer than gossip reports a conflict. */
  private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Map<String, Stranger> byDescription = new ConcurrentSkipListMap<>();

  /**
   * A coordinator of another cluster.
   *
   * @param related whether one of the two clusters was recovered from the other
   * @param heardAt by {@link System#nanoTime}
   */
  public record Stranger(
      String node, String cluster, boolean related, String description, long heardAt) {
    private boolean isWithin(long nanos) {
      return System.nanoTime() - heardAt < nanos;
    }
  }

  Strangers() {}

  void note(Status peer, String ownCluster, List<String> predecessors) {
    String relation = "";
    if (predecessors.contains(peer.getCluster())) {
      relation = ", which has replaced it";
    } else if (peer.getReplacesList().contains(ownCluster)) {
      relation = ", from whose data it was recovered";
    }
    String description =
        "coordinator '%s' belongs to cluster %s, but is connected to cluster %s%s"
            .formatted(peer.getNode(), peer.getCluster(), ownCluster, relation);
    Stranger stranger =
        new Stranger(
            peer.getNode(), peer.getCluster(), !relation.isEmpty(), description, System.nanoTime());
    byDescription.values().removeIf(it -> !it.isWithin(REMEMBERED_NANOS));
    if (byDescription.replace(description, stranger) == null
        && byDescription.size() < STRANGERS_MAX) {
      byDescription.put(description, stranger);
      LOG.warn("There are two clusters: {}. 'distric doctor' says what to do", description);
    }
  }

  /** Returns those that have sent a status in the last seconds. */
  public List<Stranger> list() {
    if (byDescription.isEmpty()) {
      return List.of();
    }
    return byDescription.values().stream().filter(it -> it.isWithin(SILENCE_NANOS)).toList();
  }

  /** Whether one with a node id has sent a status in the last minute. */
  public boolean include(String node) {
    return byDescription.values().stream()
        .anyMatch(it -> it.node().equals(node) && it.isWithin(REMEMBERED_NANOS));
  }
}
