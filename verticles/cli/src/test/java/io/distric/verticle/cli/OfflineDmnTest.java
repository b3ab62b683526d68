package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code eval} with a DMN file of which only some decisions are supported. */
final class OfflineDmnTest {

  /** The first decision is refused after the table that it reads was translated. */
  private static final String FILE =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/">
        <decision id="total" name="Total">
          <informationRequirement><requiredDecision href="#fee"/></informationRequirement>
          <literalExpression><text>Fee + mean(items)</text></literalExpression>
        </decision>
        <decision id="fee" name="Fee"><decisionTable>
          <input><inputExpression><text>n</text></inputExpression></input><output/>
          <rule><inputEntry><text>1</text></inputEntry><outputEntry><text>5</text></outputEntry></rule>
        </decisionTable></decision>
        <decision id="tax" name="Tax">
          <informationRequirement><requiredDecision href="#total"/></informationRequirement>
          <literalExpression><text>Total / 10</text></literalExpression>
        </decision>
      </definitions>
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  @Test
  void shouldEvaluateTheSupportedDecisionsAndNameTheOthers() throws IOException {
    // when
    int code = eval("{\"n\": 1}");

    // then
    assertEquals(1, code, console::err);
    JsonObject line = new JsonObject(console.out());
    assertEquals("{\"Total\":null,\"Fee\":5,\"Tax\":null}", line.getValue("decisions").toString());
    String reason = "refused at line 4: 'Total': the function 'mean' is not supported";
    assertEquals(JsonObject.of("Total", reason, "Tax", reason), line.getJsonObject("errors"));
    for (String part : List.of("a.dmn:4:1", "R131: 'Total'", "decision 'Tax' needs 'Total'")) {
      assertTrue(console.err().contains(part), console::err);
    }
  }

  @Test
  void shouldFailForARefusedDecisionWithoutMessages() throws IOException {
    assertEquals(1, eval(""), console::err);
  }

  private int eval(String messages) throws IOException {
    Path file = Files.writeString(folder.resolve("a.dmn"), FILE);
    return console.input(messages).run("eval -o json -m - -f " + file);
  }
}
