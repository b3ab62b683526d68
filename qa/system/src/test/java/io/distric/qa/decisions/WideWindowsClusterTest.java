package io.distric.qa.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a batch of small messages whose windows return more bytes than one message can have. */
@Tag("all")
final class WideWindowsClusterTest {

  private static final int VISITS = 4500;
  private static final String RULES =
      """
      schema Profile match kind == "profile" { kind: string, user: string, text: string }
      schema Visit match kind == "visit" { kind: string, user: string }
      window profile { on Profile  key user  over 1d  %s }
      window visits { on Visit  key user  over 1d }
      rule seen { on Profile  reply { count: profile.count } }
      rule visit { on Visit  reply { count: visits.count, known: profile[user].v0 is present } }
      """
          .formatted(
              IntStream.range(0, 32)
                  .mapToObj("previous v%d: text"::formatted)
                  .collect(Collectors.joining("  ")));

  @TempDir private Path dir;

  @Test
  void shouldAnswerEachMessageOfABatchAtAFollower() throws Exception {
    try (LocalCluster cluster =
        new LocalCluster(
            dir, "rules: []", "coordinate.proposalTimeout", "1m", "facts.keptBytesMax", "0")) {
      // given
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      post(cluster.node(0), "/api/v1/catalog", "text/x-distric", RULES);
      String profile =
          JsonObject.of("kind", "profile", "user", "u", "text", "x".repeat(500)).encode();
      for (LocalNode node : cluster.nodes()) {
        LocalCluster.await("a reply", () -> node.send(profile).body().contains("\"count\""));
      }
      int leader = Integer.parseInt(cluster.leaders(0).getLast().substring(1));
      List<String> visits = Collections.nCopies(VISITS, "{\"kind\":\"visit\",\"user\":\"u\"}");

      // when
      HttpResponse<String> receipts =
          post(cluster.node((leader + 1) % 3), "/api/v1/messages", "application/json", "" + visits);

      // then
      assertEquals(
          IntStream.rangeClosed(1, VISITS)
              .mapToObj(i -> JsonObject.of("count", i, "known", true))
              .toList(),
          LocalNode.array(receipts).stream()
              .map(it -> ((JsonObject) it).getJsonObject("reply"))
              .toList());
    }
  }

  private static HttpResponse<String> post(LocalNode node, String path, String type, String body)
      throws Exception {
    HttpResponse<String> response = node.post(path, type, body.getBytes(UTF_8));
    assertEquals(2, response.statusCode() / 100, response::body);
    return response;
  }
}
