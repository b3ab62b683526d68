package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.security.NodeTls;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups and recovery, for a whole cluster and for one namespace. */
final class NamespaceRestoreTest {

  private static final String CATALOG =
      """
      rules:
        - {id: echo, when: n is present, actions: [{workflow: echo}]}
      workflows:
        - {id: echo, tasks: [{id: echo, task: core.echo}]}
      """;

  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";
  private static final String[] WITH_KEY = {"http.insecure", "false", "http.key", KEY};

  @TempDir private Path dir;

  @Test
  void shouldRestoreOneNamespaceWhileTheOthersRun() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, WITH_KEY)) {
      // given
      create(node, "pay", "", 2);
      create(node, "pay2", "", 1);
      Path backup = dir.resolve("pay.backup");
      run(node, 0, "backup create " + backup + " --namespace pay");
      send(node, "pay", 2);
      String restore =
          "backup restore " + backup + " --namespace pay --data " + dir.resolve("data");

      // when
      run(0, restore);
      run(0, restore + " --as copy");

      // then: the name pay is taken, so that only the copy appears
      awaitInstances(node, "copy", 2);
      awaitInstances(node, "pay", 3);
      assertEquals(503, post(node, "copy", 5).statusCode());
      run(node, 2, "cluster release --namespace copy --yes --keep-keys none");
      run(node, 0, "cluster release --namespace copy --yes");
      send(node, "copy", 5);

      // when
      run(node, 0, "namespace delete pay --confirm pay");

      // then
      awaitInstances(node, "pay", 2);
      assertEquals(503, post(node, "pay", 7).statusCode());
      run(node, 0, "cluster release --namespace pay --yes");
      send(node, "pay", 7);
      awaitInstances(node, "pay2", 1);
      run(node, 0, "audit verify");
    }
  }

  @Test
  @Tag("all")
  void shouldKeepTheFoldersThatANodeBringsFromAnotherCluster() throws Exception {
    // given: the new cluster has replaced the id of pay, and does not know that of late
    Path backup = dir.resolve("cluster.backup");
    try (LocalNode node = LocalNode.start(dir.resolve("old"), CATALOG, WITH_KEY)) {
      create(node, "pay", "", 1);
      run(node, 0, "backup create " + backup);
      create(node, "late", "", 1);
    }
    run(0, "backup restore " + backup + " --data " + dir.resolve("new/data"));
    try (LocalNode node = LocalNode.start(dir.resolve("new"), CATALOG, WITH_KEY)) {
      awaitInstances(node, "pay", 1);
    }
    Path namespaces = dir.resolve("new/data/namespaces");
    List<Path> brought = new ArrayList<>();
    for (Path folder : list(dir.resolve("old/data/namespaces"))) {
      brought.add(Files.move(folder, namespaces.resolve(folder.getFileName())));
    }

    try (LocalNode node = LocalNode.start(dir.resolve("new"), CATALOG, WITH_KEY)) {
      awaitInstances(node, "pay", 1);

      // when
      run(node, 0, "namespace delete pay --confirm pay");

      // then
      assertEquals(2, brought.size());
      await("only their folders", () -> list(namespaces).equals(brought));
    }
  }

  @Test
  void shouldSaveTheOthersWhileANamespaceCannotOpen() throws Exception {
    // given
    Path settings = Files.createDirectories(dir.resolve("settings"));
    String[] own = {
      "http.insecure", "false", "http.key", KEY, "namespaces.configDir", settings.toString()
    };
    try (LocalNode node = LocalNode.start(dir, CATALOG, own)) {
      create(node, "broken", "", 0);
      create(node, "pay", "", 1);
    }
    Files.writeString(settings.resolve("broken.yaml"), "unknown: 1");
    Path backup = dir.resolve("partial.backup");

    try (LocalNode node = LocalNode.start(dir, CATALOG, own)) {
      awaitInstances(node, "pay", 1);

      // when
      HttpResponse<String> whole = node.get("/api/v1/backup", "X-API-Key", KEY);
      String written = run(node, 0, "backup create --skip-broken " + backup);

      // then
      assertEquals(503, whole.statusCode());
      assertTrue(whole.body().contains("--skip-broken"), whole::body);
      assertTrue(written.contains("namespaces: default, pay"), written);
      assertTrue(written.contains("lacks the namespace 'broken'"), written);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  @Test
  @Tag("all")
  void shouldRestoreTheNamespacesOfOtherCoordinatorsWithTheirKeys() throws Exception {
    // given
    Path backup = dir.resolve("cluster.backup");
    String key;
    try (LocalCluster cluster = LocalCluster.start(dir.resolve("old"), CATALOG, WITH_KEY)) {
      LocalNode node = cluster.node(0);
      create(node, "pay", " --on n0,n1,n2", 2);
      create(node, "pay2", " --on n2", 3);
      String created = run(node, 0, "token create ci --namespace pay2 --role viewer");
      key = Pattern.compile("dk_\\w+").matcher(created).results().findFirst().orElseThrow().group();
      assertTrue(run(node, 0, "backup create " + backup).contains("default, pay, pay2"));
      cluster.stop(2);
      String failed = run(node, -1, "backup create " + dir.resolve("incomplete.backup"));
      assertTrue(failed.contains("namespace 'pay2'"), failed);
      assertFalse(Files.exists(dir.resolve("incomplete.backup")));
    }

    // when
    run(0, "backup restore " + backup + " --node-id n0 --data " + dir.resolve("new/n0/data"));

    // then
    try (LocalCluster cluster = LocalCluster.start(dir.resolve("new"), CATALOG, WITH_KEY)) {
      LocalNode node = cluster.node(2);
      awaitInstances(node, "pay", 2);
      awaitInstances(node, "pay2", 3);
      assertEquals(3, instances(node.get("/api/v1/instances", "X-API-Key", key)));
      run(node, 0, "namespace place pay --on n1,n2");
      node.release("Namespace", "pay", "X-API-Key", KEY);
      send(node, "pay", 9);
      awaitInstances(node, "pay", 3);
      run(node, 0, "audit verify");
    }
  }

  @Test
  @Tag("all")
  void shouldRecoverTheNamespacesOfACoordinatorAndReportTheOthers() throws Exception {
    // given
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, WITH_KEY)) {
      create(cluster.node(0), "pay", " --on n0,n1,n2", 2);
      create(cluster.node(0), "lost", " --on n1", 1);
      run(cluster.node(0), 0, "backup create " + dir.resolve("cluster.backup"));
    }
    Path data = dir.resolve("n0/data");
    String incomplete = UUID.randomUUID().toString();
    Files.createDirectories(data.resolve("namespaces").resolve(incomplete));
    run(2, "cluster recover --accept-loss --namespace pay --data " + data);

    // when: the second call stands for the repetition of an interrupted one
    String recovered = run(0, "cluster recover --accept-loss --data " + data);
    run(0, "cluster recover --accept-loss --data " + data);

    // then
    assertTrue(recovered.contains(incomplete + " was not recovered"), recovered);
    try (LocalNode node = LocalNode.start(dir.resolve("n0"), CATALOG, WITH_KEY)) {
      awaitInstances(node, "pay", 2);
      send(node, "pay", 9);
      assertEquals(503, get(node, "lost").statusCode());
      String findings = run(node, 1, "doctor");
      assertTrue(findings.contains("namespace 'lost' has no majority"), findings);
      run(node, 0, "namespace delete lost --confirm lost");
      run(
          0,
          "backup restore " + dir.resolve("cluster.backup") + " --namespace lost --data " + data);
      awaitInstances(node, "lost", 1);
    }
    try (LocalNode node = LocalNode.start(dir.resolve("n0"), CATALOG, WITH_KEY)) {
      awaitInstances(node, "pay", 3);
      awaitInstances(node, "lost", 1);
    }
  }

  @Test
  @Tag("all")
  void shouldFetchANamespaceOverTlsForAnAdministratorWithACertificate() throws Exception {
    // given
    TestAuthority authority = new TestAuthority(dir.resolve("authority"));
    Map<String, String> files = authority.sign("coordinator", "ip:127.0.0.1");
    List<String> settings = new ArrayList<>(List.of(WITH_KEY));
    files.forEach((setting, file) -> settings.addAll(List.of(setting, file)));
    settings.addAll(List.of("tls.coordinators", "coordinator", "http.tls", "true"));
    settings.addAll(List.of("tls.clients", "admin=ops.example.com"));
    Map<String, String> own = new HashMap<>(authority.sign("ops", "dns:ops.example.com"));
    own.put("tls.coordinators", "coordinator");
    NodeTls admin = NodeTls.open(ConfigLoader.with(own)).orElseThrow();
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        new KeyManager[] {admin.keyManager()}, new TrustManager[] {admin.trustManager()}, null);
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, settings.toArray(String[]::new));
        HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
      LocalNode node = cluster.node(0);
      String creation =
          "namespace create pay --on n2 --authorities " + files.get("tls.authoritiesFile");
      await("the creation", () -> new Console().run(creation + at(node)) == 0);

      // when
      HttpResponse<Path> backup =
          client.send(
              HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/backup")).build(),
              HttpResponse.BodyHandlers.ofFile(dir.resolve("cluster.backup")));

      // then
      assertEquals(200, backup.statusCode());
      assertTrue(run(0, "backup verify " + backup.body()).contains("default, pay"));
    }
  }

  private void create(LocalNode node, String name, String options, int messages) throws Exception {
    await(
        "the creation of " + name,
        () -> new Console().run("namespace create " + name + options + at(node)) == 0);
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(rules.resolve("echo.yaml"), CATALOG);
    run(node, 0, "apply -f " + rules + " --namespace " + name);
    for (int n = 0; n < messages; n++) {
      send(node, name, n);
    }
  }

  private static void send(LocalNode node, String namespace, int n) {
    await("message " + n + " in " + namespace, () -> post(node, namespace, n).statusCode() == 202);
  }

  private static HttpResponse<String> post(LocalNode node, String namespace, int n)
      throws IOException, InterruptedException {
    String message = new JsonObject().put("message_id", "m" + n).put("n", n).encode();
    return node.send(message, "X-API-Key", KEY, "Namespace", namespace);
  }

  private static HttpResponse<String> get(LocalNode node, String namespace)
      throws IOException, InterruptedException {
    return node.get("/api/v1/instances?status=completed", "X-API-Key", KEY, "Namespace", namespace);
  }

  private static void awaitInstances(LocalNode node, String namespace, int count) {
    await(count + " instances in " + namespace, () -> instances(get(node, namespace)) == count);
  }

  private static int instances(HttpResponse<String> answer) {
    return answer.statusCode() == 200
        ? LocalNode.object(answer).getJsonArray("instances").size()
        : -1;
  }

  private static String at(LocalNode node) {
    return " --url " + node.node().url() + " --key " + KEY;
  }

  private static String run(LocalNode node, int code, String command) {
    return run(code, command + at(node));
  }

  /** Runs a command, and returns its output. With {@code code} -1, any failure is expected. */
  private static String run(int code, String command) {
    Console console = new Console();
    int exit = console.run(command);
    assertTrue(code < 0 ? exit > 0 : exit == code, exit + ": " + console.out() + console.err());
    return console.out() + console.err();
  }
}
