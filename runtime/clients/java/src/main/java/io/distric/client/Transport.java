package io.distric.client;

import io.distric.client.internal.SharedOutputs;
import io.distric.client.internal.SharedStarts;
import io.distric.client.internal.TimedText;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Problem;
import io.distric.client.model.Receipt;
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
import java.util.Objects;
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
    ChosenNamespace namespace,
    SharedStarts starts) {

  static final String KEY_HEADER = "X-API-Key";

  private static final int ERROR_BYTES_MAX = 1 << 20;
  private static final SharedStarts.Outcome ALONE = new SharedStarts.Alone(false);

  /** Returns a transport that uses only one node. */
  Transport at(URI url) {
    Coordinators one = new Coordinators(List.of(url));
    return new Transport(http, one, keys, timeout, retryFor, position, namespace, starts);
  }

  Transport after(@Nullable String other) {
    return new Transport(http, coordinators, keys, timeout, retryFor, other, namespace, starts);
  }

  Transport in(ChosenNamespace other) {
    return new Transport(http, coordinators, keys, timeout, retryFor, position, other, starts);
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

  /**
   * The receipt of a start.
   *
   * @param outputs null if the start had a request of its own
   */
  record Started(Receipt receipt, @Nullable SharedOutputs outputs) {}

  /** Starts a workflow. The first attempt can share a request with simultaneous starts. */
  Started start(String workflow, Request request) {
    Attempts attempts = attempts();
    boolean busy = starts.enter();
    try {
      SharedStarts.Outcome outcome =
          busy ? share(request.asStart(workflow), attempts.url()) : ALONE;
      if (outcome instanceof SharedStarts.Answered answered
          && !answered.item().containsKey("error")) {
        return new Started(new Receipt(answered.item()), answered.outputs());
      }
      boolean unknown = prepareRetry(outcome, attempts);
      HttpResponse<String> answer = send(request, this::text, body -> body, attempts, unknown);
      return new Started(parse(request, answer, text -> new Receipt(Json.parseObject(text))), null);
    } finally {
      starts.leave();
    }
  }

  private SharedStarts.Outcome share(@Nullable String item, URI node) {
    if (item == null
        || retryFor.isZero()
        || namespace.needsConfirmation(node)
        || Thread.currentThread().isInterrupted()) {
      return ALONE;
    }
    String key = key();
    try {
      return starts.join(
          new SharedStarts.Target(node, key, namespace.name()),
          item,
          list -> text(to(Request.post("/starts").json(Json.raw(list)), node, key), timeout));
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e).withOutcomeUnknown(true);
    }
  }

  /** Returns whether a start without a receipt may be accepted. Throws if no retry can help. */
  private static boolean prepareRetry(SharedStarts.Outcome outcome, Attempts attempts) {
    if (outcome instanceof SharedStarts.Answered answered) {
      JsonMap error = answered.item().object("error");
      int status = (int) error.number("status");
      Duration pause = Duration.ofSeconds(error.findNumber("retry_after").orElse(0));
      return prepareRetry(
          new ProblemException(answered.url(), status, new Problem(error), null),
          status,
          pause,
          attempts);
    }
    if (outcome instanceof SharedStarts.Refused refused) {
      HttpResponse<String> answer = refused.answer();
      return prepareRetry(
          refusal(answer, answer.body(), null), answer.statusCode(), retryAfter(answer), attempts);
    }
    if (outcome instanceof SharedStarts.Lost lost) {
      return prepareRetry(
          UnreachableException.noResponse(attempts.url(), lost.cause()),
          0,
          Duration.ZERO,
          attempts);
    }
    return !outcome.equals(ALONE);
  }

  private static boolean prepareRetry(
      DistricException failure, int status, Duration retryAfter, Attempts attempts) {
    boolean unknown = mayBeAccepted(failure);
    attempts.nextOrThrow(failure, status, retryAfter, unknown);
    return unknown;
  }

  /** Returns the object with the output of an instance; null if it must be read alone. */
  @Nullable JsonMap output(SharedOutputs outputs, String instance) {
    SharedStarts.Target target = outputs.target();
    if (!Objects.equals(key(), target.key()) || Thread.currentThread().isInterrupted()) {
      return null;
    }
    try {
      return outputs.take(
          instance,
          (instances, limit) -> {
            // The other half of the time is for the way to the node and back.
            Request request =
                Request.get("/outputs")
                    .query("instances", String.join(",", instances))
                    .query("timeout", limit.toMillis() / 2 + "ms");
            return text(to(request, target.node(), target.key()), limit).body();
          });
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e);
    }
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
    return parse(request, send(request, this::text, body -> body, attempts(), false), parser);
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
            http.send(to(same, node, key()).build(), HttpResponse.BodyHandlers.ofInputStream());
    return send(request, exchange, Transport::errorText, attempts(), false).body();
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
      Request request,
      Exchange<T> exchange,
      Function<T, String> errorText,
      Attempts attempts,
      boolean unknownBefore) {
    boolean unknown = unknownBefore;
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
      if (unknown && !request.isRepeatable()) {
        throw failure.withOutcomeUnknown(true);
      }
      attempts.nextOrThrow(failure, status, retryAfter, unknown);
    }
  }

  private HttpResponse<String> text(Request request, URI node)
      throws IOException, InterruptedException {
    return text(to(request, node, key()), timeout.plus(request.nodeWait()));
  }

  private HttpResponse<String> text(HttpRequest.Builder request, Duration limit)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    return http.send(
        request.timeout(limit).build(),
        head -> new TimedText(TimeUnit.NANOSECONDS.convert(limit) - (System.nanoTime() - began)));
  }

  private HttpRequest.Builder to(Request request, URI node, @Nullable String key) {
    HttpRequest.Builder builder = request.to(node, position);
    String name = namespace.name();
    if (name != null) {
      builder.header(ChosenNamespace.HEADER, name);
    }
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
