package io.distric.task.http;

import io.distric.dsl.ast.TaskError;
import io.distric.job.RetryAfter;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** The request of one attempt, and its redirects. Confined to the thread of the attempt. */
public final class HttpCall {

  private static final int REDIRECTS_MAX = 5;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

  /** Methods that change nothing, so that each redirect can be followed. */
  public static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

  private final HttpConnections connections;
  private final int bytesMax;
  private final TaskContext context;
  private final @Nullable HttpAttempt attempt;
  private final HttpAccess access;
  private final HttpAddress first;
  private HttpAddress address;
  private String method;
  private HttpContent content;

  /** Whether the server has processed a change, and refers to its result. */
  private boolean accepted;

  /**
   * Prepares the request.
   *
   * @param bytesMax maximum size of the body of a response
   */
  HttpCall(
      HttpConnections connections,
      int bytesMax,
      TaskContext context,
      String method,
      HttpAddress address,
      HttpContent content) {
    this.connections = connections;
    this.bytesMax = bytesMax;
    this.context = context;
    this.attempt = context instanceof HttpAttempt known ? known : null;
    this.access = attempt == null ? HttpAccess.PLAIN : attempt.access();
    this.method = method;
    this.first = address;
    this.address = address;
    this.content = content;
  }

  TaskOutcome run(HttpStatuses ok) throws InterruptedException {
    TaskOutcome outcome;
    try {
      outcome = follow(ok);
    } catch (IOException e) {
      outcome = failure(e);
    } catch (IllegalArgumentException e) {
      outcome = TaskOutcome.rejected("bad_input", address.hideSecrets(e.getMessage()));
    }
    if (accepted && outcome instanceof TaskOutcome.Failed failed) {
      String message = first + " accepted the request with the status 303, but " + failed.message();
      return new TaskOutcome.Failed(failed.code(), message, failed.retryable());
    }
    return outcome;
  }

  private TaskOutcome follow(HttpStatuses ok) throws IOException, InterruptedException {
    for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
      HttpResponse<InputStream> response = exchange();
      String location = response.headers().firstValue("location").orElse("");
      int status = response.statusCode();
      boolean changing = !READING.contains(method);
      // 303 means that the request was processed. Many servers use 302 for the same purpose.
      if (attempt != null && changing && (status < 300 || status == 302 || status == 303)) {
        attempt.effectPossible();
      }
      if (!REDIRECTS.contains(status) || location.isEmpty() || ok.contains(status)) {
        return outcome(response, ok);
      }
      response.body().close();
      HttpAddress next = address.resolve(location);
      if (next == null || !mayFollow(status, next)) {
        setDetails(HttpBody.details(status));
        return TaskOutcome.rejected(
            "http_3xx",
            "%s answered %d and refers to %s; use that as url"
                .formatted(address, status, HttpAddress.withoutSecrets(location)));
      }
      if (status == 303) {
        accepted |= changing;
        method = "GET";
        content = content.withoutBody();
      }
      address = next;
    }
    return TaskOutcome.rejected(
        "http_3xx", first + " leads to more than " + REDIRECTS_MAX + " redirects");
  }

  private boolean mayFollow(int status, HttpAddress next) {
    boolean repeats = status == 307 || status == 308;
    if (deliversEvent()) {
      // Other redirects lose the event, and other servers would get it without its signature.
      return repeats && first.trusts(next);
    }
    boolean confined =
        switch (access.confined()) {
          case HEADERS -> false;
          case BODY -> status != 303 && content.body() != null;
          case REQUEST -> true;
        };
    if (confined && !first.trusts(next)) {
      return false;
    }
    // After 301 and 302, servers may expect a GET.
    return repeats || status == 303 || READING.contains(method);
  }

  private boolean deliversEvent() {
    return attempt != null && attempt.deliversEvent();
  }

  /** Sends one request, in a span of its own. */
  private HttpResponse<InputStream> exchange() throws IOException, InterruptedException {
    HttpSpan span = HttpSpan.start(context, method, address, access.mask());
    try {
      HttpResponse<InputStream> response =
          access.connections(connections, first, address).send(address, request(span));
      span.answered(response.statusCode());
      return response;
    } catch (IOException | InterruptedException | RuntimeException e) {
      span.failed(e, hide(e.toString()));
      throw e;
    }
  }

  private HttpRequest.Builder request(HttpSpan span) {
    Duration left = Duration.between(Instant.now(), context.deadline());
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .timeout(left.isPositive() ? left : Duration.ofMillis(1))
            .header("Idempotency-Key", context.idempotencyKey());
    byte[] body = content.body();
    if (body != null) {
      request.setHeader("Content-Type", content.type());
    }
    span.setHeaders(request, content);
    // The headers can contain credentials, which not every target of a redirect may get.
    if (first.trusts(address)) {
      content.setHeaders(request);
    }
    return request.method(
        method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
  }

  private TaskOutcome outcome(HttpResponse<InputStream> response, HttpStatuses ok)
      throws IOException {
    if (attempt != null) {
      attempt.retryAfter(
          RetryAfter.of(response.headers().firstValue("retry-after").orElse(""), Instant.now()));
    }
    HttpBody body = HttpBody.read(response, bytesMax);
    int status = response.statusCode();
    String answered = address + " answered " + status;
    TaskOutcome refusal = ok.contains(status) ? null : refusal(status, body, ok);
    if (refusal != null) {
      setDetails(body.details(status, this::hide));
      return refusal;
    }
    if (deliversEvent()) {
      return TaskOutcome.completed();
    }
    if (body.bytes().length > bytesMax) {
      return TaskOutcome.rejected(
          "too_large",
          "%s answered with more than %d bytes (execute.resultBytesMax)"
              .formatted(address, bytesMax));
    }
    if (!body.fault().isEmpty()) {
      return TaskOutcome.rejected("io_error", answered + ", but " + body.fault());
    }
    Map<String, Object> result = body.result(status);
    // The parser quotes a part of the body.
    result.computeIfPresent("body_error", (_, error) -> access.mask().inMessage(error.toString()));
    ResponseHeaders.add(result, response.headers(), address);
    return TaskOutcome.completed(result);
  }

  /** Returns the failure for a status that {@code ok} does not list, or null if it is a success. */
  private @Nullable TaskOutcome refusal(int status, HttpBody body, HttpStatuses ok) {
    String answered = address + " answered " + status;
    if (status >= 400) {
      String code = status < 600 ? "http_" + status : "http_5xx";
      return new TaskOutcome.Failed(
          code, answered + body.excerpt(this::hide), TaskError.isRetryable(code));
    }
    if (status >= 300 && !READING.contains(method)) {
      return TaskOutcome.rejected("http_3xx", answered + ", which does not confirm the request");
    }
    return ok.listed().isEmpty()
        ? null
        : TaskOutcome.rejected("unexpected_status", answered + ", but ok is " + ok.listed());
  }

  /** Removes credentials from a text that others have written, before it is shortened. */
  private String hide(String text) {
    return access.mask().inMessage(address.hideSecrets(text));
  }

  private void setDetails(String json) {
    if (attempt != null) {
      attempt.details(json);
    }
  }

  private TaskOutcome failure(IOException cause) {
    String detail = address.hideSecrets(cause.toString());
    return switch (cause) {
      case HttpConnections.ForbiddenException _ ->
          TaskOutcome.rejected("forbidden", String.valueOf(cause.getMessage()));
      case HttpConnectTimeoutException _ ->
          TaskOutcome.failed(
              TaskError.CONNECT_TIMEOUT.code(), address + " did not accept a connection in time");
      case HttpTimeoutException _ ->
          TaskOutcome.failed("timeout", address + " did not answer in time");
      case ConnectException _, UnknownHostException _ ->
          TaskOutcome.failed("connect_failed", address + " cannot be reached: " + reason(cause));
      case SSLHandshakeException _ ->
          TaskOutcome.failed("io_error", "the TLS connection to " + address + " failed: " + detail);
      default ->
          TaskOutcome.failed(
              TaskError.CONNECTION_LOST.code(),
              "the connection to " + address + " broke before the end of the answer: " + detail);
    };
  }

  /** Returns why there is no connection. Most exceptions of the HTTP client have no message. */
  private static String reason(IOException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
      return "its host name cannot be resolved";
    }
    String message = failure.getMessage();
    return message == null ? "no server accepted the connection" : message;
  }
}
