package io.distric.qa.workflows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A loop with {@code keep_going}, as an author and an operator see it. */
final class KeepGoingNodeTest {

  private static final String RULES =
      """
      workflows:
        - id: payroll
          steps:
            - id: each
              foreach: {as: pause, in: {ref: input.pauses}, parallel: 2, keep_going: 20}
              steps: [{id: pay, task: core.sleep, params: {duration: {ref: pause}}}]
      """;

  @TempDir private Path dir;

  @Test
  void shouldListTheFailedElementsAndLetAnOperatorRepairThemAfterARestart() throws Exception {
    // given
    String id;
    try (LocalNode node = LocalNode.start(dir, RULES)) {
      byte[] input = "{\"pauses\": [\"1ms\", \"x\", \"1ms\", \"y\", \"1ms\"]}".getBytes(UTF_8);
      var receipt =
          node.post("/api/v1/workflows/payroll/run?wait=result", "application/json", input);
      id = LocalNode.object(receipt).getJsonArray("instances").getString(0);
    }

    try (LocalNode node = LocalNode.start(dir, RULES)) {
      String url = " --url " + node.node().url();
      assertHas(
          run("instance why " + id + url),
          "2 of 5 elements of 'each' failed: 1 (bad_input), 3 (bad_input)");
      var _ = run("instance retry --dry-run " + id + url);

      // when
      var _ = run("instance retry " + id + " --skip each[1].pay" + url);
      LocalCluster.await(
          "the second dead letter", () -> node.instance(id).encode().contains("1 of 5 elements"));
      var _ = run("instance retry " + id + " --skip each[3].pay" + url);

      // then
      LocalCluster.await(
          "the end", () -> node.instance(id).getString("status").equals("completed"));
    }
  }

  @Test
  void shouldExplainTheLoop() throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("a.yaml"), RULES);

    // when
    String text = run("explain --workflow payroll -f " + file);

    // then
    assertHas(
        text,
        "for each element of each, until 20 have failed",
        "point of no return: if an element fails");
  }

  @Test
  void shouldRefuseTheOptionBesideOptional() throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("a.yaml"), RULES + "        optional: true\n");
    Console console = new Console();

    // when
    int code = console.run("check -f " + file);

    // then
    assertEquals(1, code);
    assertHas(console.out() + console.err(), "R111: 'each' has keep_going and optional");
  }

  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), () -> console.out() + console.err());
    return console.out();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }
}
