package io.distric.verticle.diagnosis;

import io.distric.cause.FindingTopic;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Endpoint;
import io.distric.client.model.OpenPoint;
import io.distric.client.model.SecretReport;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the answers of coordinators, and lists the findings. Confined to one thread. */
public final class Findings {

  /** Maximum number of pauses that get a finding of their own. */
  public static final int PAUSES_MAX = 20;

  private final List<Finding> found = new ArrayList<>();
  private final List<Report> reports = new ArrayList<>();

  /** From the lists of coordinators, which have added the host names. */
  private final List<Finding> taken = new ArrayList<>();

  /** From a coordinator that has asked all others. The reports can lack the leaders. */
  private List<Finding> lateTimers = List.of();

  /**
   * Adds the answer of a coordinator.
   *
   * @param limitedTypes the task types that have a limit
   */
  public void add(Report report, List<Endpoint> endpoints, List<String> limitedTypes) {
    reports.add(report);
    found.addAll(EndpointFindings.of(report.name(), endpoints));
    found.addAll(EndpointFindings.refusals(report));
    found.addAll(LinkFindings.of(report));
    found.addAll(ReplicaFindings.of(report));
    found.addAll(PackageFindings.of(report));
    found.addAll(TaskDelivery.hangingAttempts(report));
    found.addAll(PartitionHints.of(report, limitedTypes));
  }

  public void add(Finding finding) {
    found.add(finding);
  }

  public void add(SecretReport secrets) {
    found.addAll(SecretFindings.of(secrets));
  }

  /** Adds an open point of the {@link Checklist}, as a coordinator has sent it. */
  public void add(OpenPoint point) {
    found.add(Finding.of(point));
  }

  /**
   * Adds those findings of a coordinator that only it can know: why a namespace does not work on
   * the others, why a backup failed, which accidents rise, and where old copies and damage are.
   */
  public void addOfCoordinator(List<OpenPoint> all) {
    take(
        all,
        Set.of(
            FindingTopic.NAMESPACE,
            FindingTopic.BACKUP,
            FindingTopic.OLD_COPY,
            FindingTopic.ACCIDENTS,
            FindingTopic.DAMAGE));
  }

  /**
   * Adds only the old copies, accidents, damage and late timers among the findings of a
   * coordinator.
   */
  public void addOfWholeCluster(List<OpenPoint> all) {
    take(all, Set.of(FindingTopic.OLD_COPY, FindingTopic.ACCIDENTS, FindingTopic.DAMAGE));
  }

  private void take(List<OpenPoint> points, Set<FindingTopic> topics) {
    List<Finding> all = points.stream().map(Finding::of).toList();
    lateTimers = all.stream().filter(it -> it.topic() == FindingTopic.LATE_TIMERS).toList();
    all.stream().filter(it -> topics.contains(it.topic())).forEach(taken::add);
  }

  /** Returns the hint for a copy of the data that only an operator can remove. */
  public static Finding oldCopy(String place, String removal) {
    return new Finding(
        false,
        "no erasure and no retention reaches the old data in " + place,
        "when nobody needs this data, " + removal,
        FindingTopic.OLD_COPY);
  }

  /** Adds why the last scheduled backup failed. */
  public void addBackupFailure(String what) {
    found.add(BackupFindings.failure(what));
  }

  /** Describes the age of the last good backup; empty without scheduled backups. */
  public Optional<String> backupAge() {
    return BackupFindings.summary(reports);
  }

  /** Says for each zone whether the cluster survives its loss. */
  public List<String> zones() {
    return reports.isEmpty()
        ? List.of()
        : ZoneFindings.summary(ZoneFindings.status(reports.getFirst()));
  }

  /** Adds the first page of the list of pauses. */
  public void addPauses(JsonMap page) {
    found.addAll(PauseFindings.of(page));
  }

  /** Adds a coordinator that has not answered. */
  public void addSilent(String coordinator, String advice) {
    found.add(new Finding(true, coordinator + " gives no report", advice));
  }

  /** Returns each finding once, problems before hints. */
  public List<Finding> list() {
    List<Finding> all = new ArrayList<>(reports.isEmpty() ? List.of() : Diagnosis.of(reports));
    reports.stream().limit(1).map(ZoneFindings::of).forEach(all::addAll);
    all.addAll(BackupFindings.of(reports));
    all.addAll(ReconnectFindings.of(reports));
    if (lateTimers.isEmpty()) {
      all.addAll(ClockFindings.of(reports));
    }
    all.addAll(found);
    all.replaceAll(new HostNames(reports)::addTo);
    all.addAll(lateTimers);
    all.addAll(taken);
    return all.stream().distinct().sorted(Comparator.comparing(it -> !it.problem())).toList();
  }
}
