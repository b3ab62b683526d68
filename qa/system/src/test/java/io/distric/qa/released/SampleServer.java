package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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

  private static final byte[] ANSWER = "{\"ref\": \"later\"}".getBytes(UTF_8);

  /** The latency of {@code /ledger/slow}. Tasks that ignore their concurrency key overlap in it. */
  private static final Duration SLOW = Duration.ofMillis(300);

  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final List<SampleLedger.Request> ledger = new CopyOnWriteArrayList<>();
  private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
  private final List<SampleLedger.Request> overlapping = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  SampleServer() throws IOException {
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
      JsonObject body = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      String path = exchange.getRequestURI().getPath();
      if (path.startsWith("/ledger")) {
        book(new SampleLedger.Request(path, body, headers.getFirst("Idempotency-Key")));
      } else {
        requests.add(JsonObject.of("path", path, "body", body, "headers", known(headers)).encode());
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, ANSWER.length);
      exchange.getResponseBody().write(ANSWER);
    }
  }

  private void book(SampleLedger.Request request) {
    Integer n = request.body().getInteger("n");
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
