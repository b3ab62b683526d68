package io.distric.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** HTTP server that gives prepared answers in their order, and records the requests. */
final class ScriptedNode implements AutoCloseable {

  /** A request that the server has got. */
  record Seen(String method, URI uri, Map<String, List<String>> headers, String body, long nanos) {

    /** Returns a header, or null. */
    String header(String name) {
      return headers.containsKey(name) ? headers.get(name).getFirst() : null;
    }
  }

  /** Answers one request. */
  interface Answer {
    void send(HttpExchange exchange, Seen request) throws IOException;
  }

  final List<Seen> seen = new CopyOnWriteArrayList<>();
  private final Queue<Answer> script = new ConcurrentLinkedQueue<>();
  private final HttpServer server;
  private volatile Answer rest = (exchange, _) -> send(exchange, 500, "the script has ended");

  ScriptedNode() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  ScriptedNode then(Answer answer) {
    script.add(answer);
    return this;
  }

  /** Adds an answer. Its single quotes become double quotes. */
  ScriptedNode answers(int status, String json) {
    return then((exchange, _) -> send(exchange, status, json.replace('\'', '"')));
  }

  ScriptedNode refuses(int status, String code) {
    return answers(status, problem(status, code, ""));
  }

  ScriptedNode refusesFor(int status, String retryAfter) {
    return then(
        (exchange, _) -> {
          exchange.getResponseHeaders().add("Retry-After", retryAfter);
          send(exchange, status, problem(status, "DC-1011", "").replace('\'', '"'));
        });
  }

  ScriptedNode doesNotKnowTheOutcome() {
    return answers(503, problem(503, "DC-1010", ",'outcome':'unknown'"));
  }

  /** Reads a request, and closes its connection without an answer. */
  ScriptedNode drops() {
    return then((exchange, _) -> exchange.close());
  }

  /** Sets the answer for the requests after the script. */
  void always(Answer answer) {
    rest = answer;
  }

  static String problem(int status, String code, String more) {
    return "{'status':%d,'code':'%s','detail':'because'%s}".formatted(status, code, more);
  }

  static void send(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  /** Returns a socket whose port refuses connections, and which no other test can get. */
  static Socket refusingPort() throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return socket;
  }

  private void handle(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Seen request =
        new Seen(
            exchange.getRequestMethod(),
            exchange.getRequestURI(),
            exchange.getRequestHeaders(),
            body,
            System.nanoTime());
    seen.add(request);
    Objects.requireNonNullElse(script.poll(), rest).send(exchange, request);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
