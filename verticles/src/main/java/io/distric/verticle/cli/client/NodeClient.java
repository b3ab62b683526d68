package io.distric.verticle.cli.client;

import io.distric.api.ProblemCode;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** HTTP client for a node. Thread-safe. */
public final class NodeClient {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String KEY = "X-API-Key";

  private final HttpClient client;
  private final URI base;
  private final @Nullable String key;
  private final Duration timeout;

  public NodeClient(URI base, @Nullable String key) {
    this(base, key, TIMEOUT, null);
  }

  /**
   * Creates a client.
   *
   * @param timeout after this time without an answer, a request fails
   * @param tls checks the certificate of the node; null: as the JVM does
   */
  public NodeClient(URI base, @Nullable String key, Duration timeout, @Nullable SSLContext tls) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    this.client = (tls == null ? builder : builder.sslContext(tls)).build();
    this.base = base;
    this.key = key;
    this.timeout = timeout;
  }

  public URI base() {
    return base;
  }

  public @Nullable String key() {
    return key;
  }

  /** Encodes a text for a path or query. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  public JsonObject get(String path) throws CliException, InterruptedException {
    return json(send("GET", path, null, BodyPublishers.noBody()));
  }

  /**
   * Returns a list that the node divides into pages.
   *
   * @param field name of the list in each page
   */
  public JsonArray all(String path, String field) throws CliException, InterruptedException {
    JsonObject page = get(path);
    JsonArray all = page.getJsonArray(field);
    String more = path + (path.contains("?") ? "&" : "?") + "cursor=";
    for (String next = page.getString("next"); next != null; next = page.getString("next")) {
      page = get(more + encoded(next));
      all.addAll(page.getJsonArray(field));
    }
    return all;
  }

  /** Returns the response to a GET request, also if it is an error. */
  public HttpResponse<String> answer(String path) throws CliException, InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(base + path)).timeout(timeout),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Sends a POST request without a body, and returns the response. */
  public JsonObject post(String path) throws CliException, InterruptedException {
    return json(post(path, "application/json", new byte[0]));
  }

  /** Sends a POST request with a JSON object. */
  public HttpResponse<String> post(String path, JsonObject body)
      throws CliException, InterruptedException {
    return post(path, "application/json", body.encode().getBytes(StandardCharsets.UTF_8));
  }

  public HttpResponse<String> post(String path, String contentType, byte[] body)
      throws CliException, InterruptedException {
    return send("POST", path, contentType, BodyPublishers.ofByteArray(body));
  }

  /** Sends a POST request with JSON, and with an idempotency key unless it is null. */
  HttpResponse<String> postOnce(String path, byte[] json, @Nullable String idempotencyKey)
      throws CliException, InterruptedException {
    HttpRequest.Builder request =
        request("POST", path, "application/json", BodyPublishers.ofByteArray(json));
    if (idempotencyKey != null) {
      if (!idempotencyKey.matches("[ -~]+")) {
        throw CliException.usage("the idempotency key must consist of printable ASCII characters");
      }
      request.header("Idempotency-Key", idempotencyKey);
    }
    return succeeded(request);
  }

  public HttpResponse<String> delete(String path) throws CliException, InterruptedException {
    return send("DELETE", path, null, BodyPublishers.noBody());
  }

  /** Sends a request. Throws an exception if the response is an error. */
  public HttpResponse<String> send(
      String method, String path, @Nullable String contentType, BodyPublisher body)
      throws CliException, InterruptedException {
    return succeeded(request(method, path, contentType, body));
  }

  private HttpRequest.Builder request(
      String method, String path, @Nullable String contentType, BodyPublisher body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base + path)).timeout(timeout).method(method, body);
    if (contentType != null) {
      request.header("Content-Type", contentType);
    }
    return request;
  }

  private HttpResponse<String> succeeded(HttpRequest.Builder request)
      throws CliException, InterruptedException {
    HttpResponse<String> answer = send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 400) {
      throw problem(answer, answer.body());
    }
    return answer;
  }

  /** Requests a large body, without a time-out. The caller closes it. */
  public InputStream download(String path) throws CliException, IOException, InterruptedException {
    HttpResponse<InputStream> answer =
        send(
            HttpRequest.newBuilder(URI.create(base + path)),
            HttpResponse.BodyHandlers.ofInputStream());
    if (answer.statusCode() >= 400) {
      try (InputStream body = answer.body()) {
        throw problem(answer, new String(body.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return answer.body();
  }

  private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
      throws CliException, InterruptedException {
    if (key != null) {
      request.header(KEY, key);
    }
    try {
      return client.send(request.build(), body);
    } catch (IOException e) {
      throw CliException.of(
          ProblemCode.UNREACHABLE,
          "no response from " + base + " (" + reason(e) + "); " + advice(e));
    }
  }

  private static String refusal(int status) {
    return "HTTP status %d; %s"
        .formatted(status, status < 500 ? "check --url and --key" : "repeat the command later");
  }

  /** Some exceptions of the HTTP client have no message. */
  private static String reason(@Nullable Throwable failed) {
    String message = failed == null ? null : failed.getMessage();
    return message == null ? "the connection failed" : message;
  }

  private static String advice(@Nullable Throwable failed) {
    return failed instanceof SSLException
        ? "if the certificate of the node is not trusted, add --authorities FILE with the"
            + " authority that signed it; if the port has no TLS, use http:// in --url"
        : "check that the node runs, or set --url";
  }

  /** Opens the event stream. */
  public WebSocket stream(WebSocket.Listener listener) throws CliException {
    WebSocket.Builder builder = client.newWebSocketBuilder().connectTimeout(CONNECT_TIMEOUT);
    if (key != null) {
      builder.header(KEY, key);
    }
    URI uri = URI.create(base.toString().replaceFirst("http", "ws") + "/api/v1/stream");
    try {
      return builder.buildAsync(uri, listener).join();
    } catch (CompletionException e) {
      String why =
          e.getCause() instanceof WebSocketHandshakeException refused
              ? refusal(refused.getResponse().statusCode())
              : reason(e.getCause()) + "; " + advice(e.getCause());
      throw CliException.of(
          ProblemCode.UNREACHABLE, "cannot open the event stream " + uri + ": " + why);
    }
  }

  public static JsonObject json(HttpResponse<String> answer) throws CliException {
    try {
      return new JsonObject(answer.body());
    } catch (DecodeException e) {
      throw CliException.of(
          ProblemCode.UNREACHABLE,
          answer.uri() + " did not answer in the format of a DistriC node; check --url");
    }
  }

  private static CliException problem(HttpResponse<?> answer, String body) {
    int exit = ExitCode.ofStatus(answer.statusCode());
    try {
      JsonObject problem = new JsonObject(body);
      if (problem.containsKey("code")) {
        String text = problem.getString("code") + ": " + problem.getString("detail");
        List<JsonObject> diagnostics =
            problem.getJsonArray("diagnostics", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
        return CliException.withDiagnostics(text, exit, diagnostics);
      }
    } catch (DecodeException | ClassCastException e) {
      // The answer is not from a node.
    }
    return CliException.of(
        ProblemCode.UNREACHABLE,
        "%s answered %d, but not in the format of a DistriC node; check --url"
            .formatted(answer.uri(), answer.statusCode()),
        exit);
  }
}
