package io.distric.verticle.sources;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.command.RefusedRecord;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields;
import io.distric.config.ClientPriorities;
import io.distric.config.KafkaConfig;
import io.distric.config.MqttConfig;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Sender;
import io.distric.source.Source;
import io.distric.source.SourcePackage;
import io.distric.source.SourceRecord;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.distric.verticle.data.AfterRelease;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.ingest.source.RecordIds;
import io.distric.verticle.ingest.source.SourceIngest;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.RequestContent;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The brokers from which a namespace reads messages on this node. Thread-safe. */
public final class SourceSubject implements Subject {

  private final RunningNamespace namespace;
  private final Partitions partitions;
  private final Map<String, Source> open = new ConcurrentSkipListMap<>();

  /** The sources by their names as senders. */
  private final Map<String, SourceHome> homes = new ConcurrentSkipListMap<>();

  public SourceSubject(RunningNamespace namespace) {
    this.namespace = namespace;
    this.partitions = namespace.partitions;
  }

  @Override
  public List<Routes> routes() {
    return List.of(new SourceRoutes(open, this::refused));
  }

  /** Returns the refused records of all partitions, the last one first. */
  private List<RefusedRecord> refused() {
    List<RefusedRecord> all = new ArrayList<>();
    for (int p = 0; p < partitions.size(); p++) {
      all.addAll(partitions.machine(p).engine().refusedRecords());
      for (DeadRequest request : partitions.machine(p).engine().deadRequests().all().values()) {
        if (request.content() instanceof RequestContent.Invalid(InvalidInput input)
            && !input.client().startsWith(Sender.ENDPOINT_PREFIX)) {
          all.add(input.origin().stored(request.at()));
        }
      }
    }
    all.sort(Comparator.comparingLong(RefusedRecord::at).reversed());
    return all;
  }

  /** Passes a record from the dead letters to its source again, and waits for the reply. */
  public Reply takeAgain(InvalidInput input, byte[] content, TaggedFields fields) {
    SourceHome home = homes.get(input.client());
    if (home == null) {
      return ProblemCode.NOT_POSSIBLE.problem(
          "this node has no source with the name '%s'; configure it, or discard the dead letter"
              .formatted(input.client()));
    }
    // With an id, the position of its part does not make the record a repetition.
    SourceOffset place = new SourceOffset(input.origin().part(), 0, input.origin().offset());
    SourceRecord record =
        new SourceRecord(
            place, input.id(), input.key(), input.contentType(), input.context(), content);
    return home.take(List.of(record), fields).join().getFirst();
  }

  /**
   * Begins to read from the brokers in the configuration, unless the cluster is held.
   *
   * @param giveUp gets the fault if a source cannot start after the hold
   * @throws IOException if the configuration is wrong; the message is for the operator
   */
  public void start(Consumer<String> giveUp) throws IOException, InterruptedException {
    AfterRelease.start(
        namespace.config.scope().name(),
        partitions,
        namespace.resources,
        namespace.jobs,
        giveUp,
        this::openAll);
  }

  private void openAll(OpenResources resources) throws IOException, InterruptedException {
    NodeConfig config = namespace.config;
    MeterRegistry registry = namespace.registry;
    for (Section section : sections(config)) {
      String name = section.name();
      SourceIngest ingest =
          new SourceIngest(config, name, section.client(), section.ids(), registry);
      resources.add("ingest of " + name, namespace.loops.deploy(ingest));
      int percentMax = new ClientPriorities(config.ingest()).percent(section.client().name());
      SourceHome home =
          new SourceHome(
              namespace,
              ingest,
              section.client().name(),
              percentMax,
              registry.counter(Metrics.SOURCE_REFUSED, Metrics.SOURCE, name),
              new AtomicBoolean());
      Source source = SourcePackage.open(name, section.packageDir(), config, home);
      resources.add(name, source);
      open.put(name, source);
      homes.put(section.client().name(), home);
      namespace.health.register(name, () -> Health.Result.ok(source.state()));
      Tags tags = Tags.of(Metrics.SOURCE, name);
      registry.gauge(Metrics.SOURCE_LAG, tags, source, Source::lag);
      registry.gauge(Metrics.SOURCE_FAILING, tags, source, it -> it.isFailing() ? 1 : 0);
      FunctionCounter.builder(Metrics.SOURCE_DROPPED, source, Source::dropped)
          .tags(tags)
          .register(registry);
      FunctionCounter.builder(Metrics.SOURCE_TOMBSTONES, source, Source::tombstones)
          .tags(tags)
          .register(registry);
    }
  }

  /** Returns the sources that are configured. */
  private static List<Section> sections(NodeConfig config) {
    List<Section> sections = new ArrayList<>();
    KafkaConfig kafka = config.kafka();
    if (kafka.enabled()) {
      sections.add(
          new Section(
              "kafka",
              Client.named(kafka.name(), kafka.roleNames()),
              kafka.packageDir(),
              RecordIds.of(kafka)));
    }
    MqttConfig mqtt = config.mqtt();
    if (mqtt.enabled()) {
      sections.add(
          new Section(
              "mqtt",
              Client.named(mqtt.name(), mqtt.roleNames()),
              mqtt.packageDir(),
              new RecordIds(mqtt.ignoreMessageId(), RecordIds.Scope.DEFAULT)));
    }
    return sections;
  }

  /**
   * Configuration of a source.
   *
   * @param name name of the section
   * @param client sender of the messages
   * @param packageDir folder with the package of the source
   * @param ids which parts of a record identify its message
   */
  private record Section(String name, Client client, String packageDir, RecordIds ids) {}
}
