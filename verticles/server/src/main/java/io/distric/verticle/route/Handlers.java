package io.distric.verticle.route;

import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The handler of each operation of the HTTP API. Confined to one event loop. */
public final class Handlers {

  private final Vertx vertx;
  private final Operations operations;
  private final Map<String, Consumer<Call>> byOperation = new HashMap<>();
  private final Map<String, BiConsumer<Call, Runnable>> preparations = new HashMap<>();

  Handlers(Vertx vertx, Operations operations) {
    this.vertx = vertx;
    this.operations = operations;
  }

  /** For routes that have a state on each event loop. */
  public Vertx vertx() {
    return vertx;
  }

  /**
   * Sets the handler of an operation.
   *
   * @param operationId the {@code operationId} in the OpenAPI document
   * @param handler gets the requests that have passed the {@link RequestGate}, on the event loop
   * @throws IllegalStateException if the operation does not exist, or has a handler already
   */
  public void on(String operationId, Consumer<Call> handler) {
    if (operations.all().stream().map(Operation::id).noneMatch(operationId::equals)) {
      throw new IllegalStateException(
          "there is a handler for '%s', but openapi.json has no such operationId"
              .formatted(operationId));
    }
    if (byOperation.put(operationId, handler) != null) {
      throw new IllegalStateException("the operation '%s' has two handlers".formatted(operationId));
    }
  }

  /**
   * Declares that the server takes the requests for an operation before they reach the router. It
   * recognizes only the exact path, so other spellings of the path are not found.
   */
  public void onFastPath(String operationId) {
    on(operationId, call -> call.fail(ApiRouter.notFound(call.request())));
  }

  /**
   * Sets a step for an operation that can be needed to make the audit log available.
   *
   * @param step runs after the checks of the gate, and calls its second argument when it is done
   */
  public void beforeAudit(String operationId, BiConsumer<Call, Runnable> step) {
    preparations.put(operationId, step);
  }

  /** Returns the ids of the operations that have no handler yet. */
  public List<String> missing() {
    return operations.all().stream()
        .map(Operation::id)
        .filter(id -> !byOperation.containsKey(id))
        .toList();
  }

  BiConsumer<Call, Runnable> preparationOf(Operation operation) {
    return preparations.getOrDefault(operation.id(), (_, then) -> then.run());
  }

  Consumer<Call> of(Operation operation) {
    return Objects.requireNonNull(byOperation.get(operation.id()), operation.id());
  }
}
