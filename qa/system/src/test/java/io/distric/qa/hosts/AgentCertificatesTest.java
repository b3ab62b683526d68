package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.TaskType;
import io.distric.protocol.WorkerHello;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects to three coordinators with the certificates that {@code distric cluster} writes. */
final class AgentCertificatesTest {

  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";
  private static final String WORKFLOWS =
      """
      workflow visit {
        defaults { locality: require(host: "web2.test") }
        task uptime: host.uptime
        output { by: uptime.result.by }
      }
      workflow pay { task pay: bank.pay }
      workflow hosts {
        task found: workers.list { labels: { role: "old" } }
        output { found: found.result }
      }
      """;

  @TempDir private static Path dir;
  private static LocalCluster cluster;

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();

  /** Vert.x closes a client that is not referenced. */
  private final List<GrpcClient> clients = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    run("cluster init --coordinators 127.0.0.1 --workers w1.test,w2.test --out " + folder(""));
    write("add-host web1.test web2.test web3.test idle.test --label role=web");
    cluster =
        LocalCluster.start(
            dir,
            "",
            "catalog.dir",
            "",
            "http.insecure",
            "false",
            "http.key",
            KEY,
            "tls.certificateFile",
            folder("127.0.0.1/node.pem").toString(),
            "tls.keyFile",
            folder("127.0.0.1/node.key").toString(),
            "tls.authoritiesFile",
            folder("authorities.pem").toString(),
            "tls.coordinators",
            "urn:distric:coordinator:*",
            "tls.workers",
            "urn:distric:worker:*",
            "tls.clients",
            "worker=urn:distric:worker:*");
    ask("apply -f " + Files.writeString(dir.resolve("all.distric"), WORKFLOWS));
  }

  @AfterEach
  void disconnect() {
    vertx.close().await();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void shouldRefuseEachClaimThatTheCertificateLacks() throws Exception {
    // given
    GrpcClient web1 = client("web1.test");
    Hello.Builder own = hello("web1.test");

    // then
    assertRefused("not for 'web2.test'", open(web1, 0, hello("web2.test"), Map.of()));
    assertRefused(
        "not 'host=web2.test'",
        open(web1, 0, own.clone().putLabels("host", "web2.test"), Map.of()));
    assertRefused("not 'zone=eu'", open(web1, 0, own.clone().setZone("eu"), Map.of()));
    Hello.Builder marked = own.clone().setBoot(WorkerHello.agentRun("1", "web1.test"));
    assertRefused("that of an agent", open(client("w2.test"), 0, marked, Map.of()));
    assertRefused("slash", open(web1, 0, own.clone().setBoot("a/b"), Map.of()));
    assertRefused("not for 'team'", open(web1, 0, own, Map.of("namespace", "team")));
    assertRefused("tls.coordinators", open(web1, 0, own, Map.of("namespace-id", "1")));
    assertRefused("cannot use a key", open(web1, 0, own, Map.of("authorization", "Bearer " + KEY)));
  }

  @Test
  void shouldRefuseALibraryThatHasTheKeyOfTheCluster() throws Exception {
    Map<String, String> headers = Map.of("authorization", "Bearer " + KEY);

    assertRefused("--role worker", open(client("w1.test"), 0, hello("w1.test"), headers));
  }

  @Test
  void shouldNeitherAssignNorAcceptTheTasksOfOthers() throws Exception {
    // given
    List<HostConnection> others =
        connect(
            client("web1.test"),
            hello(
                "web1.test",
                "host.uptime",
                "bank.pay",
                "host.uptime require(host: \"web2.test\")"));
    others.addAll(connect(client("idle.test"), hello("idle.test")));
    ask("workflow run pay");
    String id = ask("workflow run visit -o name").strip();
    List<HostConnection> web2 = connect(client("web2.test"), hello("web2.test", "host.uptime"));
    LocalCluster.await("the task", () -> !assignments(web2).isEmpty());
    Assignment task = assignments(web2).getFirst();

    // when
    others.forEach(it -> it.complete(task, "{\"by\":\"another\"}"));
    web2.forEach(it -> it.complete(task, "{\"by\":\"owner\"}"));

    // then
    LocalCluster.await(
        "the result", () -> ask("instance show " + id + " -o json").contains("\"by\":"));
    assertHas("\"by\":\"owner\"", ask("instance show " + id + " -o json"));
    assertEquals(List.of(), assignments(others));
    assertHas(
        "{\"host\":\"web1.test\",\"role\":\"web\"},\"task_types\":[\"host.uptime\"]",
        ask("worker list -o json"));
  }

  @Test
  void shouldRevokeOpenConnectionsAndResumedSessionsButNotANewCertificate() throws Exception {
    // given
    write("add-host old.test --label role=old");
    Hello.Builder hello = hello("old.test", "host.uptime");
    GrpcClient old = client("old.test");
    List<HostConnection> agent = connect(old, hello);
    List<HostConnection> worker = connect(client("w1.test"), hello("w1", "mail.send"));
    assertHas("\"agent\":true", ask("workflow run hosts --wait -o json"));

    // when
    assertHas("Root commands that have begun go on", ask("cluster revoke OLD.test w1.test"));

    // then
    for (int n = 0; n < 3; n++) {
      assertRefused("revoked", worker.get(n));
      assertRefused("revoked", agent.get(n));
      agent.get(n).disconnect();
      HostConnection resumed = open(old, n, hello, Map.of());
      assertRefused("revoked", resumed);
      assertEquals(agent.get(n).sessionCreatedAt(), resumed.sessionCreatedAt());
    }
    assertFalse(ask("workflow run hosts --wait -o json").contains("old.test"));
    assertHas("revoke certificates of old.test, w1.test", ask("audit export"));
    write("renew old.test");
    assertRefused("revoked", open(client("old.test"), 0, hello, Map.of()));
    Files.move(folder("old.test"), dir.resolve("retired"));
    write("add-host old.test");
    connect(client("old.test"), hello.clone().setBoot("2"));
    cluster.stop(2);
    cluster.start(2);
    assertRefused("revoked", open(client("../retired"), 2, hello, Map.of()));
  }

  @Test
  void shouldKeepAnAgentInItsNamespaceAndRevokeItThere() throws Exception {
    // given
    ask("namespace create team");
    write("add-host team.test --namespace team");
    GrpcClient client = client("team.test");
    assertRefused("not for 'default'", open(client, 0, hello("team.test"), Map.of()));
    HostConnection inside = open(client, 0, hello("team.test"), Map.of("namespace", "team"));
    assertEquals("", inside.refusal());
    assertHas("team.test", ask("worker list --namespace team"));
    assertFalse(ask("worker list").contains("team.test"));

    // when
    String answer = ask("cluster revoke team.test -o json");

    // then
    assertHas("{\"certificate\":\"team.test\",\"issued_until\":", answer);
    assertHas("\"agent\":true", answer);
    assertRefused("revoked", inside);
  }

  @Test
  void shouldGiveAWorkerOnlyTheHostOfItsCertificate() throws Exception {
    // given
    connect(client("web3.test"), hello("web3.test"));
    Hello.Builder worker = hello("db1", "mail.send");
    assertRefused(
        "host=web3.test is not a name in the certificate 'w2.test'",
        open(client("w2.test"), 0, worker.putLabels("host", "web3.test"), Map.of()));
    connect(client("w2.test"), worker.putLabels("host", "w2.test"));
    Console console = new Console();

    // when
    console.run("doctor --production" + address());

    // then
    String found = console.out().replaceAll("\\s+", " ");
    assertHas("any name and task type: db1 (certificate w2.test)", found);
    assertHas("did you mean 'w2.test'?", failure("cluster revoke db1"));
    GrpcClient other = client("w2.test");
    LocalCluster.await(
        "the stored name of the agent",
        () ->
            open(other, 0, hello("web3.test"), Map.of())
                .refusal()
                .contains("an agent has the name"));
  }

  @Test
  void shouldRevokeAnUnseenHostOnlyByForceAndNeverACoordinator() throws Exception {
    // given
    write("add-host unseen.test");
    assertHas("--force", failure("cluster revoke unseen.test"));

    // when
    ask("cluster revoke unseen.test --force");

    // then
    assertRefused("revoked", open(client("unseen.test"), 0, hello("unseen.test"), Map.of()));
    assertHas("certificate of a coordinator", failure("cluster revoke 127.0.0.1 --force"));
  }

  private GrpcClient client(String host) {
    clients.add(HostConnection.client(vertx, folder(host)));
    return clients.getLast();
  }

  private List<HostConnection> connect(GrpcClient client, Hello.Builder hello) throws Exception {
    List<HostConnection> all = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      all.add(open(client, n, hello, Map.of()));
      assertEquals("", all.getLast().refusal());
    }
    return all;
  }

  private HostConnection open(
      GrpcClient client, int n, Hello.Builder hello, Map<String, String> headers) throws Exception {
    int port = ScriptedWorker.port(cluster.node(n));
    List<HostConnection> tries = new ArrayList<>();
    LocalCluster.await(
        "a coordinator that is ready for " + hello.getWorker(),
        () -> {
          tries.add(HostConnection.open(context, client, port, hello.build(), headers));
          return !tries.getLast().isUnavailable();
        });
    return tries.getLast();
  }

  private static Hello.Builder hello(String name, String... types) {
    Hello.Builder hello =
        Hello.newBuilder().setProtocol(1).setWorker(name).setBoot("1").setSlots(4);
    for (String type : types) {
      hello.addTaskTypes(TaskType.newBuilder().setName(type).setSlots(4));
    }
    return hello;
  }

  private static List<Assignment> assignments(List<HostConnection> connections) {
    return connections.stream().flatMap(it -> it.assignments().stream()).toList();
  }

  private static void assertRefused(String reason, HostConnection connection) {
    LocalCluster.await("the refusal " + reason, () -> !connection.refusal().isEmpty());
    assertHas(reason, connection.refusal());
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static Path folder(String name) {
    return dir.resolve("cluster").resolve(name);
  }

  private static void write(String command) {
    run("cluster " + command + " --dir " + folder(""));
  }

  private static String ask(String command) {
    return run(command + address());
  }

  private static String failure(String command) {
    Console console = new Console();
    assertNotEquals(0, console.run(command + address()));
    return console.err();
  }

  private static String address() {
    return " --url " + cluster.urls().getFirst() + " --key " + KEY;
  }

  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), console::err);
    return console.out();
  }
}
