package io.distric.qa.faults;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A partner with a ledger, which books one request for each idempotency key. Thread-safe. */
final class Bank implements AutoCloseable {

  private final HttpServer server;
  private final Set<String> keys = new HashSet<>();
  private final Map<String, List<String>> ledger = new TreeMap<>();

  Bank() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange request) throws IOException {
    try (request) {
      String body = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      book(
          request.getRequestHeaders().getFirst("Idempotency-Key"),
          new JsonObject(body).getString("id"),
          request.getRequestURI().getPath().substring(1));
      request.sendResponseHeaders(204, -1);
    }
  }

  private synchronized void book(String key, String order, String action) {
    if (keys.add(key)) {
      ledger.computeIfAbsent(order, _ -> new ArrayList<>()).add(action);
    }
  }

  /** The booked actions of each order, in their order. */
  synchronized Map<String, List<String>> ledger() {
    Map<String, List<String>> copy = new TreeMap<>();
    ledger.forEach((order, actions) -> copy.put(order, List.copyOf(actions)));
    return copy;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
