package io.distric.verticle.cli.hosts;

import io.distric.security.PemFile;
import io.vertx.core.json.Json;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the texts in the folder of a host, from the templates among the resources. */
final class HostFiles {

  static final String CERTIFICATE = "node.pem";
  static final String AUTHORITIES = "authorities.pem";
  static final String GOSSIP_KEYS = "gossip.keys";

  /** The data folder of the service. */
  static final String DATA = "/var/lib/distric/data";

  /** The {@code execute.capacity} of a single node. */
  private static final int SINGLE_CAPACITY = 4096;

  private static final int GRPC_PORT = 9090;
  private static final int GOSSIP_PORT = 7946;
  private static final Pattern PARTITIONS = Pattern.compile("(?m)^( +partitions: +)(\\d+)");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

  private final Authority authority;
  private final String adminKey;
  private final String gossipKeys;
  private final List<Host> hosts;
  private final @Nullable SingleNode grown;

  /**
   * Takes the keys of a cluster.
   *
   * @param hosts all hosts of the cluster, with the new ones
   * @param grown the node whose data a new cluster continues
   */
  HostFiles(
      Authority authority,
      String adminKey,
      String gossipKeys,
      List<Host> hosts,
      @Nullable SingleNode grown) {
    this.grown = grown;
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
    files.put("node.key", PemFile.text("PRIVATE KEY", keys.getPrivate().getEncoded()));
    files.put(
        CERTIFICATE,
        PemFile.text(
            "CERTIFICATE", authority.issue(host, keys.getPublic(), now, validity).getEncoded()));
    files.put(AUTHORITIES, PemFile.text("CERTIFICATE", authority.certificate().getEncoded()));
    files.put("install", resource("install"));
    if (host.isCoordinator() || host.kind() == Host.Kind.WORKER) {
      files.put(GOSSIP_KEYS, gossipKeys);
    }
    files.put(host.kind().settings(), settings(host));
    return files;
  }

  private String settings(Host host) throws IOException {
    SingleNode own = grown != null && grown.host().equals(host) ? grown : null;
    String data = own == null ? DATA : own.data().toString();
    Map<String, String> values =
        Map.of(
            "host", host.name(),
            "namespace", host.agent() == null ? "" : host.agent().namespace(),
            "id", own == null ? host.nodeId(hosts) : own.id(),
            "data", data.matches("[\\w./-]+") ? data : Json.encode(data),
            "coordinators", addresses(hosts, GRPC_PORT),
            "seeds", addresses(hosts, GOSSIP_PORT),
            "key", adminKey,
            "partitions", Long.toString(grown == null ? 1 : grown.partitions()),
            "capacity", Integer.toString(grown == null ? 0 : SINGLE_CAPACITY));
    // One pass, so that braces in a value stay text.
    return PLACEHOLDER
        .matcher(resource(host.kind().settings() + ".template"))
        .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(1), it.group())));
  }

  /** Gives new settings the number of partitions in those of another coordinator, if it has one. */
  static String withPartitionsOf(String settings, String other) {
    Matcher theirs = PARTITIONS.matcher(other);
    return theirs.find()
        ? PARTITIONS.matcher(settings).replaceFirst(own -> own.group(1) + theirs.group(2))
        : settings;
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
