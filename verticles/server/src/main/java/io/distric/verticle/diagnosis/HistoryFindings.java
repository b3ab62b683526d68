package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.ArrayList;
import java.util.List;

/** Finds readers of the history that wait for an operator, and history that is at its limit. */
final class HistoryFindings {

  /** Seconds that the history database can be behind without a finding. */
  private static final int HISTORY_LAG_MAX = 60;

  private static final double AUDIT_USED_MAX = 0.8;

  private HistoryFindings() {}

  /**
   * Returns the findings about a namespace.
   *
   * @param reports those of its coordinators
   */
  static List<Finding> of(List<Report> reports) {
    if (reports.isEmpty()) {
      return List.of();
    }
    Report first = reports.getFirst();
    List<Finding> found = new ArrayList<>(ofWebhooks(reports));
    reports.stream().flatMap(it -> ofAudit(it).stream()).findFirst().ifPresent(found::add);
    reports.forEach(report -> found.addAll(ofDatabase(report)));
    String where = first.isOfDefault() ? "" : "namespace '%s': ".formatted(first.namespace());
    return found.stream()
        .map(it -> first.withTopic(new Finding(it.problem(), where + it.what(), it.advice())))
        .toList();
  }

  /** Returns whether a coordinator refuses starts, because its history database is far behind. */
  static boolean refusesStarts(Report report) {
    return report.metrics().sum("distric_history_full") > 0;
  }

  private static List<Finding> ofDatabase(Report report) {
    List<Finding> found = new ArrayList<>();
    long lag = report.metrics().sum("distric_history_lag");
    if (refusesStarts(report)) {
      found.add(
          new Finding(
              true,
              ("%s starts no workflows as a leader: ended instances that the history database lacks"
                      + " fill journal.retentionBytes")
                  .formatted(report.name()),
              "repair the database, raise journal.retentionBytes, or accept their loss with "
                  + report.command("cluster give-up-history")));
    } else if (lag > HISTORY_LAG_MAX) {
      found.add(
          new Finding(
              false,
              "the history database of %s is %d s behind".formatted(report.name(), lag),
              "check that the database runs and can be reached; the node catches up by itself"));
    }
    if (report.metrics().sum("distric_history_lost") > 0) {
      found.add(
          new Finding(
              true,
              "some instances will always be missing in the history database of " + report.name(),
              "the event journal lost them before they were copied; to outlast a longer outage of"
                  + " the database, increase journal.retentionBytes"));
    }
    return found;
  }

  private static List<Finding> ofAudit(Report report) {
    return report
        .metrics()
        .positive("distric_audit_used")
        .filter(used -> used.value() > AUDIT_USED_MAX)
        .map(
            used ->
                new Finding(
                    true,
                    ("the audit log is %.0f %% full. A full log drops its oldest records before"
                            + " catalog.auditRetention has passed")
                        .formatted(100 * used.value()),
                    "save them with %s, then lower catalog.auditRetention"
                        .formatted(report.command("audit export"))))
        .toList();
  }

  /** All coordinators report the same webhooks, so each counts once. */
  private static List<Finding> ofWebhooks(List<Report> reports) {
    List<Finding> found = new ArrayList<>();
    Diagnosis.partitionFigures(reports, "distric_webhook_gap_entries")
        .forEach(
            (labels, entries) ->
                found.add(
                    suspended(reports.getFirst(), labels.getOrDefault("webhook", ""), entries)));
    long failing =
        reports.stream()
            .mapToLong(report -> report.metrics().sum("distric_webhooks_failing"))
            .max()
            .orElse(0);
    if (failing > 0) {
      found.add(
          new Finding(
              false,
              failing + " webhooks cannot deliver their events",
              "see 'distric webhook list' for the reason, then correct the receiver, pass the event"
                  + " with 'distric webhook skip', or delete the webhook"));
    }
    return found;
  }

  private static Finding suspended(Report report, String webhook, long entries) {
    return new Finding(
        true,
        "webhook %s is suspended: the journal lacks its unsent events of %d log entries"
            .formatted(webhook, entries),
        "%s shows the gap. Correct the receiver, then go on without these events: %s"
            .formatted(report.command("webhook list"), report.command("webhook skip " + webhook)));
  }
}
