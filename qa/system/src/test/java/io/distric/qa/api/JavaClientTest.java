package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Catalog;
import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.EventStream;
import io.distric.client.InstanceFilter;
import io.distric.client.InstanceHandle;
import io.distric.client.Listing;
import io.distric.client.Message;
import io.distric.client.Subscription;
import io.distric.client.Trial;
import io.distric.client.json.Json;
import io.distric.client.model.Event;
import io.distric.client.model.Instance;
import io.distric.client.model.ItemDifference;
import io.distric.client.model.Receipt;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Java client with real nodes. */
final class JavaClientTest {

  private static final String CATALOG =
      """
      rules:
        - {id: all, actions: [{workflow: pay}]}
      workflows:
        - {id: pay, tasks: [{id: book, task: core.noop}]}
      """;

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final int SENDERS = 4;
  private static final int EVENTS = 100;

  @TempDir private Path dir;

  @Test
  void shouldRunTheProgramOfTheManualWithOnlyTheClient() throws Exception {
    // given
    String page = Files.readString(Path.of("../../docs/connect/java-client.md"));
    Path program =
        Files.writeString(dir.resolve("Payouts.java"), between(page, "```java Payouts.java\n"));
    Path library =
        Path.of(Client.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder command =
        new ProcessBuilder(
            java,
            "-XX:TieredStopAtLevel=1",
            "--source",
            "17",
            "-cp",
            library.toString(),
            program.toString());
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      command.environment().put("DISTRIC_URL", node.node().url());

      // when
      Process process = command.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      // then
      assertEquals(between(page, ".jar Payouts.java\n"), output);
      assertEquals(0, process.waitFor());
    }
  }

  @Test
  void shouldGiveTheMessagesOfABatchTheIdsWithWhichTheClientRepeatsThem() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      Client client = Client.builder().url(node.node().url()).build();
      List<?> orders = List.of(Map.of("n", 0), Map.of("n", 1));
      Receipt first = client.messages().sendAll(Message.batch(orders).id("b")).items().getLast();

      // when
      Receipt again = client.send(Message.of(orders.getLast()).id("b#1").awaitingResults(LONG));

      // then
      assertTrue(again.isDuplicate());
      assertEquals(first.instances(), again.instances());
      assertEquals(Status.COMPLETED, again.results().getFirst().status());
    }
  }

  @Test
  void shouldSearchTryAndRestoreRules() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      String url = " --url " + node.node().url();
      Catalog catalog = Client.builder().url(node.node().url()).build().catalog();
      String rules = "rule a { when n > %d run pay } rule b { when n > %<d run pay }";
      long old = catalog.apply(Definition.language(rules.formatted(1))).catalogVersion();
      long changed = catalog.apply(Definition.language(rules.formatted(77))).catalogVersion();
      Console console = new Console();

      // when
      int exit = console.run("catalog rollback " + old + " --item rule/a" + url);

      // then
      assertEquals(0, exit, console.err());
      assertEquals(
          List.of("a"),
          catalog.difference(changed, catalog.currentVersion()).stream()
              .map(ItemDifference::id)
              .toList());
      assertEquals(
          0, console.run("get rules -o name --text 77 --workflow pay" + url), console::err);
      assertEquals("b\n", console.out());
      assertEquals(0, console.run("message trial {\"n\":2}" + url), console::err);
      assertEquals(
          Set.of("a", "all"), Set.copyOf(Json.parseObject(console.out()).texts("matched")));
      Trial alone =
          Trial.of(Map.of("n", 2)).rules(Definition.language("rule c { when n > 0 stop }")).alone();
      assertEquals(List.of("c"), catalog.tryMessage(alone).matched());
      assertEquals(0, console.run("token whoami" + url), console::err);
      assertTrue(console.out().contains("admin"), console.out());
      assertEquals(2, console.run("catalog rollback 1 --item a" + url));
      assertEquals(2, console.run("get workflows --tag t" + url));
    }
  }

  @Test
  void shouldCountAndMoveAllInstancesOfAWorkflow() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      String url = " --url " + node.node().url();
      Client client = Client.builder().url(node.node().url()).build();
      String workflow = "workflow w { wait %s: signal(\"go\") output { version: %d } }";
      client.catalog().apply(Definition.language(workflow.formatted("other", 1)));
      InstanceHandle misfit = client.run("w", Map.of());
      client.catalog().apply(Definition.language(workflow.formatted("go", 2)));
      InstanceHandle fitting = client.run("w", Map.of());
      client.catalog().apply(Definition.language(workflow.formatted("go", 3)));
      Console console = new Console();

      // when, then
      assertEquals(0, console.run("instance count --workflow w -o json" + url), console::err);
      assertEquals(2, Json.parseObject(console.out()).number("running"));
      assertEquals(1, console.run("instance move --workflow w --all --dry-run" + url));
      assertTrue(
          console.out().contains(fitting.id() + " possible\n"), console.out() + console.err());
      assertEquals(2, fitting.get().workflowVersion());
      assertEquals(1, console.run("instance move --workflow w --all" + url));
      assertTrue(console.out().contains(misfit.id() + " refused: "), console.out());
      assertEquals("moved to version 3: 1, unchanged: 0, refused: 1\n", console.err());
      fitting.signal("go", true);
      assertEquals(Map.of("version", 3L), fitting.result(LONG));
      for (String wrong :
          List.of(
              "signal " + misfit.id() + " go --dry-run",
              "move --all",
              "move --all --workflow w --rule r")) {
        assertEquals(2, console.run("instance " + wrong + url), wrong);
      }
    }
  }

  @Test
  @Tag("all")
  void shouldLoseAndRepeatNothingWhenItsCoordinatorStops() throws Exception {
    AtomicBoolean enough = new AtomicBoolean();
    Set<String> started = ConcurrentHashMap.newKeySet();
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, "coordinate.leaseDuration", "3s");
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        AutoCloseable _ = () -> enough.set(true)) {
      // given
      LocalNode leader = cluster.leader();
      String urls = leader.node().url() + "," + String.join(",", cluster.urls());
      Client client = Client.builder().url(urls).retryFor(LONG).build();
      List<String> completed = new ArrayList<>();
      try (EventStream stream =
          client.events(Subscription.ALL.types(List.of("instance.completed")))) {
        List<Future<?>> senders = new ArrayList<>();
        for (int i = 0; i < SENDERS; i++) {
          senders.add(threads.submit(() -> sendUntil(enough, client, started)));
        }
        readUntil(() -> completed.size() >= EVENTS, stream, completed);

        // when
        cluster.stop(leader);
        int before = started.size();
        readUntil(() -> completed.size() >= before + EVENTS, stream, completed);
        enough.set(true);
        for (Future<?> sender : senders) {
          sender.get();
        }
        readUntil(() -> completed.containsAll(started), stream, completed);

        // then
        assertNotEquals(leader.node().url(), stream.node().toString());
        assertEquals(started.size(), completed.size(), "each instance has one event");
        Listing<Instance> all = client.at(stream.node()).instances().list(InstanceFilter.ALL);
        assertEquals(started, all.stream().map(Instance::id).collect(Collectors.toSet()));
      }
    }
  }

  private static void sendUntil(AtomicBoolean enough, Client client, Set<String> started) {
    while (!enough.get()) {
      started.addAll(client.send(Map.of()).instances());
    }
  }

  private static void readUntil(BooleanSupplier done, EventStream stream, List<String> instances) {
    while (!done.getAsBoolean()) {
      Event event = assertInstanceOf(Event.class, stream.poll(LONG).orElseThrow());
      instances.add(event.subject().orElseThrow());
    }
  }

  /** Returns the rest of a code block. */
  private static String between(String page, String start) {
    int from = page.indexOf(start) + start.length();
    return page.substring(from, page.indexOf("```", from));
  }
}
