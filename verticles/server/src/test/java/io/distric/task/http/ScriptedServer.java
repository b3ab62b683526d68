package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.config.NodeConfig;
import io.distric.protocol.Assignment;
import io.distric.task.PlainJson;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server on this machine that gives prepared answers, and then the status 204. */
final class ScriptedServer implements AutoCloseable {

  static final TaskRunner RUNNER =
      HttpTasks.runner(TaskRegistry.load(NodeConfig.defaults().execute()));

  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  record Answer(int status, Map<String, String> headers, byte[] body) {

    static Answer of(int status, String body) {
      return new Answer(status, Map.of(), body.getBytes(UTF_8));
    }

    static Answer redirect(int status, String location) {
      return new Answer(status, Map.of("Location", location), new byte[0]);
    }
  }

  record Request(String method, String target, Headers headers, byte[] body) {}

  ScriptedServer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  void answer(Answer answer) {
    answers.add(answer);
  }

  List<Request> requests() {
    return List.copyOf(requests);
  }

  Request last() {
    return requests.getLast();
  }

  /** Returns a task for this server, unless the parameters have another URL. */
  Assignment task(String type, Map<String, Object> parameters) {
    Map<String, Object> input = new HashMap<>(parameters);
    input.putIfAbsent("url", url());
    return HttpTasks.of(type, new String(PlainJson.write(input), UTF_8));
  }

  Map<String, Object> complete(String type, Map<String, Object> parameters) {
    Command report = RUNNER.run(task(type, parameters));
    try {
      return PlainJson.readObject(
          assertInstanceOf(CompleteTask.class, report, report::toString).result());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  FailTask fail(String type, Map<String, Object> parameters) {
    return assertInstanceOf(FailTask.class, RUNNER.run(task(type, parameters)));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI().toString(),
              exchange.getRequestHeaders(),
              exchange.getRequestBody().readAllBytes()));
      Answer answer = Objects.requireNonNullElse(answers.poll(), Answer.of(204, ""));
      answer.headers().forEach(exchange.getResponseHeaders()::add);
      int length = answer.body().length;
      exchange.sendResponseHeaders(answer.status(), length == 0 ? -1 : length);
      exchange.getResponseBody().write(answer.body());
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
