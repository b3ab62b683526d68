package io.distric.verticle.diagnosis;

import io.distric.security.CertificateFault;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the TLS certificates of nodes that expire soon, and those that coordinators refuse. */
final class CertificateFindings {

  /** A certificate that is valid for less than this time is a finding. */
  private static final Duration VALID_MIN = Duration.ofDays(14);

  private static final String RENEW =
      "run 'distric cluster renew' and install the folder of the host again, or replace your own"
          + " certificate files";
  private static final String RENEW_OWN = RENEW + "; the node reads them without a restart";

  private static final String RENEW_WORKER =
      RENEW
          + ", because new connections fail after this time. Then restart the worker if it is in"
          + " TypeScript";

  private CertificateFindings() {}

  static List<Finding> of(List<Report> reports, Instant now) {
    List<Finding> findings = new ArrayList<>(refused(reports));
    Map<String, JsonObject> others = new TreeMap<>();
    reports.stream()
        .flatMap(report -> objects(report.nodes()))
        .filter(node -> node.getString("certificate_expires_at") != null)
        .forEach(node -> others.putIfAbsent(node.getString("node_id"), node));
    for (Report report : reports) {
      report
          .metrics()
          .min("distric_certificate_expires")
          .ifPresent(
              seconds -> {
                String node = report.cluster().getString("node_id", "");
                others.remove(node);
                String owner = node.isEmpty() ? report.name() : "coordinator " + node;
                ending(owner, Duration.ofSeconds((long) seconds), RENEW_OWN)
                    .ifPresent(findings::add);
              });
    }
    others.values().forEach(node -> ending(node, now).ifPresent(findings::add));
    return findings;
  }

  private static Optional<Finding> ending(JsonObject node, Instant now) {
    boolean worker = "worker".equals(node.getString("node_type"));
    return ending(
        (worker ? "worker " : "coordinator ") + node.getString("node_id"),
        Duration.between(now, Instant.parse(node.getString("certificate_expires_at"))),
        worker ? RENEW_WORKER : RENEW_OWN);
  }

  private static Optional<Finding> ending(String owner, Duration left, String advice) {
    String subject = "the TLS certificate of " + owner;
    if (!left.isPositive()) {
      return Optional.of(new Finding(true, subject + " has expired", advice));
    }
    String what = "%s expires within %d days".formatted(subject, left.toDays() + 1);
    return left.compareTo(VALID_MIN) < 0
        ? Optional.of(new Finding(false, what, advice))
        : Optional.empty();
  }

  /** Returns one finding for each certificate, with all coordinators and ports that refuse it. */
  private static List<Finding> refused(List<Report> reports) {
    Map<Refusal, Set<String>> places = new LinkedHashMap<>();
    for (Report report : reports) {
      objects(report.cluster().getJsonArray("refused_certificates", new JsonArray()))
          .forEach(
              entry ->
                  places
                      .computeIfAbsent(Refusal.of(entry), _ -> new TreeSet<>())
                      .add("%s (%s)".formatted(report.name(), entry.getString("port"))));
    }
    return places.entrySet().stream().map(it -> it.getKey().finding(it.getValue())).toList();
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }

  private record Refusal(String peer, String name, String reason, String start, String end) {

    static Refusal of(JsonObject entry) {
      return new Refusal(
          entry.getString("peer"),
          entry.getString("name"),
          entry.getString("reason"),
          entry.getString("valid_from"),
          entry.getString("expires_at"));
    }

    /** Only wrong dates are a problem: other certificates need not belong to the cluster. */
    Finding finding(Set<String> places) {
      // A newer release can have more reasons.
      Optional<CertificateFault> fault =
          Stream.of(CertificateFault.values()).filter(it -> it.word().equals(reason)).findFirst();
      boolean dates =
          fault
              .filter(it -> it == CertificateFault.EXPIRED || it == CertificateFault.NOT_YET_VALID)
              .isPresent();
      return new Finding(
          dates,
          "the TLS certificate '%s' of %s was refused by %s: %s%s"
              .formatted(
                  name,
                  peer,
                  String.join(", ", places),
                  fault.map(CertificateFault::cause).orElse(reason),
                  dates ? "; its dates are %s to %s".formatted(start, end) : ""),
          fault.map(CertificateFault::advice).orElse("see the log of the coordinator"));
    }
  }
}
