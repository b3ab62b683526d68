package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A catalog that a release has stored gives the answers of this release, until it is adopted. */
final class ReleasedMeaningsTest {

  private static final Path SAMPLES = Path.of("../released/meanings");

  private static final JsonObject TODAY =
      new JsonObject(
          """
          {"reply": {"literal": 3, "plain": 1, "constant": 3, "largest": 30, "inner": [null], "counted": true},
           "positions": {"constant": 3, "largest": 30}}
          """);

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "a4f23fec, 2.0.0-preview.4, pick size verdict condition positions positions waiting",
    "c7aca5c92, 2.0.0-preview.5, LARGEST seen size positions positions waiting"
  })
  void shouldKeepTheAnswersUntilAnOperatorAdoptsTodays(
      String release, String name, String differing) throws Exception {
    // given
    JsonObject sample = new JsonObject(Files.readString(SAMPLES.resolve(release + ".json")));
    JsonObject input = sample.getJsonObject("input");
    String backup = SAMPLES.resolve(release + ".bin").toString();
    assertEquals(0, run("backup", "restore", backup, "--data", dir.resolve("data").toString()));

    try (LocalNode node = LocalNode.start(dir, "rules: []").release()) {
      assertAnswers(sample, node, input);
      assertEquals(0, run("apply", "-f", editedRules().toString(), "--url", node.node().url()));
      assertAnswers(sample, node, input);
      assertTrue(
          node.get("/api/v1/cluster/findings").body().contains("results of release " + name));
    }
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      assertAnswers(sample, node, input);
      JsonObject plan = post(node, "/catalog/adopt-meaning?dry_run=true", new JsonObject());
      assertEquals(Stream.of(differing.split(" ")).sorted().toList(), named(plan));
      assertEquals(2, run("catalog", "adopt", "--url", node.node().url()));
      assertAnswers(sample, node, input);

      // when
      assertEquals(
          0,
          run("catalog", "adopt", plan.getString("catalog_version"), "--url", node.node().url()));

      // then
      assertAnswers(TODAY, node, input);
      assertEquals(1, run("catalog", "diff", "--url", node.node().url()));
      String waiting = "/instances/" + sample.getString("instance");
      post(node, waiting + "/signals", new JsonObject().put("name", "go"));
      assertEquals(
          sample.getJsonObject("waiting"),
          node.json("/api/v1" + waiting + "?wait=result").getJsonObject("output"));
      assertFalse(node.get("/api/v1/cluster/findings").body().contains("results of release"));
    }
  }

  /** Returns a copy of the rules in which a rule, a workflow and the DMN file are changed. */
  private Path editedRules() throws Exception {
    Path folder = Files.createDirectories(dir.resolve("edited"));
    Files.writeString(
        folder.resolve("rules.distric"),
        Files.readString(SAMPLES.resolve("rules/rules.distric"))
            .replace("rule positions {", "rule positions \"edited\" {")
            .replace("workflow positions {", "workflow positions \"edited\" {"));
    Files.writeString(
        folder.resolve("screen.dmn"),
        Files.readString(SAMPLES.resolve("rules/screen.dmn")).replace("DE", "AT"));
    return folder;
  }

  private static void assertAnswers(JsonObject expected, LocalNode node, JsonObject input)
      throws Exception {
    assertEquals(
        expected.getJsonObject("reply"), post(node, "/messages", input).getJsonObject("reply"));
    JsonObject started = post(node, "/workflows/positions/run?wait=result", input);
    assertEquals(
        expected.getJsonObject("positions"),
        started.getJsonArray("results").getJsonObject(0).getJsonObject("output"));
  }

  private static List<String> named(JsonObject plan) {
    return plan.getJsonArray("diagnostics").stream()
        .map(it -> ((JsonObject) it).getString("message").split("'", -1)[1])
        .sorted()
        .toList();
  }

  private static JsonObject post(LocalNode node, String path, JsonObject body) throws Exception {
    HttpResponse<String> answer =
        node.post(
            "/api/v1" + path, "application/json", body.encode().getBytes(StandardCharsets.UTF_8));
    assertTrue(answer.statusCode() < 300, answer.body());
    return LocalNode.object(answer);
  }

  private static int run(String... arguments) {
    return Main.run(arguments);
  }
}
