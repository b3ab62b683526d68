package io.distric.verticle.diagnosis;

import io.distric.api.ClusterStatus.Link;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Names the broken links between coordinators. */
final class LinkFindings {

  private LinkFindings() {}

  /** Returns the findings of one coordinator. All of them use the same words for a link. */
  static List<Finding> of(Diagnosis.Report report) {
    return report.cluster().getJsonArray("broken_links", new JsonArray()).stream()
        .map(link -> finding((JsonObject) link))
        .toList();
  }

  /** Returns the finding for a namespace whose coordinators all vote, but have no majority. */
  static Finding withoutMajority(String namespace) {
    return new Finding(
        true,
        "namespace '%s' has no majority of coordinators that all reach each other"
            .formatted(namespace),
        "repair the broken links; its data is not lost");
  }

  private static Finding finding(JsonObject json) {
    boolean raft = "raft".equals(json.getString("protocol"));
    Link link =
        new Link(
            json.getString("from"),
            json.getString("to"),
            raft ? Link.Protocol.RAFT : Link.Protocol.GRPC,
            json.getString("address"));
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
