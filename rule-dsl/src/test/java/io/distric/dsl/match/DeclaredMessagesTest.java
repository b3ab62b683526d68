package io.distric.dsl.match;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.compile.RuleChange;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the declaration {@code message} in an embedded matcher. */
final class DeclaredMessagesTest {

  private static final String RULES =
      """
      schema Early match true { note: string }
      message Placed match type == "placed" { amount: decimal }
      message Urgent match urgent == true { by: string }
      message Named { name: string }
      window orders { on Placed  over 1h }
      window everything { over 1h }
      rule all { emit "e" }
      rule early { on Early  emit "e" }
      rule named { on Named  emit "e" }
      rule placed { on Placed  when is_valid()  emit "e" }
      rule urgent { on Urgent  emit "e" }
      """;

  /** Most messages violate the schema, which must have no effect on a {@code message}. */
  private static final MatcherCompiler COMPILER = Judged.COMPILER.flagging();

  private static final String INVALID = "{'type':'placed','amount':'1'}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'type':'placed','amount':1}                        |        | all early placed
          {'type':'placed','amount':1}                        | Other  | all early placed
          {'type':'placed','amount':1}                        | Early  | all early placed
          {'type':'placed','amount':1,'name':'a'}             | Named  | all early named placed
          {'type':'placed','amount':1,'urgent':true,'by':'a'} |        | all early placed urgent
          {'amount':1}                                        | Placed | all early placed
          {'amount':'1'}                                      |        | all early
          {'amount':'1'}                                      | Placed | refused /amount
          {'type':'placed','amount':'1'}                      |        | refused /amount
          {'type':'placed','amount':null}                     | Other  | refused /amount
          {'type':'placed','note':'a'}                        | Early  | refused /amount
          {'type':'placed','name':'a'}                        | Named  | refused /amount
          {'type':'placed','amount':1,'urgent':true}          |        | refused /by
          """)
  void shouldApplyEachDeclarationThatSelectsAMessage(
      String json, @Nullable String type, String expected) throws MalformedMessage {
    Model model = model(RULES);
    MatcherCompiler unchecked = new MatcherCompiler(DecoderLimits.STANDARD, Dialects.NONE, false);
    for (MatcherCompiler compiler : List.of(COMPILER, unchecked)) {
      // given
      Matcher matcher = compiler.compile(model, 1);

      // when
      String outcome = outcome(matcher, read(matcher.newView(), json, type));
      List<Explanation> explained =
          new Explainer(model, matcher, Dialects.NONE).all(bytes(json), 0, type);

      // then
      assertEquals(expected, outcome);
      assertEquals(
          expected.startsWith("refused") ? "" : expected,
          explained.stream()
              .filter(Explanation::matched)
              .map(Explanation::ruleId)
              .collect(Collectors.joining(" ")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Early, placed, , first all placed",
    "Early, placed, Early, first all placed",
    "Named, placed, Named, first all early placed",
    "Placed, placed, , first",
    "Placed, placed, Placed, first",
    "Placed, placed, Named, first",
    "Placed, other, Placed, first all early",
    "Early, other, , first"
  })
  void shouldLetNoHeaderAndNoSchemaStopTheRulesOfAMessage(
      String stopping, String kind, @Nullable String type, String expected)
      throws MalformedMessage {
    // given
    Model model = model(RULES + "rule first { on " + stopping + "  priority 9  stop }");
    Matcher matcher = COMPILER.compile(model, 1);
    String json = "{'type':'" + kind + "','amount':1,'name':'a'}";

    // when, then
    assertEquals(expected, outcome(matcher, read(matcher.newView(), json, type)));
    assertEquals(
        List.of(expected.split(" ")),
        new Explainer(model, matcher, Dialects.NONE)
            .all(bytes(json), 0, type).stream()
                .filter(Explanation::matched)
                .map(Explanation::ruleId)
                .toList());
  }

  @Test
  void shouldCountARefusedMessageInNoWindow() throws MalformedMessage {
    Matcher matcher = COMPILER.compile(model(RULES), 1);
    MessageView view = matcher.newView();

    assertEquals(Set.of(), counting(matcher, read(view, INVALID, null)));
    assertEquals(
        Set.of("everything", "orders"),
        counting(matcher, read(view, "{'type':'placed','amount':1}", "Other")));
    assertEquals(Set.of("everything"), counting(matcher, read(view, "{}", null)));
  }

  @Test
  void shouldExcuseOnlyTheNamedFieldsOfOneMessage() throws MalformedMessage {
    Matcher matcher = COMPILER.compile(model(RULES), 1);
    MessageView view = matcher.newView();

    read(view, INVALID, null).excuse(List.of("/am"));
    assertEquals("refused /amount", outcome(matcher, view));
    read(view, INVALID, null).excuse(List.of("/amount"));
    assertEquals("all early placed", outcome(matcher, view));
    assertEquals("refused /amount", outcome(matcher, read(view, INVALID, null)));
  }

  @ParameterizedTest
  @CsvSource({"message Placed, schema Placed, all early", "decimal, string, all early placed"})
  void shouldFollowAnEditOfTheDeclaration(String from, String to, String expected)
      throws MalformedMessage {
    // given
    Model strict = model(RULES);
    Model lenient = strict.withSchemas(model(RULES.replace(from, to)).schemas());

    // when
    Matcher edited =
        COMPILER.compile(
            lenient, 2, RuleChange.between(strict, lenient), COMPILER.compile(strict, 1));
    Matcher restored = COMPILER.compile(strict, 3, RuleChange.between(lenient, strict), edited);

    // then
    assertEquals(expected, outcome(edited, read(edited.newView(), INVALID, null)));
    assertEquals("refused /amount", outcome(restored, read(restored.newView(), INVALID, null)));
  }

  private static Set<String> counting(Matcher matcher, MessageView view) {
    return new LocalWindows().count(matcher, view, 0).fields().keySet();
  }

  private static String outcome(Matcher matcher, MessageView view) {
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    String refusal = view.isRefused() ? "refused " + view.violations().getFirst().pointer() : "";
    return refusal
        + IntStream.range(0, matches.size())
            .mapToObj(matches::ruleId)
            .collect(Collectors.joining(" "));
  }

  private static MessageView read(MessageView view, String json, @Nullable String type)
      throws MalformedMessage {
    view.readJson(bytes(json), 0, json.length(), 0, type);
    return view;
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }

  private static Model model(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
