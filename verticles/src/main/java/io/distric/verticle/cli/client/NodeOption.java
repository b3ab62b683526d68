package io.distric.verticle.cli.client;

import io.distric.api.ProblemCode;
import io.distric.security.ClientTls;
import io.distric.verticle.cli.session.CliException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Address and key of the node that a command uses. */
public final class NodeOption {

  private static final Map<String, Integer> DEFAULT_PORTS = Map.of("http", 80, "https", 443);
  private static final int PORT_MAX = 65_535;
  private static final char DELETE = 0x7f;

  @Option(
      names = "--url",
      paramLabel = "URL",
      defaultValue = "${env:DISTRIC_URL}",
      description = "URL of the node; default: the local node whose data folder is --data.")
  private @Nullable String url;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      defaultValue = "${env:DISTRIC_KEY}",
      description = "Key for the node; default: the key in --data.")
  private @Nullable String key;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Data folder of the node; default: data.")
  private Path data = Path.of("data");

  @Option(
      names = "--authorities",
      paramLabel = "FILE",
      defaultValue = "${env:DISTRIC_AUTHORITIES}",
      description =
          "PEM file with the authorities that signed the certificate of the node; default: those of"
              + " the JVM.")
  private @Nullable Path authorities;

  /** The folder in {@code --data}. */
  public Path data() {
    return data;
  }

  public NodeClient client() throws CliException {
    return client(url == null || url.isBlank() ? localUrl("http") : url.strip());
  }

  /**
   * Returns a client for each of the URLs in {@code --url}, which commas separate, or for the local
   * node.
   *
   * @param protocol name of the port of the local node, as in {@code node.json}
   */
  public List<NodeClient> clients(String protocol) throws CliException {
    if (url == null || url.isBlank()) {
      return List.of(client(localUrl(protocol)));
    }
    List<NodeClient> clients = new ArrayList<>();
    for (String one : url.split(",", -1)) {
      clients.add(client(one.strip()));
    }
    return clients;
  }

  private NodeClient client(String address) throws CliException {
    URI base = base(address);
    String secret = key == null || key.isBlank() ? storedKey() : checked(key.strip());
    return new NodeClient(base, secret, NodeClient.TIMEOUT, trust());
  }

  private @Nullable SSLContext trust() throws CliException {
    if (authorities == null || authorities.toString().isBlank()) {
      return null;
    }
    try {
      return ClientTls.trusting("--authorities", authorities);
    } catch (IOException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  private static URI base(String url) throws CliException {
    try {
      URI base = new URI(url);
      String scheme = String.valueOf(base.getScheme()).toLowerCase(Locale.ROOT);
      int port = base.getPort() >= 0 ? base.getPort() : DEFAULT_PORTS.getOrDefault(scheme, 0);
      if (DEFAULT_PORTS.containsKey(scheme) && base.getHost() != null && port <= PORT_MAX) {
        // A proxy can serve the node below a path. Users may also copy the address of a route.
        String path = base.getPath().replaceFirst("(/api/v1.*|/health/.*|/metrics|/+)$", "");
        return new URI(scheme, null, base.getHost(), port, path, null, null);
      }
    } catch (URISyntaxException e) {
      // Reported below, like other unusable addresses.
    }
    throw CliException.usage("'" + url + "' is not a URL such as http://127.0.0.1:8080");
  }

  private static String checked(String key) throws CliException {
    if (!key.chars().allMatch(c -> c > ' ' && c < DELETE)) {
      throw CliException.usage("the key contains invalid characters; check --key and DISTRIC_KEY");
    }
    return key;
  }

  private String localUrl(String protocol) throws CliException {
    Path file = data.resolve("node.json");
    JsonObject listen;
    try {
      listen = new JsonObject(Files.readString(file)).getJsonObject("listen", new JsonObject());
    } catch (IOException | DecodeException e) {
      throw CliException.of(
          ProblemCode.UNREACHABLE,
          "found no local node, because %s is missing or unreadable; give --url or --data"
              .formatted(file));
    }
    String secure = protocol.equals("http") ? listen.getString("https") : null;
    if (secure != null) {
      return "https://" + secure;
    }
    String address = listen.getString(protocol);
    if (address == null) {
      throw CliException.of(
          ProblemCode.UNREACHABLE,
          "the node with the data folder %s has no port for %s; give the --url of another node"
              .formatted(data, protocol));
    }
    return "http://" + address;
  }

  private @Nullable String storedKey() {
    try {
      return Files.readString(data.resolve("key")).strip();
    } catch (IOException e) {
      // A node with --insecure has no key.
      return null;
    }
  }
}
