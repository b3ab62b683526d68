package io.distric.qa.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands in {@code docs/connect/http-api.md} and other documents. Each {@code sh} block
 * is a command, and the {@code json} block after it is part of the expected response.
 */
final class HttpGuideTest {

  private static final Pattern EXAMPLE =
      Pattern.compile("(?ms)^```sh\n(.*?)^```\n+```json\n(.*?)^```$");
  private static final int EXAMPLES_MIN = 16;
  private static final Path DOCS = Path.of("../../docs");

  /** The examples of a page continue those of the pages before it. */
  private static final List<String> PAGES =
      List.of(
          "connect/http-api.md",
          "connect/web-pages.md",
          "reference/messages.md",
          "reference/http.md");

  @TempDir private Path dir;

  @Test
  void shouldAnswerAsDocumentedInTheManual() throws Exception {
    // given
    int examples = 0;
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      for (String page : PAGES) {
        Matcher example = EXAMPLE.matcher(Files.readString(DOCS.resolve(page)));
        while (example.find()) {
          // when
          String command = example.group(1);
          String answer = CurlExample.run(command, node.node().url());

          // then
          CurlExample.assertPart(
              Json.decodeValue(example.group(2)), Json.decodeValue(answer), command + answer);
          examples++;
        }
      }
    }
    assertTrue(examples >= EXAMPLES_MIN, examples + " examples were found");
  }

  @Test
  @Timeout(120)
  void shouldSendTheEventsOfTheGuide() throws Exception {
    // given
    String page = Files.readString(DOCS.resolve("connect/events.md"));
    Matcher path = Pattern.compile("/api/v1/stream\\?[^']+").matcher(page);
    assertTrue(path.find());
    List<String> shown = page.lines().filter(line -> line.startsWith("data: ")).toList();
    String catalog =
        """
        rules: [{id: large, actions: [{workflow: review}]}]
        workflows: [{id: review, tasks: [{id: note, task: core.noop}]}]
        """;
    try (LocalNode node = LocalNode.start(dir, catalog);
        HttpClient client = HttpClient.newHttpClient()) {
      node.result("{}");
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(node.node().url() + path.group()))
              .header("Accept", "text/event-stream")
              .build();

      // when
      try (Stream<String> lines = client.send(request, BodyHandlers.ofLines()).body()) {
        List<String> sent = lines.filter(line -> line.startsWith("data: ")).limit(2).toList();

        // then
        assertEquals(withoutValues(shown), withoutValues(sent));
      }
    }
  }

  /** Removes the parts of events that differ each time. */
  private static List<String> withoutValues(List<String> events) {
    return events.stream()
        .map(
            event ->
                event.replaceAll(
                    "(\"cursor\"|\"subject\"|\"time\"):\"[^\"]*\"|(\"data\"):.*", "$1$2"))
        .toList();
  }

  @Test
  void shouldAnswerAsDocumentedInTheReadme() throws Exception {
    // given
    String readme = Files.readString(Path.of("../../README.md"));
    Matcher rules =
        Pattern.compile("(?ms)^```distric rules/fraud.distric\n(.*?)^```$").matcher(readme);
    assertTrue(rules.find());
    int curl = readme.indexOf("```sh\ncurl");
    Matcher example = EXAMPLE.matcher(readme).region(curl, readme.length());
    assertTrue(example.find());
    Path folder = Files.createDirectories(dir.resolve("catalog"));
    Files.writeString(folder.resolve("fraud.distric"), rules.group(1));
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // when
      String answer = CurlExample.run(example.group(1), node.node().url());
      String smaller = CurlExample.run(example.group(1).replace("3500", "35"), node.node().url());
      String noCard = node.send("{\"amount\": 35}").body();
      String emptyCard = node.send("{\"card\": \"\", \"amount\": 35}").body();

      // then
      CurlExample.assertPart(Json.decodeValue(example.group(2)), Json.decodeValue(answer), answer);
      assertEquals(JsonObject.of("decision", "allow"), new JsonObject(smaller).getValue("reply"));
      assertEquals(JsonObject.of("decision", "deny"), new JsonObject(noCard).getValue("reply"));
      assertEquals(JsonObject.of("decision", "deny"), new JsonObject(emptyCard).getValue("reply"));
    }
  }

  @Test
  void shouldAcceptTheMessageOfThePaymentsExample() throws Exception {
    // given
    String readme = Files.readString(Path.of("../../examples/payments/README.md"));
    String command = readme.substring(readme.indexOf("curl"), readme.indexOf("wait=result'") + 12);
    try (LocalNode node = LocalNode.start(dir, "rules: [{id: a, actions: [{emit: seen}]}]")) {
      // when
      String answer = CurlExample.run(command, node.node().url());

      // then
      assertEquals("accepted", new JsonObject(answer).getString("status"), answer);
    }
  }
}
