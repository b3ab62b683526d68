package io.distric.verticle.http;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.ProblemJson;
import io.distric.codec.JsonText;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Objects;

/**
 * Sends JSON and errors as HTTP responses. Does nothing if the client has disconnected. Applies the
 * {@link AnswerFilter} of a request.
 */
public final class HttpResponses {

  private static final CharSequence JSON = HttpHeaders.createOptimized("application/json");
  private static final CharSequence PROBLEM = HttpHeaders.createOptimized(ProblemJson.MEDIA_TYPE);
  private static final CharSequence CHALLENGE = HttpHeaders.createOptimized("www-authenticate");

  private HttpResponses() {}

  public static Future<Void> json(HttpServerRequest request, int status, JsonText body) {
    return send(request, status, JSON, Buffer.buffer(body.toBytes()));
  }

  /** Sends an error as {@code application/problem+json}. */
  public static Future<Void> problem(HttpServerRequest request, Problem problem) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return Future.succeededFuture();
    }
    if (response.headWritten()) {
      // The client must not take the part that it has for a whole answer.
      return response.reset();
    }
    if (problem.retryAfterSeconds() > 0) {
      response.putHeader(HttpHeaders.RETRY_AFTER, Integer.toString(problem.retryAfterSeconds()));
    }
    if (problem.code().equals(ProblemCode.UNAUTHORIZED.code())) {
      response.putHeader(CHALLENGE, BearerChallenge.of(problem));
    }
    Problem shown = AnswerFilter.of(request) == null ? problem : AnswerFilter.withoutData(problem);
    Buffer body = Buffer.buffer(ProblemJson.bytes(shown, path(request)));
    return write(request, problem.status(), PROBLEM, body);
  }

  /** Sends a body of any media type. The future completes when it has been sent. */
  public static Future<Void> send(
      HttpServerRequest request, int status, CharSequence mediaType, Buffer body) {
    AnswerFilter filter = AnswerFilter.of(request);
    if (filter != null) {
      return filter
          .withoutData(body)
          .compose(
              shown -> write(request, status, JSON, shown),
              _ ->
                  problem(
                      request,
                      ProblemCode.INTERNAL.problem(
                          "internal error; the log of the node has the cause")));
    }
    return write(request, status, mediaType, body);
  }

  private static Future<Void> write(
      HttpServerRequest request, int status, CharSequence mediaType, Buffer body) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return Future.succeededFuture();
    }
    // Clients send a resource with an ETag back after they have changed it, so it gets no field.
    boolean resource =
        HttpMethod.GET.equals(request.method()) && response.headers().contains(HttpHeaders.ETAG);
    boolean json = mediaType.toString().equals(JSON.toString());
    Buffer complete = json && !resource ? Warnings.addTo(body, response) : body;
    return response
        .setStatusCode(status)
        .putHeader(HttpHeaders.CONTENT_TYPE, mediaType)
        // Vert.x does not set it in responses to HEAD.
        .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(complete.length()))
        .end(complete);
  }

  /** Returns the path of a request, or an empty text if the request line was unreadable. */
  public static String path(HttpServerRequest request) {
    return Objects.requireNonNullElse(request.path(), "");
  }
}
