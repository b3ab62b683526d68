package io.distric.qa.namespaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.security.ClientTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with TLS and HTTP/2 at a coordinator that does not hold their namespace. */
@Tag("all")
final class SecureForwardingTest {

  private static final String ADMIN = "dk_0123456789abcdef0123456789abcdef";
  private static final String RULES =
      """
      {"rules": [{"id": "large", "when": {"expr": "amount > 100"}, "actions": [{"emit": "large"}]}]}
      """;

  @TempDir private static Path dir;
  private static LocalCluster cluster;
  private static HttpClient client;
  private static String holder;
  private static String other;

  @BeforeAll
  static void start() throws Exception {
    TestAuthority authority = new TestAuthority(dir.resolve("tls"));
    List<String> settings = new ArrayList<>(List.of("http.insecure", "false", "http.key", ADMIN));
    settings.addAll(List.of("http.tls", "true", "tls.coordinators", "node"));
    settings.addAll(List.of("tls.clients", "pay/viewer=app.example.com"));
    authority
        .sign("node", "ip:127.0.0.1")
        .forEach((key, file) -> settings.addAll(List.of(key, file)));
    cluster = LocalCluster.start(dir, "rules: []\n", settings.toArray(String[]::new));
    holder = cluster.node(0).node().url();
    other = cluster.node(2).node().url();
    client = client(authority.sign("app", "dns:app.example.com"));
    String namespace = "{\"name\": \"pay\", \"coordinators\": [\"n0\"]}";
    LocalCluster.await(
        "the namespace exists", () -> post("/api/v1/namespaces", namespace).statusCode() == 201);
    LocalCluster.await("it has rules", () -> post("/api/v1/catalog", RULES).statusCode() == 200);
  }

  @AfterAll
  static void stop() {
    client.shutdownNow();
    cluster.close();
  }

  @Test
  void shouldPassOnMessagesAndEventsOverHttp2() throws Exception {
    // given
    HttpRequest stream = withKey("/api/v1/stream").header("Accept", "text/event-stream").build();
    try (Stream<String> lines = client.send(stream, BodyHandlers.ofLines()).body()) {

      // when
      HttpResponse<String> response =
          post("/api/v1/messages", "{\"message_id\": \"m17\", \"amount\": 200}");

      // then
      assertEquals(HttpClient.Version.HTTP_2, response.version());
      assertEquals("accepted", LocalNode.object(response).getString("status"), response::body);
      assertTrue(lines.anyMatch(line -> line.contains("m17")));
    }
  }

  @Test
  void shouldHideDataInARequestThatWasPassedOn() throws Exception {
    // given
    String body =
        "{\"client\": \"help\", \"roles\": [\"viewer\"], \"scope\": {\"hide_data\": true}}";
    String key = LocalNode.object(post("/api/v1/tokens", body)).getString("key");
    post("/api/v1/messages", "{\"message_id\": \"m18\", \"amount\": 200}");
    HttpRequest stream =
        HttpRequest.newBuilder(URI.create(other + "/api/v1/stream?from=start&type=rule.emitted"))
            .headers("X-API-Key", key, "Accept", "text/event-stream")
            .build();
    HttpRequest search =
        HttpRequest.newBuilder(URI.create(other + "/api/v1/decisions"))
            .header("X-API-Key", key)
            .build();
    LocalCluster.await(
        "the refusal",
        () -> client.send(search, BodyHandlers.ofString()).body().contains("DC-5171"));

    // when
    try (Stream<String> lines = client.send(stream, BodyHandlers.ofLines()).body()) {
      String event = lines.filter(line -> line.contains("m18")).findFirst().orElseThrow();

      // then
      assertTrue(event.contains("\"data\":\"[hidden]\""), event);
    }
  }

  @Test
  void shouldTellAClientWithOnlyACertificateWhereToGo() throws Exception {
    // when
    HttpResponse<String> far = withCertificate(other);
    HttpResponse<String> near = withCertificate(holder);

    // then
    assertEquals("DC-5463", LocalNode.object(far).getString("code"), far::body);
    assertTrue(far.body().contains(URI.create(holder).getAuthority()), far::body);
    assertTrue(near.body().contains("large"), near::body);
  }

  private static HttpClient client(Map<String, String> files) throws IOException {
    return HttpClient.newBuilder()
        .sslContext(
            ClientTls.of(
                Files.readString(Path.of(files.get("tls.authoritiesFile"))),
                Files.readString(Path.of(files.get("tls.certificateFile"))),
                Files.readString(Path.of(files.get("tls.keyFile")))))
        .build();
  }

  private static HttpResponse<String> withCertificate(String url) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/v1/rules")).build();
    return client.send(request, BodyHandlers.ofString());
  }

  private static HttpResponse<String> post(String path, String json) throws Exception {
    HttpRequest.Builder request = withKey(path).header("Content-Type", "application/json");
    return client.send(
        request.POST(BodyPublishers.ofString(json)).build(), BodyHandlers.ofString());
  }

  private static HttpRequest.Builder withKey(String path) {
    return HttpRequest.newBuilder(URI.create(other + path))
        .headers("X-API-Key", ADMIN, "Namespace", "pay");
  }
}
