package io.distric.qa.access;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.security.NodePort;
import io.distric.security.NodeTls;
import io.distric.verticle.cli.Console;
import io.distric.verticle.launch.WorkerNode;
import io.distric.verticle.node.HostName;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what coordinators say about the machines and certificates of other nodes. */
@Tag("all")
final class PeerCertificatesTest {

  private static final String HOST = HostName.local();
  private static final String RAFT = "/ratis.grpc.RaftServerProtocolService/requestVote";
  private static final String WORKERS = "/distric.v1.Workers/Connect";

  @TempDir private static Path dir;
  private static TestAuthority authority;
  private static LocalCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    authority = new TestAuthority(dir);
    cluster = new LocalCluster(dir, "rules: []");
    for (int n = 0; n < 3; n++) {
      var _ =
          cluster.startLater(n, pairs(authority.sign("n" + n, "ip:127.0.0.1", 0, n == 2 ? 5 : 30)));
    }
    for (int n = 0; n < 3; n++) {
      cluster.node(n);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void shouldWarnOfTheCertificateOfAnotherCoordinator() {
    // when
    String findings = run("doctor");

    // then
    String expected =
        "the TLS certificate of coordinator n2 expires within 5 days (host of n2: " + HOST + ")";
    assertTrue(findings.contains(expected), findings);
    assertTrue(run("cluster status").contains("n2 on " + HOST));
  }

  @Test
  void shouldWarnOfTheCertificateOfAWorkerUntilItIsRenewed() throws Exception {
    // given
    Map<String, String> settings = settings(authority.sign("w1", "dns:w1.example.com", 0, 3));
    settings.putAll(
        Map.of(
            "node.id",
            "w1",
            "cluster.coordinators",
            cluster.coordinators(3),
            "http.insecure",
            "true"));
    String warning = "certificate of worker w1 expires within 3 days (host of w1: " + HOST + ")";
    WorkerNode worker = WorkerNode.start(ConfigLoader.load(null, Map.of(), settings), List.of());
    try {
      await(warning, () -> run("doctor").contains(warning));
      assertEquals(3, workerDaysLeft());
      assertTrue(
          run("worker list").lines().anyMatch(it -> it.startsWith("w1") && it.contains(HOST)));
      assertTrue(
          run("cluster nodes").lines().anyMatch(it -> it.startsWith("w1") && it.contains(HOST)));

      // when: its connections stay open
      authority.sign("renewed", "dns:w1.example.com");
      for (String type : List.of(".pem", ".key")) {
        Files.move(
            dir.resolve("renewed" + type),
            dir.resolve("w1" + type),
            StandardCopyOption.REPLACE_EXISTING);
      }

      // then
      await("the end of the warning", () -> !run("doctor").contains("of worker w1"));
    } finally {
      worker.stop();
    }
  }

  @Test
  void shouldNameTheMachineInEvents() throws Exception {
    EventLog.read(
        cluster.urls().getFirst(),
        event ->
            "node.joined".equals(event.getString("type"))
                && HOST.equals(event.getJsonObject("data").getString("host_name")));
  }

  @ParameterizedTest
  @CsvSource({
    "old, true, -9, expired, it has expired",
    "early, true, 9, not_yet_valid, it is not valid yet",
    "forged, false, -9, unknown_authority, no authority in tls.authoritiesFile has signed it",
    "foreign, false, 0, unknown_authority, no authority in tls.authoritiesFile has signed it"
  })
  void shouldReportWhyAHandshakeFailed(
      String name, boolean known, int startDay, String reason, String cause) throws Exception {
    // given
    TestAuthority signer = known ? authority : new TestAuthority(dir.resolve("of-" + name));
    Map<String, String> files = signer.sign(name, "dns:" + name + ".example.com", startDay, 2);

    // when
    assertThrows(IOException.class, () -> call(files, cluster.grpcPort(), WORKERS));
    assertThrows(IOException.class, () -> call(files, cluster.raftPort(), RAFT));

    // then
    assertEquals(
        List.of("127.0.0.1 grpc " + reason, "127.0.0.1 raft " + reason),
        refusals(name + ".example.com"));
    String findings = run("doctor");
    assertTrue(
        findings
            .lines()
            .anyMatch(
                it -> it.contains("'" + name + ".example.com' of 127.0.0.1") && it.contains(cause)),
        findings);
    String ofOther = cluster.node(1).get("/api/v1/cluster/findings").body();
    assertTrue(
        ofOther.contains(
            name
                + ".example.com' of 127.0.0.1 was refused by coordinator n0 (grpc), coordinator n0"
                + " (raft): "
                + cause),
        ofOther);
  }

  @Test
  void shouldForgetARefusalWhenTheCertificateIsRenewed() throws Exception {
    // given
    Map<String, String> expired = authority.sign("w2", "dns:w2.example.com", -9, 2);
    assertThrows(IOException.class, () -> call(expired, cluster.grpcPort(), WORKERS));
    assertEquals(List.of("127.0.0.1 grpc expired"), refusals("w2.example.com"));

    // when
    call(authority.sign("w2-renewed", "dns:w2.example.com"), cluster.grpcPort(), WORKERS);

    // then
    assertEquals(List.of(), refusals("w2.example.com"));
  }

  @Test
  void shouldReportNamesWithoutTheRole() throws Exception {
    // given
    Map<String, String> files = authority.sign("app", "dns:app.example.org");

    // when
    call(files, cluster.grpcPort(), WORKERS);
    call(files, cluster.raftPort(), RAFT);

    // then
    assertEquals(
        List.of("127.0.0.1 grpc wrong_role", "127.0.0.1 raft wrong_role"),
        refusals("app.example.org"));
  }

  @Test
  void shouldReportACoordinatorWhoseCertificateLacksItsAddress() throws Exception {
    // given
    NodeTls tls = open(authority.sign("w3", "dns:w3.example.com"));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {tls.keyManager()},
        new TrustManager[] {tls.trustManager(NodePort.GRPC)},
        null);

    // when: the certificate has only the address 127.0.0.1
    assertThrows(
        IOException.class, () -> call(context, "localhost:" + cluster.grpcPort() + WORKERS));

    // then
    var refused = tls.refusals().list().getFirst().certificate();
    assertEquals(
        "localhost n0 wrong_name",
        String.join(" ", refused.peer(), refused.name(), refused.fault().word()));
  }

  private static long workerDaysLeft() throws Exception {
    String metric = "distric_workers_certificate_expires ";
    String line =
        cluster
            .node(0)
            .get("/metrics")
            .body()
            .lines()
            .filter(it -> it.startsWith(metric))
            .findFirst()
            .orElseThrow();
    return Math.round(
        Double.parseDouble(line.substring(metric.length())) / Duration.ofDays(1).toSeconds());
  }

  private static List<String> refusals(String name) throws Exception {
    return cluster
        .node(0)
        .json("/api/v1/cluster/status")
        .getJsonArray("refused_certificates")
        .stream()
        .map(JsonObject.class::cast)
        .filter(it -> it.getString("name").equals(name))
        .map(
            it ->
                String.join(
                    " ", it.getString("peer"), it.getString("port"), it.getString("reason")))
        .sorted()
        .toList();
  }

  private static void call(Map<String, String> files, int port, String method) throws Exception {
    NodeTls tls = open(files);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.trustManager()}, null);
    call(context, "127.0.0.1:" + port + method);
  }

  private static void call(SSLContext context, String target) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://" + target))
            .header("content-type", "application/grpc")
            .header("te", "trailers")
            .timeout(Duration.ofSeconds(60))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
      client.send(request, BodyHandlers.discarding());
    }
  }

  private static NodeTls open(Map<String, String> files) throws IOException {
    return NodeTls.open(ConfigLoader.with(settings(files))).orElseThrow();
  }

  private static Map<String, String> settings(Map<String, String> files) {
    Map<String, String> settings = new HashMap<>(files);
    settings.put("tls.authoritiesFile", dir.resolve("authority.pem").toString());
    settings.put("tls.coordinators", "n*");
    settings.put("tls.workers", "*.example.com");
    return settings;
  }

  private static String[] pairs(Map<String, String> files) {
    return settings(files).entrySet().stream()
        .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
        .toArray(String[]::new);
  }

  private static String run(String command) {
    Console console = new Console();
    var _ = console.run(command + " --url " + cluster.urls().getFirst());
    return console.out();
  }
}
