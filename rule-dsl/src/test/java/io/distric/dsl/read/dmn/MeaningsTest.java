package io.distric.dsl.read.dmn;

import static io.distric.dsl.read.dmn.DmnTest.RULES;
import static io.distric.dsl.read.dmn.DmnTest.decide;
import static io.distric.dsl.read.dmn.DmnTest.literal;
import static io.distric.dsl.read.dmn.DmnTest.read;
import static io.distric.dsl.read.dmn.DmnTest.table;
import static io.distric.dsl.read.dmn.DmnTest.text;
import static io.distric.dsl.read.dmn.EnginesTest.marked;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.print.ModelPrinter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A stored decision gives the results of its release, apart from the documented cases. */
class MeaningsTest {
  private static final String REFUSED = "refused";
  private static final String DENY =
      "<defaultOutputEntry>" + text("\"deny\"") + "</defaultOutputEntry>";

  /** The documented cases: the answer in place of that of level 7, by file and message. */
  private static final Map<String, String> CORRECTED =
      Map.of(
          "boolean-cell {\"n\":1,\"limit\":true}", "\"none\"",
          "large-sum {\"a\":1e200,\"b\":1}", "1E+200",
          "large-sum {\"a\":0.001,\"b\":900}", "0",
          "equal-outputs {\"n\":2,\"size\":\"large\"}", "1");

  static Stream<Arguments> recordedAnswers() throws IOException {
    return resource("answers.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> Arguments.of((Object[]) line.split(" \\| ", -1)));
  }

  @ParameterizedTest
  @MethodSource("recordedAnswers")
  @Tag("slow")
  void shouldGiveTheAnswersOfTheReleases(
      String file, String engine, String message, String ofLevel7, String ofLevel8)
      throws Exception {
    // given
    String dmn = marked(DmnEngine.named(engine).orElseThrow(), resource(file + ".dmn"));

    // when
    Model today = read(RULES, dmn).model();
    Model earlier = ignoringEngine(today);

    // then
    assertEquals(ModelPrinter.model(today), ModelPrinter.model(earlier));
    MatcherCompiler released = new MatcherCompiler(DecoderLimits.STANDARD).beforeUpgrade();
    String answer = decide(released, earlier, message);
    if (!ofLevel7.equals(REFUSED)) {
      assertEquals(CORRECTED.getOrDefault(file + " " + message, ofLevel7), answer);
    }
    if (!ofLevel8.equals(REFUSED)) {
      assertEquals(ofLevel8, decide(released, today, message));
    }
    if (!answer.equals(decide(released, today, message))) {
      assertTrue(DmnFile.difference(decision(today)).isPresent());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          default      | FLOWABLE  | Flowable ignores the default in 'D'
          default      | CAMUNDA_7 | Camunda 7 ignores the default in 'D'
          default      | CAMUNDA_8 | Camunda 8 decides on types, lists of values and expressions in place of the standard
          default      | STANDARD  |
          boolean-cell | STANDARD  |
          odd-names    | STANDARD  |
          zoned-time   | STANDARD  |
          """)
  void shouldNameTheDifference(String file, DmnEngine engine, String phrase) throws IOException {
    Model today = read(RULES, marked(engine, resource(file + ".dmn"))).model();

    Optional<String> found = DmnFile.difference(decision(ignoringEngine(today)));

    assertEquals(Optional.ofNullable(phrase), found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CAMUNDA_7 | [1, 2]
          CAMUNDA_7 | cellInput < 2
          CAMUNDA_7 | count(xs)
          CAMUNDA_7 | date("2026-01-01").day
          FLOWABLE  | == 1
          """)
  void shouldKeepTheDefaultOfAFileWithNewerParts(DmnEngine engine, String cell) throws Exception {
    Model today =
        read(RULES, EnginesTest.of(engine, table("", "n", DENY, cell, "\"allow\""))).model();

    Model edited = ignoringEngine(today);

    assertEquals("\"allow\"", decide(edited, "{\"n\":1,\"xs\":[0]}"));
    assertEquals("\"deny\"", decide(edited, "{\"n\":7,\"xs\":[0]}"));
    assertEquals("\"none\"", decide(today, "{\"n\":7,\"xs\":[0]}"));
    assertTrue(DmnFile.difference(decision(today)).orElseThrow().contains("default"));
  }

  @Test
  void shouldKeepTheDefaultOfAFileThatIsTooLargeForLevel7() throws Exception {
    String sum = "1" + " + n".repeat(120);
    Model today =
        read(
                RULES,
                EnginesTest.of(
                    DmnEngine.CAMUNDA_7, table("", "n", DENY, "1", "string(" + sum + ")")))
            .model();

    assertEquals("\"deny\"", decide(ignoringEngine(today), "{\"n\":7}"));
  }

  @Test
  void shouldKeepReadingARequiredDecisionInAFileWithNewerParts() throws Exception {
    String points = table("", "n", "", "cellInput > 0", "10").replace("'D'", "'score'");
    Model today =
        read(RULES, EnginesTest.of(DmnEngine.CAMUNDA_7, points + literal("D", "score", "score")))
            .model();

    assertEquals("10", decide(ignoringEngine(today), "{\"n\":1,\"score\":99}"));
  }

  @Test
  void shouldHaveNoDoubtAndNoChangeAtLevel7() throws IOException {
    Model doubted =
        read(RULES, marked(DmnEngine.CAMUNDA_7, resource("hidden-decision.dmn"))).model();
    Model changed = read(RULES, marked(DmnEngine.CAMUNDA_7, resource("default.dmn"))).model();

    assertEquals(List.of(), WrongResult.in(ignoringEngine(doubted)));
    assertEquals(List.of(), WrongResult.changesIn(ignoringEngine(changed)));
    assertEquals(1, WrongResult.in(doubted).size());
    assertEquals(1, WrongResult.changesIn(changed).size());
    assertTrue(DmnFile.difference(decision(doubted)).orElseThrow().contains("R291"));
  }

  @Test
  void shouldLeaveARefusedDecisionAsItIs() {
    Decision refused = decision(read(RULES, "<definitions").model());

    assertSame(refused, DmnFile.ignoringEngine(refused));
    assertEquals(Optional.empty(), DmnFile.difference(refused));
  }

  static Model ignoringEngine(Model model) {
    return model.withDecisions(List.of(DmnFile.ignoringEngine(decision(model))));
  }

  static Decision decision(Model model) {
    return model.decisions().getFirst();
  }

  static String resource(String name) throws IOException {
    try (InputStream in = MeaningsTest.class.getResourceAsStream("/dmn-meanings/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
