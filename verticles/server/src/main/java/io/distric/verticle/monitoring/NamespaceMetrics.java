package io.distric.verticle.monitoring;

import static io.distric.verticle.diagnosis.Metrics.lines;

import io.distric.access.NamespaceInfo;
import io.distric.cause.FindingTopic;
import io.distric.telemetry.Health;
import io.distric.telemetry.MeterDescriptions;
import io.distric.telemetry.Metrics;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.reach.WayToLeaders;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Adds the metrics and faults of the namespaces of a node to those of {@code default}. Thread-safe.
 */
public final class NamespaceMetrics {

  /** The beginnings of the metrics of other namespaces that {@code doctor} reads. */
  private static final List<String> FOR_DOCTOR =
      List.of(
          "distric_audit_",
          "distric_clock_",
          "distric_damage",
          "distric_dead_letters",
          "distric_history_",
          "distric_stored_",
          "distric_ingest_overload_",
          "distric_tasks_held",
          "distric_tasks_unreachable",
          "distric_tasks_waiting_",
          "distric_webhook_gap_");

  private final String node;
  private final Supplier<Map<String, NamespaceInfo>> list;
  private final LongSupplier nanos;

  /** By the ids of the namespaces. */
  private final Map<String, Open> open = new ConcurrentHashMap<>();

  private final List<Supplier<List<Finding>>> faults = new CopyOnWriteArrayList<>();

  /** When this node first saw each creation or move that has not ended. */
  private volatile Map<Change, Long> unsettledSince = Map.of();

  private volatile boolean opened;

  /**
   * A namespace that runs on this node.
   *
   * @param isFull returns whether its open instances, kept dead letters or uncopied history have
   *     reached their limit
   */
  public record Open(PrometheusMeterRegistry registry, Health health, BooleanSupplier isFull) {}

  private record Change(String id, List<String> coordinators) {

    Change(NamespaceInfo namespace) {
      this(namespace.id(), namespace.coordinators());
    }
  }

  /**
   * Creates the metrics of a node on which no namespace runs yet.
   *
   * @param list returns the namespaces of the cluster by name
   * @param nanos a clock like {@link System#nanoTime}
   */
  public NamespaceMetrics(
      String node, Supplier<Map<String, NamespaceInfo>> list, LongSupplier nanos) {
    this.node = node;
    this.list = list;
    this.nanos = nanos;
  }

  /** Returns the metrics of a process without namespaces. */
  public static NamespaceMetrics none() {
    NamespaceMetrics none = new NamespaceMetrics("", Map::of, () -> 0);
    none.markOpened();
    return none;
  }

  /** Whether the node has caught up with its namespaces since its start. Then it stays true. */
  public boolean haveOpened() {
    return opened;
  }

  public void markOpened() {
    opened = true;
  }

  /** The number of namespaces on this node in which it cannot pass a message to a leader. */
  long cutOff() {
    return open.values().stream().filter(it -> !it.health.check(WayToLeaders.CHECK).up()).count();
  }

  public void add(String id, Open namespace) {
    open.put(id, namespace);
  }

  public void remove(String id) {
    open.remove(id);
  }

  /**
   * Adds a source of findings that only admins of the cluster may read.
   *
   * @param source each of its findings begins with {@code namespace 'NAME'}
   */
  public void addFaults(Supplier<List<Finding>> source) {
    faults.add(source);
  }

  List<Finding> faults() {
    return faults.stream()
        .flatMap(source -> source.get().stream())
        .map(it -> it.about(FindingTopic.NAMESPACE))
        .toList();
  }

  /** Notes the beginning of creations and moves. Call it regularly, from one thread. */
  public void watch() {
    Map<Change, Long> since = new HashMap<>();
    for (NamespaceInfo namespace : list.get().values()) {
      if (namespace.state() != NamespaceInfo.State.READY) {
        Change change = new Change(namespace);
        since.put(change, unsettledSince.getOrDefault(change, nanos.getAsLong()));
      }
    }
    unsettledSince = since;
  }

  /**
   * Returns the metrics of {@code default} with those of the other namespaces. Blocks.
   *
   * @param type content type of both texts
   * @param all false: adds only the state of each namespace, the use of its limits, and its
   *     overload
   */
  String addTo(String ofDefault, String type, boolean all) {
    Map<String, NamespaceInfo> namespaces = list.get();
    if (namespaces.isEmpty()) {
      return ofDefault;
    }
    MetricFamilies joined = new MetricFamilies();
    joined.add(ofDefault, "");
    PrometheusMeterRegistry states = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    states.config().meterFilter(new MeterDescriptions());
    for (NamespaceInfo namespace : namespaces.values()) {
      Open running = open.get(namespace.id());
      if (running != null) {
        String series = running.registry.scrape(type);
        joined.add(all ? series : forDoctor(series), namespace.name());
      }
      states(namespace)
          .forEach(
              (name, value) ->
                  Gauge.builder(name, () -> value)
                      .tag(Metrics.NAMESPACE, namespace.name())
                      .register(states));
    }
    joined.add(states.scrape(type), "");
    return joined.text();
  }

  private static String forDoctor(String series) {
    return lines(series)
        .filter(line -> FOR_DOCTOR.stream().anyMatch(line::contains))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  private Map<String, Long> states(NamespaceInfo namespace) {
    Map<String, Long> states = new HashMap<>();
    Long since =
        namespace.state() == NamespaceInfo.State.READY
            ? null
            : unsettledSince.get(new Change(namespace));
    states.put(
        Metrics.NAMESPACE_UNSETTLED,
        since == null ? 0 : Duration.ofNanos(nanos.getAsLong() - since).toSeconds());
    if (namespace.coordinators().contains(node)) {
      Open running = open.get(namespace.id());
      states.put(Metrics.NAMESPACE_READY, running != null && running.health.report().up() ? 1L : 0);
      states.put(Metrics.NAMESPACE_FULL, running != null && running.isFull.getAsBoolean() ? 1L : 0);
    }
    return states;
  }
}
