package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.verticle.link.Destination;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tells where the namespaces of the cluster are served. Thread-safe; never blocks. */
public final class NamespaceDirectory {

  private static final int RETRY_SECONDS = 1;

  private final LinkVerticle link;
  private final AccessService access;

  NamespaceDirectory(LinkVerticle link, AccessService access) {
    this.link = link;
    this.access = access;
  }

  /**
   * Another coordinator that holds a namespace. Addresses have the form {@code host:port}.
   *
   * @param http address for HTTP; empty while the coordinator is not connected
   * @param tcp address for frames over TCP; empty while the coordinator is not connected
   * @param answers whether it is connected, and serves the namespace
   */
  public record Holder(String node, String grpc, String http, String tcp, boolean answers) {}

  /** Returns the namespaces other than {@code default}, by their names. */
  public Map<String, NamespaceInfo> all() {
    return access.state().namespaces();
  }

  /** Returns the other holders whose address is known. Those that answer come first. */
  public List<Holder> holders(NamespaceInfo namespace) {
    Map<String, String> addresses = link.peerAddresses();
    Map<String, PeerStatus> reports = new HashMap<>();
    link.peers().forEach(peer -> reports.put(peer.node(), peer));
    List<Holder> holders = new ArrayList<>();
    for (String node : namespace.holders()) {
      String grpc = addresses.get(node);
      PeerStatus peer = reports.get(node);
      Hosting report = peer == null ? Hosting.NONE : peer.hosting();
      if (grpc != null) {
        holders.add(
            new Holder(
                node,
                grpc,
                withPort(grpc, report.httpPort()),
                withPort(grpc, report.tcpPort()),
                report.serves(namespace.id())));
      }
    }
    holders.sort(Comparator.comparing(holder -> !holder.answers()));
    return holders;
  }

  /** Returns the other holders that answer and serve a namespace. */
  public List<Holder> serving(NamespaceInfo namespace) {
    return holders(namespace).stream().filter(Holder::answers).toList();
  }

  /** See {@link LinkVerticle#ipOf}. */
  public String ipOf(Holder holder) {
    return link.ipOf(holder.node());
  }

  private static String withPort(String address, int port) {
    return port <= 0 ? "" : address.substring(0, address.lastIndexOf(':') + 1) + port;
  }

  /** Returns where the stream of a worker for a namespace goes. */
  public Destination destination(String name) {
    if (name.equals(NamespaceInfo.DEFAULT)) {
      return Destination.DEFAULT;
    }
    boolean current = access.isCurrent();
    NamespaceInfo namespace = access.state().namespaces().get(name);
    if (namespace == null) {
      return Destination.refused(current ? notFound(name) : notCurrent());
    }
    List<String> addresses = holders(namespace).stream().map(Holder::grpc).toList();
    Problem refusal =
        addresses.isEmpty()
            ? ProblemCode.NOT_READY.retry(
                "no coordinator serves the namespace '%s' at the moment; try again".formatted(name),
                RETRY_SECONDS)
            : ProblemCode.NAMESPACE_ELSEWHERE.retry(
                "this coordinator does not serve the namespace '%s'; connect to %s"
                    .formatted(name, String.join(", ", addresses)),
                RETRY_SECONDS);
    return new Destination(namespace.id(), refusal, addresses);
  }

  /** Returns the error for a name that is not in the list. */
  public Problem unknown(String name) {
    return access.isCurrent() ? notFound(name) : notCurrent();
  }

  /** Returns the error for a namespace that this node cannot reach. */
  public static Problem unreachable(String name) {
    return ProblemCode.NOT_READY.retry(
        ("this node reaches no coordinator of namespace '%s' that is ready; try again, and see"
                + " 'distric doctor' as an admin of the cluster. The coordinators must reach each"
                + " other's http.port")
            .formatted(name),
        RETRY_SECONDS);
  }

  /**
   * Returns the error for a client that has to connect to another coordinator.
   *
   * @param address selects the address for the protocol of the client
   */
  public static Problem elsewhere(
      String name, List<Holder> others, Function<Holder, String> address) {
    if (others.isEmpty()) {
      return unreachable(name);
    }
    return ProblemCode.NAMESPACE_ELSEWHERE.retry(
        "this coordinator does not serve namespace '%s'; connect to one of %s"
            .formatted(name, others.stream().map(address).collect(Collectors.joining(", "))),
        RETRY_SECONDS);
  }

  static Problem notFound(String name) {
    return ProblemCode.NAMESPACE_NOT_FOUND.problem(
        "there is no namespace '%s'; see 'distric namespace list'".formatted(name));
  }

  static Problem notCurrent() {
    return ProblemCode.NOT_READY.retry(
        "this coordinator may not know the latest changes of namespaces; try again", RETRY_SECONDS);
  }
}
