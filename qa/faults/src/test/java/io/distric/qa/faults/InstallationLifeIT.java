package io.distric.qa.faults;

import static io.distric.qa.faults.Installation.ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes one installation from a default node to a restored cluster, with the commands of the
 * manual. Orders arrive all the time. After each stage, the ledger has each order once, and {@code
 * doctor} finds no problem.
 */
@Tag("all")
@Tag("linux")
@Timeout(900)
final class InstallationLifeIT {

  private static final Pattern ACCESS_KEY = Pattern.compile("dk_\\S+");

  private final long start = System.nanoTime();
  private final List<String> ids = new ArrayList<>(ALL.stream().map(Installation::name).toList());

  @TempDir private Path dir;
  private Installation nodes;
  private Shop shop;

  @BeforeEach
  void prepare() throws IOException {
    nodes = new Installation(dir);
    shop = new Shop(nodes);
    Files.writeString(dir.resolve("shop.distric"), shop.rules());
  }

  @AfterEach
  void close() {
    shop.close();
    nodes.close();
  }

  @Test
  void shouldLoseAndDoubleNoOrder() throws Exception {
    beginWithOneNode();
    growToThree();
    for (int node : ALL) {
      loseAndRestart(node);
    }
    moveOne();
    moveAll();
    moveToFourPartitions();
    backUpAndRestore();
  }

  private void beginWithOneNode() throws Exception {
    nodes.startDev();
    JsonObject log = status("default").getJsonArray("groups").getJsonObject(0);
    ids.set(0, log.getString("leader"));
    shop.open(prepareNamespace("default"));
    check("one node", 0);
  }

  /** Applies the rules. Returns an access key for the shop. */
  private String prepareNamespace(String name) throws Exception {
    nodes.command("apply -f %s --namespace %s".formatted(dir.resolve("shop.distric"), name));
    String created =
        nodes.command("token create shop --role client --role viewer --namespace " + name);
    return ACCESS_KEY.matcher(created).results().findFirst().orElseThrow().group();
  }

  private void growToThree() throws Exception {
    nodes.stop(List.of(0));
    nodes.move(ALL);
    nodes.startCoordinators(ALL);
    check("three nodes", 1);
  }

  private void loseAndRestart(int node) throws Exception {
    nodes.kill(List.of(node));
    shop.awaitOrders();
    String findings = awaitProblem(ids.get(node));
    assertTrue(findings.contains("start "), findings);
    nodes.startCoordinators(List.of(node));
    check("the loss of " + Installation.name(node), 1);
  }

  /** The other two keep running, so that their configuration has the old address. */
  private void moveOne() throws Exception {
    String old = nodes.raftAddress(2);
    nodes.stop(List.of(2));
    nodes.move(List.of(2));
    nodes.startCoordinators(List.of(2));
    String findings =
        awaitProblem(
            "n2 calls n3 at %s, but n3 states the address %s".formatted(old, nodes.raftAddress(2)));
    assertTrue(findings.contains("'distric cluster add n3'"), findings);
    nodes.command("cluster add n3");
    check("a new address for one", 1);
  }

  private void moveAll() throws Exception {
    nodes.stop(ALL);
    nodes.move(ALL);
    nodes.startCoordinators(ALL);
    check("new addresses for all", 1);
  }

  private void moveToFourPartitions() throws Exception {
    nodes.command("namespace create shop --partitions 4 --partition-by id --memory 40");
    shop.moveTo(prepareNamespace("shop"));
    // The repetitions include orders from both sides of the boundary.
    check("four partitions", 1);
    checkNamespace();
  }

  private void backUpAndRestore() throws Exception {
    // A backup lacks the orders that are acknowledged after it.
    shop.pauseAndCheck();
    Path backup = dir.resolve("all.backup");
    nodes.command("backup create " + backup);
    nodes.kill(ALL);
    nodes.loseDisks();
    nodes.offline("backup verify " + backup);
    nodes.offline("backup restore %s --data %s --node-id n1".formatted(backup, nodes.data(0)));
    ids.set(0, "n1");
    nodes.startCoordinators(ALL);
    nodes.awaitReady(ALL);
    nodes.command("cluster release --keep-keys all --yes");
    nodes.command("namespace place shop --on n1,n2,n3");
    nodes.command("cluster release --namespace shop --yes");
    shop.resume();
    check("the restore", 1);
    checkNamespace();
  }

  private void checkNamespace() throws Exception {
    nodes.await(
        "shop survives a failure", () -> status("shop").getInteger("survives_failures") == 1);
    List<String> partitions =
        status("shop").getJsonArray("groups").stream()
            .map(log -> ((JsonObject) log).getString("id"))
            .filter(log -> log.startsWith("tasks-"))
            .toList();
    assertEquals(List.of("tasks-0", "tasks-1", "tasks-2", "tasks-3"), partitions);
  }

  /** Waits until {@code doctor} fails with a text. No stage has a fault of the network. */
  private String awaitProblem(String text) {
    String findings =
        nodes.awaitCommand("doctor", it -> it.exitCode() == 1 && it.text().contains(text)).text();
    assertFalse(findings.contains("firewalls"), findings);
    return findings;
  }

  private void check(String stage, int failuresSurvived) throws Exception {
    nodes.awaitReady(failuresSurvived == 0 ? List.of(0) : ALL);
    shop.awaitOrders();
    shop.repeatOrders();
    shop.pauseAndCheck();
    shop.resume();
    nodes.await(
        "the margin after " + stage,
        () -> status("default").getInteger("survives_failures") == failuresSurvived);
    String findings = nodes.awaitCommand("doctor", it -> it.exitCode() == 0).text();
    System.out.printf(
        "%s: %d orders after %d s%n%s%n",
        stage, shop.orders(), Duration.ofNanos(System.nanoTime() - start).toSeconds(), findings);
  }

  private JsonObject status(String namespace) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(nodes.url(0) + "/api/v1/cluster/status"))
            .headers("Authorization", "Bearer " + nodes.key(), "Namespace", namespace);
    return new JsonObject(nodes.send(request).body());
  }
}
