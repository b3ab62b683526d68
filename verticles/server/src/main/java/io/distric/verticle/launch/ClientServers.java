package io.distric.verticle.launch;

import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.api.ClusterStatus;
import io.distric.api.InstanceJson;
import io.distric.catalog.CatalogDrafts;
import io.distric.catalog.CatalogReference;
import io.distric.catalog.CatalogService;
import io.distric.catalog.MessageExplainer;
import io.distric.catalog.keys.AuditCopier;
import io.distric.catalog.keys.NamespaceAccess;
import io.distric.command.Entry;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Workflow;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import io.distric.verticle.access.AccessRoutes;
import io.distric.verticle.access.AnswerRecorder;
import io.distric.verticle.backup.BackupRoutes;
import io.distric.verticle.backup.ClusterHold;
import io.distric.verticle.backup.ReleaseRoute;
import io.distric.verticle.bulk.BulkActions;
import io.distric.verticle.bulk.BulkBody;
import io.distric.verticle.bulk.BulkCommands;
import io.distric.verticle.bulk.BulkFilterCheck;
import io.distric.verticle.bulk.BulkRoutes;
import io.distric.verticle.bulk.BulkRunner;
import io.distric.verticle.catalog.CatalogRoutes;
import io.distric.verticle.catalog.CatalogState;
import io.distric.verticle.catalog.EditorRoute;
import io.distric.verticle.catalog.RuleStatisticsRoute;
import io.distric.verticle.catalog.RuleUses;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.cluster.NodeStatus;
import io.distric.verticle.data.AfterRelease;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.doctor.ChecklistRoute;
import io.distric.verticle.doctor.DoctorRoute;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.facts.TableRoutes;
import io.distric.verticle.facts.WindowChangeRoutes;
import io.distric.verticle.facts.WindowCorrections;
import io.distric.verticle.facts.WindowRoutes;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.instances.DeadLetterRoutes;
import io.distric.verticle.instances.DeadLetters;
import io.distric.verticle.instances.FilterNames;
import io.distric.verticle.instances.InstanceNotes;
import io.distric.verticle.instances.InstanceRoute;
import io.distric.verticle.instances.InstanceRoutes;
import io.distric.verticle.instances.Instances;
import io.distric.verticle.instances.MoveAllRoute;
import io.distric.verticle.instances.OperatorRoutes;
import io.distric.verticle.instances.Reasons;
import io.distric.verticle.instances.RepairWarnings;
import io.distric.verticle.instances.SignalRoutes;
import io.distric.verticle.instances.Signals;
import io.distric.verticle.instances.WorkerSupply;
import io.distric.verticle.instances.WorkflowHeading;
import io.distric.verticle.instances.WorkflowMoves;
import io.distric.verticle.instances.WorkflowOverviewRoutes;
import io.distric.verticle.members.ClusterNews;
import io.distric.verticle.members.LeaderWork;
import io.distric.verticle.members.MemberRoutes;
import io.distric.verticle.members.NodeNews;
import io.distric.verticle.members.NodeRoutes;
import io.distric.verticle.messages.MessageRoutes;
import io.distric.verticle.messages.ReplayRoute;
import io.distric.verticle.messages.Replays;
import io.distric.verticle.messages.StoredMessageRoute;
import io.distric.verticle.messages.StoredMessages;
import io.distric.verticle.monitoring.ActivityRoute;
import io.distric.verticle.monitoring.MonitoringRoutes;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.pauses.PauseRoutes;
import io.distric.verticle.pauses.PausedWork;
import io.distric.verticle.pauses.ScheduleRoutes;
import io.distric.verticle.pauses.Schedules;
import io.distric.verticle.route.ApiRouter;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.CatalogGate;
import io.distric.verticle.route.RequestGate;
import io.distric.verticle.route.Routes;
import io.distric.verticle.secrets.EndpointRoutes;
import io.distric.verticle.secrets.SecretRoute;
import io.distric.verticle.sources.Sources;
import io.distric.verticle.stream.EventStreams;
import io.distric.verticle.stream.StreamParts;
import io.distric.verticle.stream.TicketRoute;
import io.distric.verticle.webhooks.WebhookRoutes;
import io.distric.verticle.webhooks.Webhooks;
import io.distric.verticle.workers.ConnectedWorkers;
import io.distric.verticle.workers.Limits;
import io.distric.verticle.workers.TaskLimitRoutes;
import io.distric.verticle.workers.TaskTypeRoute;
import io.distric.verticle.workers.WorkerRoutes;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts what a namespace offers to its clients: routes, the events of the cluster, and webhooks.
 *
 * @param keys has the keys and logins of the cluster
 */
record ClientServers(
    NamespaceEngine engine,
    NodeConfig config,
    Partitions partitions,
    PartitionGateway gateway,
    CatalogService catalog,
    NodeAccess keys,
    Sources sources,
    NodeStatus status) {

  ClientServers(NamespaceEngine engine, NodeAccess keys) {
    this(
        engine,
        engine.config,
        engine.partitions,
        engine.gateway,
        engine.catalog,
        keys,
        new Sources(engine.partitions, engine.gateway),
        new NodeStatus(
            engine.config, engine.identity, engine.catalog, engine.replicas, engine.upgrade));
  }

  /**
   * Creates the routes, and starts the threads that they need.
   *
   * @param gate identifies the clients of the namespace
   * @param clusterRoutes the routes that concern the whole cluster
   */
  ServedNamespace start(KeyGate gate, List<Routes> clusterRoutes, NamespaceBackups backups) {
    Supplier<ClusterStatus> reported = this::reported;
    EventStreams streams = streams(gate);
    BlockingReads reads = new BlockingReads(config.http().readsInflightMax());
    ConnectedWorkers workers = new ConnectedWorkers(config.coordinate().leaseDuration());
    workers.register(engine.registry);
    List<Routes> routes = new ArrayList<>(instanceRoutes(gate, reported, reads, workers));
    routes.addAll(otherRoutes(reported, reads, workers));
    routes.addAll(conditionRoutes(gate, reported, reads, workers));
    routes.addAll(authorRoutes(reads));
    routes.add(startBulkActions(gate, reported, reads, workers));
    routes.add(new BackupRoutes(new NodeBackup(engine, backups), gate::keyOf));
    routes.add(streams);
    routes.add(new TicketRoute(keys.tickets(), gate::keyOf));
    routes.add(
        new MemberRoutes(engine.cluster.commands(engine.replicas), engine.upgrade, reported));
    routes.addAll(clusterRoutes);
    if (!config.scope().isDefault()) {
      engine.resources.add("copy of the audit log", new AuditCopier(access()));
    }
    RequestGate requests =
        new RequestGate(
            gate::identify,
            gate::unauthorized,
            catalog.access()::record,
            gateway::reach,
            NodeRoutes.operations());
    CatalogGate known =
        new CatalogGate(new CatalogState(catalog, engine.replicas.group("catalog")));
    return new ServedNamespace(engine, gate, new ApiRouter(requests, known, routes), streams);
  }

  private NamespaceAccess access() {
    return config.scope().isDefault()
        ? NamespaceAccess.ofDefault(keys.service())
        : new NamespaceAccess(
            keys.service(), config.scope().name(), config.scope().id(), catalog.access());
  }

  /** Returns the status with the reports of the other coordinators. */
  ClusterStatus reported() {
    return engine.cluster.addReports(status.get()).withHold(partitions.isHeld());
  }

  /**
   * Starts the thread that publishes the events of the cluster and sends webhooks. It is only
   * active while this node leads the first partition.
   *
   * @param nodes finds nodes that join or leave; gets the heartbeats of the workers for this
   */
  void startLeaderWork(NodeNews nodes) {
    ClusterTable table = engine.table;
    engine
        .loops
        .vertx()
        .eventBus()
        .<WorkerHello>localConsumer(
            Addresses.WORKERS, hello -> nodes.onHeartbeat(hello.body(), System.nanoTime()));
    ClusterNews news =
        new ClusterNews(
            table,
            nodes,
            status,
            engine.cluster::connected,
            () -> catalog.queries().versions(),
            () -> catalog.access().state().approvals().proposals());
    var webhooks =
        new io.distric.webhook.Webhooks(
            config.webhook(),
            table,
            partitions.journals(),
            partitions.cursors(engine.identity.clusterId()),
            new TaskRunner(engine.tasks, config.execute().resultBytesMax(), Tracing.OFF),
            InstantSource.system(),
            engine.registry);
    engine.resources.add("work of the leader", new LeaderWork(news, webhooks)::close);
  }

  /**
   * Begins to read from the sources, unless the cluster is held.
   *
   * @param giveUp ends the node, if a source cannot start after the hold
   */
  void startSources(Consumer<String> giveUp) throws IOException, InterruptedException {
    AfterRelease.start(
        config.scope().name(),
        partitions,
        engine.resources,
        giveUp,
        opened ->
            sources.start(
                config,
                engine.loops,
                engine.replicas,
                catalog.reference(),
                opened,
                engine.health,
                engine.registry));
  }

  private AnswerRecorder startAnswerRecorder() {
    AnswerRecorder answers = new AnswerRecorder(partitions, engine.replicas, gateway, access());
    engine.resources.add("audit of answers", answers::close);
    return answers;
  }

  private Routes startBulkActions(
      KeyGate gate, Supplier<ClusterStatus> status, BlockingReads reads, ConnectedWorkers workers) {
    InstanceQueries queries = partitions.queries();
    Function<String, List<Entry.Definition>> workflows =
        id -> catalog.reference().get().definitions(id);
    Instances instances = new Instances(gateway, queries, workflows);
    BulkCommands commands =
        new BulkCommands(
            queries,
            instances,
            new Signals(gateway, queries, instances),
            new DeadLetters(gateway, queries),
            workflows);
    ClusterTable table = engine.table;
    Supplier<Reasons> reasons =
        () -> new Reasons(queries, new WorkerSupply(workers, status.get(), queries));
    engine.resources.add(
        "bulk actions",
        new BulkRunner(gateway, table, commands, access(), reasons, BulkBody::parse)::close);
    return new BulkRoutes(
        new BulkActions(
            gateway,
            table,
            commands,
            new BulkFilterCheck(new FilterNames(this::workflows), queries, reasons),
            partitions::engineTime),
        request ->
            gate.keyOf(request)
                .map(key -> keys.service().state().tokens().get(Sha256.hex(key)))
                .map(Token::id)
                .orElse(""),
        id -> catalog.reference().get().signals(id),
        reads);
  }

  private List<Workflow> workflows() {
    return catalog.reference().get().model().workflows();
  }

  private EventStreams streams(KeyGate gate) {
    return new EventStreams(
        new StreamParts(
            config,
            gate::identifyAgain,
            partitions.queries(),
            partitions.journals(),
            partitions.cursors(engine.identity.clusterId()),
            gateway,
            engine.registry));
  }

  /** Returns the route of {@code doctor}, and the routes whose answers it examines. */
  private List<Routes> conditionRoutes(
      KeyGate gate, Supplier<ClusterStatus> status, BlockingReads reads, ConnectedWorkers workers) {
    Coordinators coordinators = engine.cluster.coordinators(engine.replicas);
    MonitoringRoutes monitoring =
        new MonitoringRoutes(engine.health, engine.registry, config.tracing(), reads)
            .with(config.scope().isDefault() ? engine.shared.metrics() : NamespaceMetrics.none());
    NodeRoutes nodes = new NodeRoutes(status, reads, workers);
    EndpointRoutes endpoints =
        new EndpointRoutes(catalog.reference(), engine.tasks.secrets(), config.scope().name());
    SecretRoute secrets =
        new SecretRoute(
            engine.identity.nodeId(),
            engine.tasks.secrets(),
            () -> catalog.reference().get().model(),
            workers);
    Limits limits = new Limits(gateway, partitions.queries());
    return List.of(
        monitoring.forClients(gate::identify),
        nodes,
        endpoints,
        secrets,
        new TaskLimitRoutes(limits, reads),
        new ChecklistRoute(
            engine.identity.nodeId(),
            config,
            access(),
            catalog.reference(),
            reads,
            InstantSource.system()),
        new ActivityRoute(engine.identity.nodeId(), engine.registry, coordinators, reads),
        new DoctorRoute(
            config.scope().name(),
            coordinators,
            monitoring,
            nodes,
            endpoints,
            secrets,
            workers,
            limits,
            pausedWork(),
            reads));
  }

  private PausedWork pausedWork() {
    return new PausedWork(
        gateway,
        partitions.queries(),
        () -> catalog.reference().get().model(),
        catalog.taskTypes());
  }

  /** Returns the routes that help to write rules. */
  private List<Routes> authorRoutes(BlockingReads reads) {
    CatalogReference catalogs = catalog.reference();
    FactsReads factsReads = new FactsReads(engine.facts);
    StoredMessages stored = new StoredMessages(gateway, partitions.journals(), factsReads, config);
    CatalogDrafts drafts =
        new CatalogDrafts(config.ingest(), new Dialects(config.catalog().mvel()));
    return List.of(
        new RuleStatisticsRoute(
            new RuleUses(engine.cluster.coordinators(engine.replicas)), catalogs, reads),
        new StoredMessageRoute(stored, reads),
        new ReplayRoute(new Replays(catalogs, drafts, stored, factsReads), catalog, reads),
        new EditorRoute(catalogs, () -> catalog.taskTypes().described(), reads));
  }

  /** Returns the routes that read and change instances. */
  private List<Routes> instanceRoutes(
      KeyGate gate, Supplier<ClusterStatus> status, BlockingReads reads, ConnectedWorkers workers) {
    InstanceQueries queries = partitions.queries();
    Instances instances =
        new Instances(gateway, queries, id -> catalog.reference().get().definitions(id));
    InstanceJson writer = new InstanceJson(client -> keys.service().state().logins().who(client));
    InstanceRoutes reading =
        new InstanceRoutes(
            queries,
            instances,
            reads,
            workers,
            status,
            writer,
            new InstanceNotes(queries, id -> WorkflowHeading.find(catalog.reference().get(), id)),
            new FilterNames(this::workflows));

    return List.of(
        reading,
        new InstanceRoute(instances, reading, reads, config.ingest()),
        new MoveAllRoute(
            new WorkflowMoves(gateway, queries, id -> catalog.reference().get().definitions(id)),
            reads),
        new WorkflowOverviewRoutes(catalog.reference(), queries, reads),
        new OperatorRoutes(instances, reading, new RepairWarnings(this::workflows), reads),
        new SignalRoutes(
            new Signals(gateway, queries, instances),
            reading,
            id -> catalog.reference().get().signals(id),
            gate.rates(),
            reads),
        new DeadLetterRoutes(new DeadLetters(gateway, queries), reads),
        new PauseRoutes(pausedWork(), instances, reading, reads));
  }

  private List<Routes> otherRoutes(
      Supplier<ClusterStatus> status, BlockingReads reads, ConnectedWorkers workers) {
    ScheduleRoutes schedules =
        new ScheduleRoutes(
            new Schedules(gateway, partitions.queries(), catalog.reference()::get),
            pausedWork(),
            reads);
    MessageExplainer explainer = catalog.explainer(new Dialects(config.catalog().mvel()));
    return List.of(
        new ReleaseRoute(new ClusterHold(gateway, status), reads),
        new WorkerRoutes(workers),
        new TaskTypeRoute(catalog.taskTypes(), reads),
        new CatalogRoutes(
            catalog, new FactsReads(engine.facts), config, engine.registry, schedules::writeState),
        schedules,
        new TableRoutes(engine.tables, reads),
        new WindowChangeRoutes(
            WindowCorrections.of(
                config, engine.facts, catalog.reference(), engine.table, engine.disk),
            reads),
        new WindowRoutes(new FactsReads(engine.facts), catalog.reference(), reads),
        new MessageRoutes(
            gateway,
            partitions.history(),
            engine.unmatched,
            new FactsReads(engine.facts),
            explainer,
            config),
        new AccessRoutes(access(), startAnswerRecorder()::awaitRecords),
        new WebhookRoutes(
            new Webhooks(
                gateway,
                config.webhook(),
                partitions.machine(ClusterTable.PARTITION).engine()::values,
                partitions.journals(),
                partitions.cursors(engine.identity.clusterId()),
                Objects.requireNonNull(engine.tasks.find("http.post")))),
        sources.routes());
  }
}
