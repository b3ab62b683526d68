package io.distric.examples.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.examples.DevNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node with access keys, and a process of {@code distric worker} for each host. */
final class Fleet implements AutoCloseable {

  static final String ADMIN = "the-key-of-the-node-in-this-test-0123456789";

  /** Tells the test when the engine has noticed that a host has come or gone. */
  private static final String INVENTORY =
      """
      workflow inventory {
        input { role: string }
        task fleet: workers.list { labels: { role: input.role } }
        output {
          up: map(fleet.result.workers, it => "up ${it.name}"),
          down: map(fleet.result.absent, it => "down ${it.name}")
        }
      }
      """;

  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<String, Process> workers = new LinkedHashMap<>();
  private final Path folder;
  private final DevNode node;

  /** Starts the node with the files in the subfolder {@code catalog}, and {@link #INVENTORY}. */
  Fleet(Path folder) throws Exception {
    this.folder = folder;
    Files.writeString(folder.resolve("catalog/inventory.distric"), INVENTORY);
    Path secrets = Files.createDirectories(folder.resolve("run/secrets"));
    Files.writeString(secrets.resolve("alertmanager"), "the-token-of-alertmanager-0123456789\n");
    String catalog = folder.resolve("catalog").toString();
    node =
        DevNode.startWithKeys(
            folder,
            catalog,
            "http.key=" + ADMIN,
            "secrets.dir=" + secrets,
            "ingest.endpointRoles=alerts");
  }

  String address() {
    return node.address("http");
  }

  /** Starts the workers of hosts as the README does, and waits until they are connected. */
  void add(String... hosts) throws Exception {
    for (String host : hosts) {
      Files.createDirectories(file(host, ""));
      List<String> command = DevNode.distric("worker", "--set", "node.id=" + host);
      command.addAll(List.of("--set", "cluster.coordinators=" + node.address("grpc")));
      command.addAll(List.of("--set", "execute.commandsDir=fleet/commands"));
      command.addAll(List.of("--set", "execute.isolatedCommands=requested"));
      command.addAll(List.of("--set", "execute.labels=host=" + host + ",role=web"));
      ProcessBuilder worker = new ProcessBuilder(command).redirectErrorStream(true);
      worker.environment().put("TMPDIR", folder.resolve(host).toString());
      worker.environment().put("DISTRIC_HTTP_KEY", createKey(host, "\"worker\""));
      workers.put(host, worker.redirectOutput(log(host).toFile()).start());
    }
    for (String host : hosts) {
      await(() -> inventoryWhileAlive(host), "up " + host);
    }
  }

  private String inventoryWhileAlive(String host) throws Exception {
    assertTrue(workers.get(host).isAlive(), Files.readString(log(host)));
    return run("inventory", ADMIN);
  }

  private Path log(String host) {
    return folder.resolve(host + ".txt");
  }

  /** Kills the worker of a host, and waits until it is absent. */
  void kill(String host) throws Exception {
    workers.get(host).destroyForcibly().onExit().join();
    await(() -> run("inventory", ADMIN), "down " + host);
  }

  /** Returns a file in the folder that stands for a host. */
  Path file(String host, String name) {
    return folder.resolve(host).resolve("distric-fleet").resolve(name);
  }

  /** Returns the commands that have run on a host, with spaces between them. */
  String history(String host) throws IOException {
    Path history = file(host, "history");
    return Files.exists(history) ? String.join(" ", Files.readAllLines(history)) : "";
  }

  String createKey(String name, String roles) throws Exception {
    String body = "{\"client\": \"%s\", \"roles\": [%s]}".formatted(name, roles);
    return field(succeeded(send("POST", "/tokens", ADMIN, body)), "key");
  }

  /** Waits until an instance of a workflow for a host has a status, and returns it. */
  String awaitInstance(String workflow, String host, String status) throws Exception {
    String list =
        "/instances?workflow=%s&business_key=%s&status=%s".formatted(workflow, host, status);
    await(() -> get(list), "workflow_instance_id");
    return get("/instances/" + field(get(list), "workflow_instance_id"));
  }

  /** Runs a workflow for the role {@code web} to its end, and returns the answer. */
  String run(String workflow, String key) throws Exception {
    String path = "/workflows/" + workflow + "/run?wait=result&timeout=60s";
    return succeeded(send("POST", path, key, "{\"role\": \"web\"}"));
  }

  String get(String path) throws Exception {
    return succeeded(send("GET", path, ADMIN, ""));
  }

  HttpResponse<String> send(String method, String path, String key, String body) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://" + address() + "/api/v1" + path))
            .header("X-API-Key", key)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  static String succeeded(HttpResponse<String> response) {
    assertEquals(2, response.statusCode() / 100, response.body());
    return response.body();
  }

  /** Returns the first text with a key in JSON. */
  static String field(String json, String key) {
    Matcher found = Pattern.compile("\"" + key + "\":\"([^\"]*)\"").matcher(json);
    assertTrue(found.find(), json);
    return found.group(1);
  }

  static void await(Callable<String> read, String part) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
    for (String text = read.call(); !text.contains(part); text = read.call()) {
      assertTrue(System.nanoTime() < deadline, "expected " + part + " in " + text);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  @Override
  public void close() {
    workers.values().forEach(worker -> worker.destroyForcibly().onExit().join());
    node.close();
    client.close();
  }
}
