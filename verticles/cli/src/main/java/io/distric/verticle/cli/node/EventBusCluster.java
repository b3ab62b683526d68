package io.distric.verticle.cli.node;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.MemcacheProtocolConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.RestApiConfig;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.internal.util.AddressUtil;
import io.distric.config.BusConfig;
import io.distric.config.HostPort;
import io.distric.config.NodeConfig;
import io.distric.security.NodeTls;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Configures the clustered event bus of Vert.x: TLS for its connections, and Hazelcast without
 * multicast, REST and usage statistics. The system property {@code vertx.hazelcast.config} can name
 * another configuration of Hazelcast.
 */
final class EventBusCluster {

  private static final String OWN_CONFIG = "vertx.hazelcast.config";
  private static final int CONNECT_SECONDS = 2;
  private static final int CONNECT_MILLIS = 2000;
  private static final int PROBE_SECONDS = 1;

  /** After a longer cut, a new connection is faster than the next retransmission of TCP. */
  private static final int SILENCE_SECONDS_MAX = 15;

  private final NodeConfig config;
  private final BusConfig bus;
  private final InetAddress address;
  private final @Nullable NodeTls tls;

  private EventBusCluster(NodeConfig config, InetAddress address, @Nullable NodeTls tls) {
    this.config = config;
    this.bus = config.bus();
    this.address = address;
    this.tls = tls;
  }

  /**
   * Checks the addresses and certificates.
   *
   * @throws IOException if they are wrong, or if everyone could connect; the message is for the
   *     operator
   */
  static EventBusCluster open(NodeConfig config) throws IOException {
    NodeTls tls = NodeTls.open(config).orElse(null);
    InetAddress address = address(config.bus().host());
    if (!isPrivate(address)) {
      throw new IOException(
          ("bus.host = %s must be a private address of this machine, such as 10.0.0.5, because the"
                  + " port of Hazelcast has neither TLS nor passwords")
              .formatted(config.bus().host()));
    }
    return new EventBusCluster(config, address, tls);
  }

  private static InetAddress address(String host) throws IOException {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new IOException(
          "bus.host = %s has no IP address; use a private address of this machine".formatted(host),
          e);
    }
  }

  private static boolean isPrivate(InetAddress address) {
    // fc00::/7 has the private addresses of IPv6.
    boolean uniqueLocal =
        address.getAddress().length > 4 && (address.getAddress()[0] & 0xfe) == 0xfc;
    return address.isLoopbackAddress()
        || address.isSiteLocalAddress()
        || address.isLinkLocalAddress()
        || uniqueLocal;
  }

  ClusterManager manager() {
    // Hazelcast logs its first lines before it has read its configuration.
    System.getProperties().putIfAbsent("hazelcast.logging.type", "slf4j");
    return System.getProperty(OWN_CONFIG) == null
        ? new HazelcastClusterManager(hazelcast())
        : new HazelcastClusterManager();
  }

  /**
   * Applies TLS, and turns off the default of Vert.x to trust every certificate. With TLS, the
   * event bus trusts no certificate until {@link #admitNodes} is called.
   *
   * @param options with the options of the command line
   * @throws IOException if other machines could connect without TLS
   */
  void secure(EventBusOptions options) throws IOException {
    if (options.getHost() != null) {
      NodeTls.requireProtected(config, "-cluster-host", options.getHost());
    }
    options.setTrustAll(false);
    options.setConnectTimeout(CONNECT_MILLIS);
    if (options.getClusterPingInterval() == EventBusOptions.DEFAULT_CLUSTER_PING_INTERVAL) {
      options.setClusterPingInterval(PROBE_SECONDS * 1000L);
    }
    if (options.getClusterPingReplyInterval()
        == EventBusOptions.DEFAULT_CLUSTER_PING_REPLY_INTERVAL) {
      options.setClusterPingReplyInterval(SILENCE_SECONDS_MAX * 1000L);
    }
    if (tls != null) {
      options
          .setSsl(true)
          .setClientAuth(ClientAuth.REQUIRED)
          .setKeyCertOptions(
              new PemKeyCertOptions()
                  .setCertPath(config.tls().certificateFile())
                  .setKeyPath(config.tls().keyFile()))
          .setTrustOptions(new PemTrustOptions());
    }
  }

  /**
   * Lets a started event bus exchange messages with coordinators and workers. Call it before
   * verticles are deployed. Blocks.
   */
  void admitNodes(EventBus started) {
    if (tls == null) {
      return;
    }
    KeyCertOptions keys = KeyCertOptions.wrap(tls.keyManager());
    TrustOptions nodes = TrustOptions.wrap(tls.nodesOnlyTrustManager());
    ServerSSLOptions incoming = new ServerSSLOptions().setClientAuth(ClientAuth.REQUIRED);
    incoming.setKeyCertOptions(keys).setTrustOptions(nodes);
    // Members know each other by IP addresses, which their certificates need not contain.
    ClientSSLOptions outgoing = new ClientSSLOptions().setHostnameVerificationAlgorithm("");
    outgoing.setKeyCertOptions(keys).setTrustOptions(nodes);
    field(started, "server", NetServer.class).updateSSLOptions(incoming).await();
    field(started, "client", NetClient.class).updateSSLOptions(outgoing).await();
  }

  /**
   * Reads a private field of the event bus. Vert.x copies the options of the event bus as JSON,
   * which drops trust managers, and has no method that returns its server or client.
   */
  private static <T> T field(EventBus started, String name, Class<T> type) {
    try {
      Field field = started.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return type.cast(field.get(started));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "the event bus cannot check the roles of certificates, because its field '%s' is missing;"
                  .formatted(name)
              + " use the version of Vert.x in distric.jar",
          e);
    }
  }

  Config hazelcast() {
    Config config = ConfigUtil.loadConfig();
    NetworkConfig network = config.getNetworkConfig();
    network.setPort(bus.port());
    network.setPortAutoIncrement(true);
    network.getInterfaces().setEnabled(true).clear().addInterface(address.getHostAddress());
    network.setRestApiConfig(new RestApiConfig().setEnabled(false));
    network.setMemcacheProtocolConfig(new MemcacheProtocolConfig().setEnabled(false));
    JoinConfig join = network.getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    List<String> members = bus.addresses();
    join.getTcpIpConfig()
        .setEnabled(true)
        .setMembers(members.isEmpty() ? List.of(address.getHostAddress()) : members)
        .setConnectionTimeoutSeconds(CONNECT_SECONDS);
    config.addListenerConfig(new ListenerConfig(fixPortsAfterStart(join.getTcpIpConfig())));
    config.getJetConfig().setEnabled(false);
    config.getMetricsConfig().setEnabled(false);
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    config.setProperty("hazelcast.shutdownhook.enabled", "false");
    config.setProperty("hazelcast.logging.type", "slf4j");
    config.setProperty("hazelcast.wait.seconds.before.join", "0");
    // The event bus stores little data, so it needs fewer partitions than the default of 271.
    config.setProperty("hazelcast.partition.count", "31");
    // By default, the parts of a split cluster look for each other only every two minutes.
    setUnlessGiven(config, "hazelcast.merge.first.run.delay.seconds", PROBE_SECONDS);
    setUnlessGiven(config, "hazelcast.merge.next.run.delay.seconds", PROBE_SECONDS);
    setUnlessGiven(config, "hazelcast.heartbeat.interval.seconds", PROBE_SECONDS);
    setUnlessGiven(config, "hazelcast.max.no.heartbeat.seconds", SILENCE_SECONDS_MAX);
    setUnlessGiven(config, "hazelcast.socket.connect.timeout.seconds", CONNECT_SECONDS);
    return config;
  }

  /**
   * Hazelcast tries three ports of a host that is listed without one. Each closed port delays its
   * search for the other part of a split cluster by 5 s. It remembers the ports of former members.
   */
  private LifecycleListener fixPortsAfterStart(TcpIpConfig members) {
    return event -> {
      if (event.getState() == LifecycleState.STARTED) {
        members.setMembers(members.getMembers().stream().map(this::withPort).toList());
      }
    };
  }

  private String withPort(String member) {
    return AddressUtil.getAddressHolder(member).getPort() < 0
        ? HostPort.join(member, bus.port())
        : member;
  }

  private static void setUnlessGiven(Config config, String property, int seconds) {
    // This also finds system properties.
    if (config.getProperty(property) == null) {
      config.setProperty(property, Integer.toString(seconds));
    }
  }
}
