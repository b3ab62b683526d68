package io.distric.verticle.entrance;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.cluster.NamespaceDirectory;
import io.distric.verticle.cluster.NamespaceDirectory.Holder;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells which namespaces exist besides {@code default}, and where they are. Thread-safe; never
 * blocks.
 *
 * @param namespaces returns the namespaces by their names
 * @param isCurrent whether this node knows the latest changes of that list
 * @param holders returns the other coordinators that answer and serve a namespace
 */
public record Directory(
    Supplier<Map<String, NamespaceInfo>> namespaces,
    BooleanSupplier isCurrent,
    Function<NamespaceInfo, List<Holder>> holders) {

  private static final int RETRY_SECONDS = 1;

  /** Returns the error for a name that is not in the list. */
  Problem unknown(String name) {
    return isCurrent.getAsBoolean()
        ? NamespaceDirectory.notFound(name)
        : NamespaceDirectory.notCurrent();
  }

  /** Returns the error for a namespace that this node cannot reach. */
  static Problem unreachable(String name) {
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
  static Problem elsewhere(String name, List<Holder> others, Function<Holder, String> address) {
    if (others.isEmpty()) {
      return unreachable(name);
    }
    return ProblemCode.NAMESPACE_ELSEWHERE.retry(
        "this coordinator does not serve namespace '%s'; connect to one of %s"
            .formatted(name, others.stream().map(address).collect(Collectors.joining(", "))),
        RETRY_SECONDS);
  }
}
