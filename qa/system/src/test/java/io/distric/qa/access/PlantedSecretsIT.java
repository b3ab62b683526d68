package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.NodeProcess;
import io.distric.qa.fixtures.TraceCollector;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants a key and a secret, and searches all that a node, a worker, a script and a client print,
 * store or send. All have their default protections.
 */
@Tag("all")
@Tag("linux")
final class PlantedSecretsIT {
  private static final String KEY = "planted-key-Hq7Vn2Xc9Lp4Rt6Wz8Bd3Kf5";
  private static final String SECRET = "planted-secret-Jm4Ys8Ga2Ue6";

  private static final String CATALOG =
      """
      workflow leak {
        input { url: string }
        defaults { auto_retry: false }
        task echo: http.post { url: "@bank/200", headers: { Token: secret("token") } }
        task refused: http.get { url: "@bank/400/${secret("token")}" } with { optional: true }
        task moved: http.get { url: "@bank/307", headers: { Token: secret("token") } }
          with { optional: true }
        task chosen: http.get { url: input.url, headers: { Token: secret("token") } }
          with { optional: true }
        task script: spy { token: secret("token") }
        output { status: echo.result.status }
      }
      """;

  private static final String SCRIPT =
      """
      #!/bin/sh
      all=$(env; cat - "@dir/data/key" "@dir/secrets/token" "/proc/$PPID/environ" 2>&1)
      echo "$all"
      echo "$all" >&2
      """;

  @TempDir private Path dir;
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private TraceCollector collector;
  private final Map<String, String> texts = new ConcurrentHashMap<>();
  private final List<String> atBank = new CopyOnWriteArrayList<>();
  private final List<String> atStranger = new CopyOnWriteArrayList<>();
  private HttpServer bank;
  private HttpServer stranger;
  private Process worker;

  @BeforeEach
  void plant() throws Exception {
    collector = TraceCollector.start();
    bank = server(atBank);
    stranger = server(atStranger);
    write("data/key", KEY);
    write("secrets/token", SECRET);
    write("catalog/a.distric", CATALOG.replace("@bank", url(bank)));
    Files.setPosixFilePermissions(
        write("commands/spy.sh", SCRIPT.replace("@dir", dir.toString())),
        PosixFilePermissions.fromString("rwx------"));
  }

  @AfterEach
  void stop() {
    if (worker != null) {
      worker.destroyForcibly().onExit().join();
    }
    bank.stop(0);
    stranger.stop(0);
  }

  @Test
  void shouldGiveTheSecretOnlyToItsServerAndTheKeyToNobody() throws Exception {
    // given
    int port = FreePorts.find(1).getFirst();
    List<String> command = traced("dev", "--http-port=0", "--grpc-port=" + port);
    command.addAll(List.of("--data=" + dir.resolve("data"), "--catalog=" + dir.resolve("catalog")));
    command.add("--set=execute.capacity=0");
    String workerKey;
    try (NodeProcess node = NodeProcess.start(command, dir.resolve("data"))) {
      // Only this command prints a key, and only the new one.
      workerKey = cli(node, "token create w1 --role worker").lines().findFirst().orElseThrow();
      texts.clear();
      startWorker(port, workerKey);

      // when
      JsonObject instance = run(node);
      readAll(node, instance);
      worker.destroy();
      worker.onExit().join();
      assertEquals(0, node.terminate());
    }

    // then
    assertEquals(3, atBank.stream().filter(it -> it.contains(SECRET)).count(), atBank::toString);
    assertEquals(1, atStranger.size(), atStranger::toString);
    texts.put("the bank", atBank.toString().replace(SECRET, ""));
    texts.put("the stranger", atStranger.toString());
    texts.put("the spans", collector.spans().toString());
    assertOnlyIn(KEY, List.of(dir.resolve("data/key")));
    assertOnlyIn(SECRET, List.of(dir.resolve("secrets/token")));
    assertOnlyIn(workerKey, List.of());
    assertFalse(FileSearch.filesWith("DISTRIC_INPUT_TOKEN=***", dir.resolve("data")).isEmpty());
  }

  private List<String> traced(String... arguments) {
    List<String> command = JavaCommand.forJar();
    command.addAll(List.of(arguments));
    command.add("--set=tracing.endpoint=" + collector.url());
    command.addAll(List.of("--set=tracing.ratio=100%", "--set=tracing.interval=100ms"));
    return command;
  }

  private void startWorker(int port, String key) throws IOException {
    List<String> command = traced("worker", "--set=cluster.coordinators=127.0.0.1:" + port);
    command.addAll(List.of("--set=node.id=w1", "--set=gossip.enabled=false"));
    command.add("--set=secrets.dir=" + dir.resolve("secrets"));
    command.add("--set=execute.commandsDir=" + dir.resolve("commands"));
    command.add("--set=execute.privateHosts=127.0.0.1");
    ProcessBuilder builder = new ProcessBuilder(command).directory(dir.toFile());
    builder.environment().put("DISTRIC_HTTP_KEY", key);
    worker =
        builder.redirectErrorStream(true).redirectOutput(dir.resolve("w1.log").toFile()).start();
  }

  private JsonObject run(NodeProcess node) {
    String input = JsonObject.of("url", url(stranger) + "/200").encode();
    String receipt = cli(node, "workflow run leak -o json -d " + input);
    assertTrue(receipt.startsWith("{"), receipt);
    String show =
        "instance show -o json " + new JsonObject(receipt).getJsonArray("instances").getString(0);
    LocalCluster.await(
        "the end", () -> new JsonObject(cli(node, show)).getString("status").equals("completed"));
    return new JsonObject(cli(node, show));
  }

  private void readAll(NodeProcess node, JsonObject instance) throws Exception {
    for (Object task : instance.getJsonArray("tasks")) {
      String id = ((JsonObject) task).getString("task_id");
      cli(node, "task show " + id);
      cli(node, "task logs " + id);
    }
    assertTrue(texts.toString().contains("Permission denied"), "the script has read all files");
    Path backup = dir.resolve("node.backup");
    List.of("instance list", "token list", "token whoami", "audit export", "cluster nodes -o json")
        .forEach(line -> assertFalse(cli(node, line).isEmpty(), line));
    List.of("doctor", "doctor --production", "backup create " + backup)
        .forEach(line -> cli(node, line));
    assertFalse(cli(node, "event follow --from start --type task.failed --count 2").isEmpty());
    Console settings = new Console();
    assertEquals(0, settings.run("config show --set http.key=" + KEY), settings::err);
    texts.put("config show", settings.out() + settings.err());
    for (String path : List.of("/metrics", "/api/v1/secrets", "/api/v1/dead-letters")) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(node.url() + path)).header("X-API-Key", KEY).build();
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertEquals(200, response.statusCode(), path);
      texts.put(path, response.headers() + response.body());
    }
    try (ZipFile zip = new ZipFile(backup.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        byte[] content = zip.getInputStream(entry).readAllBytes();
        texts.put("the backup's " + entry, new String(content, ISO_8859_1));
      }
    }
    LocalCluster.await("the spans", () -> collector.spans().toString().contains("run spy"));
  }

  /** Returns the standard output, and keeps all output for the search. */
  private String cli(NodeProcess node, String line) {
    Console console = new Console();
    console.run(line + " --url " + node.url() + " --key " + KEY);
    texts.put(line, console.out() + console.err());
    return console.out();
  }

  private void assertOnlyIn(String value, List<Path> files) throws IOException {
    assertEquals(files, FileSearch.filesWith(value, dir));
    texts.forEach((place, text) -> assertFalse(text.contains(value), place + " has " + value));
    for (int offset = 0; offset < 3; offset++) {
      byte[] part = value.substring(offset + 6, offset + 24).getBytes(UTF_8);
      String encoded = Base64.getEncoder().encodeToString(part);
      assertEquals(List.of(), FileSearch.filesWith(encoded, dir));
      texts.forEach((place, text) -> assertFalse(text.contains(encoded), place + " has Base64"));
    }
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(dir.resolve(name).getParent());
    return Files.writeString(dir.resolve(name), text);
  }

  private static String url(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private HttpServer server(List<String> requests) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> echo(exchange, requests));
    server.start();
    return server;
  }

  /** Answers with the status in the path, and repeats the request. */
  private void echo(HttpExchange exchange, List<String> requests) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      String request =
          path
              + exchange.getRequestHeaders().entrySet()
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      requests.add(request);
      byte[] body =
          (request + Base64.getEncoder().encodeToString(request.getBytes(UTF_8))).getBytes(UTF_8);
      exchange.getResponseHeaders().add("Location", url(stranger) + "/200");
      exchange.sendResponseHeaders(Integer.parseInt(path.substring(1, 4)), body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
