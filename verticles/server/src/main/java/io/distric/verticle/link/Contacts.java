package io.distric.verticle.link;

import io.distric.api.ClusterStatus.Link;
import io.distric.grpc.v1.SilentLink;
import io.distric.grpc.v1.Status;
import java.util.List;

/**
 * The part of the status of a coordinator that says which others it reaches.
 *
 * @param silent its links to running members that get no answer at the moment
 * @param broken those of them that have been silent for seconds
 * @param heard node ids of the coordinators from which it gets a status
 * @param relayed the status of each coordinator that it hears, and that another one does not hear,
 *     or whose logs give that one no answer
 */
public record Contacts(
    List<Link> silent, List<Link> broken, List<String> heard, List<PeerStatus> relayed) {

  /** A report in which all links count as working. */
  public static final Contacts NONE = of(List.of(), List.of());

  public Contacts {
    silent = List.copyOf(silent);
    broken = List.copyOf(broken);
    heard = List.copyOf(heard);
    relayed = List.copyOf(relayed);
  }

  /** Returns the report of this node. The link adds the rest when it sends the status. */
  public static Contacts of(List<Link> silent, List<Link> broken) {
    return new Contacts(silent, broken, List.of(), List.of());
  }

  /** Whether the coordinator reports that it gets no status from a node. */
  boolean misses(String node) {
    return !heard.isEmpty() && !heard.contains(node);
  }

  /** Leaves out {@code heard} and {@code relayed}, so that a relayed status has no others. */
  void encode(Status.Builder status) {
    for (Link link : silent) {
      status.addSilentLinks(
          SilentLink.newBuilder()
              .setTo(link.to())
              .setRaft(link.protocol() == Link.Protocol.RAFT)
              .setAddress(link.address())
              .setBroken(broken.contains(link)));
    }
  }

  static Contacts decode(Status status) {
    List<SilentLink> links = status.getSilentLinksList();
    return new Contacts(
        links.stream().map(it -> link(status, it)).toList(),
        links.stream().filter(SilentLink::getBroken).map(it -> link(status, it)).toList(),
        status.getHeardList(),
        status.getRelayedList().stream().map(PeerStatus::decode).toList());
  }

  private static Link link(Status from, SilentLink link) {
    Link.Protocol protocol = link.getRaft() ? Link.Protocol.RAFT : Link.Protocol.GRPC;
    return new Link(from.getNode(), link.getTo(), protocol, link.getAddress());
  }
}
