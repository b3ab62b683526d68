package io.distric.verticle.cluster;

import io.distric.protocol.JournalPart;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The event journals of the other coordinators of this cluster. Thread-safe. */
record OtherJournals(LinkVerticle link, DataFolder folder) implements MissingEvents.Source {

  @Override
  public List<String> nodes() {
    // The same entry of another cluster has other events.
    String cluster = folder.identity().clusterId();
    return link.peers().stream()
        .filter(peer -> peer.cluster().equals(cluster))
        .map(PeerStatus::node)
        .toList();
  }

  @Override
  public CompletableFuture<JournalPart> read(String node, int partition, long from, long to) {
    return link.journal(node, partition, from, to);
  }
}
