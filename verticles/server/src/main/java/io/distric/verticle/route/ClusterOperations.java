package io.distric.verticle.route;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations that concern the whole cluster. Only the namespace {@code default} has them. */
public final class ClusterOperations {

  /** Open to each valid client, who learns from it which namespaces to name. */
  static final String LIST_NAMESPACES = "listNamespaces";

  private static final Set<String> IDS =
      Set.of(
          "addCoordinator",
          "removeCoordinator",
          "transferLeader",
          "drainCoordinator",
          "finishUpgrade",
          "createNamespace",
          "placeNamespace",
          "limitNamespace",
          "deleteNamespace");

  private ClusterOperations() {}

  /** Returns an error if the namespace of a client's request lacks an operation, or null. */
  public static @Nullable Problem refusal(Client client, String operation) {
    boolean closed = !client.namespace().equals(NamespaceInfo.DEFAULT) && IDS.contains(operation);
    return closed
        ? ProblemCode.WRONG_NAMESPACE.problem(
            ("the operation %s concerns the whole cluster, but the request is for the namespace"
                    + " '%s'; use a key or a role of the namespace default, and name no other one")
                .formatted(operation, client.namespace()))
        : null;
  }
}
