package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** The server behind the connections of a sample. It records their requests. Thread-safe. */
final class SampleServer implements AutoCloseable {

  /** The latency of {@code /ledger/slow}. Tasks that ignore their concurrency key overlap in it. */
  private static final Duration SLOW = Duration.ofMillis(300);

  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final List<SampleLedger.Request> ledger = new CopyOnWriteArrayList<>();
  private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
  private final List<SampleLedger.Request> overlapping = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final JsonObject answers;
  private final JsonArray usualAnswer;
  private final HttpServer server;

  SampleServer(JsonObject sample) throws IOException {
    answers = sample.getJsonObject("answers", new JsonObject());
    usualAnswer =
        JsonArray.of(
            200, answers.isEmpty() ? JsonObject.of("ref", "later") : JsonObject.of("ok", true));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the requests outside of {@code /ledger}, in the form of {@code expected.json}. */
  Set<String> requests() {
    return Set.copyOf(requests);
  }

  /** Returns the requests below {@code /ledger}, in the order of their arrival. */
  List<SampleLedger.Request> ledger() {
    return List.copyOf(ledger);
  }

  /** Returns the requests that came before the answer to an earlier one with the same {@code n}. */
  List<SampleLedger.Request> overlapping() {
    return List.copyOf(overlapping);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Headers headers = exchange.getRequestHeaders();
      JsonObject body = body(exchange);
      String path = exchange.getRequestURI().getPath();
      if (path.startsWith("/ledger")) {
        book(new SampleLedger.Request(path, body, headers.getFirst("Idempotency-Key")));
      } else {
        requests.add(JsonObject.of("path", path, "body", body, "headers", known(headers)).encode());
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      JsonArray answer = answers.getJsonArray(path, usualAnswer);
      byte[] bytes = answer.getJsonObject(1).encode().getBytes(UTF_8);
      exchange.sendResponseHeaders(answer.getInteger(0), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /** An upload is no JSON, so it has its {@code n} in the query. */
  private static JsonObject body(HttpExchange exchange) throws IOException {
    String text = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    URI uri = exchange.getRequestURI();
    return uri.getPath().equals(SampleLedger.UPLOAD_PATH)
        ? JsonObject.of("n", Integer.valueOf(uri.getQuery().replace("n=", "")), "text", text)
        : new JsonObject(text);
  }

  private void book(SampleLedger.Request request) {
    int n = request.instance();
    ledger.add(request);
    if (!unanswered.add(n)) {
      overlapping.add(request);
    }
    if (request.path().equals(SampleLedger.SLOW_PATH)) {
      LockSupport.parkNanos(SLOW.toNanos());
    }
    unanswered.remove(n);
  }

  private static JsonObject known(Headers headers) {
    JsonObject known = new JsonObject();
    for (String name : List.of("Authorization", "X-Version")) {
      if (headers.containsKey(name)) {
        known.put(name, headers.getFirst(name));
      }
    }
    return known;
  }
}
