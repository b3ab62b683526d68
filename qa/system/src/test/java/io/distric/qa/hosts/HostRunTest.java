package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.TaskType;
import io.distric.qa.fixtures.AnswerSchemas;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.qa.random.Cases;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.launch.WorkerNode;
import io.distric.verticle.route.Handlers;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.client.GrpcClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs commands on workers with the certificates of hosts. A run of all cases has three
 * coordinators.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HostRunTest {

  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";
  private static final List<WorkerNode> WORKERS = new ArrayList<>();

  @TempDir private static Path dir;
  private static @Nullable LocalCluster cluster;
  private static List<LocalNode> nodes;

  @BeforeAll
  static void start() throws Exception {
    run(0, "cluster init --coordinators 127.0.0.1 --workers w1.test --out " + dir + "/c");
    run(0, "cluster add-host web1.test web2.test web3.test --label role=web --dir " + dir + "/c");
    run(0, "cluster add-host db.test --label role=db --dir " + dir + "/c");
    Map<String, String> settings = tls("127.0.0.1");
    settings.putAll(
        Map.of(
            "catalog.dir",
            "",
            "http.insecure",
            "false",
            "http.key",
            KEY,
            "tls.workers",
            "urn:distric:worker:*",
            "tls.clients",
            "worker=urn:distric:worker:*",
            "coordinate.leaseDuration",
            "30s"));
    String[] pairs =
        settings.entrySet().stream()
            .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
            .toArray(String[]::new);
    cluster = Cases.of(1, 3) == 1 ? null : LocalCluster.start(dir, "", pairs);
    nodes =
        cluster == null
            ? List.of(
                LocalNode.start(
                    dir,
                    "",
                    Stream.concat(Stream.of(pairs), Stream.of("ports.grpc", "0"))
                        .toArray(String[]::new)))
            : cluster.nodes();
    startWorker("web1.test", "", "echo \"fine $DISTRIC_INPUT_DISK\"");
    startWorker("web2.test", "", "printf 'CRITICAL\\033[2J'; echo full >&2; exit 2");
    startWorker("web3.test", "", "echo fine");
    startWorker("w1.test", "host=w1.test,role=web", "echo no agent");
    LocalCluster.await("all hosts", () -> selected("host.check --on role=web") == 3);
  }

  @AfterAll
  static void stop() throws Exception {
    for (WorkerNode worker : WORKERS) {
      worker.stop();
    }
    if (cluster == null) {
      nodes.getFirst().close();
    } else {
      cluster.close();
    }
  }

  @Test
  void shouldPrintEachHostAndFailIfOneHasFailed() throws Exception {
    // when
    Console run = ask(1, "task run host.check --on role=web -d {\"disk\":\"$(a)\"}");

    // then
    assertHas("web1.test: exit 0\n  fine $(a)\n", run.out());
    assertHas("web2.test: exit 2\n  CRITICAL", run.out());
    assertHas("! full\n", run.out());
    assertFalse(run.out().contains("\033"), run::out);
    String id = run.err().lines().findFirst().orElseThrow().replaceAll(".* ", "");
    assertHas("failed hosts: 1", ask(0, "instance why " + id).out());
    assertHas("task run' again", ask(ExitCode.CONFLICT, "instance retry " + id).err());
    assertHas("run host.check on 3 hosts", ask(0, "audit list").out());
    HttpResponse<String> graph =
        nodes.getFirst().get("/api/v1/instances/" + id + "/graph", "X-API-Key", KEY);
    assertEquals(200, graph.statusCode(), graph::body);
  }

  @Test
  void shouldStartOneRunForAnIdempotencyKey() {
    // given
    String command = "task run host.check --on role=web --idempotency-key once";
    String id = ask(1, command).err().lines().findFirst().orElseThrow().replaceAll(".* ", "");

    // then
    assertHas(id, ask(ExitCode.CONFLICT, command).err());
  }

  @Test
  void shouldBeginNoWaveAfterTooManyFailures() {
    assertHas(
        "web3.test: skipped", ask(1, "task run host.check --on role=web --max-failures 1").out());
  }

  @Test
  void shouldPrintMoreOutputThanOneResultCanHaveAtEachCoordinator() {
    for (int n = 0; n < nodes.size(); n++) {
      // Each value of parallel needs another definition, which a follower has to pass on.
      String command =
          "task run host.large --on role=web --parallel %d -o json --url %s --key %s"
              .formatted(n + 1, nodes.get(n).node().url(), KEY);
      LocalCluster.await(
          "all hosts",
          () -> {
            Console dry = new Console();
            return dry.run(command + " --dry-run") == 0 && dry.out().lines().count() == 3;
          });
      assertTrue(run(0, command).out().length() > 1_200_000);
    }
  }

  @Test
  void shouldRefuseOtherTasksAndNameHostsWithoutTheCommand() throws Exception {
    assertHas("web1.test: without command", ask(1, "task run bank.pay --on role=web").out());
    assertHas("no agent", ask(ExitCode.NOT_FOUND, "task run host.check --on role=none").err());
    assertHas("--all", ask(ExitCode.USAGE, "task run host.check").err());
    assertEquals(400, post("{'command':'http.get','labels':{}}").statusCode());
    assertEquals(400, post("{'command':'host.check'}").statusCode());
    assertEquals(400, post("{'command':'a','labels':{},'parameters':{'${a}':1}}").statusCode());
    assertEquals(400, post("{'command':'a','labels':{},'parallel':0}").statusCode());
    try (InputStream in = Handlers.class.getResourceAsStream("openapi.json")) {
      assertEquals(
          List.of(),
          new AnswerSchemas(new JsonObject(Buffer.buffer(in.readAllBytes())))
              .errors("HostRun", post("{'command':'a','labels':{}}").body()));
    }
  }

  @Test
  void shouldGiveADetachedAttemptToTheNextProcessOfItsAgent() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      // given
      GrpcClient client = HostConnection.client(vertx, dir.resolve("c/db.test"));
      List<HostConnection> first = connect(vertx, client, "1");
      LocalCluster.await("the host", () -> selected("host.root --on role=db") == 1);
      CompletableFuture<Console> run =
          CompletableFuture.supplyAsync(() -> ask(0, "task run host.root --on role=db"));
      Assignment begun = assignment(first);

      // when
      first.forEach(HostConnection::disconnect);
      LocalCluster.await("its absence", () -> selected("host.root --on role=db") == 0);
      String absent = ask(1, "task run host.root --on role=db").out();
      List<HostConnection> second = connect(vertx, client, "2");
      Assignment continued = assignment(second);
      second.forEach(it -> it.complete(continued, "{\"exit_code\":0,\"stdout\":\"once\"}"));

      // then
      assertEquals("db.test: absent\n", absent);
      assertEquals(
          List.of(begun.getTask(), 1), List.of(continued.getTask(), continued.getAttempt()));
      assertEquals("db.test: exit 0\n  once\n", run.get(2, TimeUnit.MINUTES).out());
    } finally {
      vertx.close().await();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void shouldRefuseWhereChangesNeedASecondPerson() throws Exception {
    // given
    ask(0, "token create anna --role admin");
    ask(0, "approval on");

    // then
    assertHas("second person", post("{'command':'host.check','labels':{}}").body());
  }

  private static List<HostConnection> connect(Vertx vertx, GrpcClient client, String boot)
      throws IOException {
    Hello hello =
        Hello.newBuilder()
            .setProtocol(1)
            .setWorker("db.test")
            .setBoot(boot)
            .setSlots(1)
            .addTaskTypes(TaskType.newBuilder().setName("host.root").setSlots(1).setDetached(true))
            .build();
    List<HostConnection> all = new ArrayList<>();
    for (LocalNode node : nodes) {
      all.add(
          HostConnection.open(
              vertx.getOrCreateContext(), client, ScriptedWorker.port(node), hello, Map.of()));
    }
    return all;
  }

  private static Assignment assignment(List<HostConnection> host) {
    LocalCluster.await("a task", () -> host.stream().anyMatch(it -> !it.assignments().isEmpty()));
    return host.stream().flatMap(it -> it.assignments().stream()).findFirst().orElseThrow();
  }

  private static void startWorker(String host, String labels, String check) throws Exception {
    Path commands = Files.createDirectory(dir.resolve(host));
    for (var script : Map.of("host.check", check, "host.large", "printf '%400000s' x").entrySet()) {
      assertTrue(
          Files.writeString(commands.resolve(script.getKey()), "#!/bin/sh\n" + script.getValue())
              .toFile()
              .setExecutable(true));
    }
    Map<String, String> settings = tls(host);
    settings.putAll(
        Map.of(
            "node.id",
            host,
            "node.data",
            commands + ".data",
            "cluster.coordinators",
            cluster == null
                ? "127.0.0.1:" + ScriptedWorker.port(nodes.getFirst())
                : cluster.coordinators(3),
            "execute.labels",
            labels,
            "execute.isolatedCommands",
            "requested",
            "execute.grace",
            "0s",
            "execute.commandsDir",
            commands.toString()));
    WORKERS.add(WorkerNode.start(ConfigLoader.load(null, Map.of(), settings), List.of()));
  }

  private static Map<String, String> tls(String host) {
    String folder = dir + "/c/" + host;
    return new HashMap<>(
        Map.of(
            "tls.certificateFile",
            folder + "/node.pem",
            "tls.keyFile",
            folder + "/node.key",
            "tls.authoritiesFile",
            folder + "/authorities.pem",
            "tls.coordinators",
            "urn:distric:coordinator:*"));
  }

  private static long selected(String arguments) {
    Console console = new Console();
    assertNotEquals(
        ExitCode.USAGE, console.run("task run --dry-run " + arguments + address()), console::err);
    System.out.print(console.err());
    return console.out().lines().filter(it -> it.endsWith(": selected")).count();
  }

  private static HttpResponse<String> post(String body) throws Exception {
    return nodes
        .getFirst()
        .post(
            "/api/v1/host-runs",
            "application/json",
            body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
            "X-API-Key",
            KEY);
  }

  private static String address() {
    return " --url " + nodes.getFirst().node().url() + " --key " + KEY;
  }

  private static Console ask(int exitCode, String command) {
    return run(exitCode, command + address());
  }

  private static Console run(int exitCode, String command) {
    Console console = new Console();
    assertEquals(exitCode, console.run(command), console::err);
    return console;
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
