package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.ClientBuilder;
import io.distric.client.UnreachableException;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.security.ClientTls;
import io.distric.verticle.cli.Console;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients use a node over HTTPS, with keys or certificates. */
final class HttpsTest {

  private static final String BODY = "{\"kind\":\"a\"}";

  @TempDir private static Path dir;
  private static final Vertx vertx = Vertx.vertx();
  private static TestAuthority authority;
  private static LocalNode node;

  private record Answer(int status, HttpVersion version, String body) {}

  @BeforeAll
  static void start() throws Exception {
    authority = new TestAuthority(dir.resolve("tls"));
    node = LocalNode.start(dir, LocalNode.NO_MATCH, settings("n1", "http.insecure", "false"));
  }

  private static String[] settings(String name, String... more) throws Exception {
    List<String> settings = new ArrayList<>(List.of(more));
    for (Map.Entry<String, String> file : authority.sign(name, "ip:127.0.0.1").entrySet()) {
      settings.addAll(List.of(file.getKey(), file.getValue()));
    }
    settings.addAll(List.of("tls.coordinators", name, "http.tls", "true", "ports.admin", "0"));
    settings.addAll(
        List.of(
            "tls.clients",
            "client=*.apps.example.com, viewer=ops.example.com, finance=maria.apps.example.com,"
                + " pay/client=pay.example.com, viewer:hide-data=help.apps.example.com"));
    return settings.toArray(String[]::new);
  }

  @AfterAll
  static void stop() {
    node.close();
    vertx.close().await();
  }

  @Test
  void shouldGiveRolesToTheNamesInCertificates() throws Exception {
    // given
    authority.sign("app", "dns:orders.apps.example.com");
    authority.sign("ops", "dns:ops.example.com");
    authority.sign("other", "dns:example.com");

    // when, then
    assertEquals(202, send("app", "", HttpVersion.HTTP_1_1).status());
    assertEquals(403, send("ops", "", HttpVersion.HTTP_1_1).status());
    assertEquals(401, send("other", "", HttpVersion.HTTP_1_1).status());
    assertEquals(401, send("app", "dk_wrong", HttpVersion.HTTP_1_1).status());
  }

  @Test
  void shouldAnswerTheOldVersionOfHttpThatProxiesUseForHealthChecks() throws Exception {
    // given
    authority.sign("proxy", "dns:proxy.apps.example.com");

    // when, then
    assertEquals(202, send("proxy", "", HttpVersion.HTTP_1_0).status());
  }

  @Test
  void shouldLeaveOnlyTheRolesWithoutDataToACertificateThatHidesIt() throws Exception {
    // given
    authority.sign("help", "dns:help.apps.example.com");

    // when
    Answer refused = send("help", "", HttpVersion.HTTP_1_1);

    // then
    assertEquals(List.of("viewer"), roles("help"));
    assertTrue(refused.body().contains("may not read data"), refused.body());
  }

  @Test
  void shouldKeepACertificateInItsNamespace() throws Exception {
    // given
    Console console = new Console();
    String options =
        " --url %s --key %s --authorities %s"
            .formatted(node.node().url(), node.node().key().orElseThrow(), file("authority.pem"));
    Path rules = Files.writeString(dir.resolve("pay.yaml"), LocalNode.NO_MATCH);
    assertEquals(0, console.run("namespace create pay" + options), console::err);
    assertEquals(0, console.run("apply --namespace pay -f " + rules + options), console::err);
    authority.sign("pay", "dns:pay.example.com");
    authority.sign("outsider", "dns:shop.apps.example.com");

    // when
    Answer own = send("pay", "", HttpVersion.HTTP_1_1);
    Answer inDefault = send("pay", "", HttpVersion.HTTP_1_1, Map.of("namespace", "default"));
    Answer inPay = send("outsider", "", HttpVersion.HTTP_1_1, Map.of("namespace", "pay"));

    // then
    assertEquals(List.of(202, 403, 403), List.of(own.status(), inDefault.status(), inPay.status()));
  }

  @Test
  @Tag("all")
  void shouldNotLetACertificateHaveTheNameOfAnEndpoint() throws Exception {
    // given
    authority.signCommonName("ordinary", "/other/shop.apps.example.com");
    authority.signCommonName("endpoint", "/hooks/shop.apps.example.com");

    // when, then
    assertEquals(202, send("ordinary", "", HttpVersion.HTTP_1_1).status());
    assertEquals(401, send("endpoint", "", HttpVersion.HTTP_1_1).status());
  }

  @Test
  @Tag("all")
  void shouldGiveNamedRolesToTheNamesInCertificates() throws Exception {
    // given
    authority.sign("maria", "dns:maria.apps.example.com");
    authority.sign("shop", "dns:shop.apps.example.com");

    // when, then
    assertEquals(List.of("client", "finance"), roles("maria"));
    assertEquals(List.of("client"), roles("shop"));
  }

  @Test
  @Tag("all")
  void shouldKeepTheNameOfAClientWhenItsCertificateIsRenewed() throws Exception {
    // given
    authority.sign("first", "dns:a.example.com,dns:ops.example.com");
    authority.sign("renewed", "dns:ops.example.com,dns:a.example.com");

    // when
    Answer first = send("first", "", HttpVersion.HTTP_1_1);
    Answer renewed = send("renewed", "", HttpVersion.HTTP_1_1);

    // then
    assertEquals(403, first.status());
    assertTrue(first.body().contains("client 'ops.example.com' has the roles"), first.body());
    assertEquals(first.body(), renewed.body());
  }

  @Test
  void shouldAcceptItsOwnPagesUnderEachNameOfTheNode() throws Exception {
    // given
    authority.sign("console", "dns:console.apps.example.com");
    Map<String, String> page =
        Map.of("host", "n1.example:8443", "origin", "https://n1.example:8443");

    // when, then
    assertEquals(202, send("console", "", HttpVersion.HTTP_1_1, page).status());
  }

  @Test
  @Tag("all")
  void shouldRefusePagesOfOtherSitesWithTheCertificateOfTheirUser() throws Exception {
    // given
    authority.sign("browser", "dns:browser.apps.example.com");
    String key = node.node().key().orElseThrow();
    Map<String, String> page = Map.of("origin", "https://evil.example");

    // when
    Answer foreign = send("browser", "", HttpVersion.HTTP_1_1, page);
    Answer withKey = send("browser", key, HttpVersion.HTTP_1_1, page);

    // then
    assertEquals(403, foreign.status());
    assertEquals(202, withKey.status());
  }

  @Test
  void shouldAcceptKeysOverBothVersionsOfHttp() throws Exception {
    // given
    String key = node.node().key().orElseThrow();

    // when
    Answer first = send("", key, HttpVersion.HTTP_1_1);
    Answer second = send("", key, HttpVersion.HTTP_2);

    // then
    assertEquals(202, first.status());
    assertEquals(202, second.status());
    assertEquals(HttpVersion.HTTP_1_1, first.version());
    assertEquals(HttpVersion.HTTP_2, second.version());
  }

  @Test
  @Tag("all")
  void shouldKeepTheConnectionWhenOneOfItsEventStreamsEnds() throws Exception {
    // given
    String options =
        " --data " + node.node().data() + " --authorities " + dir.resolve("tls/authority.pem");
    Console created = new Console();
    assertEquals(0, created.run("token create reports --role viewer" + options), created::err);
    String key = created.out().strip();
    HttpClient client = vertx.createHttpClient(options(HttpVersion.HTTP_2));
    try {
      EventStream ending = openStream(client, node, key);
      EventStream other = openStream(client, node, node.node().key().orElseThrow());
      CompletableFuture<Void> closed = new CompletableFuture<>();
      other.connection().closeHandler(closed::complete);

      // when
      new Console().run("token revoke " + key.split("_", -1)[1] + options);
      ending.end().await(60, TimeUnit.SECONDS);

      // then
      assertSame(ending.connection(), other.connection());
      assertThrows(TimeoutException.class, () -> closed.get(3, TimeUnit.SECONDS));
    } finally {
      client.close().await();
    }
  }

  @Test
  @Tag("all")
  void shouldEndAllEventStreamsOfAConnectionWhenTheNodeStops(@TempDir Path data) throws Exception {
    // given
    LocalNode stopping =
        LocalNode.start(
            data, "rules: []", settings("n2", "http.insecure", "false", "http.drainTimeout", "2m"));
    String key = stopping.node().key().orElseThrow();
    HttpClient client = vertx.createHttpClient(options(HttpVersion.HTTP_2));
    try {
      EventStream first = openStream(client, stopping, key);
      EventStream second = openStream(client, stopping, key);

      // when
      assertTimeoutPreemptively(Duration.ofMinutes(1), stopping::close);

      // then
      assertSame(first.connection(), second.connection());
    } finally {
      client.close().await();
    }
  }

  private record EventStream(HttpConnection connection, Future<Void> end) {}

  private static EventStream openStream(HttpClient client, LocalNode to, String key) {
    RequestOptions request =
        new RequestOptions()
            .setAbsoluteURI(to.node().url() + "/api/v1/stream")
            .addHeader("accept", "text/event-stream")
            .addHeader("x-api-key", key);
    return client
        .request(request)
        .compose(HttpClientRequest::send)
        .map(answer -> new EventStream(answer.request().connection(), answer.end()))
        .await();
  }

  @Test
  void shouldEncryptMessagesOverTcp() throws Exception {
    // given
    Path authorities = Path.of(file("authority.pem"));
    SSLSocketFactory sockets = ClientTls.trusting("test", authorities).getSocketFactory();
    InetAddress host = InetAddress.getLoopbackAddress();

    // when
    try (FrameClient client =
        new FrameClient(sockets.createSocket(host, FrameClient.port(node.node())))) {
      client.send(1, FrameClient.HELLO, "x-api-key: " + node.node().key().orElseThrow(), "");

      // then
      assertEquals(200, client.read().status());
      assertEquals(202, client.message(BODY).status());
    }
    assertThrows(IOException.class, () -> FrameClient.open(node.node()));
  }

  @Test
  void shouldServeTheJavaClient() {
    // given
    ClientBuilder settings =
        Client.builder().url(node.node().url()).key(node.node().key().orElseThrow());
    Client plain = settings.retryFor(Duration.ofHours(1)).build();
    Client trusting =
        settings.environment(Map.of("DISTRIC_AUTHORITIES", file("authority.pem"))).build();

    // when, then
    assertTrue(trusting.cluster().readiness().isUp());
    assertFalse(
        assertThrows(UnreachableException.class, () -> plain.send(Map.of())).isOutcomeUnknown());
  }

  @Test
  void shouldServeTheCommandLine() {
    // given
    Console trusting = new Console();
    Console plain = new Console();
    Console stream = new Console();
    String command = "cluster status --data " + node.node().data();

    // when
    int code = trusting.run(command + " --authorities " + dir.resolve("tls/authority.pem"));
    int refused = plain.run(command);
    int closed = stream.run("event follow --data " + node.node().data());

    // then
    assertEquals(0, code, trusting::err);
    assertEquals(7, refused);
    assertTrue(plain.err().contains("--authorities"), plain::err);
    assertEquals(7, closed);
    assertTrue(stream.err().contains("--authorities"), stream::err);
  }

  @Test
  void shouldServeOperatorsOnAPortOfTheirOwn() throws Exception {
    // given
    String file = Files.readString(node.node().data().resolve("node.json"));
    String address = new JsonObject(file).getJsonObject("listen").getString("admin");
    String options =
        " --url https://" + address + " --authorities " + dir.resolve("tls/authority.pem");
    String key = " --key " + node.node().key().orElseThrow();
    Console status = new Console();
    Console withoutKey = new Console();
    Console message = new Console();

    // when
    int answered = status.run("cluster status" + options + key);
    int refused = withoutKey.run("cluster status" + options + " --key dk_wrong");
    int sent = message.run("message send {}" + options + key);

    // then
    assertEquals(0, answered, status::err);
    assertNotEquals(0, refused);
    assertTrue(withoutKey.err().contains("no valid key"), withoutKey::err);
    assertNotEquals(0, sent);
    assertTrue(message.err().contains("the port of http.port"), message::err);
  }

  private static List<?> roles(String certificate) {
    PemKeyCertOptions files =
        new PemKeyCertOptions()
            .addCertPath(file(certificate + ".pem"))
            .addKeyPath(file(certificate + ".key"));
    HttpClient client =
        vertx.createHttpClient(options(HttpVersion.HTTP_1_1).setKeyCertOptions(files));
    try {
      return client
          .request(new RequestOptions().setAbsoluteURI(node.node().url() + "/api/v1/identity"))
          .compose(open -> open.send().compose(answer -> answer.body()))
          .await()
          .toJsonObject()
          .getJsonArray("roles")
          .getList();
    } finally {
      client.close().await();
    }
  }

  private static Answer send(String certificate, String key, HttpVersion version) {
    return send(certificate, key, version, Map.of());
  }

  private static Answer send(
      String certificate, String key, HttpVersion version, Map<String, String> headers) {
    HttpClientOptions options = options(version);
    if (!certificate.isEmpty()) {
      options.setKeyCertOptions(
          new PemKeyCertOptions()
              .addCertPath(file(certificate + ".pem"))
              .addKeyPath(file(certificate + ".key")));
    }
    RequestOptions request =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(node.node().url() + "/api/v1/messages")
            .addHeader("content-type", "application/json");
    headers.forEach(request::addHeader);
    if (!key.isEmpty()) {
      request.addHeader("x-api-key", key);
    }
    HttpClient client = vertx.createHttpClient(options);
    try {
      return client
          .request(request)
          .compose((HttpClientRequest open) -> open.send(BODY))
          .compose(
              answer ->
                  answer
                      .body()
                      .map(
                          body ->
                              new Answer(answer.statusCode(), answer.version(), body.toString())))
          .await();
    } finally {
      client.close().await();
    }
  }

  private static HttpClientOptions options(HttpVersion version) {
    return new HttpClientOptions()
        .setSsl(true)
        .setUseAlpn(true)
        .setProtocolVersion(version)
        .setTrustOptions(new PemTrustOptions().addCertPath(file("authority.pem")));
  }

  private static String file(String name) {
    return dir.resolve("tls").resolve(name).toString();
  }
}
