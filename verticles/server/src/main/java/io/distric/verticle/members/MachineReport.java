package io.distric.verticle.members;

import io.distric.api.ClusterStatus;
import io.distric.codec.JsonText;
import io.distric.security.RefusedCertificate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Writes the fields of the cluster's status that are about machines.
 *
 * @param nodeId id of this coordinator
 * @param refused returns the certificates that this coordinator has refused
 */
record MachineReport(
    String nodeId, CoordinatorHosts hosts, Supplier<List<RefusedCertificate.Last>> refused) {

  /** Adds the fields to an open object. */
  void fields(JsonText out, ClusterStatus status) {
    Map<String, String> names = hosts.all();
    for (ClusterStatus.Node node : status.nodes()) {
      if (node.type().contains("coordinator") && !node.hostName().isEmpty()) {
        names.put(node.id(), node.hostName());
      }
    }
    out.name("node_id").text(nodeId);
    out.name("host_names").object();
    names.forEach((id, name) -> out.name(id).text(name));
    out.endObject();
    refusedCertificates(out);
  }

  /** Adds the field {@code refused_certificates} to an open object. */
  void refusedCertificates(JsonText out) {
    out.name("refused_certificates").list();
    for (RefusedCertificate.Last last : refused.get()) {
      RefusedCertificate certificate = last.certificate();
      out.object();
      out.name("peer").text(certificate.peer());
      out.name("port").text(certificate.port().word());
      out.name("name").text(certificate.name());
      out.name("reason").text(certificate.fault().word());
      out.name("valid_from").time(certificate.start().toEpochMilli());
      out.name("expires_at").time(certificate.end().toEpochMilli());
      out.name("refused_at").time(last.at().toEpochMilli());
      out.endObject();
    }
    out.endList();
  }
}
