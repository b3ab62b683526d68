package io.distric.verticle.ingest.webhook;

import io.distric.endpoint.EndpointRefusal;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the requests of endpoints, and logs why they are refused. Anybody can send such requests,
 * so each reason of an endpoint is logged once in a period. Confined to the context of its server.
 */
final class EndpointReports {

  private static final Logger LOG = LoggerFactory.getLogger(EndpointReports.class);
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final MeterRegistry registry;
  private final Set<Logged> logged = new HashSet<>();
  private long periodStart = System.nanoTime();

  private record Logged(String endpoint, EndpointRefusal.Reason reason) {}

  EndpointReports(MeterRegistry registry) {
    this.registry = registry;
  }

  void verified(String endpoint) {
    count(endpoint, "verified");
  }

  /**
   * Reports a refused request.
   *
   * @param sender its IP address, or null
   * @param faults why secrets of the endpoint cannot be used
   */
  void refused(
      String endpoint, @Nullable String sender, EndpointRefusal refusal, List<String> faults) {
    count(endpoint, refusal.reason().word());
    if (System.nanoTime() - periodStart > PERIOD_NANOS) {
      periodStart = System.nanoTime();
      logged.clear();
    }
    if (logged.add(new Logged(endpoint, refusal.reason()))) {
      String secrets = String.join("; ", faults);
      String why =
          refusal.reason() == EndpointRefusal.Reason.NO_SECRET
              ? secrets
              : refusal.problem().detail() + (faults.isEmpty() ? "" : "; " + secrets);
      // The reason can quote a key of the payload.
      String line = why.replaceAll("\\p{Cntrl}", " ");
      boolean part =
          refusal.reason() == EndpointRefusal.Reason.BAD_ELEMENT
              || refusal.reason() == EndpointRefusal.Reason.INCOMPLETE;
      LOG.warn(
          "Endpoint '{}' refused {}a request from {}: {}",
          endpoint,
          part ? "elements of " : "",
          sender,
          line);
    }
  }

  private void count(String endpoint, String status) {
    registry
        .counter(Metrics.ENDPOINT_REQUESTS, Metrics.ENDPOINT, endpoint, Metrics.STATUS, status)
        .increment();
  }
}
