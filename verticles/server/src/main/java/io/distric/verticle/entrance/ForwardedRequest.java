package io.distric.verticle.entrance;

import io.distric.api.ProblemCode;
import io.distric.verticle.http.HttpResponses;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetSocket;
import java.util.Locale;
import java.util.Set;

/**
 * Copies one request to another coordinator, and its response back. Both are streamed, so that the
 * node holds no whole body. Confined to the event loop of the request.
 *
 * @param request of the client; paused
 * @param onward to the other coordinator
 * @param onEnd runs at least once, when the exchange has ended or broken
 */
record ForwardedRequest(HttpServerRequest request, HttpClientRequest onward, Runnable onEnd) {

  private static final int SWITCHING_PROTOCOLS = 101;
  private static final int NO_CONTENT = 204;
  private static final int NOT_MODIFIED = 304;

  /** These headers concern one connection, or this node has already acted on them. */
  private static final Set<String> NOT_COPIED =
      Set.of("connection", "keep-alive", "transfer-encoding", "te", "upgrade", "expect", "origin");

  void send() {
    if (request.response().closed()) {
      var _ = onward.reset();
      onEnd.run();
      return;
    }
    copy(request.headers(), onward.headers());
    request.response().closeHandler(_ -> onward.reset());
    onward.exceptionHandler(_ -> broken());
    onward.response().onSuccess(this::answer).onFailure(_ -> broken());
    if (opensWebSocket()) {
      onward
          .putHeader(HttpHeaders.CONNECTION, "upgrade")
          .putHeader(HttpHeaders.UPGRADE, "websocket");
      var _ = onward.connect();
      return;
    }
    onward.setChunked(hasBodyOfUnknownLength());
    // A body that breaks off must not look complete.
    request.pipe().endOnFailure(false).to(onward).onFailure(_ -> onward.reset());
  }

  private boolean opensWebSocket() {
    return "websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
  }

  private boolean hasBodyOfUnknownLength() {
    return request.version() == HttpVersion.HTTP_2
        ? !request.headers().contains(HttpHeaders.CONTENT_LENGTH) && !reads()
        : request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
  }

  private boolean reads() {
    return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
  }

  private static void copy(MultiMap from, MultiMap to) {
    for (String name : from.names()) {
      boolean copied = !name.startsWith(":") && !NOT_COPIED.contains(name.toLowerCase(Locale.ROOT));
      if (copied && !to.contains(name)) {
        to.set(name, from.getAll(name));
      }
    }
  }

  private void answer(HttpClientResponse answer) {
    HttpServerResponse response = request.response();
    copy(answer.headers(), response.headers());
    int status = answer.statusCode();
    if (status == SWITCHING_PROTOCOLS) {
      response
          .putHeader(HttpHeaders.CONNECTION, "upgrade")
          .putHeader(HttpHeaders.UPGRADE, "websocket");
      NetSocket far = answer.netSocket().pause().closeHandler(_ -> onEnd.run());
      request.resume();
      request.toNetSocket().onSuccess(near -> join(near, far)).onFailure(_ -> far.close());
      return;
    }
    response.setStatusCode(status);
    if (!answer.headers().contains(HttpHeaders.CONTENT_LENGTH)
        && status != NO_CONTENT
        && status != NOT_MODIFIED) {
      // The client of a stream gets the head before the first event.
      var _ = response.setChunked(true).writeHead();
    }
    if (String.valueOf(answer.getHeader(HttpHeaders.CONTENT_TYPE))
        .startsWith("text/event-stream")) {
      // A node that stops would wait for the end of the stream.
      request.connection().shutdownHandler(_ -> onward.reset());
    }
    answer
        .pipe()
        .endOnFailure(false)
        .to(response)
        .onSuccess(_ -> answered())
        .onFailure(_ -> broken());
  }

  private void answered() {
    onEnd.run();
    if (opensWebSocket()) {
      // The upgrade was refused. Its request never ends, so the pool would keep the connection.
      request.resume();
      var _ = onward.connection().close();
    }
  }

  private static void join(NetSocket near, NetSocket far) {
    near.pipeTo(far).onComplete(_ -> far.close());
    far.pipeTo(near).onComplete(_ -> near.close());
    near.shutdownHandler(_ -> near.close());
  }

  private void broken() {
    onEnd.run();
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return;
    }
    if (response.headWritten()) {
      var _ = response.reset();
      return;
    }
    String why = "the connection to the coordinator of the namespace broke before it answered";
    response.headers().remove(HttpHeaders.CONTENT_LENGTH);
    request.resume();
    HttpResponses.problem(
        request,
        reads()
            ? ProblemCode.NOT_READY.retry(why + "; try again", 1)
            : ProblemCode.OUTCOME_UNKNOWN.unknown(
                why + "; the request may have had its effect, so repeat it with the same id", 1));
  }
}
