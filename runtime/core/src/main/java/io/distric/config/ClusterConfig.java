package io.distric.config;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The connections between nodes. Section {@code cluster}.
 *
 * @param coordinators addresses of all coordinators for gRPC, {@code host:port}, separated by
 *     commas; empty: this node is the only coordinator
 * @param host address to bind for gRPC; the port is {@code ports.grpc}. Other nodes use the address
 *     in {@code cluster.coordinators}
 * @param insecure whether nodes can connect without TLS on addresses that other machines can reach.
 *     This exposes all messages and the API key to everyone who can read the network traffic
 * @param balanceDelay how long the leaders of all replicated logs must stay the same, with all
 *     members connected, before a coordinator that leads too many logs transfers one of them.
 *     Leaders also wait this long before they return to a preferred zone
 * @param namespace the namespace that {@code distric worker} serves; empty: that of its key, or
 *     {@code default}. Coordinators ignore it
 * @param leaderZones values of {@code node.zone} in the order of preference, separated by commas.
 *     The leaders of all replicated logs return to the first zone that has a coordinator that can
 *     lead; empty: all zones are equal
 * @param admit gRPC addresses of future coordinators that join without {@code distric cluster add},
 *     separated by commas. Such a coordinator must answer at its address, and have the same host in
 *     {@code replica.advertise}
 */
public record ClusterConfig(
    @Default("") String coordinators,
    @Default("127.0.0.1") String host,
    @Default("false") boolean insecure,
    @Default("30s") Duration balanceDelay,
    @Default("") String namespace,
    @Default("") String leaderZones,
    @Default("") String admit) {

  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:\\s]+):[0-9]{1,5}");

  public ClusterConfig {
    new Constraints()
        .require(
            ValueParser.list(coordinators).stream().allMatch(ClusterConfig::isAddress),
            "coordinators",
            "must be host:port, separated by commas, e.g. node1:9090,node2:9090")
        .filled("host", host)
        .positive("balanceDelay", balanceDelay)
        .require(
            namespace.matches("([a-z][a-z0-9-]{0,39})?"),
            "namespace",
            "must be the name of a namespace, e.g. fraud")
        .require(
            ValueParser.list(leaderZones).stream().distinct().count()
                == ValueParser.list(leaderZones).size(),
            "leaderZones",
            "must name each zone once, e.g. east,west")
        .require(
            ValueParser.list(admit).stream().allMatch(it -> isAddress(it) && !it.contains("*")),
            "admit",
            "must be host:port without wildcards, separated by commas, e.g. node4:9090,node5:9090")
        .verify();
  }

  /** Creates settings that admit no further coordinators. */
  public ClusterConfig(
      String coordinators,
      String host,
      boolean insecure,
      Duration balanceDelay,
      String namespace,
      String leaderZones) {
    this(coordinators, host, insecure, balanceDelay, namespace, leaderZones, "");
  }

  /** Returns whether a text has the form {@code host:port}. */
  public static boolean isAddress(String text) {
    return ADDRESS.matcher(text).matches();
  }

  /** Returns the addresses in {@code coordinators}. */
  public List<String> addresses() {
    return ValueParser.list(coordinators);
  }

  /** Returns the addresses in {@code admit}. */
  public List<String> admitted() {
    return ValueParser.list(admit);
  }

  /** Returns the zones in {@code leaderZones}. */
  public List<String> preferredZones() {
    return ValueParser.list(leaderZones);
  }

  /** Returns whether the cluster can have several coordinators. */
  public boolean enabled() {
    return !addresses().isEmpty();
  }
}
