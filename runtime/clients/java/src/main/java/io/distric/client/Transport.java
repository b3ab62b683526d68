package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests, and repeats them if that is safe. Thread-safe.
 *
 * @param keys gives the key of an attempt, or null if it has none
 * @param timeout for one attempt
 * @param retryFor time after the first failure of a call in which it is repeated
 * @param position which reads wait for, or null
 * @param namespace which requests name
 */
record Transport(
    HttpClient http,
    Coordinators coordinators,
    Supplier<@Nullable String> keys,
    Duration timeout,
    Duration retryFor,
    @Nullable String position,
    ChosenNamespace namespace) {

  static final String KEY_HEADER = "X-API-Key";

  private static final int ERROR_BYTES_MAX = 1 << 20;

  /** Returns a transport that uses only one node. */
  Transport at(URI url) {
    Coordinators one = new Coordinators(List.of(url));
    return new Transport(http, one, keys, timeout, retryFor, position, namespace);
  }

  Transport after(@Nullable String other) {
    return new Transport(http, coordinators, keys, timeout, retryFor, other, namespace);
  }

  Transport in(ChosenNamespace other) {
    return new Transport(http, coordinators, keys, timeout, retryFor, position, other);
  }

  /** Makes sure that a node knows the chosen namespace. Only the first call sends a request. */
  void confirmNamespace(URI node) {
    if (!namespace.needsConfirmation(node)) {
      return;
    }
    try {
      namespace.confirm(node, text(Request.get("/identity"), node));
    } catch (IOException e) {
      throw UnreachableException.noResponse(node, e);
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e);
    }
  }

  /** Returns the key for the next attempt. */
  @Nullable String key() {
    return keys.get();
  }

  Attempts attempts() {
    return new Attempts(coordinators, retryFor);
  }

  /** Returns the given id, else a new one if the request can be sent more than once. */
  @Nullable String idOrNew(@Nullable String id) {
    boolean repeats = !retryFor.isZero() || coordinators.urls().size() > 1;
    return id == null && repeats ? UUID.randomUUID().toString() : id;
  }

  /** Sends a request whose answer is a JSON object. */
  <T> T call(Request request, Function<JsonMap, T> as) {
    return read(request, text -> as.apply(Json.parseObject(text)));
  }

  /** Sends a request whose answer has a list of objects in a field. */
  <T> List<T> list(Request request, String field, Function<JsonMap, T> as) {
    return call(request, answer -> answer.objects(field, as));
  }

  /**
   * Sends a request.
   *
   * @param parser throws an {@link IllegalArgumentException} if the answer is not from a node
   */
  <T> T read(Request request, Function<String, T> parser) {
    return parse(request, send(request, this::text, body -> body), parser);
  }

  /** Sends a request to the current node once. Its answer counts also with an error status. */
  <T> T probe(Request request, Function<String, T> parser) {
    URI node = attempts().url();
    try {
      return parse(request, text(request, node), parser);
    } catch (IOException e) {
      throw UnreachableException.noResponse(node, e);
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e);
    }
  }

  /** Requests a large body, without a time-out. */
  InputStream download(Request request) {
    Exchange<InputStream> exchange =
        (same, node) ->
            http.send(to(same, node).build(), HttpResponse.BodyHandlers.ofInputStream());
    return send(request, exchange, Transport::errorText).body();
  }

  private static String errorText(InputStream body) {
    try (body) {
      return new String(body.readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8);
    } catch (IOException e) {
      // The status alone then describes the error.
      return "";
    }
  }

  private interface Exchange<T> {
    HttpResponse<T> send(Request request, URI node) throws IOException, InterruptedException;
  }

  private <T> HttpResponse<T> send(
      Request request, Exchange<T> exchange, Function<T, String> errorText) {
    Attempts attempts = attempts();
    boolean unknown = false;
    while (true) {
      DistricException failure;
      int status = 0;
      Duration retryAfter = Duration.ZERO;
      boolean sent = false;
      try {
        if (request.isForApi()) {
          confirmNamespace(attempts.url());
        }
        sent = true;
        HttpResponse<T> answer = exchange.send(request, attempts.url());
        status = answer.statusCode();
        if (status < 300) {
          return answer;
        }
        failure = refusal(answer, errorText.apply(answer.body()), null);
        retryAfter = retryAfter(answer);
      } catch (DistricException e) {
        failure = e;
      } catch (IOException e) {
        failure = UnreachableException.noResponse(attempts.url(), e);
      } catch (InterruptedException e) {
        throw CallInterruptedException.of(e).withOutcomeUnknown(!request.isRead());
      }
      unknown |= sent && !request.isRead() && mayBeAccepted(failure);
      boolean safe = request.isRepeatable() || !unknown;
      try {
        if (!safe || !Attempts.isTemporary(failure) || !attempts.next(status, retryAfter)) {
          throw failure;
        }
      } catch (DistricException last) {
        throw last.withOutcomeUnknown(unknown);
      }
    }
  }

  private HttpResponse<String> text(Request request, URI node)
      throws IOException, InterruptedException {
    Duration limit = timeout.plus(request.nodeWait());
    long began = System.nanoTime();
    return http.send(
        to(request, node).timeout(limit).build(),
        head -> new TimedText(TimeUnit.NANOSECONDS.convert(limit) - (System.nanoTime() - began)));
  }

  private HttpRequest.Builder to(Request request, URI node) {
    HttpRequest.Builder builder = request.to(node, position);
    String name = namespace.name();
    if (name != null) {
      builder.header(ChosenNamespace.HEADER, name);
    }
    String key = key();
    return key == null ? builder : builder.header(KEY_HEADER, key);
  }

  private static <T> T parse(Request request, HttpResponse<String> answer, Function<String, T> as) {
    try {
      return as.apply(answer.body());
    } catch (IllegalArgumentException notFromNode) {
      throw answer.statusCode() >= 400
          ? refusal(answer, answer.body(), null)
          : UnreachableException.notANode(answer.uri(), answer.statusCode())
              .withOutcomeUnknown(!request.isRead());
    }
  }

  /** Returns the exception for an answer with an error status. */
  static DistricException refusal(HttpResponse<?> answer, String body, @Nullable Throwable cause) {
    try {
      Problem problem = new Problem(Json.parseObject(body));
      return new ProblemException(answer.uri(), answer.statusCode(), problem, cause);
    } catch (IllegalArgumentException notFromNode) {
      return UnreachableException.notANode(answer.uri(), answer.statusCode());
    }
  }

  /** Reads the header {@code Retry-After}. Nodes send seconds, and proxies may send a date. */
  static Duration retryAfter(HttpResponse<?> answer) {
    String value = answer.headers().firstValue("Retry-After").orElse("0").strip();
    if (value.matches("\\d{1,9}")) {
      return Duration.ofSeconds(Long.parseLong(value));
    }
    try {
      return Duration.between(
          Instant.now(), ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME));
    } catch (DateTimeException unreadable) {
      return Duration.ZERO;
    }
  }

  private static boolean mayBeAccepted(DistricException failure) {
    if (failure instanceof ProblemException refused) {
      return refused.problem().isOutcomeUnknown()
          || refused.kind() == ProblemException.Kind.INTERNAL;
    }
    if (failure instanceof UnreachableException proxy && proxy.status() > 0) {
      // A proxy may have passed the request on before it lost the node.
      return proxy.status() >= 500;
    }
    Throwable cause = failure.getCause();
    return !(cause instanceof ConnectException
        || cause instanceof HttpConnectTimeoutException
        || cause instanceof SSLHandshakeException);
  }

  /** Leaves out the key, so that logs do not get it. */
  @Override
  public String toString() {
    return "Transport" + coordinators.urls();
  }
}
