package io.distric.qa.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands in {@code docs/connect/http-api.md} and other documents. Each {@code sh} block
 * is a command, and the {@code json} block after it is part of the expected response.
 */
final class HttpGuideTest {

  private static final Pattern EXAMPLE =
      Pattern.compile("(?ms)^```sh\n(.*?)^```\n+```json\n(.*?)^```$");
  private static final int EXAMPLES_MIN = 10;

  @TempDir private Path dir;

  @Test
  void shouldAnswerAsDocumentedInTheGuide() throws Exception {
    // given
    Matcher example = EXAMPLE.matcher(Files.readString(Path.of("../../docs/connect/http-api.md")));
    int examples = 0;
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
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
    assertTrue(examples >= EXAMPLES_MIN, examples + " examples were found");
  }

  @Test
  void shouldAnswerAsDocumentedInTheReadme() throws Exception {
    // given
    String readme = Files.readString(Path.of("../../README.md"));
    Matcher rules = Pattern.compile("(?ms)^```distric\n(.*?)^```$").matcher(readme);
    assertTrue(rules.find());
    int curl = readme.indexOf("```sh\ncurl");
    Matcher example = EXAMPLE.matcher(readme).region(curl, readme.length());
    assertTrue(example.find());
    Path folder = Files.createDirectories(dir.resolve("catalog"));
    Files.writeString(folder.resolve("fraud.distric"), rules.group(1));
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      // when
      String answer = CurlExample.run(example.group(1), node.node().url());

      // then
      CurlExample.assertPart(Json.decodeValue(example.group(2)), Json.decodeValue(answer), answer);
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
