package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes rows of a live table with If-Match and If-None-Match. */
final class RowConditionsTest {

  private static final String ROWS = "/api/v1/tables/blocked/rows/";

  @TempDir private static Path dir;
  private static LocalNode node;
  private static HttpClient client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "tables: [{name: blocked, key: card, live: true}]");
    client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  @Test
  void shouldRefuseAChangeOfARowThatHasOtherCellsOrAnotherExpiry() throws Exception {
    // given
    assertEquals(200, status("PUT", "a", 1, "If-None-Match", "*"));
    String first = tag("a");
    assertEquals(200, status("PUT", "a", 2, "If-Match", first));
    String second = tag("a");

    // when
    assertEquals(200, status("PUT", "a?ttl=1h", 2, "If-Match", "W/" + second));

    // then
    assertEquals(412, status("PUT", "a", 3, "If-Match", first));
    assertEquals(412, status("PUT", "a", 3, "If-Match", second));
    assertEquals(412, status("PUT", "a", 3, "If-None-Match", "*"));
    assertEquals(400, status("PUT", "a", 3, "If-None-Match", first));
    assertEquals(412, status("DELETE", "a", 0, "If-Match", second));
    assertEquals(2, node.json(ROWS + "a").getJsonObject("row").getInteger("n"));
  }

  @Test
  void shouldRefuseAChangeOfARowThatWasDeleted() throws Exception {
    // given
    assertEquals(200, status("PUT", "b", 1, "If-None-Match", "*"));
    assertEquals(200, status("PUT", "b", 2, "If-Match", "*"));
    String tag = tag("b");
    assertEquals(200, status("DELETE", "b", 0, "If-Match", tag));

    // when
    HttpResponse<String> answer = send("PUT", "b", 3, "If-Match", tag).join();

    // then
    assertTrue(answer.body().contains("DC-5034"), answer.body());
    assertEquals(412, status("PUT", "b", 3, "If-Match", "*"));
    assertEquals(404, node.get(ROWS + "b").statusCode());
  }

  @Test
  void shouldAcceptOnlyOneOfSeveralChangesAtTheSameTime() throws Exception {
    // given
    assertEquals(200, status("PUT", "c", 0, "If-None-Match", "*"));
    String tag = tag("c");

    // when
    List<CompletableFuture<HttpResponse<String>>> answers =
        IntStream.rangeClosed(1, 4).mapToObj(n -> send("PUT", "c", n, "If-Match", tag)).toList();

    // then
    assertEquals(
        List.of(200, 412, 412, 412),
        answers.stream().map(it -> it.join().statusCode()).sorted().toList());
  }

  private static String tag(String key) throws Exception {
    return node.get(ROWS + key).headers().firstValue("ETag").orElseThrow();
  }

  private static int status(String method, String key, int n, String header, String value) {
    return send(method, key, n, header, value).join().statusCode();
  }

  private static CompletableFuture<HttpResponse<String>> send(
      String method, String key, int n, String header, String value) {
    String body = method.equals("PUT") ? "{\"n\": " + n + "}" : "";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + ROWS + key))
            .headers("Content-Type", "application/json", header, value)
            .method(method, BodyPublishers.ofString(body))
            .build();
    return client.sendAsync(request, BodyHandlers.ofString());
  }
}
