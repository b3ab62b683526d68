package io.distric.verticle.cli.doctor;

import io.distric.client.model.Endpoint;
import java.net.URI;
import java.util.List;

/** Finds endpoints whose secrets a coordinator lacks. */
final class EndpointFindings {

  private EndpointFindings() {}

  static List<Finding> of(URI url, List<Endpoint> endpoints) {
    return endpoints.stream()
        .filter(endpoint -> !endpoint.faults().isEmpty())
        .map(endpoint -> of(url, endpoint))
        .toList();
  }

  private static Finding of(URI url, Endpoint endpoint) {
    String what =
        endpoint.isReady()
            ? "%s has only one of the two secrets of endpoint '%s'"
            : "%s refuses all requests for endpoint '%s'";
    return new Finding(
        !endpoint.isReady(),
        what.formatted(url, endpoint.name()),
        String.join("; ", endpoint.faults()));
  }
}
