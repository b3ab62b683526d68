package io.distric.verticle.entrance;

import io.distric.verticle.cluster.NamespaceDirectory.Holder;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.Refused;
import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/**
 * Passes each gRPC call of a client to its namespace, or tells the client where to find it.
 * Confined to the event loop of the port.
 *
 * @param gate of the namespace {@code default}
 */
public record GrpcFront(KeyGate gate, Entrances<Entrance> entrances)
    implements Handler<HttpServerRequest> {

  /** The trailer with the addresses of a namespace's coordinators. */
  private static final String ADDRESSES = "namespace-coordinators";

  @Override
  public void handle(HttpServerRequest request) {
    boolean chooses = request.headers().contains(HttpFront.HEADER);
    if (!chooses && entrances.hasOnlyDefault()) {
      entrances.ofDefault().handle(request);
      return;
    }
    try {
      String namespace = gate.select(request);
      Entrance entrance = entrances.find(namespace, request);
      if (entrance == null) {
        sendElsewhere(request, namespace);
        return;
      }
      if (chooses) {
        request.response().putHeader(HttpFront.HEADER, namespace);
      }
      entrance.handle(request);
    } catch (Refused e) {
      GrpcResponses.problem(request, e.problem());
    }
  }

  private void sendElsewhere(HttpServerRequest request, String namespace) {
    List<String> addresses = entrances.holders(namespace).stream().map(Holder::grpc).toList();
    if (!addresses.isEmpty()) {
      request.response().putHeader(ADDRESSES, String.join(",", addresses));
    }
    GrpcResponses.problem(request, entrances.elsewhere(namespace, Holder::grpc));
  }
}
