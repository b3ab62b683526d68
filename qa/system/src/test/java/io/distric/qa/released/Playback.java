package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Sends the recorded requests of a release to a new node. It mirrors {@code scripts/recordings}.
 */
final class Playback implements AutoCloseable {

  private static final String KEY = "key-of-the-recordings-0123456789abcdef";
  private static final String SECRET = "whsec_c2VjcmV0LW9mLXRoZS1yZWNvcmRpbmdz";
  private static final Pattern CREATED = Pattern.compile("\"created_at\":\"([^\"]+)");
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration PATIENCE_AFTER_FAILURE = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer mock;
  private final LocalNode node;
  private final List<JsonObject> lines;
  private final AnswerComparison comparison;
  private Duration patience = PATIENCE;

  Playback(String recording, String corrections, int level, Path folder)
      throws IOException, InterruptedException {
    mock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    mock.createContext("/", Playback::echo);
    mock.start();
    String url = "http://127.0.0.1:" + mock.getAddress().getPort();
    Stream<String> recorded = atItsHour(recording).replace("{mock}", url).lines();
    lines = Corrections.apply(corrections, recorded.map(JsonObject::new).toList());
    comparison = new AnswerComparison(LocalDate.parse(lines.getFirst().getString("recorded")));
    Path secrets = Files.createDirectories(folder.resolve("secrets"));
    for (Object name : lines.getFirst().getJsonArray("secrets")) {
      Files.writeString(secrets.resolve(name.toString()), SECRET);
    }
    List<String> settings = new ArrayList<>(List.of("http.insecure", "false", "http.key", KEY));
    settings.addAll(List.of("node.id", "n1", "secrets.dir", secrets.toString()));
    settings.addAll(List.of("catalog.dir", "", "catalog.mvel", "true"));
    settings.addAll(List.of("ingest.endpointRoles", "*"));
    node = LocalNode.start(level, folder, "", settings.toArray(String[]::new));
  }

  /** Lets rules that read the time of day see that of the recording. */
  private static String atItsHour(String recording) {
    String time = CREATED.matcher(recording).results().findFirst().orElseThrow().group(1);
    return recording.replace("hour(now()", "hour(@" + time);
  }

  /** Returns all differences, each with its example and its request. */
  List<String> play(DeliberateDifferences deliberate) throws Exception {
    List<String> differences = new ArrayList<>();
    String example = "";
    for (JsonObject line : lines) {
      example = line.getString("example", example);
      if (line.containsKey("request")) {
        differences.addAll(play(example, line, deliberate));
        if (line.getString("request").matches("POST /api/v1/(bulk-actions|erasures)")) {
          LocalCluster.await("the bulk actions have ended", () -> !bulkActionRuns());
        }
      }
    }
    return differences;
  }

  /** Repeats a read until it fits, because workflows run and the history is written meanwhile. */
  private List<String> play(String example, JsonObject recorded, DeliberateDifferences deliberate)
      throws Exception {
    String request = recorded.getString("request");
    JsonObject was = recorded.copy();
    List.of("request", "headers", "body").forEach(was::remove);
    long deadline = System.nanoTime() + patience.toNanos();
    while (true) {
      List<String> found =
          comparison.compare(request, was, send(recorded)).stream()
              .map(it -> example + " | " + request + " | " + it)
              .toList();
      boolean fits = deliberate.unexplained(found).isEmpty();
      if (fits || !request.startsWith("GET ") || System.nanoTime() - deadline > 0) {
        patience = fits ? patience : PATIENCE_AFTER_FAILURE;
        comparison.accept();
        return found;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private boolean bulkActionRuns() throws IOException, InterruptedException {
    String list = node.get("/api/v1/bulk-actions", "Authorization", "Bearer " + KEY).body();
    return list.contains("\"status\":\"running\"");
  }

  private JsonObject send(JsonObject recorded) throws Exception {
    HttpResponse<Stream<String>> response = client.send(request(recorded), BodyHandlers.ofLines());
    JsonObject headers = new JsonObject();
    for (String name : recorded.getJsonObject("answer_headers").fieldNames()) {
      response.headers().firstValue(name).ifPresent(value -> headers.put(name, value));
    }
    JsonObject answer = JsonObject.of("status", response.statusCode(), "answer_headers", headers);
    String type = headers.getString("content-type", "");
    try (Stream<String> body = response.body()) {
      if (type.contains("event-stream")) {
        Stream<String> data = body.filter(it -> it.startsWith("data:")).map(it -> it.substring(5));
        answer.put("answer", list(data.limit(recorded.getJsonArray("answer").size())));
      } else if (type.contains("ndjson")) {
        answer.put("answer", list(body));
      } else if (type.contains("json")) {
        answer.put("answer", Json.decodeValue(String.join("\n", body.toList())));
      }
    }
    return answer;
  }

  private HttpRequest request(JsonObject recorded) throws GeneralSecurityException {
    String[] line = comparison.translate(recorded.getString("request")).split(" ", 2);
    String body = comparison.translate(recorded.getString("body", ""));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node.node().url() + line[1]))
            .method(line[0], BodyPublishers.ofString(body))
            .header("authorization", "Bearer " + KEY);
    JsonObject headers = recorded.getJsonObject("headers", new JsonObject());
    for (String name : headers.fieldNames()) {
      String value = comparison.translate(headers.getString(name));
      request.setHeader(name, name.equals("stripe-signature") ? sign(body) : value);
    }
    return request.build();
  }

  private static JsonArray list(Stream<String> lines) {
    return new JsonArray(lines.map(Json::decodeValue).toList());
  }

  private static String sign(String body) throws GeneralSecurityException {
    long now = Instant.now().getEpochSecond();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
    byte[] signature = mac.doFinal((now + "." + body).getBytes(UTF_8));
    return "t=" + now + ",v1=" + HexFormat.of().formatHex(signature);
  }

  /** Returns the request of an HTTP task as the response, so that the result contains it. */
  private static void echo(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonObject echo =
          new JsonObject()
              .put("request", exchange.getRequestMethod() + " " + exchange.getRequestURI())
              .put("sent", new String(exchange.getRequestBody().readAllBytes(), UTF_8))
              .put("key", exchange.getRequestHeaders().getFirst("Idempotency-Key"))
              .put("access_token", "token-of-the-mock");
      byte[] body = echo.encode().getBytes(UTF_8);
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, head ? -1 : body.length);
      exchange.getResponseBody().write(body, 0, head ? 0 : body.length);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
    node.close();
    mock.stop(0);
  }
}
