package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.verticle.link.Destination;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.LinkVerticle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells where the namespaces of the cluster are served. Thread-safe; never blocks. */
public final class NamespaceDirectory {

  private static final int RETRY_SECONDS = 1;

  private final LinkVerticle link;
  private final AccessService access;

  /**
   * Creates the directory of a node.
   *
   * @param link the link of the node
   * @param access has the list of namespaces
   */
  public NamespaceDirectory(LinkVerticle link, AccessService access) {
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

  /** Returns the namespaces other than {@code default}. */
  public Collection<NamespaceInfo> all() {
    return access.state().namespaces().values();
  }

  /** Returns the other holders whose address is known. Those that answer come first. */
  public List<Holder> holders(NamespaceInfo namespace) {
    Map<String, String> addresses = link.peerAddresses();
    Map<String, Hosting> reports = new HashMap<>();
    link.peers().forEach(peer -> reports.put(peer.node(), peer.hosting()));
    List<Holder> holders = new ArrayList<>();
    for (String node : namespace.holders()) {
      String grpc = addresses.get(node);
      Hosting report = reports.getOrDefault(node, Hosting.NONE);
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

  public static Problem notFound(String name) {
    return ProblemCode.NAMESPACE_NOT_FOUND.problem(
        "there is no namespace '%s'; see 'distric namespace list'".formatted(name));
  }

  public static Problem notCurrent() {
    return ProblemCode.NOT_READY.retry(
        "this coordinator may not know the latest changes of namespaces; try again", RETRY_SECONDS);
  }
}
