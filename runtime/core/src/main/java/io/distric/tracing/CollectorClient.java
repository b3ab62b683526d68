package io.distric.tracing;

import com.google.protobuf.ByteString;
import io.distric.config.ProxyConfig;
import io.distric.job.RetryAfter;
import io.distric.security.JdkProxy;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Sends spans to a collector, with OTLP over HTTP. Thread-safe.
 *
 * <p>The exporter of OpenTelemetry works only with the SDK of its own version. An application that
 * embeds a node or worker often has another one.
 */
final class CollectorClient implements AutoCloseable {

  private static final long BATCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long a batch waits if the collector asks for it with {@code Retry-After}. */
  private static final long THROTTLED_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private static final int ANSWER_BYTES_MAX = 64 << 10;
  private static final int REASON_LENGTH_MAX = 300;

  /** The HTTP statuses after which OTLP allows a retry. */
  private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

  private final HttpClient client;
  private final JdkProxy proxy;
  private final String url;
  private final Map<String, String> headers;

  /** The end of the last {@code Retry-After}, which also applies to the following batches. */
  private volatile long throttledUntil = System.nanoTime();

  /**
   * Spans that the collector has not accepted.
   *
   * @param spans their number; 0 if the collector only warns
   * @param reason has a next step for the operator
   */
  record Loss(int spans, String reason) {}

  CollectorClient(String url, Map<String, String> headers, ProxyConfig through) {
    this.proxy = new JdkProxy(through);
    this.client = proxy.build(HttpClient.newBuilder());
    this.url = url;
    this.headers = Map.copyOf(headers);
  }

  /**
   * Sends a batch, with retries. Blocks for up to ten seconds, and for another minute at the
   * collector's request.
   *
   * @return empty if the collector has accepted all spans without a warning
   */
  Optional<Loss> send(Collection<SpanData> spans) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder().POST(BodyPublishers.ofByteArray(OtlpRequest.encode(spans)));
    try {
      headers.forEach(request::header);
      request.uri(URI.create(url)).setHeader("Content-Type", "application/x-protobuf");
    } catch (IllegalArgumentException invalid) {
      // Its message can quote a password.
      return lost(
          spans.size(),
          "HTTP does not allow this request. Check tracing.endpoint and tracing.headers");
    }
    return sendWithRetries(proxy.withLogin(request).build(), spans.size());
  }

  private Optional<Loss> sendWithRetries(HttpRequest request, int spans)
      throws InterruptedException {
    long began = System.nanoTime();
    long deadline = began + BATCH_NANOS_MAX;
    for (long pause = FIRST_PAUSE_NANOS; ; pause += pause / 2) {
      long throttled = Math.max(0, throttledUntil - System.nanoTime());
      if (throttled > 0
          && (throttledUntil - began > THROTTLED_NANOS_MAX || closesWithin(throttled))) {
        return lost(
            spans,
            "it has asked to wait for another %d s. Raise its limits, or lower tracing.ratio"
                .formatted(TimeUnit.NANOSECONDS.toSeconds(throttled)));
      }
      deadline += throttled;
      String problem;
      Future<HttpResponse<ByteString>> answer = client.sendAsync(request, _ -> firstBytes());
      try {
        HttpResponse<ByteString> response =
            answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        int status = response.statusCode();
        if (status / 100 == 2) {
          return partialLoss(CollectorAnswer.ofSuccess(response.body()), spans);
        }
        problem =
            "it answered with an HTTP error (%d)%s. Check its log, the path in tracing.endpoint, and the login in tracing.headers"
                .formatted(status, quote(CollectorAnswer.ofError(response.body())));
        if (!TEMPORARY.contains(status)) {
          return lost(spans, problem);
        }
        String retryAfter = response.headers().firstValue("retry-after").orElse("");
        throttledUntil = System.nanoTime() + RetryAfter.of(retryAfter, Instant.now()).toNanos();
      } catch (ExecutionException | TimeoutException failed) {
        answer.cancel(true);
        problem =
            "the connection failed (%s). Check that the collector runs, and tracing.endpoint"
                .formatted(Objects.requireNonNullElse(failed.getCause(), failed));
      }
      long jittered = pause + ThreadLocalRandom.current().nextLong(-pause / 5, pause / 5);
      if (deadline - System.nanoTime() <= jittered || closesWithin(jittered)) {
        return lost(spans, problem);
      }
    }
  }

  private boolean closesWithin(long nanos) throws InterruptedException {
    return client.awaitTermination(Duration.ofNanos(nanos));
  }

  /** A long body must not fail the request, because a retry would send accepted spans again. */
  private static BodySubscriber<ByteString> firstBytes() {
    ByteString.Output kept = ByteString.newOutput();
    Consumer<byte[]> keep =
        bytes -> kept.write(bytes, 0, Math.min(bytes.length, ANSWER_BYTES_MAX - kept.size()));
    return BodySubscribers.mapping(
        BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(keep)),
        _ -> kept.toByteString());
  }

  private Optional<Loss> partialLoss(CollectorAnswer answer, int spans) {
    int rejected = Math.clamp(answer.rejected(), 0, spans);
    if (rejected == 0 && answer.reason().isEmpty()) {
      return Optional.empty();
    }
    return lost(
        rejected,
        "it accepted %d of %d spans%s. Check its log"
            .formatted(spans - rejected, spans, quote(answer)));
  }

  /**
   * Returns the reason for one line of the log. A collector can quote the login that it refuses.
   */
  private String quote(CollectorAnswer answer) {
    String reason = answer.reason();
    for (String value : headers.values()) {
      String withoutScheme = value.strip().replaceFirst("^\\S+ +", "");
      reason = withoutScheme.isEmpty() ? reason : reason.replace(withoutScheme, "***");
    }
    reason = reason.replaceAll("[\\p{Cc}\\s]+", " ").strip();
    return reason.isEmpty()
        ? ""
        : ": '" + reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)) + "'";
  }

  private static Optional<Loss> lost(int spans, String reason) {
    return Optional.of(new Loss(spans, reason));
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
