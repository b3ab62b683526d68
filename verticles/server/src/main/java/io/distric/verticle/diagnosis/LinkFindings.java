package io.distric.verticle.diagnosis;

import io.distric.api.ClusterStatus.Link;
import io.distric.verticle.reach.AddressDoubt;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Names the broken links between coordinators, and the addresses that they have not adopted. */
final class LinkFindings {

  private LinkFindings() {}

  /** Returns the findings of one coordinator. All of them use the same words for a link. */
  static List<Finding> of(Diagnosis.Report report) {
    List<AddressDoubt> doubts = doubts(report);
    return Stream.concat(
            doubts.stream().map(it -> new Finding(true, it.sentence(), it.advice())),
            report.cluster().getJsonArray("broken_links", new JsonArray()).stream()
                .map(link -> link((JsonObject) link))
                .filter(link -> doubts.stream().noneMatch(doubt -> explains(doubt, link)))
                .map(LinkFindings::finding))
        .toList();
  }

  private static List<AddressDoubt> doubts(Diagnosis.Report report) {
    return report.health().getJsonArray("checks", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(check -> AddressDoubt.CHECK.equals(check.getString("name")))
        .flatMap(
            check -> AddressDoubt.ofParts(check.getJsonObject("parts", new JsonObject())).stream())
        .toList();
  }

  private static boolean explains(AddressDoubt doubt, Link link) {
    return link.equals(new Link(doubt.from(), doubt.node(), Link.Protocol.RAFT, doubt.called()));
  }

  /** Returns the finding for a namespace whose coordinators all vote, but have no majority. */
  static Finding withoutMajority(String namespace) {
    return new Finding(
        true,
        "namespace '%s' has no majority of coordinators that all reach each other"
            .formatted(namespace),
        "repair the broken links; its data is not lost");
  }

  private static Link link(JsonObject json) {
    boolean raft = "raft".equals(json.getString("protocol"));
    return new Link(
        json.getString("from"),
        json.getString("to"),
        raft ? Link.Protocol.RAFT : Link.Protocol.GRPC,
        json.getString("address"));
  }

  private static Finding finding(Link link) {
    boolean raft = link.protocol() == Link.Protocol.RAFT;
    String what =
        "%s, which carries %s"
            .formatted(link.failure(), raft ? "the replicated logs" : "messages and commands");
    if (link.address().isEmpty()) {
      return new Finding(
          true,
          what,
          "check that cluster.coordinators has the address of %s on all coordinators"
              .formatted(link.to()));
    }
    return new Finding(
        true,
        what,
        "both run; check the firewalls between them, that %s is the right address on %s (%s), and the certificates of both"
            .formatted(
                link.address(), link.from(), raft ? "replica.advertise" : "cluster.coordinators"));
  }
}
