package io.distric.verticle.stream;

import io.distric.api.Problem;
import io.distric.grpc.v1.StreamEvent;
import io.distric.grpc.v1.SubscribeRequest;
import io.distric.verticle.refusal.GrpcResponses;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A call of the gRPC method {@code distric.v1.Results.Subscribe}. Confined to the event loop of its
 * connection.
 */
final class EventCall implements EventFeed.Connection {

  static final ServiceMethod<SubscribeRequest, StreamEvent> SUBSCRIBE =
      ServiceMethod.server(
          ServiceName.create("distric.v1.Results"),
          "Subscribe",
          GrpcMessageEncoder.encoder(),
          GrpcMessageDecoder.decoder(SubscribeRequest.getDefaultInstance()));

  private final GrpcServerRequest<SubscribeRequest, StreamEvent> request;
  private final GrpcServerResponse<SubscribeRequest, StreamEvent> response;
  private final StreamFilter scope;
  private final StreamHub hub;
  private final EventFeed feed;

  EventCall(
      Vertx vertx,
      GrpcServerRequest<SubscribeRequest, StreamEvent> request,
      StreamFilter scope,
      BooleanSupplier allowed,
      StreamHub hub) {
    this.scope = scope;
    this.request = request;
    this.response = request.response();
    this.hub = hub;
    this.feed = new EventFeed(vertx, hub, allowed, this);
  }

  public void open() {
    if (GrpcResponses.isPlain(request)) {
      request.handler(this::subscribe);
    }
  }

  private void subscribe(SubscribeRequest message) {
    // A call has one request. The client may have sent more.
    request.handler(ignored -> {});
    StreamRequest.Subscribe subscribe;
    try {
      subscribe = hub.check(EventQuery.read(query(message), null), scope);
    } catch (RefusedException refused) {
      GrpcResponses.problem(response, refused.problem());
      return;
    }
    Problem refusal = hub.admit();
    if (refusal != null) {
      GrpcResponses.problem(response, refusal);
      return;
    }
    request.exceptionHandler(broken -> feed.onClosed());
    request.errorHandler(cancelled -> feed.onClosed());
    response.exceptionHandler(broken -> feed.onClosed());
    response.drainHandler(drained -> feed.onDrained());
    feed.isolated(() -> feed.start(subscribe));
  }

  private static MultiMap query(SubscribeRequest message) {
    MultiMap query = MultiMap.caseInsensitiveMultiMap();
    message
        .getAllFields()
        .forEach((field, value) -> query.set(field.getName(), String.valueOf(value)));
    return query;
  }

  @Override
  public boolean full() {
    return response.writeQueueFull();
  }

  @Override
  public void write(String frame, @Nullable String cursor) {
    StreamEvent event =
        StreamEvent.newBuilder()
            .setCursor(Objects.requireNonNullElse(cursor, ""))
            .setFrame(frame)
            .build();
    GrpcResponses.ifOpen(() -> response.write(event));
  }

  @Override
  public void end(@Nullable Problem problem) {
    if (problem == null) {
      // A status would wait behind the events that the client has not read.
      GrpcResponses.ifOpen(response::cancel);
    } else {
      GrpcResponses.problem(response, problem);
    }
  }
}
