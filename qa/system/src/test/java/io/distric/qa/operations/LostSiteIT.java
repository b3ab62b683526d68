package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.storage.DurableFile;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills all coordinators, deletes their folders, and runs the commands of the guide on backups. */
@Tag("all")
final class LostSiteIT {

  private static final Path GUIDE = Path.of("../../docs/operate/backups.md");
  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";
  private static final List<String> NAMESPACES = List.of("default", "pay", "shop");
  private static final String RULES =
      """
      rule done { when kind == "done"  run done }
      rule open { when kind == "open"  run open }
      workflow done { task only: core.noop }
      workflow open { wait answer: signal("answer") }
      """;

  @TempDir private Path dir;
  private final List<Integer> ports = FreePorts.find(9);
  private final List<Process> coordinators = new ArrayList<>();
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void killAll() {
    coordinators.forEach(Process::destroyForcibly);
    coordinators.forEach(process -> process.onExit().join());
  }

  @Test
  void shouldHaveEverythingFromBeforeTheLastBackup() throws Exception {
    // given: as in the Helm chart, only nodes use TLS. No coordinator holds all namespaces
    Map<String, String> tls =
        new TestAuthority(dir.resolve("authority")).sign("coordinator", "ip:127.0.0.1");
    run(fromGuide("backup key"));
    startAll(tls);
    Path rules = Files.writeString(dir.resolve("rules.distric"), RULES);
    request("namespace create pay --on n1");
    request("namespace create shop --on n2");
    Map<String, Set<String>> before = new HashMap<>();
    for (String namespace : NAMESPACES) {
      request("apply -f " + rules + " --namespace " + namespace);
      send(namespace, "done");
      send(namespace, "open");
      await("the task", () -> instances(namespace).toString().contains("completed"));
      before.put(namespace, instances(namespace));
      assertEquals(2, instances(namespace).size());
    }
    awaitGoodBackup();

    // when
    killAll();
    for (int n = 0; n < 3; n++) {
      DurableFile.deleteAll(data(n));
    }
    assertTrue(run(fromGuide("backup verify")).contains("default, pay, shop"));
    String lost =
        new JsonObject(run(fromGuide("backup list") + " -o json").lines().findFirst().orElseThrow())
            .getString("cluster");
    backUpAnEmptyNode();
    assertEquals(1, new Console().run(fromGuide("backup restore")));
    run(fromGuide("backup restore") + " --cluster " + lost);
    startAll(tls);
    request(fromGuide("namespace place"));
    request(fromGuide("cluster release --keep-keys") + " --yes");
    request(fromGuide("cluster release --namespace") + " --yes");
    request("cluster release --namespace shop --yes");

    // then
    for (String namespace : NAMESPACES) {
      await("the data of " + namespace, () -> instances(namespace).equals(before.get(namespace)));
      send(namespace, "open");
      assertEquals(before.get(namespace), instances(namespace), "the repetition is recognized");
    }
    awaitGoodBackup();
    assertEquals(
        3,
        run(fromGuide("backup list"))
            .lines()
            .filter(it -> it.endsWith(" old.") || it.endsWith(" ones."))
            .count());
  }

  /** Returns the first command of the guide that begins with some words, with this test's paths. */
  private String fromGuide(String words) throws IOException {
    return Files.readString(GUIDE)
        .replaceAll("\\\\\n *", "")
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("distric " + words))
        .findFirst()
        .orElseThrow()
        .substring("distric ".length())
        .replace("/mnt/backups", dir.resolve("backups").toString())
        .replaceAll("(?<=[ =])backup.key(?= |$)", dir.resolve("backup.key").toString())
        .replace("ID1,ID2", "all")
        .replace("DIR", data(0).toString())
        .replace("every=15m", "every=3s");
  }

  private void startAll(Map<String, String> tls) throws IOException {
    Map<String, Object> settings = new HashMap<>(tls);
    settings.putAll(Map.of("tls.coordinators", "coordinator", "http.key", KEY));
    settings.put("gossip.enabled", false);
    settings.put("replica.electionTimeoutMin", "5s");
    settings.put("replica.electionTimeoutMax", "10s");
    settings.put(
        "cluster.coordinators",
        IntStream.range(3, 6)
            .mapToObj(n -> "127.0.0.1:" + ports.get(n))
            .collect(Collectors.joining(",")));
    for (int n = 0; n < 3; n++) {
      settings.putAll(Map.of("node.id", "n" + n, "node.data", data(n), "http.port", ports.get(n)));
      settings.putAll(Map.of("ports.grpc", ports.get(3 + n), "replica.port", ports.get(6 + n)));
      settings.putAll(Map.of("ports.tcp", 0, "execute.capacity", 4));
      List<String> command = JavaCommand.forJar();
      command.addAll(List.of(fromGuide("coordinator").split(" ", -1)));
      settings.forEach((key, value) -> command.add("--set=" + key + "=" + value));
      coordinators.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(
                  ProcessBuilder.Redirect.appendTo(dir.resolve("n" + n + ".log").toFile()))
              .start());
    }
    for (int n = 0; n < 3; n++) {
      HttpRequest ready = HttpRequest.newBuilder(URI.create(url(n) + "/health/ready")).build();
      Process process = coordinators.get(coordinators.size() - 3 + n);
      await("coordinator " + n, () -> !process.isAlive() || status(ready) == 200);
      assertTrue(process.isAlive(), Files.readString(dir.resolve("n" + n + ".log")));
    }
  }

  private void backUpAnEmptyNode() throws IOException, InterruptedException {
    String[] keys = {
      "backup.target", dir.resolve("backups").toString(),
      "backup.keyFile", dir.resolve("backup.key").toString(),
      "backup.every", "1s"
    };
    try (var _ = LocalNode.start(dir.resolve("empty"), "rules: []", keys)) {
      awaitGoodBackup();
    }
  }

  private void awaitGoodBackup() throws IOException {
    String now = Instant.now().plusMillis(1).toString().replaceAll("[-:.]", "");
    String list = fromGuide("backup list") + " -o json";
    Console console = new Console();
    await(
        "a backup of all namespaces",
        () ->
            console.run(list) == 0
                && console
                    .out()
                    .lines()
                    .map(JsonObject::new)
                    .filter(row -> row.getString("state").equals("good"))
                    .anyMatch(row -> row.getString("id").compareTo(now) > 0));
  }

  private void send(String namespace, String kind) {
    String message = JsonObject.of("message_id", kind, "kind", kind).encode();
    HttpRequest post =
        to(namespace, "messages").POST(HttpRequest.BodyPublishers.ofString(message)).build();
    await("a message in " + namespace, () -> status(post) / 100 == 2);
  }

  /** Returns the ids and statuses; nothing while the namespace does not answer. */
  private Set<String> instances(String namespace) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(to(namespace, "instances").build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      return Set.of();
    }
    return new JsonObject(answer.body())
        .getJsonArray("instances").stream()
            .map(JsonObject.class::cast)
            .map(it -> it.getString("workflow_instance_id") + " " + it.getString("status"))
            .collect(Collectors.toSet());
  }

  private HttpRequest.Builder to(String namespace, String path) {
    return HttpRequest.newBuilder(URI.create(url(0) + "/api/v1/" + path))
        .timeout(Duration.ofSeconds(30))
        .headers("X-API-Key", KEY, "Namespace", namespace, "Content-Type", "application/json");
  }

  private int status(HttpRequest request) throws InterruptedException {
    try {
      return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException starting) {
      return 0;
    }
  }

  private void request(String command) {
    await(command, () -> new Console().run(command + " --url " + url(0) + " --key " + KEY) == 0);
  }

  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), console::err);
    return console.out();
  }

  private String url(int n) {
    return "http://127.0.0.1:" + ports.get(n);
  }

  private Path data(int n) {
    return dir.resolve("n" + n);
  }
}
