package io.distric.verticle.diagnosis;

import io.distric.protocol.Partner;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds coordinators that refuse clients because of an overload, full partitions, hosts that do not
 * answer, and tasks that have waited for long.
 */
final class OverloadFindings {

  private static final String OVERLOAD = "distric_ingest_overload_seconds";
  private static final String FULL = "distric_instances_full";
  private static final String HELD = "distric_tasks_held";
  private static final String UNREACHABLE = "distric_tasks_unreachable";
  private static final String WAITING = "distric_tasks_waiting_seconds";

  /** From this wait on, a task gets a finding. */
  private static final Duration LONG_WAIT = Duration.ofMinutes(1);

  /** Fewer failed connections can be chance. */
  private static final int UNREACHABLE_MIN = 5;

  private static final int TYPES_MAX = 5;
  private static final int NAME_LENGTH_MAX = 100;

  /** Characters that a terminal would execute, or that change the layout of the line. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private static final Comparator<Metrics.Sample> LONGEST_FIRST =
      Comparator.comparingDouble(Metrics.Sample::value).reversed();

  private OverloadFindings() {}

  /**
   * Returns the findings for the namespace that the reports describe.
   *
   * @param reports at least one
   */
  static List<Finding> of(List<Report> reports) {
    List<Metrics.Sample> waits =
        reports.stream()
            // TaskDelivery reports the hold after a restore, during which all tasks wait.
            .filter(report -> !report.cluster().getBoolean("held", false))
            .flatMap(report -> report.metrics().positive(WAITING))
            .sorted(LONGEST_FIRST)
            .toList();
    List<Finding> findings = new ArrayList<>();
    reports.forEach(report -> overload(report, waits).ifPresent(findings::add));
    // NamespaceFindings reports the other namespaces.
    if (reports.getFirst().isOfDefault()
        && reports.stream().anyMatch(report -> report.metrics().sum(FULL) > 0)) {
      findings.add(full());
    }
    List<Metrics.Sample> held =
        reports.stream().flatMap(report -> report.metrics().positive(HELD)).toList();
    Set<Map<String, String>> named = new HashSet<>();
    held.stream()
        .sorted(LONGEST_FIRST)
        .filter(it -> named.add(it.labels()))
        .limit(TYPES_MAX)
        .forEach(it -> findings.add(silentHost(reports.getFirst(), it)));
    findings.addAll(unreachableHosts(reports));
    Set<String> explained = held.stream().map(it -> label(it, "type")).collect(Collectors.toSet());
    List<Metrics.Sample> others =
        waits.stream().filter(it -> !explained.contains(label(it, "type"))).toList();
    longWaits(reports.getFirst(), others, false).ifPresent(findings::add);
    longWaits(reports.getFirst(), others, true).ifPresent(findings::add);
    return findings;
  }

  private static Optional<Finding> overload(Report report, List<Metrics.Sample> waits) {
    List<Metrics.Sample> clients = report.metrics().own(OVERLOAD).sorted(LONGEST_FIRST).toList();
    if (clients.isEmpty()) {
      return Optional.empty();
    }
    String what =
        "%s has been overloaded for %s%s, and refuses messages of the %s %s"
            .formatted(
                report.name(),
                age(clients.getFirst()),
                inNamespace(report),
                clients.size() == 1 ? "client" : "clients",
                list(clients, "client"));
    String oldest =
        waits.isEmpty()
            ? ""
            : "; the oldest waiting task, of type %s, has waited for %s"
                .formatted(name(waits.getFirst(), "type"), age(waits.getFirst()));
    return Optional.of(
        new Finding(
            true,
            what + oldest,
            "let these clients send less, and wait for the time in Retry-After. If their load is"
                + " normal, check the CPU and the disk of the coordinators; see"
                + " docs/operate/overload.md"));
  }

  private static Finding silentHost(Report report, Metrics.Sample held) {
    return new Finding(
        true,
        "%s does not answer, and has all slots of the type %s that it can get%s; waiting tasks: %d"
            .formatted(
                Partner.describe(label(held, "host"), label(held, "connection")),
                name(held, "type"),
                inNamespace(report),
                (long) held.value()),
        "check this host. Its tasks start when it answers or running ones time out, and tasks for"
            + " other hosts get the remaining slots. To send it fewer requests at once, set"
            + " 'running' on a connection");
  }

  /** Only hints, because a host may have come back since its last failure. */
  private static List<Finding> unreachableHosts(List<Report> reports) {
    Map<String, Long> attempts = new TreeMap<>();
    reports.stream()
        .flatMap(report -> report.metrics().positive(UNREACHABLE))
        .forEach(it -> attempts.merge(server(it), (long) it.value(), Long::sum));
    return attempts.entrySet().stream()
        .filter(it -> it.getValue() >= UNREACHABLE_MIN)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(TYPES_MAX)
        .map(
            it ->
                new Finding(
                    false,
                    "%s cannot be reached%s: %d attempts got no connection, the last one within a minute"
                        .formatted(it.getKey(), inNamespace(reports.getFirst()), it.getValue()),
                    "check this server, its address and the network to it; %s shows the error"
                        .formatted(reports.getFirst().command("instance why ID"))))
        .toList();
  }

  private static String server(Metrics.Sample sample) {
    String host = label(sample, "host");
    String connection = label(sample, "connection");
    return host.isEmpty() && connection.isEmpty()
        ? "a server of the task type " + name(sample, "type")
        : Partner.describe(host, connection);
  }

  private static Finding full() {
    return new Finding(
        true,
        "open instances fill coordinate.openInstancesMax or coordinate.openBytesMax, so that new"
            + " workflows are refused",
        "'distric instance why ID' says why an instance does not end. Add workers, cancel"
            + " instances, or raise the limit; see docs/operate/overload.md");
  }

  /** Only a hint, because a large batch can wait for long without any fault. */
  private static Optional<Finding> longWaits(
      Report report, List<Metrics.Sample> waits, boolean limited) {
    Set<String> seen = new HashSet<>();
    List<Metrics.Sample> types =
        waits.stream()
            .filter(it -> it.value() >= LONG_WAIT.toSeconds())
            .filter(it -> Boolean.parseBoolean(it.labels().get("limited")) == limited)
            .filter(it -> seen.add(it.labels().getOrDefault("type", "")))
            .toList();
    if (types.isEmpty()) {
      return Optional.empty();
    }
    String what =
        "tasks%s have waited for %s for up to %s: %s %s%s"
            .formatted(
                inNamespace(report),
                limited ? "a limit, a key or a worker" : "a worker",
                age(types.getFirst()),
                types.size() == 1 ? "type" : "types",
                list(types.stream().limit(TYPES_MAX).toList(), "type"),
                types.size() > TYPES_MAX ? " and " + (types.size() - TYPES_MAX) + " more" : "");
    String remedy =
        limited
            ? "raise their limit or add workers; %s gives the reason"
                .formatted(report.command("instance why ID"))
            : "add workers or slots for them; %s shows which are busy"
                .formatted(report.command("worker list"));
    return Optional.of(
        new Finding(
            false,
            what,
            "if the wait keeps growing, send less, or %s. New work is accepted until the open instances reach their limit"
                .formatted(remedy)));
  }

  private static String inNamespace(Report report) {
    return report.isOfDefault() ? "" : " in namespace '%s'".formatted(report.namespace());
  }

  private static String list(List<Metrics.Sample> all, String label) {
    return all.stream()
        .map(it -> name(it, label) + (all.size() == 1 ? "" : " (" + age(it) + ")"))
        .collect(Collectors.joining(", "));
  }

  /** Quotes a label, which users have chosen. */
  private static String name(Metrics.Sample sample, String label) {
    String name = label(sample, label);
    return name.codePointCount(0, name.length()) <= NAME_LENGTH_MAX
        ? "'" + name + "'"
        : "'" + name.substring(0, name.offsetByCodePoints(0, NAME_LENGTH_MAX)) + "...'";
  }

  private static String label(Metrics.Sample sample, String label) {
    return INVISIBLE.matcher(sample.labels().getOrDefault(label, "")).replaceAll("?");
  }

  private static String age(Metrics.Sample seconds) {
    return BackupFindings.spell(Duration.ofSeconds((long) seconds.value()));
  }
}
