package io.distric.verticle.reach;

import io.distric.api.ClusterStatus.Link;
import io.distric.job.Jobs;
import io.distric.job.RunsOn;
import io.distric.replica.Replicas;
import io.distric.telemetry.Metrics;
import io.distric.verticle.link.Contacts;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.PeerStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the links from this coordinator to the other members. All namespaces use its results,
 * because they share the two ports. Thread-safe.
 */
public final class LinkWatch {

  private static final Logger LOG = LoggerFactory.getLogger(LinkWatch.class);
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration NEVER_ANSWERED = Duration.ofDays(1);

  private final String node;
  private final LinkVerticle link;
  private final OwnLinks own = new OwnLinks();
  private volatile Contacts contacts = Contacts.NONE;

  public LinkWatch(String node, LinkVerticle link) {
    this.node = node;
    this.link = link;
  }

  /** Starts the checks, which also replace dead connections of the replicated logs. */
  public void start(Replicas replicas, MeterRegistry registry, Jobs jobs) {
    Gauge.builder(Metrics.LINKS_BROKEN, () -> contacts.broken().size()).register(registry);
    jobs.every(
        "link-watch", RunsOn.PLATFORM_THREAD, PAUSE, () -> check(replicas.checkConnections()));
  }

  /** What this node reports about its links. */
  public Contacts contacts() {
    return contacts;
  }

  private void check(Map<String, Duration> raftSilence) {
    LinkVerticle.Coordinators others = link.coordinators();
    long now = System.nanoTime();
    List<OwnLinks.Observed> observed = new ArrayList<>();
    for (PeerStatus peer : others.running()) {
      Duration raft = raftSilence.get(peer.node());
      if (raft != null && hasOpenLogs(peer)) {
        Long answeredAt = others.answeredAt().get(peer.node());
        Duration grpc = answeredAt == null ? NEVER_ANSWERED : Duration.ofNanos(now - answeredAt);
        String address = link.peerAddresses().getOrDefault(peer.node(), peer.address());
        observed.add(observe(peer, Link.Protocol.GRPC, address, grpc));
        observed.add(observe(peer, Link.Protocol.RAFT, peer.raftAddress(), raft));
      }
    }
    Contacts last = contacts;
    contacts = own.update(observed, now);
    logChanges(last.broken(), observed);
  }

  /** The Raft port is closed while the logs open, and after a fault. */
  private static boolean hasOpenLogs(PeerStatus peer) {
    List<LogSeat> seats = peer.hosting().seats();
    return !peer.raftAddress().isEmpty()
        && (seats.isEmpty() || seats.stream().anyMatch(LogSeat::votes));
  }

  private OwnLinks.Observed observe(
      PeerStatus peer, Link.Protocol protocol, String address, Duration silence) {
    return new OwnLinks.Observed(
        new Link(node, peer.node(), protocol, address), silence, peer.millis());
  }

  private void logChanges(List<Link> brokenBefore, List<OwnLinks.Observed> observed) {
    for (OwnLinks.Observed each : observed) {
      Link it = each.link();
      boolean broken = contacts.broken().contains(it);
      if (broken && !brokenBefore.contains(it)) {
        LOG.warn(
            "Coordinator {}, although {} runs. Check the firewalls, the address '{}' and the"
                + " certificates",
            it.failure(),
            it.to(),
            it.address());
      } else if (!broken && brokenBefore.contains(it)) {
        LOG.info("This node reaches coordinator {} at {} again", it.to(), it.address());
      }
    }
  }
}
