package io.distric.verticle.cli.hosts;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Creates the texts in the folder of a host, from the templates among the resources. */
final class HostFiles {

  static final String CERTIFICATE = "node.pem";
  static final String AUTHORITIES = "authorities.pem";
  static final String GOSSIP_KEYS = "gossip.keys";

  private static final int GRPC_PORT = 9090;
  private static final int GOSSIP_PORT = 7946;

  private final Authority authority;
  private final String adminKey;
  private final String gossipKeys;
  private final List<Host> hosts;

  /**
   * Takes the keys of a cluster.
   *
   * @param hosts all hosts of the cluster, with the new ones
   */
  HostFiles(Authority authority, String adminKey, String gossipKeys, List<Host> hosts) {
    this.authority = authority;
    this.adminKey = adminKey;
    this.gossipKeys = gossipKeys;
    this.hosts = List.copyOf(hosts);
  }

  /** Creates a private key for a host. Returns all its files by their names. */
  Map<String, String> of(Host host, Instant now, Duration validity)
      throws GeneralSecurityException, IOException {
    KeyPair keys = Authority.newKeys();
    Map<String, String> files = new TreeMap<>();
    files.put("node.key", Pem.of(keys.getPrivate()));
    files.put(CERTIFICATE, Pem.of(authority.issue(host, keys.getPublic(), now, validity)));
    files.put(AUTHORITIES, Pem.of(authority.certificate()));
    files.put("install", resource("install"));
    if (host.isCoordinator() || host.kind() == Host.Kind.WORKER) {
      files.put(GOSSIP_KEYS, gossipKeys);
    }
    files.put(
        host.kind().settings(),
        resource(host.kind().settings() + ".template")
            .replace("{host}", host.name())
            .replace("{namespace}", host.agent() == null ? "" : host.agent().namespace())
            .replace("{id}", host.nodeId(hosts))
            .replace("{coordinators}", addresses(hosts, GRPC_PORT))
            .replace("{seeds}", addresses(hosts, GOSSIP_PORT))
            .replace("{key}", adminKey));
    return files;
  }

  /** Adds a coordinator to each list in the settings of a host. Keeps all other changes in them. */
  static String withCoordinator(String settings, Host added) {
    String grpc = "(?m)^( +coordinators: \"|DISTRIC_COORDINATORS=)([^\"\\n]+:\\d+)";
    String gossip = "(?m)^( +seeds: \")([^\"\\n]+:\\d+)";
    if (lists(settings, added)) {
      return settings;
    }
    return settings
        .replaceAll(grpc, "$1$2," + added.name() + ":" + GRPC_PORT)
        .replaceAll(gossip, "$1$2," + added.name() + ":" + GOSSIP_PORT);
  }

  /** Whether the settings of a host have the gRPC address of a coordinator. */
  static boolean lists(String settings, Host coordinator) {
    String address = Pattern.quote(coordinator.name() + ":" + GRPC_PORT);
    return Pattern.compile("[\"'=, ]" + address).matcher(settings).find();
  }

  private static String addresses(List<Host> hosts, int port) {
    return hosts.stream()
        .filter(Host::isCoordinator)
        .map(host -> host.name() + ":" + port)
        .collect(Collectors.joining(","));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(HostFiles.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
