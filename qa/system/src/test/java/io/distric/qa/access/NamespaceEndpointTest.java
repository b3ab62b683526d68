package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The guards of {@link EntrancesTest} also hold at {@code /hooks/NAMESPACE/NAME}. */
final class NamespaceEndpointTest {

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client team;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = dir.resolve("secrets");
    Files.writeString(Files.createDirectories(secrets.resolve("team")).resolve("hook"), "secret");
    node =
        LocalNode.start(
            dir, "rules: []", "secrets.dir", secrets.toString(), "ingest.endpointRoles", "*");
    Client admin = Client.builder().url(node.node().url()).build();
    admin.namespaces().create("team");
    StringBuilder catalog = new StringBuilder();
    for (String name : List.of("sam", "maria", "otto")) {
      catalog.append(
          """
          // intended: R512
          endpoint %1$s { verify hmac_sha256(secret("hook"), header: "X-Sig", encoding: "base64")  id false  roles ["%2$s"] }
          """
              .formatted(name, name.equals("otto") ? "other" : "finance"));
    }
    for (Guard guard : Guard.values()) {
      catalog.append(guard.workflow(guard.word(), "key input.id with { once: 1d }"));
      catalog.append(
          """
          rule start_%1$s { when start == "%1$s"  run %1$s { id: id } }
          rule answer_%1$s { when answer == "%1$s"  signal %1$s.ok with { key: id } }
          """
              .formatted(guard.word()));
    }
    team = admin.inNamespace("team");
    team.catalog().apply(Definition.language(catalog.toString()));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource
  void shouldHoldEachGuard(Guard guard) throws Exception {
    // given
    HttpResponse<String> started = send("sam", "start", guard);
    InstanceHandle instance =
        team.instance(LocalNode.object(started).getJsonArray("instances").getString(0));

    // when
    var _ = send(guard.refused(), "answer", guard);
    Status afterRefused = instance.get().status();
    var _ = send("maria", "answer", guard);

    // then
    assertEquals(
        List.of(Status.RUNNING, Status.COMPLETED), List.of(afterRefused, instance.get().status()));
  }

  private static HttpResponse<String> send(String endpoint, String action, Guard guard)
      throws Exception {
    String body =
        "{\"%s\": \"%s\", \"id\": \"k\", \"by\": \"%s\"}".formatted(action, guard.word(), endpoint);
    HttpResponse<String> answer =
        node.post(
            "/hooks/team/" + endpoint,
            "application/json",
            body.getBytes(UTF_8),
            "X-Sig",
            EndpointsTest.sign("secret", body));
    assertEquals(202, answer.statusCode(), answer::body);
    return answer;
  }
}
