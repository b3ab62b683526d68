package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses the site with n0 and n1, recovers n2, and brings the site back. The nodes use TLS, and a
 * separate worker reaches both sites. Until the bank opens, each payout always has a task due.
 */
@Tag("all")
@Timeout(600)
final class LostSiteIT {

  private static final List<Integer> SITE = List.of(0, 1);
  private static final int SURVIVOR = 2;
  private static final int COPY = 3;
  private static final String RULES =
      """
      workflows:
        - id: payout
          tasks:
            - id: pay
              task: http.post
              params: {url: "http://127.0.0.1:PORT/", body: {id: {ref: input.id}}}
              retry: {attempts: 1000, backoff: "fixed(1s)"}
      """;

  private final Set<String> paid = ConcurrentHashMap.newKeySet();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path dir;

  private HttpServer bank;
  private ClusterProcesses cluster;
  private volatile boolean bankIsOpen;

  @BeforeEach
  void startBank() throws IOException {
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext("/", this::book);
    bank.start();
  }

  @AfterEach
  void stop() throws IOException {
    bank.stop(0);
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void shouldStopAKilledSiteThatStartsAfterTheSuccessor() throws Exception {
    // given
    String unwanted = startWithPayouts();
    cluster.kill(SITE);
    recover();
    start(List.of(SURVIVOR));
    cancelAndOpenBank(unwanted);

    // when
    for (int i : SITE) {
      cluster.restart(i);
    }

    // then: the site never gets ready, and joins without its data
    assertOnlySuccessorWorks();
    assertEquals(
        1,
        Files.readAllLines(dir.resolve("n0.log")).stream()
            .filter(line -> line.contains("Node n0 is ready"))
            .count());
    Files.move(cluster.data(0), dir.resolve("old"));
    start(List.of(0));
    assertEquals(
        Files.readString(cluster.data(SURVIVOR).resolve("lineage")),
        Files.readString(cluster.data(0).resolve("lineage")));
  }

  @Test
  void shouldStopAKilledSiteThatStartsBeforeTheSuccessor() throws Exception {
    // given
    String unwanted = startWithPayouts();
    cluster.kill(SITE);
    recover();
    start(SITE);

    // when
    start(List.of(SURVIVOR));

    // then
    cancelAndOpenBank(unwanted);
    assertOnlySuccessorWorks();
  }

  @Test
  void shouldRunNoTaskOfACutOffSiteAndStopItWhenTheCutEnds() throws Exception {
    // given
    String unwanted = startWithPayouts();
    cut();
    recover();
    start(List.of(SURVIVOR));
    cancelAndOpenBank(unwanted);
    var _ = payout(0, "at the old site");

    probe(SURVIVOR);

    // when
    cluster.links().repair();

    // then
    assertOnlySuccessorWorks();
  }

  @Test
  void shouldStopASiteWhoseCutEndsBeforeTheSuccessorStartsUntilItIsResumed() throws Exception {
    // given
    String unwanted = startWithPayouts();
    cut();
    recover();
    cluster.links().repair();

    // when
    start(List.of(SURVIVOR));

    // then: the stop outlasts the successor, and the data outlasts the stop
    cancelAndOpenBank(unwanted);
    assertOnlySuccessorWorks();
    cluster.kill(List.of(SURVIVOR));
    cluster.restart(0);
    cluster.awaitRefusedStart(0, "distric cluster resume");
    for (int i : SITE) {
      var _ = distric(0, "cluster", "resume", "--data", cluster.data(i).toString());
    }
    Files.move(cluster.data(SURVIVOR), dir.resolve("mistake"));
    start(List.of(0, 1, SURVIVOR));
    LocalCluster.await("the payout of the old cluster", () -> paid.contains("unwanted"));
  }

  @Test
  void shouldOnlyWarnOfADrillWithACopy() throws Exception {
    // given
    cluster = ClusterProcesses.start(dir, rules(), new ClusterShape(3, 1, 0, true), List.of());
    cluster.kill(List.of(SURVIVOR));
    copy(cluster.data(SURVIVOR), cluster.data(COPY));
    start(List.of(SURVIVOR));
    recover(COPY);

    // when: the copy calls the real coordinators, and tells them its own address
    cluster.restart(COPY, Map.of("node.id", "n2"));
    cluster.awaitReady(COPY);

    // then
    String findings = distric(1, "doctor", "--url", cluster.url(0) + "," + cluster.url(COPY));
    assertTrue(findings.contains("from whose data it was recovered"), findings);
    assertTrue(findings.contains("different cluster ids"), findings);
    for (int i = 0; i < cluster.size(); i++) {
      probe(i);
      cluster.awaitReady(i);
      assertFalse(Files.exists(cluster.data(i).resolve("replaced")));
    }
  }

  private String rules() {
    return RULES.replace("PORT", Integer.toString(bank.getAddress().getPort()));
  }

  /** Returns the id of the instance that the successor cancels. */
  private String startWithPayouts() throws Exception {
    // Without load, a quick start matters more than fast encryption.
    List<String> options = new ArrayList<>(JavaCommand.cacheOptions());
    options.add("-XX:TieredStopAtLevel=1");
    cluster =
        ClusterProcesses.start(
            dir,
            rules(),
            new ClusterShape(3, 1, 1, false),
            List.of(ClusterFault.CERTIFICATES),
            options);
    var _ = payout(SURVIVOR, "wanted");
    String unwanted = payout(SURVIVOR, "unwanted").id();
    probe(SURVIVOR);
    return unwanted;
  }

  private void cut() {
    cluster.links().blockFrom(SURVIVOR);
    cluster.links().blockTo(SURVIVOR);
  }

  private void recover() throws Exception {
    cluster.kill(List.of(SURVIVOR));
    recover(SURVIVOR);
  }

  private void recover(int i) throws Exception {
    var _ = distric(0, "cluster", "recover", "--accept-loss", "--data", cluster.data(i).toString());
  }

  private void start(List<Integer> coordinators) throws Exception {
    for (int i : coordinators) {
      cluster.restart(i);
    }
    for (int i : coordinators) {
      cluster.awaitReady(i);
    }
  }

  private void cancelAndOpenBank(String instance) {
    client(SURVIVOR).instance(instance).acceptEffects().cancelNow("not wanted");
    probe(SURVIVOR);
    bankIsOpen = true;
    LocalCluster.await("the wanted payout", () -> paid.contains("wanted"));
  }

  private void assertOnlySuccessorWorks() throws Exception {
    for (int i : SITE) {
      cluster.awaitRefusedStart(i, "answers as its successor");
    }
    probe(SURVIVOR);
    assertEquals(Set.of("probe", "wanted"), paid);
  }

  /** Runs a payout that the bank always takes. */
  private void probe(int at) {
    var _ = payout(at, "probe").await(Duration.ofMinutes(2));
  }

  private InstanceHandle payout(int at, String id) {
    return client(at).run("payout", Map.of("id", id));
  }

  private Client client(int i) {
    return Client.builder().url(cluster.url(i)).retryFor(Duration.ofMinutes(1)).build();
  }

  private void book(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String id = new JsonObject(body).getString("id");
      boolean pays = bankIsOpen || id.equals("probe");
      if (pays) {
        paid.add(id);
      }
      exchange.sendResponseHeaders(pays ? 200 : 503, -1);
    }
  }

  private static String distric(int exitCode, String... arguments) throws Exception {
    List<String> command = JavaCommand.forJar();
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
