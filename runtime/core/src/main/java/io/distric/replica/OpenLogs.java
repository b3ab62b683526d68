package io.distric.replica;

import io.distric.config.HostPort;
import io.distric.config.ReplicaConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running Ratis server with a group for each replicated log. If one group has a fault, the server
 * is closed, and {@link Supervisor} starts another one.
 */
final class OpenLogs {

  private static final Logger LOG = LoggerFactory.getLogger(OpenLogs.class);
  private static final int CAUSES_MAX = 10;
  private static final Duration CLOSE_POLL = Duration.ofMillis(5);

  private final ReplicaConfig config;
  private final LocalMember local;
  private final Duration proposalTimeout;
  private final ExecutorService snapshots;
  private final Relay relay;
  private final PeerGuard guard;
  private final MetadataCheck metadata = new MetadataCheck();
  private final GroupFolders folders;
  private final ClientId client = ClientId.randomId();
  private final Map<String, RatisGroup> groups = new ConcurrentSkipListMap<>();
  private final Map<RaftGroupId, ReplicatedMachine> machines = new ConcurrentHashMap<>();
  private final List<ExecutorService> submitters = new ArrayList<>();
  private final RaftServer server;
  private final SilentMembers silentMembers;
  private @Nullable Thread closing;

  static {
    // By default, Ratis ends the process after a fatal error or an uncaught exception.
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    Thread.setDefaultUncaughtExceptionHandler(handler);
  }

  /**
   * Creates a server without groups.
   *
   * @param port port of the server; 0: any free port
   * @param folders folders of the logs, after {@link GroupFolders#prepare}
   * @param snapshots writes snapshots, one at a time
   */
  OpenLogs(
      ReplicaConfig config,
      int port,
      LocalMember local,
      GroupFolders folders,
      Duration proposalTimeout,
      ExecutorService snapshots,
      Peers peers)
      throws IOException {
    this.config = config;
    this.local = local;
    this.folders = folders;
    this.proposalTimeout = proposalTimeout;
    this.snapshots = snapshots;
    this.relay = peers;
    this.guard = new PeerGuard(peers);
    requireFree(port);
    RaftProperties properties =
        RatisSettings.of(config, port, local.dir(), folders.longestEntry(), local.alone());
    Parameters parameters = new Parameters();
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters, new PeersOnly(local.alone(), local.tls(), guard));
    if (local.tls() != null) {
      GrpcConfigKeys.TLS.setConf(parameters, RatisSettings.tls(local.tls()));
    }
    server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(local.nodeId()))
            .setProperties(properties)
            .setParameters(parameters)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStateMachineRegistry(this::machine)
            .build();
    silentMembers = new SilentMembers(server);
    // Only after the server was created, see GroupFolders.
    RatisSettings.storageDir(properties, local.dir());
  }

  /** Another process may have the port. */
  private void requireFree(int port) throws IOException {
    if (port == 0) {
      return;
    }
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(config.host(), port));
    } catch (BindException taken) {
      throw new IOException(
          ("%s:%d cannot be bound for the replicated logs (%s); replica.host must be an address of"
                  + " this machine, and replica.port a free port")
              .formatted(config.host(), port, taken.getMessage()),
          taken);
    }
  }

  void start(List<GroupSpec> specs) throws IOException {
    try {
      server.start();
    } catch (ExitUtils.ExitException failed) {
      throw new IOException(
          "the replicated logs in '%s' did not start: %s; check that replica.port is free"
              .formatted(local.dir(), causes(failed)),
          failed);
    }
    for (GroupSpec spec : specs) {
      start(spec);
    }
    serve();
  }

  /** Accepts the requests of other members for all logs that have started. */
  void serve() {
    Map<RaftGroupId, RatisGroup> open = new HashMap<>();
    groups.forEach((name, group) -> open.put(RaftGroupId.valueOf(folders.id(name)), group));
    guard.serve(open);
  }

  /** Opens a log in the running server. {@link #serve} must follow. */
  void start(GroupSpec spec) throws IOException {
    RaftGroupId id = RaftGroupId.valueOf(folders.id(spec.name()));
    ExecutorService submitter =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("replica-submit-" + spec.name()).daemon().factory());
    submitters.add(submitter);
    RatisGroup group =
        new RatisGroup(
            spec, id, server, client, config, proposalTimeout, submitter, snapshots, relay);
    machines.put(id, group.machine());
    add(RaftGroup.valueOf(id, peers(spec.name())), spec.name());
    groups.put(spec.name(), group);
  }

  private void add(RaftGroup group, String name) throws IOException {
    // The last argument is false, so that an existing log is not formatted.
    GroupManagementRequest request =
        GroupManagementRequest.newAdd(client, server.getId(), 0, group, false);
    try {
      RaftClientReply reply = server.groupManagementAsync(request).get();
      if (!reply.isSuccess()) {
        throw notOpened(name, reply.getException());
      }
    } catch (ExecutionException failed) {
      throw notOpened(name, failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("opening replicated log '" + name + "' was interrupted", interrupted);
    }
  }

  /** The members of a new log. An existing log contains its members. */
  private List<RaftPeer> peers(String log) throws IOException {
    Optional<List<Member>> first = FirstMembers.read(local.dir(), log);
    if (first.isPresent()) {
      return first.get().stream().map(Member::peer).toList();
    }
    return local.start() == LocalMember.Start.JOIN
        ? List.of()
        : List.of(new Member(local.nodeId(), address()).peer());
  }

  private StateMachine machine(RaftGroupId id) {
    StateMachine machine = machines.get(id);
    if (machine == null) {
      throw new IllegalStateException("internal error: no state machine for Raft group " + id);
    }
    return machine;
  }

  /** Returns a view of the state of a group, or null if the group did not open. */
  @Nullable StateCopy copy(String name) {
    ReplicatedMachine machine = machines.get(RaftGroupId.valueOf(folders.id(name)));
    return machine == null ? null : machine.copy();
  }

  /** The group with a name, or null if it is not open. */
  @Nullable RatisGroup group(String name) {
    return groups.get(name);
  }

  /** {@code host:port} for other members. */
  String address() {
    String host = config.advertise().isEmpty() ? config.host() : config.advertise();
    return HostPort.join(host, port());
  }

  int port() {
    return server.getServerRpc().getInetSocketAddress().getPort();
  }

  /** Replaces dead connections, see {@link Replicas#reconnect}. */
  void reconnect(Collection<String> running, Duration silenceMax) {
    silentMembers.reconnect(groups.values(), running, silenceMax);
  }

  void tick() {
    for (RatisGroup group : groups.values()) {
      try {
        metadata.run(group);
        group.tick();
      } catch (RuntimeException | Error bug) {
        LOG.error(
            "The regular check of replicated log '{}' failed because of a bug; the check is"
                + " repeated",
            group.name(),
            bug);
      }
    }
  }

  /** The reason why a log stopped, or null. */
  @Nullable Fault fault() {
    if (server.getLifeCycleState().isClosingOrClosed()) {
      return Fault.ofEnvironment("the server of the replicated logs closed");
    }
    for (RatisGroup group : groups.values()) {
      Fault fault = group.fault();
      if (fault != null) {
        return fault;
      }
    }
    return null;
  }

  /** For each log, the last index that is certainly on disk. */
  Map<String, Long> flushed() {
    Map<String, Long> flushed = new LinkedHashMap<>();
    for (RatisGroup group : groups.values()) {
      RaftServer.Division division = group.division();
      if (division != null) {
        flushed.put(group.name(), division.getRaftLog().getFlushIndex());
      }
    }
    return flushed;
  }

  /** Size in bytes of the longest entry whose write has failed; 0 if none has. */
  int longestFailedEntry() {
    return machines.values().stream().mapToInt(ReplicatedMachine::failedEntryBytes).max().orElse(0);
  }

  /** Whether this node leads a log that has other members. */
  boolean leadsOthers() {
    return groups.values().stream().anyMatch(RatisGroup::leadsOthers);
  }

  /** Writes snapshots, so that the next start has few entries to apply. Gives up after a time. */
  void writeLastSnapshots(Duration timeout) throws InterruptedException {
    // The other members of a log that this node leads wait for a new leader.
    Future<?> writing =
        snapshots.submit(
            () ->
                groups.values().stream()
                    .filter(group -> !group.leadsOthers())
                    .forEach(group -> group.machine().writeLastSnapshot()));
    try {
      writing.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException incomplete) {
      LOG.info(
          "The last snapshots of the replicated logs were not written ({}), so that the next start"
              + " takes longer",
          incomplete instanceof TimeoutException ? "it took too long" : incomplete.toString());
    } finally {
      // Otherwise, the node would wait for a slow disk until replica.closeTimeout has passed.
      writing.cancel(true);
    }
  }

  /**
   * Closes the server. Returns false if this takes too long; the caller must then call it again.
   */
  boolean close(Duration timeout) throws InterruptedException {
    if (closing == null) {
      guard.serve(Map.of());
      submitters.forEach(ExecutorService::shutdown);
      closing = Thread.ofPlatform().name("replica-close").daemon().start(this::closeServer);
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    long deadlockAt = System.nanoTime() + CacheDeadlock.NANOS_MIN;
    boolean closed = closing.join(CLOSE_POLL);
    while (!closed && System.nanoTime() - deadline < 0) {
      groups.values().forEach(RatisGroup::endIdleWriter);
      if (System.nanoTime() - deadlockAt >= 0) {
        CacheDeadlock.end();
        deadlockAt += CacheDeadlock.NANOS_MIN;
      }
      closed = closing.join(CLOSE_POLL);
    }
    groups.values().forEach(RatisGroup::closed);
    return closed;
  }

  /**
   * Closes the server and waits for its groups, because Ratis closes a stopped group on another
   * thread.
   */
  private void closeServer() {
    try {
      server.close();
      while (isClosing()) {
        // CacheDeadlock may have interrupted this thread, which could not park then.
        var _ = Thread.interrupted();
        LockSupport.parkNanos(CLOSE_POLL.toNanos());
      }
      for (ReplicatedMachine machine : machines.values()) {
        machine.release();
      }
    } catch (IOException | RuntimeException failed) {
      LOG.warn(
          "The server of the replicated logs had an error while it closed: {}. Acknowledged data is"
              + " not lost",
          failed.toString());
    }
  }

  private boolean isClosing() {
    return server.getLifeCycleState() != LifeCycle.State.CLOSED
        || groups.values().stream()
            .map(RatisGroup::division)
            .anyMatch(
                division ->
                    division != null
                        && division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED);
  }

  private IOException notOpened(String group, @Nullable Throwable why) {
    String causes = why == null ? "no cause is known" : causes(why);
    String damage = folders.damage(group).map(text -> "; " + text).orElse("");
    return new IOException("replicated log '" + group + "' did not open: " + causes + damage, why);
  }

  /** Joins the messages of all causes and leaves out repetitions. */
  private static String causes(Throwable thrown) {
    StringBuilder text = new StringBuilder();
    int depth = 0;
    for (Throwable cause = thrown; cause != null && depth < CAUSES_MAX; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      boolean wrapper =
          cause.getCause() != null
              && (cause instanceof ExecutionException
                  || cause instanceof CompletionException
                  || message.contains(cause.getCause().toString()));
      if (!wrapper && text.indexOf(message) < 0) {
        text.append(text.isEmpty() ? "" : ": ");
        text.append(cause.getMessage() == null ? cause.getClass().getSimpleName() : message);
      }
      depth++;
    }
    return text.toString();
  }
}
