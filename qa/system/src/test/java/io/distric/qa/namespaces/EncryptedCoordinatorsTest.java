package io.distric.qa.namespaces;

import static io.distric.qa.fixtures.LocalCluster.await;
import static io.distric.qa.namespaces.PlacedNamespace.assertStatus;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records all TCP connections between three coordinators. As in the Helm chart and the Compose
 * file, clients use plain HTTP.
 */
@Tag("all")
@Tag("linux")
final class EncryptedCoordinatorsTest {

  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";
  private static final String FORWARDED = "card-of-a-forwarded-message";
  private static final String REPLICATED = "card-of-a-replicated-message";
  private static final String MANUAL_BACKUP = "/api/v1/backup?history=true HTTP/1.1";
  private static final String SCHEDULED_BACKUP = "&ticket=";
  private static final List<String> TEXTS =
      List.of(KEY, FORWARDED, REPLICATED, MANUAL_BACKUP, SCHEDULED_BACKUP);

  /** The type of the TLS record with which each side begins, and the major version. */
  private static final String HANDSHAKE = "\026\003";

  private static final String RULES =
      """
      rules:
        - {id: all, when: {expr: card is present}, actions: [{workflow: pay, params: {card: {ref: card}}}]}
      workflows:
        - {id: pay, tasks: [{id: book, task: core.echo, params: {card: {ref: input.card}}}]}
      """;

  private final List<RecordingRelay> relays = new ArrayList<>();
  private final HttpClient client = HttpClient.newHttpClient();
  private @Nullable LocalCluster running;
  @TempDir private Path dir;

  @AfterEach
  void stop() throws IOException {
    client.shutdownNow();
    if (running != null) {
      running.close();
    }
    for (RecordingRelay relay : relays) {
      relay.close();
    }
  }

  @Test
  void shouldSendNoPlainTextWithTls() throws Exception {
    // given
    LocalCluster cluster = start(tls());

    // when
    work(cluster);

    // then
    assertEquals(List.of(), visible());
    assertTrue(recorded().allMatch(it -> it.isEmpty() || it.startsWith(HANDSHAKE)));
  }

  @Test
  void shouldShowAllTheseTextsWithoutTls() throws Exception {
    // given
    LocalCluster cluster = start(List.of());

    // when
    work(cluster);

    // then
    assertEquals(TEXTS, visible());
  }

  @Test
  void shouldNotTakeAForwardedWebhookForARequestOfABrowserWithACertificate() throws Exception {
    // given
    LocalCluster cluster = start(tls());
    byte[] body = "{}".getBytes(UTF_8);

    for (LocalNode node : List.of(cluster.node(0), cluster.node(2))) {
      // when
      HttpResponse<String> answer =
          node.post("/hooks/pay/unknown", "application/json", body, "Origin", "https://shop.test");

      // then
      assertStatus(404, answer);
    }
  }

  private List<String> tls() throws Exception {
    List<String> settings = new ArrayList<>(List.of("tls.coordinators", "node"));
    new TestAuthority(dir.resolve("tls"))
        .sign("node", "ip:127.0.0.1,ip:" + RecordingRelay.HOST)
        .forEach((key, file) -> settings.addAll(List.of(key, file)));
    return settings;
  }

  /** Starts coordinators that know each other only by the address of the relays. */
  private LocalCluster start(List<String> more) throws Exception {
    assertEquals(0, new Console().run("backup key " + dir.resolve("key")));
    List<String> settings = new ArrayList<>(more);
    settings.addAll(List.of("http.insecure", "false", "http.key", KEY, "backup.every", "2s"));
    settings.addAll(List.of("backup.target", dir.resolve("backups").toString()));
    settings.addAll(List.of("backup.keyFile", dir.resolve("key").toString()));
    settings.addAll(List.of("replica.advertise", RecordingRelay.HOST));
    LocalCluster cluster = new LocalCluster(dir, RULES, settings.toArray(String[]::new));
    running = cluster;
    String coordinators = cluster.coordinators(3).replace("127.0.0.1", RecordingRelay.HOST);
    for (int n = 0; n < 3; n++) {
      relays.add(new RecordingRelay(URI.create("//" + coordinators.split(",", -1)[n]).getPort()));
      relays.add(new RecordingRelay(URI.create(cluster.urls().get(n)).getPort()));
      relays.add(new RecordingRelay(cluster.raftPort(n)));
    }
    for (int n = 0; n < 3; n++) {
      var _ = cluster.startLater(n, "cluster.coordinators", coordinators);
    }
    // Whichever coordinator writes a backup, it lacks one of these namespaces.
    create(cluster.node(2), "pay", "n0");
    create(cluster.node(2), "ship", "n1");
    return cluster;
  }

  private static void create(LocalNode node, String name, String holder) {
    String body = JsonObject.of("name", name, "coordinators", List.of(holder)).encode();
    await(name, () -> post(node, "namespaces", "json", body, "default").statusCode() == 201);
    await("its rules", () -> post(node, "catalog", "yaml", RULES, name).statusCode() == 200);
  }

  /** Causes each kind of request between coordinators. */
  private void work(LocalCluster cluster) throws Exception {
    LocalNode other = cluster.node(2);
    for (LocalNode node : cluster.nodes()) {
      assertStatus(202, send(node, "default", REPLICATED));
    }
    assertStatus(202, send(other, "pay", FORWARDED));
    useStreams(other);
    assertStatus(200, other.get("/api/v1/backup?history=true", "X-API-Key", KEY));
    String verify =
        "backup verify %s --key-file %s".formatted(dir.resolve("backups"), dir.resolve("key"));
    await(
        "a scheduled backup with both namespaces",
        () -> {
          Console console = new Console();
          console.run(verify);
          return console.out().contains("pay, ship");
        });
  }

  private void useStreams(LocalNode node) throws Exception {
    String api = node.node().url() + "/api/v1/";
    HttpRequest events =
        HttpRequest.newBuilder(URI.create(api + "stream"))
            .headers("X-API-Key", KEY, "Namespace", "pay", "Accept", "text/event-stream")
            .build();
    try (Stream<String> lines = client.send(events, BodyHandlers.ofLines()).body()) {
      SocketAnswers answers = new SocketAnswers();
      WebSocket socket =
          client
              .newWebSocketBuilder()
              .header("X-API-Key", KEY)
              .header("Namespace", "pay")
              .buildAsync(URI.create(api.replace("http", "ws") + "messages"), answers)
              .join();
      socket.sendText(JsonObject.of("card", FORWARDED).encode(), true).join();
      String instance = new JsonObject(answers.next()).getJsonArray("instances").getString(0);
      assertTrue(lines.anyMatch(line -> line.contains(instance)));
      socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
      assertEquals(WebSocket.NORMAL_CLOSURE, answers.closed.join());
    }
  }

  private static HttpResponse<String> send(LocalNode node, String namespace, String card)
      throws Exception {
    return node.send(
        JsonObject.of("card", card).encode(), "X-API-Key", KEY, "Namespace", namespace);
  }

  private static HttpResponse<String> post(
      LocalNode node, String path, String type, String body, String namespace) throws Exception {
    String[] headers = {"X-API-Key", KEY, "Namespace", namespace};
    return node.post("/api/v1/" + path, "application/" + type, body.getBytes(UTF_8), headers);
  }

  private Stream<String> recorded() {
    return relays.stream().flatMap(relay -> relay.recorded().stream());
  }

  private List<String> visible() {
    return TEXTS.stream().filter(text -> recorded().anyMatch(it -> it.contains(text))).toList();
  }
}
