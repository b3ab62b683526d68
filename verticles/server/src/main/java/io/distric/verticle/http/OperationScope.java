package io.distric.verticle.http;

import io.distric.access.Client;
import io.distric.access.NamespaceInfo;
import io.distric.access.Role;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import org.jspecify.annotations.Nullable;

/**
 * How the scope of a key applies to an operation of the HTTP API, or to a gRPC method. The OpenAPI
 * document names the constant of each operation in {@code x-scope}.
 */
public enum OperationScope {

  /** Shows and changes nothing that a scope limits. A ticket has the scope of its key. */
  OPEN,

  /** The path names a workflow, which the {@code RequestGate} checks. */
  WORKFLOW_IN_PATH,

  /** The path names a live table, which the {@code RequestGate} checks. */
  TABLE_IN_PATH,

  /** The handler leaves out the tables that are outside of the scope. */
  TABLE_LIST,

  /** The evaluator checks the workflows that a message starts or signals. */
  MESSAGE,

  /** The handler treats instances of other workflows as missing, and leaves out their events. */
  INSTANCES,

  /** The coordinator limits the offers and the reports of the worker. */
  TASKS,

  /** Concerns all workflows, so that a key with a scope of workflows is refused. */
  CLOSED,

  /** Like {@link #CLOSED}, and only the namespace {@code default} has the operation. */
  CLUSTER;

  /** Returns whether a client may use such an operation, at least for some names. */
  public boolean isOpenTo(Client client) {
    boolean allWorkflows = !client.scope().workflows().isLimited();
    return switch (this) {
      case OPEN, WORKFLOW_IN_PATH, MESSAGE, INSTANCES, TASKS -> true;
      case TABLE_IN_PATH, TABLE_LIST -> allWorkflows || client.roles().contains(Role.DATA);
      case CLOSED -> allWorkflows;
      case CLUSTER -> allWorkflows && isInDefault(client);
    };
  }

  /**
   * Returns an error if the namespace or the scope of a client does not allow a request, or null.
   *
   * @param name the value of <code>{id}</code> in the path, or an empty text
   */
  public @Nullable Problem refusal(Client client, String operation, String name) {
    if (this == CLUSTER && !isInDefault(client)) {
      return ProblemCode.WRONG_NAMESPACE.problem(
          ("the operation %s concerns the whole cluster, but the request is for the namespace"
                  + " '%s'; use a key or a role of the namespace default, and name no other one")
              .formatted(operation, client.namespace()));
    }
    if (!isOpenTo(client)) {
      return client.scope().refusal("the operation " + operation);
    }
    return switch (this) {
      case WORKFLOW_IN_PATH -> client.scope().refusalOfWorkflow(name);
      case TABLE_IN_PATH -> client.scope().refusalOfTable(name);
      case OPEN, TABLE_LIST, MESSAGE, INSTANCES, TASKS, CLOSED, CLUSTER -> null;
    };
  }

  private static boolean isInDefault(Client client) {
    return client.namespace().equals(NamespaceInfo.DEFAULT);
  }
}
