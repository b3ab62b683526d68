package io.distric.verticle.ingest.webhook;

import io.distric.api.Problem;
import io.distric.endpoint.EndpointRefusal;
import io.distric.endpoint.RefusalCause;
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
public final class EndpointReports {

  private static final Logger LOG = LoggerFactory.getLogger(EndpointReports.class);
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final MeterRegistry registry;
  private final RecentRefusals recent;
  private final Set<Logged> logged = new HashSet<>();
  private long periodStart = System.nanoTime();

  private record Logged(String endpoint, EndpointRefusal.Reason reason) {}

  public EndpointReports(MeterRegistry registry, RecentRefusals recent) {
    this.recent = recent;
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
    RefusalCause.of(refusal).ifPresent(cause -> recent.add(endpoint, cause));
    log(endpoint, sender, refusal, faults);
  }

  /** Reports a request that was refused before its signature could be checked. */
  void refusedUnverified(String endpoint, @Nullable String sender, EndpointRefusal refusal) {
    count(endpoint, refusal.reason().word());
    recent.add(endpoint, RefusalCause.UNVERIFIED);
    log(endpoint, sender, refusal, List.of());
  }

  /** Reports that the only message of a request, which is counted as verified, has no receipt. */
  void refusedMessage(String endpoint, @Nullable String sender, Problem problem) {
    RefusalCause cause = RefusalCause.of(problem);
    recent.add(endpoint, cause);
    EndpointRefusal.Reason reason =
        cause == RefusalCause.INVALID
            ? EndpointRefusal.Reason.BAD_PAYLOAD
            : EndpointRefusal.Reason.LIMIT;
    // The detail can quote values of the message.
    String field = problem.pointer().isEmpty() ? "" : ", at %.200s".formatted(problem.pointer());
    Problem brief =
        Problem.of(
            problem.status(),
            problem.code(),
            problem.title(),
            problem.code() + " " + problem.title() + field);
    log(endpoint, sender, new EndpointRefusal(reason, brief), List.of());
  }

  private void log(
      String endpoint, @Nullable String sender, EndpointRefusal refusal, List<String> faults) {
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
