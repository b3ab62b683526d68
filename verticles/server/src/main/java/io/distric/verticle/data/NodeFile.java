package io.distric.verticle.data;

import io.distric.codec.JsonText;
import io.distric.config.HostPort;
import io.distric.config.NodeConfig;
import io.distric.membership.MemberRole;
import io.distric.verticle.gossip.MemberEventJson;
import io.distric.verticle.node.ProductVersion;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Writes the content of {@code node.json}, by which other programs find a running node. */
public final class NodeFile {

  private static final Set<String> ANY = Set.of("0.0.0.0", "::");

  private final JsonText text = new JsonText(512);

  /**
   * Begins the file.
   *
   * @param startedAt start of the node, in milliseconds since the epoch
   */
  public NodeFile(String nodeId, Set<MemberRole> roles, long startedAt) {
    text.object();
    text.name("node_id").text(nodeId);
    text.name("pid").number(ProcessHandle.current().pid());
    text.name("roles").texts(words(roles));
    text.name("version").text(ProductVersion.text());
    text.name("started_at").time(startedAt);
    text.name("listen").object();
  }

  /** Adds an open port, unless its {@code host:port} is empty. */
  public NodeFile listen(String name, String address) {
    if (!address.isEmpty()) {
      text.name(name).text(address);
    }
    return this;
  }

  /** Adds the port for HTTP clients. */
  public NodeFile listenHttp(NodeConfig config, String address) {
    return listen(config.http().tls() ? "https" : "http", address);
  }

  /** Ends the file with the data folder. */
  public byte[] json(Path data) {
    text.endObject();
    return end(data);
  }

  /**
   * Ends the file of a coordinator. If it serves HTTPS, commands on its machine need a name that is
   * in the certificate, and the authorities.
   *
   * @param http {@code host:port} to which the port for HTTP clients is bound
   */
  public byte[] json(Path data, NodeConfig config, String http) {
    text.endObject();
    String name = config.replica().advertise();
    String bound = config.http().host();
    if (config.http().tls() && !name.isBlank() && (ANY.contains(bound) || bound.equals(name))) {
      int port = Integer.parseInt(http.substring(http.lastIndexOf(':') + 1));
      text.name("url").text("https://" + HostPort.join(name, port));
      text.name("authorities")
          .text(Path.of(config.tls().authoritiesFile()).toAbsolutePath().toString());
    }
    return end(data);
  }

  private byte[] end(Path data) {
    text.name("data").text(data.toString());
    text.endObject();
    return text.newline().toBytes();
  }

  /** The roles of a node with a coordinator. */
  public static Set<MemberRole> roles(NodeConfig config) {
    return config.execute().capacity() > 0
        ? EnumSet.of(MemberRole.COORDINATOR, MemberRole.WORKER)
        : EnumSet.of(MemberRole.COORDINATOR);
  }

  /** The names of roles, for people and programs. */
  public static List<String> words(Set<MemberRole> roles) {
    return roles.stream().map(MemberEventJson::word).toList();
  }
}
