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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                 | 0 | {"Verdict":null,"Opening":"09:00:00@Europe/Berlin"}
          --engine standard  | 0 | "Verdict":"deny"
          --engine Standard  | 2 | did you mean standard?
          """)
  void shouldFollowTheNamedEngine(String option, int code, String output) throws IOException {
    // given
    Path file =
        Files.writeString(
            folder.resolve("a.dmn"),
            """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" exporter="Camunda Modeler">
              <decision name="Verdict"><decisionTable>
                <output><defaultOutputEntry><text>"deny"</text></defaultOutputEntry></output>
              </decisionTable></decision>
              <decision name="Opening"><literalExpression>
                <text>time(date and time("2026-07-01T09:00:00@Europe/Berlin"))</text>
              </literalExpression></decision>
            </definitions>
            """);

    // when
    int ended = console.input("{}").run(("eval -o json -m - -f " + file + " " + option).strip());

    // then
    assertEquals(code, ended, console::err);
    assertTrue((console.out() + console.err()).contains(output), console.out() + console.err());
  }

  @Test
  void shouldRefuseAnEngineForARuleFile() throws IOException {
    Path file = Files.writeString(folder.resolve("a.distric"), "");

    assertEquals(2, console.input("{}").run("eval --engine drools -m - -f " + file));
    assertTrue(console.err().contains("write engine \"drools\" in the declaration"), console::err);
  }

  private int eval(String messages) throws IOException {
    Path file = Files.writeString(folder.resolve("a.dmn"), FILE);
    return console.input(messages).run("eval -o json -m - -f " + file);
  }
}
