package io.distric.verticle.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the workers that keep reconnecting, with the probable cause. */
final class ReconnectFindings {

  private static final String GUIDE = "; see docs/connect/proxies.md";

  private ReconnectFindings() {}

  /** Returns one finding for each worker, from the coordinator that has seen the most breaks. */
  static List<Finding> of(List<Diagnosis.Report> reports) {
    Map<String, Metrics.Sample> byWorker = new TreeMap<>();
    reports.stream()
        .flatMap(report -> report.metrics().positive("distric_workers_reconnects"))
        .forEach(
            sample ->
                byWorker.merge(
                    sample.labels().getOrDefault("worker", ""),
                    sample,
                    (first, second) -> first.value() >= second.value() ? first : second));
    return byWorker.values().stream().map(ReconnectFindings::finding).toList();
  }

  private static Finding finding(Metrics.Sample sample) {
    String start =
        "worker '%s' keeps reconnecting (%.0f times within 15 minutes)"
            .formatted(sample.labels().get("worker"), sample.value());
    return switch (sample.labels().getOrDefault("cause", "")) {
      case "size_limit" ->
          new Finding(
              true,
              start
                  + ". Its streams end after about the same number of bytes, so a proxy probably"
                  + " limits their size",
              "remove this limit from the proxy; in nginx, set client_max_body_size 0" + GUIDE);
      case "time_limit" ->
          new Finding(
              false,
              start
                  + ". Its streams end after about the same time, so a proxy or load balancer"
                  + " probably has a time limit",
              "remove or raise the limit for the duration of requests and connections" + GUIDE);
      case "crash" ->
          new Finding(
              true,
              start + ". Each time it is a new process, so it probably crashes",
              "read the end of its log, and check whether it has enough memory");
      default ->
          new Finding(
              false,
              start
                  + ". Its streams end irregularly, so the probable cause is the network"
                  + " or an overloaded machine",
              "check the network and the proxies between the worker and the coordinators, and"
                  + " the load of their machines");
    };
  }
}
