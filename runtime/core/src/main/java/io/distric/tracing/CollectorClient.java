package io.distric.tracing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends spans to a collector, with OTLP over HTTP. Thread-safe.
 *
 * <p>The exporter of OpenTelemetry works only with the SDK of its own version. An application that
 * embeds a node or worker often has another one.
 */
final class CollectorClient implements AutoCloseable {

  private static final long BATCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The HTTP statuses after which OTLP allows a retry. */
  private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

  private final HttpClient client = HttpClient.newHttpClient();
  private final String url;
  private final Map<String, String> headers;

  CollectorClient(String url, Map<String, String> headers) {
    this.url = url;
    this.headers = Map.copyOf(headers);
  }

  /**
   * Sends a batch, with retries. Blocks for up to ten seconds.
   *
   * @return why the batch is lost, with a next step for the operator; empty if it was accepted
   */
  Optional<String> send(Collection<SpanData> spans) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder().POST(BodyPublishers.ofByteArray(OtlpRequest.encode(spans)));
    try {
      headers.forEach(request::header);
      request.uri(URI.create(url)).setHeader("Content-Type", "application/x-protobuf");
    } catch (IllegalArgumentException invalid) {
      // Its message can quote a password.
      return Optional.of(
          "HTTP does not allow this request. Check tracing.endpoint and tracing.headers");
    }
    return sendWithRetries(request.build());
  }

  private Optional<String> sendWithRetries(HttpRequest request) throws InterruptedException {
    long deadline = System.nanoTime() + BATCH_NANOS_MAX;
    for (long pause = FIRST_PAUSE_NANOS; ; pause += pause / 2) {
      String problem;
      Future<HttpResponse<Void>> answer = client.sendAsync(request, BodyHandlers.discarding());
      try {
        int status = answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS).statusCode();
        if (status / 100 == 2) {
          return Optional.empty();
        }
        problem =
            "it answered with an HTTP error (%d). Check its log, the path in tracing.endpoint, and the login in tracing.headers"
                .formatted(status);
        if (!TEMPORARY.contains(status)) {
          return Optional.of(problem);
        }
      } catch (ExecutionException | TimeoutException failed) {
        answer.cancel(true);
        problem =
            "the connection failed (%s). Check that the collector runs, and tracing.endpoint"
                .formatted(Objects.requireNonNullElse(failed.getCause(), failed));
      }
      if (deadline - System.nanoTime() <= pause
          || client.awaitTermination(Duration.ofNanos(pause))) {
        return Optional.of(problem);
      }
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
