package io.distric.verticle.diagnosis;

import io.distric.client.model.Endpoint;
import io.distric.endpoint.RefusalCause;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.List;
import java.util.stream.Stream;

/** Finds endpoints whose secrets a coordinator lacks, and those that refuse their senders. */
final class EndpointFindings {

  private EndpointFindings() {}

  static List<Finding> of(String coordinator, List<Endpoint> endpoints) {
    return endpoints.stream()
        .filter(endpoint -> !endpoint.faults().isEmpty())
        .map(endpoint -> of(coordinator, endpoint))
        .toList();
  }

  private static Finding of(String coordinator, Endpoint endpoint) {
    String what =
        endpoint.isReady()
            ? "%s has only one of the two secrets of endpoint '%s'"
            : "%s refuses all requests for endpoint '%s'";
    return new Finding(
        !endpoint.isReady(),
        what.formatted(coordinator, endpoint.name()),
        String.join("; ", endpoint.faults()));
  }

  /** Returns a finding for each endpoint and cause of a recent refusal. */
  static List<Finding> refusals(Report report) {
    return report
        .metrics()
        .positive("distric_endpoint_refusing")
        .map(Metrics.Sample::labels)
        .flatMap(
            labels ->
                Stream.of(RefusalCause.values())
                    .filter(cause -> cause.word().equals(labels.get("reason")))
                    .map(cause -> refusal(report, labels.getOrDefault("endpoint", ""), cause)))
        .toList();
  }

  private static Finding refusal(Report report, String endpoint, RefusalCause cause) {
    String what =
        "in the last %d minutes, endpoint '%s'%s of %s has refused "
            .formatted(
                RefusalCause.REPORTED_FOR.toMinutes(),
                endpoint,
                report.isOfDefault() ? "" : " in namespace '" + report.namespace() + "'",
                report.name());
    return switch (cause) {
      case TOO_LARGE ->
          new Finding(
              true,
              what + "verified requests or elements that are too large",
              "let the sender send less at once, or raise http.bodyBytesMax, ingest.batchItemsMax"
                  + " or ingest.messageBytesMax; the log of the node says what was too large");
      case INVALID ->
          new Finding(
              true,
              what + "verified requests or elements that are invalid",
              "the log of the node has the reason. Correct the sender, the endpoint or the schema,"
                  + " and send them again");
      case ROLE_NOT_ALLOWED ->
          new Finding(
              true,
              what + "verified requests because of its roles",
              "remove the role, or list it in ingest.endpointRoles");
      case TEMPORARY ->
          new Finding(
              false,
              what + "verified requests for a temporary reason, such as a limit",
              "the log of the node has the reason. Check that the sender has repeated them");
      case UNVERIFIED ->
          new Finding(
              false,
              what + "requests before it could check their signatures",
              "their bodies were too large or compressed, or too many arrived at once. The log of"
                  + " the node has the reason and the sender");
    };
  }
}
