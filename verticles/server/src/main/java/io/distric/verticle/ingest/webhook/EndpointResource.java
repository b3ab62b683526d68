package io.distric.verticle.ingest.webhook;

import io.distric.access.EndpointClients;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogReference;
import io.distric.dsl.ast.Sender;
import io.distric.secret.Secrets;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.http.ReceiptResponses;
import io.distric.verticle.ingest.http.Upload;
import io.distric.verticle.running.InvalidInputs;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * Handles {@code POST /hooks/NAME} and {@code /hooks/NAMESPACE/NAME}: finds the endpoint of a
 * request. Confined to the context of its HTTP server.
 */
public final class EndpointResource {

  /**
   * Memory for bodies that are not verified yet. It is separate from the memory for messages, so
   * that senders without a key cannot use that up.
   */
  private static final long UNVERIFIED_BYTES = 16 << 20;

  private final CatalogReference catalogs;
  private final String prefix;
  private final EndpointRequest.Server server;
  private final Map<String, EndpointRequest.Target> endpoints = new HashMap<>();
  private long catalogVersion = -1;

  public EndpointResource(
      Context context,
      IngestParts parts,
      CatalogReference catalogs,
      Secrets secrets,
      EndpointReports reports,
      InvalidInputs inputs) {
    this.catalogs = catalogs;
    this.prefix = EndpointClients.path(parts.config().scope().name(), "");
    // The buffer of a body without Content-Length can have twice its size.
    long unverifiedBytes = Math.max(UNVERIFIED_BYTES, 2L * parts.config().http().bodyBytesMax());
    this.server =
        new EndpointRequest.Server(
            context,
            parts,
            secrets,
            new MemoryBudget(unverifiedBytes),
            new ReceiptResponses(),
            reports,
            inputs);
  }

  /** Returns whether a request is for an endpoint, which need not exist. */
  public static boolean takes(HttpServerRequest request) {
    return request.uri().startsWith(Sender.ENDPOINT_PREFIX);
  }

  public void handle(HttpServerRequest request) {
    try {
      new EndpointRequest(server, endpoint(request), request).begin();
    } catch (Refused e) {
      Upload.drop(request, server.messageBytesMax());
      HttpResponses.problem(request, e.problem());
    }
  }

  private EndpointRequest.Target endpoint(HttpServerRequest request) throws Refused {
    if (!HttpMethod.POST.equals(request.method())) {
      request.response().putHeader(HttpHeaders.ALLOW, "POST");
      throw new Refused(
          ProblemCode.METHOD_NOT_ALLOWED.problem("endpoints allow POST, not " + request.method()));
    }
    String name = HttpResponses.path(request).substring(prefix.length());
    EndpointRequest.Target endpoint = current().get(name);
    if (endpoint == null) {
      throw new Refused(unknown(name));
    }
    return endpoint;
  }

  private Map<String, EndpointRequest.Target> current() {
    var catalog = catalogs.get();
    if (catalog.version() != catalogVersion) {
      catalogVersion = catalog.version();
      endpoints.clear();
      catalog
          .model()
          .endpoints()
          .forEach(
              it -> endpoints.put(it.name(), EndpointRequest.Target.of(it, catalog.upgraded())));
    }
    return endpoints;
  }

  /** A path with an unknown namespace arrives in {@code default}. */
  private static String advice(String name) {
    return (name.contains("/") ? "check the namespace in /hooks/NAMESPACE/NAME, or " : "")
        + "declare it in a rule file, and apply that";
  }

  /** Many senders do not repeat a request after status 404. */
  private Problem unknown(String name) {
    if (!catalogs.isLoaded() || catalogs.awaitsRules() || catalogs.isBehind()) {
      return ProblemCode.CATALOG_UNAVAILABLE.retry(
          "this node may not have the newest rules yet; try again", 1);
    }
    String missing = "there is no endpoint '" + name + "'; " + advice(name);
    // With a namespace in the name, the empty catalog is not the one that the sender means.
    return catalogs.get().takesMessages() || name.contains("/")
        ? ProblemCode.ENDPOINT_NOT_FOUND.problem(missing)
        : ProblemCode.NOT_READY.retry("the node has no rules, and " + missing, 1);
  }
}
