package io.distric.verticle.secrets;

import io.distric.codec.JsonText;
import io.distric.secret.Secrets;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.verticle.workers.ConnectedWorkers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/** Reports whether the nodes of a namespace have the secrets of its endpoints and tasks. */
public final class SecretSubject implements Subject {

  private final EndpointRoutes endpoints;
  private final SecretRoute secrets;

  public SecretSubject(RunningNamespace namespace, ConnectedWorkers workers) {
    Secrets own = namespace.tasks.secrets();
    endpoints =
        new EndpointRoutes(namespace.catalog.reference(), own, namespace.config.scope().name());
    secrets = new SecretRoute(namespace.identity.nodeId(), own, namespace::model, workers);
  }

  @Override
  public List<Routes> routes() {
    return List.of(endpoints, secrets);
  }

  /** Returns the endpoints, and whether this node has their secrets. */
  public Future<JsonText> endpoints(Vertx vertx) {
    return endpoints.report(vertx);
  }

  /** Returns the secrets of the catalog, and which nodes have them. */
  public Future<JsonText> secrets(Vertx vertx) {
    return secrets.report(vertx);
  }
}
