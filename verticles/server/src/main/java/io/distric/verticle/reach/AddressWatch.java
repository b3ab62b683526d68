package io.distric.verticle.reach;

import io.distric.api.ClusterStatus.Link;
import io.distric.replica.CalledAddress;
import io.distric.replica.Member;
import io.distric.replica.supervision.Replicas;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adopts the new addresses of members, and reports those that a coordinator has not adopted. One
 * thread calls {@link #check}; any thread can call {@link #report}.
 */
public final class AddressWatch {

  private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);

  /** The key of {@link #wanted} among the settings that coordinators report to each other. */
  public static final String SETTING = "addresses";

  private final String node;
  private final Replicas replicas;
  private final AddressChanges changes;
  private List<AddressDoubt> own = List.of();
  private volatile List<AddressDoubt> report = List.of();
  private volatile String wanted = "";

  /**
   * Creates a watch that {@link LinkWatch} runs.
   *
   * @param added whether {@code cluster add} has just named a node id
   */
  public AddressWatch(String node, Replicas replicas, Predicate<String> added) {
    this.node = node;
    this.replicas = replicas;
    this.changes = new AddressChanges(node, added);
  }

  /** The doubts of this node, and those that the broken links of the others show. */
  public List<AddressDoubt> report() {
    return report;
  }

  /**
   * Call it several times a second.
   *
   * @param broken the broken links that begin at this node
   */
  void check(LinkVerticle.Coordinators others, List<Link> broken, long now) {
    Map<String, CalledAddress> called = replicas.calledAddresses();
    AddressChanges.Decision decision =
        changes.update(called, others.claims(), change -> isAgreed(change, others), now);
    wanted = changes.wanted().stream().map(AddressWatch::line).collect(Collectors.joining());
    for (Member moved : decision.moved()) {
      LOG.info(
          "Coordinator {} has moved from {} to {}. This node calls it there",
          moved.nodeId(),
          Objects.requireNonNull(called.get(moved.nodeId())).address(),
          moved.address());
      replicas.adopt(moved);
    }
    decision.doubts().stream()
        .filter(doubt -> !own.contains(doubt))
        .forEach(doubt -> LOG.warn("Coordinator {}: {}", doubt.sentence(), doubt.advice()));
    own = decision.doubts();
    List<AddressDoubt> all = new ArrayList<>(own);
    all.addAll(misdirected(others.running(), broken));
    report = all.stream().distinct().sorted(Comparator.comparing(AddressDoubt::sentence)).toList();
  }

  /** Finds the broken links of all coordinators that lead to a former address. */
  private List<AddressDoubt> misdirected(List<PeerStatus> running, List<Link> broken) {
    Map<String, String> stated = new HashMap<>(Map.of(node, replicas.address()));
    List<Link> links = new ArrayList<>(broken);
    for (PeerStatus peer : running) {
      stated.put(peer.node(), peer.raftAddress());
      links.addAll(peer.contacts().broken());
    }
    List<AddressDoubt> doubts = new ArrayList<>();
    for (Link link : links) {
      String address = stated.getOrDefault(link.to(), "");
      if (Links.missesAddress(link, address)) {
        doubts.add(new AddressDoubt(link.from(), link.to(), link.address(), address, false));
      }
    }
    return doubts;
  }

  /**
   * The addresses of the members that this node uses or would adopt, for the other coordinators.
   */
  public String wanted() {
    return wanted;
  }

  private boolean isAgreed(Member change, LinkVerticle.Coordinators others) {
    List<String> agreeing =
        others.running().stream().filter(it -> agrees(it, change)).map(PeerStatus::node).toList();
    return changes.isAgreed(change, replicas.membersOfAllLogs(), agreeing::contains);
  }

  /** An older release reports no addresses. A coordinator without data counts no member. */
  private static boolean agrees(PeerStatus peer, Member change) {
    String addresses = peer.replicas().settings().get(SETTING);
    return addresses == null || peer.cluster().isEmpty() || addresses.contains(line(change));
  }

  private static String line(Member member) {
    return "[%s at %s]".formatted(member.nodeId(), member.address());
  }
}
