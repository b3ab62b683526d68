package io.distric.dsl.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.rule.CompiledModel;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class TrainedModelTest {

  /** Adds 1 for a up to 10, else 2 (also if it is missing); and 10 for the land FR, else 20. */
  private static final String TREES =
      """
      tree
      objective=regression
      feature_names=a land
      feature_infos=[0:100] -1:0:1

      Tree=0
      split_feature=0
      threshold=10
      decision_type=8
      left_child=-1
      right_child=-2
      leaf_value=1 2

      Tree=1
      split_feature=1
      threshold=0
      decision_type=1
      left_child=-1
      right_child=-2
      leaf_value=10 20
      cat_boundaries=0 1
      cat_threshold=2

      end of trees
      pandas_categorical:[["DE", "FR"]]
      """;

  private static final String MODEL = "model m from \"m.txt\" { land: country, a: n }\n";
  private static final String REPLY = "rule r { reply { v: m.value } }\n";
  private static final MatcherCompiler COMPILER = new MatcherCompiler(DecoderLimits.STANDARD);

  @Test
  void shouldNotReadTheFileOfAnOrdinaryParameter() {
    String rule = "rule a { when model is present  run copy { from: \"a.txt\" } }";

    assertEquals(List.of(), CsvTables.mentioned(rule));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"n":10,"country":"FR"}   | 11
          {"n":10.5,"country":"DE"} | 22
          {"n":true,"country":"XX"} | 21
          {"n":null,"country":1}    | 22
          {"country":"FR"}          | 12
          """)
  void shouldGiveEachValueToTheInputWithItsName(String message, int value) throws Exception {
    assertEquals("{\"v\":" + value + "}", reply(checked(MODEL + REPLY, TREES), message));
  }

  @Test
  void shouldRefuseATextForANumber() throws Exception {
    assertEquals(
        "/n must be a number, for input 'a' of model 'm'",
        reply(checked(MODEL + REPLY, TREES), "{\"n\":\"5\"}"));
  }

  @Test
  void shouldLeaveAnInvalidFieldToTheRuleThatTestsTheSchema() throws Exception {
    String rules =
        """
        schema S match true { n: decimal  country?: string }
        rule high { priority 2  on S  when m.value > 99  emit "high" }
        rule invalid { priority 1  on S  when not is_valid()  reply { v: "invalid" } }
        """;

    assertEquals("{\"v\":\"invalid\"}", reply(checked(MODEL + rules, TREES), "{\"n\":\"5\"}"));
  }

  @Test
  void shouldCountInputsByPositionIfTheFileHasNoNames() throws Exception {
    String trees = TREES.replace("a land", "Column_0 Column_1");
    Model model = checked("model m from \"m.txt\" { z: n, b: \"FR\" }\n" + REPLY, trees);

    assertEquals("{\"v\":11}", reply(model, "{\"n\":1}"));
    assertReports("has 1 inputs, but its file needs 2", "model m from \"m.txt\" { z: n }", trees);
  }

  @Test
  void shouldReadWindowsDecisionsAndChangesButNoVariables() throws Exception {
    Model model =
        checked(
            """
            window w { key card  over 1h }
            decision d { when { n: int } then { land: string } hit first  row any => "FR" }
            model m from "m.txt" { a: w.count + n, land: d.land }
            macro score = m.value
            rule first { priority 2  let n = 50  reply { before: score(), own: n }  set n = 10 }
            rule second { when m.value > 11  reply { after: m.value } }
            """,
            TREES);

    assertEquals("{\"before\":11,\"own\":50,\"after\":12}", reply(model, "{\"card\":1,\"n\":9}"));
  }

  @Test
  void shouldComputeOnceForTheSameInputs() {
    CompiledModel model = new CompiledModel(checked(MODEL, TREES).models().getFirst());

    Value first = model.predict(new Value[] {new Value.Text("FR"), Value.Num.of(1)});

    assertSame(first, model.predict(new Value[] {new Value.Text("FR"), Value.Num.of(1)}));
    assertNotEquals(first, model.predict(new Value[] {new Value.Text("DE"), Value.Num.of(1)}));
  }

  @Test
  void shouldCompileTheLargestNumberOfInputs() throws Exception {
    int more = TrainedModel.INPUTS_MAX - 2;
    String trees =
        TREES
            .replace("a land", "a land" + repeated(" f%s", more))
            .replace("-1:0:1", "-1:0:1" + " [0:1]".repeat(more));
    String rules =
        MODEL.replace(" }", repeated(", f%1$s: x%1$s * y + 1", more) + " }")
            + "rule r { when m.value > 1 and m.value < 50 and m.value != 3 and m.value != 4\n"
            + "reply { v: m.value, w: m.value + m.value } }";

    assertEquals("{\"v\":21,\"w\":42}", reply(checked(rules, trees), "{\"n\":1}"));
  }

  @ParameterizedTest
  @EnumSource
  void shouldCarryTheFileInEachFormat(FileFormat format) throws Exception {
    String large = TREES + repeated("x%s\n", 5_000);
    Model model = checked(MODEL.replace("a: n", "\n// why\n\"a\": n\n") + REPLY, large);

    String text = format.print(model);
    ReadResult read = new SourceReader().read(new SourceText("a" + format.ending(), text));

    assertEquals(List.of(), read.diagnostics());
    assertEquals(text, format.print(read.model()));
    assertTrue(text.contains("why"), text);
    assertEquals(model.models().getFirst().content(), read.model().models().getFirst().content());
    assertEquals("{\"v\":11}", reply(read.model(), "{\"n\":1,\"country\":\"FR\"}"));
  }

  @ParameterizedTest
  @EnumSource
  void shouldFindTheNameOfTheFileInEachFormat(FileFormat format) {
    Model model = new SourceReader().read(new SourceText("a.distric", MODEL)).model();

    assertEquals(List.of("m.txt"), CsvTables.mentioned(format.print(model)));
    assertFalse(ModelFiles.isModel(format.print(model)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          model m from "x.txt" { a: n }                          | it was not found
          model m from "m.onnx" { a: n }                         | does not end with .json, .ubj
          model m from "m.txt" { a: n } with { content: ["?"] }  | 'content' is damaged
          model m from "m.txt" { a: n }                          | lacks inputs of its file: 'land'
          model m from "m.txt" { a: n, lamd: c }                 | has the input 'lamd', which
          model m from "m.txt" { a: n, a: n, land: c }           | already has the input 'a'
          model m from "m.txt" { a: lower(n), land: c }          | cannot take text as its input 'a'
          model m from "m.txt" { a: now(), land: c }             | cannot take a time
          model m from "m.txt" { a: m.value, land: c }           | read the model itself
          § rule r { when m.probability > 0  stop }              | has no result 'probability'
          § schema S { n: string } rule r { on S  add s m.value} | cannot take text as its input 'a'
          § const C = m.value                                    | cannot read model 'm'
          § window w { key k  over 1h  sum s: m.value }          | cannot read model 'm'
          § workflow w { task t: core.echo { v: m.value } }      | cannot use model 'm'
          """)
  void shouldReportAMistake(String rules, String expected) {
    assertReports(expected, rules.replace("§", MODEL), TREES);
  }

  @Test
  void shouldNameAKindOfModelThatItCannotCompute() {
    assertReports("multiclass", MODEL, TREES.replace("regression", "multiclass num_class:3"));
  }

  @ParameterizedTest
  @CsvSource({
    "> 80, true",
    "> 1, true",
    "< 0, true",
    "== 80, true",
    "between 50 and 80, true",
    "> 0.8, false",
    ">= 1, false",
    "== 0.5, false",
    "between 0.2 and 0.3, false",
    "* 100 > 80, false"
  })
  void shouldWarnOfAProbabilityThatIsNeverReached(String test, boolean warns) {
    String trees = TREES.replace("regression", "binary sigmoid:1");
    String rules = MODEL + "rule r { when m.probability " + test + "  reply { v: 1 } }";

    if (warns) {
      assertReports("is a number from 0 to 1", rules, trees);
    } else {
      checked(rules, trees);
    }
  }

  @Test
  void shouldKeepTheWordAsAName() throws Exception {
    String rules =
        """
        schema Car match model != "x" { model: string }
        table cars key model rows [{ model: "T", year: 1908 }]
        rule model { when
        model in ["T"]  reply { model: cars[model].year } }
        """;

    assertEquals("{\"model\":1908}", reply(checked(rules, ""), "{\"model\":\"T\"}"));
  }

  private static String repeated(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
  }

  private static void assertReports(String expected, String rules, String trees) {
    ReadResult read = read(rules, trees);
    List<Diagnostic> found = read.hasErrors() ? read.diagnostics() : check(read.model());
    assertTrue(found.stream().anyMatch(it -> it.message().contains(expected)), found::toString);
  }

  private static Model checked(String rules, String trees) {
    ReadResult read = read(rules, trees);
    assertEquals(List.of(), read.diagnostics());
    assertEquals(List.of(), check(read.model()));
    return read.model();
  }

  private static List<Diagnostic> check(Model model) {
    return Checker.check(model, Sources.of("a.distric"));
  }

  private static ReadResult read(String rules, String trees) {
    return new SourceReader().read(new SourceText("a.distric", rules, Map.of("m.txt", trees)));
  }

  private static String reply(Model model, String json) throws MalformedMessage {
    Matcher matcher = COMPILER.compile(model, 1);
    byte[] bytes = json.getBytes(UTF_8);
    MessageView view = matcher.newView();
    view.readJson(bytes, 0, bytes.length, 0, null);
    view.setFacts(new Facts(new LocalWindows().count(matcher, view, 0), LiveRows.NONE));
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return view.isRefused()
        ? view.violations().getFirst().sentence()
        : new String(Objects.requireNonNull(matches.reply()), UTF_8);
  }
}
