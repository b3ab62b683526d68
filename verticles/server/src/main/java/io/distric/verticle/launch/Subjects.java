package io.distric.verticle.launch;

import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.config.NodeConfig;
import io.distric.protocol.Evaluator;
import io.distric.verticle.access.AccessSubject;
import io.distric.verticle.backup.BackupSubject;
import io.distric.verticle.backup.NamespaceBackups;
import io.distric.verticle.bulk.BulkSubject;
import io.distric.verticle.catalog.CatalogSubject;
import io.distric.verticle.clock.ConfirmationRoutes;
import io.distric.verticle.clock.TestClock;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.doctor.DoctorSubject;
import io.distric.verticle.entrance.Entrance;
import io.distric.verticle.erasure.ErasureSubject;
import io.distric.verticle.facts.FactsSubject;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.ingest.IngestSetup;
import io.distric.verticle.ingest.batch.OverloadReport;
import io.distric.verticle.ingest.webhook.RecentRefusals;
import io.distric.verticle.instances.InstanceSubject;
import io.distric.verticle.instances.RequestSelection;
import io.distric.verticle.members.MemberSubject;
import io.distric.verticle.messages.MessageSubject;
import io.distric.verticle.monitoring.MonitoringSubject;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.pauses.PauseSubject;
import io.distric.verticle.requests.InputDelivery;
import io.distric.verticle.requests.RequestActions;
import io.distric.verticle.requests.RequestRoutes;
import io.distric.verticle.route.ApiDocuments;
import io.distric.verticle.route.ApiRouter;
import io.distric.verticle.route.CatalogGate;
import io.distric.verticle.route.ReplayGate;
import io.distric.verticle.route.RequestGate;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.InvalidInputs;
import io.distric.verticle.running.Readiness;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.verticle.secrets.SecretSubject;
import io.distric.verticle.sources.SourceSubject;
import io.distric.verticle.stream.StreamSubject;
import io.distric.verticle.webhooks.WebhookSubject;
import io.distric.verticle.workers.WorkerSubject;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Starts the subjects and verticles of a namespace, and connects them. Thread-safe. */
final class Subjects {

  final RunningNamespace namespace;
  final MemberSubject members;
  final MonitoringSubject monitoring;
  final BackupSubject backup;
  final SourceSubject sources;
  final ApiRouter api;

  private final Verticles verticles;
  private final CompletableFuture<Boolean> folderRead;
  private final FactsSubject facts;
  private final WorkerSubject workers;
  private final InstanceSubject instances;
  private final List<Evaluator> evaluators;
  private final OverloadReport overloads;
  private final RecentRefusals refusals;
  private final WebhookSubject webhooks;
  private final StreamSubject streams;

  /**
   * Starts all that needs no port.
   *
   * @param ofCluster the subject that concerns the whole cluster
   */
  Subjects(
      RunningNamespace namespace,
      Subject ofCluster,
      NamespaceBackups backups,
      NamespaceMetrics metrics,
      TestClock testClock)
      throws IOException, InterruptedException {
    this.namespace = namespace;
    NodeConfig config = namespace.config;
    facts = new FactsSubject(namespace);
    CatalogSubject.followWork(namespace, facts);
    folderRead = CatalogSubject.watchFolder(namespace);
    UnmatchedMessages unmatched =
        new UnmatchedMessages(config.ingest().unmatchedBytesMax(), config.scope());
    verticles = new Verticles(namespace);
    evaluators = verticles.deployEvaluators(facts.log(), unmatched);
    refusals = new RecentRefusals(namespace.registry, System::nanoTime);
    overloads = new OverloadReport(config.scope(), namespace.registry);
    List<CoordinateVerticle> partitions = verticles.deployPartitions();
    namespace.upgradeEnd.start(folderRead::isDone);
    Subject clock = testClock.add(namespace, facts, partitions);
    workers = new WorkerSubject(namespace);
    verticles.deployWorkers(facts, workers);
    instances = new InstanceSubject(namespace, workers.connected());
    PauseSubject pauses = new PauseSubject(namespace, instances);
    CatalogSubject catalog = new CatalogSubject(namespace, facts.reads(), pauses::writeSchedule);
    SecretSubject secrets = new SecretSubject(namespace, workers.connected());
    members = new MemberSubject(namespace, workers.connected());
    monitoring = new MonitoringSubject(namespace, metrics);
    backup = new BackupSubject(namespace, facts.log(), backups);
    sources = new SourceSubject(namespace);
    webhooks = new WebhookSubject(namespace);
    streams = new StreamSubject(namespace);
    ErasureSubject erasures = new ErasureSubject(namespace, instances, facts, unmatched, backup);
    List<Subject> all =
        List.of(
            facts,
            workers,
            instances,
            pauses,
            catalog,
            secrets,
            members,
            monitoring,
            backup,
            sources,
            () -> List.of(requestRoutes(catalog)),
            webhooks,
            streams,
            new AccessSubject(namespace),
            new BulkSubject(namespace, instances, erasures.asBulkActions()),
            erasures,
            new MessageSubject(namespace, facts.reads(), unmatched),
            new DoctorSubject(
                namespace, monitoring, members, secrets, workers, pauses, backup.oldCopies()),
            clock,
            () -> List.of(new ConfirmationRoutes(namespace, partitions, InstantSource.system())),
            ofCluster);
    api = router(all, catalog.gate());
  }

  private Routes requestRoutes(CatalogSubject catalog) {
    InputDelivery inputs = new InputDelivery(namespace, sources, catalog);
    return new RequestRoutes(
        () -> RequestSelection.listsOf(namespace.partitions),
        namespace.reads,
        new RequestActions(namespace.gateway, instances.instances(), inputs));
  }

  private ApiRouter router(List<Subject> subjects, CatalogGate catalog) {
    KeyGate gate = namespace.clients.gate();
    RequestGate requests =
        new RequestGate(
            gate::identify,
            gate::unauthorized,
            namespace.catalog.access()::recordText,
            namespace.gateway::reach,
            ApiDocuments.operations());
    List<Routes> routes = new ArrayList<>(List.of(new ApiDocuments(namespace.reads)));
    subjects.forEach(subject -> routes.addAll(subject.routes()));
    ReplayGate replay = new ReplayGate(namespace.machines(), namespace.gateway::reachAnswers);
    return new ApiRouter(requests, catalog, replay, routes);
  }

  /**
   * Returns the parts for messages.
   *
   * @param otherRoutes creates the handler for all other paths on an event loop
   */
  IngestSetup ingest(Function<Vertx, ? extends Handler<HttpServerRequest>> otherRoutes) {
    return new IngestSetup(
        namespace.config,
        namespace.clients.gate(),
        evaluators,
        overloads,
        refusals,
        new InvalidInputs(namespace),
        namespace.queries,
        instances::stateWaits,
        namespace.catalog.reference(),
        namespace.tasks.secrets(),
        facts.reads(),
        otherRoutes,
        namespace.registry,
        namespace.shared.tracing());
  }

  /** Creates the services for gRPC, on the event loop of their port. */
  Entrance grpc(Vertx vertx) {
    return new ClientServices(vertx, namespace, evaluators, overloads, streams);
  }

  /** Waits until the logs are open and the watched folder was read. */
  void awaitReachable(Readiness readiness) throws IOException, InterruptedException {
    readiness.awaitReachable(Node.FAULT_TIMEOUT, folderRead);
  }

  /**
   * Starts the work of the leader of the first partition, which ends before the hand-over.
   *
   * @param handsOver whether other coordinators should take over when the namespace closes
   */
  void startLeaderWork(BooleanSupplier handsOver) {
    namespace.handOverAtClose(handsOver);
    members.publishEvents();
    workers.keepRoster();
    webhooks.send();
    verticles.finishTasksAtClose(handsOver);
  }
}
