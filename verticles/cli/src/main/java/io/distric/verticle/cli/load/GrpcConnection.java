package io.distric.verticle.cli.load;

import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A connection with one gRPC stream. Confined to its event loop. */
final class GrpcConnection implements LoadConnection {

  private static final int ACCEPTED = 202;

  private final GrpcClient client;
  private final GrpcClientRequest<SendRequest, SendResponse> stream;
  private final LoadLoop loop;
  private final List<SendRequest> requests;

  /** Times of the requests without an answer, by their id. */
  private final Map<Long, SendTime> times = new HashMap<>();

  private long lastId;
  private boolean closed;

  GrpcConnection(
      GrpcClient client,
      GrpcClientRequest<SendRequest, SendResponse> stream,
      LoadLoop loop,
      List<SendRequest> requests) {
    this.client = client;
    this.stream = stream;
    this.loop = loop;
    this.requests = requests;
    stream.exceptionHandler(broken -> lost());
    stream
        .response()
        .onFailure(broken -> lost())
        .onSuccess(
            response -> {
              response.handler(this::answered);
              response.exceptionHandler(broken -> lost());
              response.endHandler(end -> lost());
            });
  }

  @Override
  public void send(long number, SendTime time) {
    lastId++;
    times.put(lastId, time);
    var _ =
        stream.write(
            requests.get((int) (number % requests.size())).toBuilder().setId(lastId).build());
  }

  private void answered(SendResponse answer) {
    SendTime time = times.remove(answer.getId());
    if (time != null) {
      loop.answered(this, status(answer), 0, time);
    }
  }

  /** Returns the HTTP status with the same meaning. */
  private static int status(SendResponse answer) {
    if (!answer.hasError()) {
      return ACCEPTED;
    }
    return switch (GrpcStatus.valueOf(answer.getError().getStatus())) {
      case UNAUTHENTICATED -> 401;
      case ALREADY_EXISTS -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case UNAVAILABLE -> 503;
      case null, default -> 400;
    };
  }

  private void lost() {
    if (!closed) {
      closed = true;
      client.close();
      loop.lost(this);
    }
  }

  @Override
  public void close() {
    closed = true;
    client.close();
  }
}
