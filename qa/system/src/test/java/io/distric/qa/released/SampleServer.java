package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The server behind the connections of a sample. It records their requests. Thread-safe. */
final class SampleServer implements AutoCloseable {

  private static final byte[] ANSWER = "{\"ref\": \"later\"}".getBytes(UTF_8);

  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final List<SampleLedger.Request> ledger = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  SampleServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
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

  @Override
  public void close() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Headers headers = exchange.getRequestHeaders();
      JsonObject body = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      String path = exchange.getRequestURI().getPath();
      if (path.startsWith("/ledger")) {
        ledger.add(new SampleLedger.Request(path, body, headers.getFirst("Idempotency-Key")));
      } else {
        requests.add(JsonObject.of("path", path, "body", body, "headers", known(headers)).encode());
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, ANSWER.length);
      exchange.getResponseBody().write(ANSWER);
    }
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
