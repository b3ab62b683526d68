package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the tools for authors treat signals by labels and cancellations. */
final class LabelActionsTest {

  private static final String RULES =
      """
      rule open { when type == "open"  run order { id: id, customer: customer } }
      rule close { when type == "close"  signal order.closed with { labels: { customer: customer } } }
      rule end { when type == "end"  cancel order with { labels: { customer: customer } } }
      rule again { when type == "again"  cancel order with { labels: { customer: "c" } }  run order { id: id, customer: "c" } }
      workflow order {
        labels { customer: input.customer }
        wait end: signal("closed") with { timeout: 3d }
        output { id: input.id }
      }
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          OPEN CLOSE DONE { id: 1 } } | 0 | 0 failed
          OPEN given { type: "end", customer: "c" } CLOSE DONE {} } | 1 | rule 'end' cancelled it
          OPEN given { type: "end" } CLOSE DONE { id: 1 } } expect cancel order with { unused: true } | 0 | 0 failed
          OPEN given { type: "again", id: 2 } CLOSE DONE { id: 2 } } | 0 | 0 failed
          OPEN given { type: "again", id: 2 } CLOSE DONE { id: 1 } } | 1 | 1 failed
          OPEN given { type: "close" } DONE {} } | 1 | because the label 'customer' has no value
          given { type: "end" } expect cancel order | 1 | label customer has no value, so no instance is selected
          CLOSE expect signal order.closed with { labels: { customer: "d" } } | 1 | label customer: expected "d", found "c"
          CLOSE expect cancel order | 1 | expected a cancellation of workflow 'order'
          """)
  void shouldRunAStory(String clauses, int exit, String output) throws IOException {
    // given
    String test =
        clauses
            .replace("OPEN", "given { type: \"open\", id: 1, customer: \"c\" }")
            .replace("CLOSE", "given { type: \"close\", customer: \"c\" }")
            .replace("DONE", "expect workflow order completed with { output:");
    Files.writeString(folder.resolve("rules.distric"), RULES + "test \"it\" { " + test + " }\n");

    // when
    int code = console.run("test -f " + folder);

    // then
    assertEquals(exit, code, this::printed);
    assertTrue(printed().contains(output), this::printed);
  }

  @Test
  void shouldPrintTheLabelsInEval() throws IOException {
    assertEquals(0, run("eval -o json"), this::printed);
    assertTrue(printed().contains("\"labels\":{\"customer\":null}"), this::printed);
    assertTrue(
        printed()
            .contains(
                "\"cancellations\":[{\"rule_id\":\"end\",\"workflow\":\"order\",\"key\":null,\"labels\":{\"customer\":\"7\"}}]"),
        this::printed);
  }

  @Test
  void shouldReplayOtherLabelsAsOtherDecisions() throws IOException {
    // given
    Path old =
        Files.writeString(
            folder.resolve("old.distric"),
            RULES.replace("labels: { customer: customer }", "labels: { customer: type }"));

    // when
    int code = run("replay --against " + old);

    // then
    assertEquals(1, code, this::printed);
    assertTrue(printed().contains("2 of 2 results change"), this::printed);
  }

  private int run(String command) throws IOException {
    Path rules = Files.writeString(folder.resolve("new.distric"), RULES);
    Path messages =
        Files.write(
            folder.resolve("messages"),
            List.of("{\"type\":\"close\"}", "{\"type\":\"end\",\"customer\":7}"));
    return console.run("%s -f %s -m %s".formatted(command, rules, messages));
  }

  private String printed() {
    return console.out() + console.err();
  }
}
