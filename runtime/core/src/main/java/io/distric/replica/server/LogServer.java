package io.distric.replica.server;

import io.distric.config.HostPort;
import io.distric.config.ReplicaConfig;
import io.distric.replica.AddressBook;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.correction.Backlogs;
import io.distric.replica.correction.CheckedReplies;
import io.distric.replica.correction.LastingSenders;
import io.distric.replica.correction.PrivateMember;
import io.distric.replica.group.RatisGroup;
import io.distric.replica.ping.MemberConnections;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;

/**
 * The Ratis server of a node. It belongs to one set of logs, the host, and also runs the groups of
 * other sets, the guests. Thread-safe.
 */
public final class LogServer {

  private final ReplicaConfig config;
  private final RaftProperties properties;
  private final RaftServer server;
  private final PeerGuard guard;
  private final MemberConnections connections;
  private final ClientId client = ClientId.randomId();

  /** The groups that have opened and were not removed. */
  private final Map<RaftGroupId, RatisGroup> groups = new ConcurrentHashMap<>();

  /** Taken while a group opens, because Ratis reads its folder from the shared properties. */
  private final Semaphore adding = new Semaphore(1, true);

  private volatile @Nullable StateMachine opening;

  /** Only grows, because a leader reads the limit from the shared properties in each term. */
  private int longestEntry;

  /**
   * Where and how a group is stored.
   *
   * @param dir folder of its set of logs
   * @param longestEntry size of the longest entry in the logs of the set, in bytes
   * @param guest whether the server belongs to another set
   */
  public record Storage(ReplicaConfig config, Path dir, int longestEntry, boolean guest) {}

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
   */
  public LogServer(ReplicaConfig config, int port, LocalMember local) throws IOException {
    this.config = config;
    PrivateMember.resolveAll();
    requireFree(port);
    properties = RatisSettings.of(config, port, local.dir(), 0, local.alone());
    AddressBook addresses = new AddressBook(local.dir(), this::address);
    guard = new PeerGuard(addresses);
    Parameters parameters = new Parameters();
    Backlogs backlogs = new Backlogs();
    parameters.put(LastingSenders.BACKLOGS, backlogs, Backlogs.class);
    GrpcConfigKeys.Server.setServicesCustomizer(parameters, new PeersOnly(local, addresses, guard));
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
    CheckedReplies.addTo(server, local.clusterId(), addresses, new RequestNotes(guard));
    connections =
        new MemberConnections(server, backlogs, addresses, RatisSettings.pingTimeout(config));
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

  private StateMachine machine(RaftGroupId id) {
    StateMachine machine = opening;
    if (machine == null) {
      throw new IllegalStateException("internal error: no state machine for Raft group " + id);
    }
    return machine;
  }

  public RaftServer ratis() {
    return server;
  }

  public PeerGuard guard() {
    return guard;
  }

  /** Opens a group, after those that are being opened. The result fails if it did not open. */
  public CompletableFuture<Void> add(RaftGroup members, RatisGroup group, Storage storage)
      throws InterruptedException {
    adding.acquire();
    // The last argument is false, so that an existing log is not formatted.
    GroupManagementRequest request =
        GroupManagementRequest.newAdd(client, server.getId(), 0, members, false);
    return CompletableFuture.completedFuture(request)
        .thenCompose(
            _ -> {
              longestEntry =
                  Math.max(
                      longestEntry,
                      Math.max(storage.longestEntry(), storage.config().entryBytesMax()));
              RatisSettings.nextGroup(properties, storage, longestEntry);
              opening = group.machine();
              return server.groupManagementAsync(request);
            })
        .thenAccept(
            reply -> {
              if (!reply.isSuccess()) {
                throw new CompletionException(reply.getException());
              }
              groups.put(members.getGroupId(), group);
            })
        .whenComplete(
            (_, _) -> {
              opening = null;
              adding.release();
            });
  }

  /** Whether a group has opened, and was not removed. */
  public boolean has(RaftGroupId id) {
    return groups.containsKey(id);
  }

  /** Removes a closed group, so that it can be added again. Its folder stays. */
  public void remove(RaftGroupId id) throws IOException {
    server.groupManagement(
        GroupManagementRequest.newRemove(client, server.getId(), 0, id, false, false));
    groups.remove(id);
  }

  /** Ends the threads that write closed logs. */
  public void endIdleWriters() {
    groups.values().forEach(RatisGroup::endIdleWriter);
  }

  /** {@code host:port} for other members. */
  public String address() {
    String host = config.advertise().isEmpty() ? config.host() : config.advertise();
    return HostPort.join(host, port());
  }

  public int port() {
    return server.getServerRpc().getInetSocketAddress().getPort();
  }

  public MemberConnections connections() {
    return connections;
  }

  /** The members of each group. */
  public List<List<Member>> members() {
    return groups.values().stream().map(group -> group.members().list()).toList();
  }

  /** See {@code Replicas.checkConnections}. All sets of logs share the connections. */
  public Map<String, Duration> checkConnections(Set<String> running) {
    Map<String, RaftPeer> others = new HashMap<>();
    for (RatisGroup group : groups.values()) {
      group.members().list().forEach(member -> others.put(member.nodeId(), member.peer()));
    }
    others.remove(server.getId().toString());
    return connections.check(others, running);
  }
}
