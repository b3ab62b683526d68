package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Request;
import io.distric.task.http.HttpTransport.Response;
import io.distric.task.http.HttpTransport.Route;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.StreamResetException;
import java.net.ProtocolException;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a request to one connection, reads the response, and releases its place in the connection.
 * Confined to the context of the transport.
 */
final class Transmission {

  /** How far a request has come. */
  enum Progress {
    /** It was not written, or the server has declared that it ignores the request. */
    UNPROCESSED,
    SENT,
    /** The response has begun. */
    ANSWERED
  }

  private static final int NO_CONTENT = 204;
  private static final int PROXY_LOGIN_NEEDED = 407;

  /** Error code of HTTP/2. */
  private static final long REFUSED_STREAM = 7;

  private final PooledConnection connection;
  private final Request request;
  private final Promise<Response> result = Promise.promise();
  private byte[] received = {};
  private int size;
  private @Nullable HttpClientRequest stream;
  private Progress progress = Progress.UNPROCESSED;
  private boolean written;
  private boolean ended;

  /** The refusal of a login counts also if the proxy resets the connection within its page. */
  private @Nullable HttpClientResponse refusal;

  Transmission(PooledConnection connection, Request request) {
    this.connection = connection;
    this.request = request;
  }

  Future<Response> send(Route route, Buffer body) {
    RequestOptions options = new RequestOptions().setMethod(HttpMethod.valueOf(request.method()));
    connection
        .request(options)
        .compose(opened -> write(opened, route, body))
        .onComplete(response -> read(response, route), this::fail);
    return result.future();
  }

  Progress progress() {
    return progress;
  }

  private Future<HttpClientResponse> write(HttpClientRequest opened, Route route, Buffer body) {
    if (ended) {
      return Future.failedFuture("the request was aborted");
    }
    stream = opened;
    opened.exceptionHandler(this::fail);
    RequestHead.fill(opened, request, route, connection.isHttp2());
    connection.onRequest(request.method());
    progress = Progress.SENT;
    // After a failed write, the server's early answer or the end of the connection follows.
    (body.length() == 0 ? opened.end() : opened.end(body)).onSuccess(_ -> written = true);
    return opened.response();
  }

  private void read(HttpClientResponse response, Route route) {
    progress = Progress.ANSWERED;
    int status = response.statusCode();
    if (status == PROXY_LOGIN_NEEDED && route.proxy() != null && route.tls() == null) {
      refusal = response;
    }
    response.exceptionHandler(this::fail);
    connection.onResponse(response, route);
    if (status < 200) {
      fail(new ProtocolException("it has the unexpected status " + status));
    } else if (request.redirects().test(status) && hasLocationAndBody(response)) {
      complete(response, false);
    } else {
      response.handler(chunk -> append(response, chunk));
      response.endHandler(_ -> onEnd(response));
    }
  }

  private static boolean hasLocationAndBody(HttpClientResponse response) {
    String location = response.getHeader("location");
    return location != null
        && !location.isBlank()
        && !"0".equals(response.getHeader("content-length"));
  }

  private void append(HttpClientResponse response, Buffer chunk) {
    if (response.statusCode() == NO_CONTENT) {
      return;
    }
    int taken = (int) Math.min(request.bytesMax() + 1L - size, chunk.length());
    if (size + taken > received.length) {
      // Most bodies are one chunk, which then fills the array and needs no further copy.
      received = Arrays.copyOf(received, Math.max(size + taken, size + size / 2));
    }
    chunk.getBytes(0, taken, received, size);
    size += taken;
    if (size > request.bytesMax()) {
      complete(response, false);
    }
  }

  private void onEnd(HttpClientResponse response) {
    // With HTTP/1, the decoder ends the body at its length.
    long declared = connection.isHttp2() && size > 0 ? declaredLength(response) : -1;
    if (declared > size) {
      fail(new ProtocolException("its body is shorter than its Content-Length"));
      return;
    }
    if (declared >= 0 && declared < size) {
      connection.retire();
    }
    complete(response, written);
  }

  private static long declaredLength(HttpClientResponse response) {
    String length = response.getHeader("content-length");
    try {
      return length == null ? -1 : Long.parseLong(length);
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  private void complete(HttpClientResponse response, boolean whole) {
    if (ended) {
      return;
    }
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Map.Entry<String, String> header : response.headers()) {
      headers.computeIfAbsent(header.getKey(), _ -> new ArrayList<>(1)).add(header.getValue());
    }
    byte[] body = size == received.length ? received : Arrays.copyOf(received, size);
    end(whole, whole || connection.isHttp2());
    result.complete(
        new Response(response.statusCode(), HttpHeaders.of(headers, (_, _) -> true), body));
  }

  private void fail(Throwable cause) {
    if (ended) {
      return;
    }
    if (refusal != null) {
      complete(refusal, false);
      return;
    }
    boolean refused =
        (cause instanceof StreamResetException reset && reset.getCode() == REFUSED_STREAM)
            || (cause instanceof Http2Exception.StreamException unopened
                && unopened.error() == Http2Error.REFUSED_STREAM)
            || (stream != null && connection.hasIgnored(stream));
    if (refused && progress == Progress.SENT) {
      progress = Progress.UNPROCESSED;
    }
    Throwable reason = connection.faultOr(cause);
    abort();
    result.fail(reason);
  }

  /** Ends without a result. The connection may be dead, so it gets no further requests. */
  void abort() {
    if (!ended) {
      end(false, false);
    }
  }

  private void end(boolean whole, boolean reusable) {
    ended = true;
    if (!whole && stream != null && connection.isHttp2()) {
      var _ = stream.cancel();
    }
    if (!reusable) {
      connection.retire();
    }
    connection.release();
  }
}
