package io.distric.dsl.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the budget for the values that rules and constants compute. */
final class ValueBudgetTest {

  private static final String MESSAGE =
      "{\"s\":\"%s\",\"c\":\"%s\",\"j\":\"[%s0]\",\"l\":[%s0],\"n\":1}"
          .formatted(
              "x".repeat(500_000), "\\u0001".repeat(40_000), "0,".repeat(50_000), "0,".repeat(999));

  static Stream<String> growing() {
    return Stream.of(
        "rule r { emit \"t\" { v: \"" + times(900, "${s}") + "\" } }",
        "rule r { when length(s" + times(30, " + s") + ") > 0  emit \"t\" {} }",
        "rule r { let a0 = s "
            + times(40, "let a# = a< + a< ")
            + "when a40 == \"\" emit \"t\" {} }",
        "rule r { let a0 = n " + times(60, "let a# = [a<, a<] ") + "set v = a60 }",
        "rule r { let a0 = n " + times(60, "let a# = {x: a<, y: a<} ") + "reply { v: a60 } }",
        "rule r { " + times(30, "let a# = s + \"#\" ") + "set v = 1 }",
        "rule r { " + times(30, "let a# = json(j)[#] ") + "set v = 1 }",
        "rule r { " + times(30, "let a# = split(j, \",\") ") + "set v = 1 }",
        "rule r { emit \"t\" { " + times(900, "v#: s, ") + "n: n } }",
        "rule r { reply { " + times(900, "v#: s, ") + "n: n } }",
        "rule r { emit \"t\" { v: text([" + times(100, "c, ") + "n]) } }",
        "rule r { set v = [" + times(100, "c, ") + "n] }",
        "rule r { " + times(60, "set n = [n, n] ") + "}",
        "rule r { emit \"t\" { v: map(l, i => s) } }",
        "rule r { when length(map(l, a => l)) > 0  emit \"t\" {} }",
        "rule r { emit \"t\" { v: join(l, s) } }",
        "rule r { emit \"t\" { v: replace(s, \"x\", c) } }",
        "rule r { " + times(30, "emit \"t\" { v: s } ") + "}",
        "rule r { " + times(30, "signal w.go with { key: s } ") + "}",
        "const C = \""
            + "x".repeat(20_000)
            + "\" rule r { emit \"t\" { v: ["
            + times(900, "C, ")
            + "1] } }");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("growing")
  void shouldFailAMessageWhoseRulesComputeTooMuch(String rules) {
    // given
    Matcher matcher = Matching.compile(read(rules));
    MessageView view = matcher.newView();

    // when
    ValueTooLargeException failed =
        assertThrows(ValueTooLargeException.class, () -> Matching.of(matcher, view, MESSAGE, null));

    // then
    String message = String.valueOf(failed.getMessage());
    assertTrue(
        message.startsWith("in rule 'r', the computed values have more than 8388608"), message);
  }

  static Stream<String> ordinary() {
    return Stream.of(
        "rule r { emit \"t\" { v: s" + times(100, " + \"#\" + lower(text(n))") + " } }",
        "rule r { when length(replace(s, \"x\", \"xyz\")) == 1500000  emit \"t\" {} }",
        "rule r { emit \"t\" { v: " + times(30, "trim(") + "s" + times(30, ")") + " } }",
        "rule r { emit \"t\" { v: " + times(30, "{a: ") + "s" + times(30, "}") + " } }",
        "rule r { when "
            + times(60, "lower(s + \"#\") contains \"y\" or ")
            + "n == 1  emit \"t\" {} }",
        times(60, "rule q# { when s + \"#\" == lower(s)  emit \"t\" {} } ")
            + "rule r { emit \"t\" {} }",
        "rule r { emit \"t\" { " + times(15, "v#: s + \"#\", ") + "n: n } }");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("ordinary")
  void shouldNotCountValuesThatAreUsedUp(String rules) {
    // given
    Matcher matcher = Matching.compile(read(rules));
    MessageView view = matcher.newView();

    // when
    Matching.of(matcher, view, MESSAGE, null);
    Matching second = Matching.of(matcher, view, MESSAGE, null);

    // then
    assertEquals(List.of("r"), second.matched());
  }

  @Test
  void shouldGiveALargerMessageALargerBudget() {
    // given
    Matcher matcher =
        Matching.compile(read("rule r { emit \"t\" { v: s" + times(4, " + s + t") + " + t } }"));

    // when
    Matching result =
        Matching.of(matcher, "{\"s\":\"%1$s\",\"t\":\"%1$s\"}".formatted("x".repeat(1_000_000)));

    // then
    assertTrue(result.emits().getFirst().length() > 10_000_000);
  }

  static Stream<String> growingConstants() {
    return Stream.of(
        "const A0 = \"x\" " + times(40, "const A# = A< + A< "),
        "const A0 = 1 " + times(60, "const A# = [A<, A<] "),
        "const A0 = \"x\" "
            + times(20, "const A# = A< + A< ")
            + "workflow w { task a: t.a { v: A20 } }");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("growingConstants")
  void shouldReportConstantsThatComputeTooMuch(String source) {
    // when
    List<String> found = check(source);

    // then
    assertEquals(1, found.size(), found::toString);
    assertTrue(found.getFirst().startsWith("R203 with 'A"), found::toString);
    assertTrue(check(source + " rule other { when nothing(1) }").containsAll(found));
  }

  @Test
  void shouldAcceptConstantsThatAreLargeInTheirSource() {
    // given
    String source = times(10, "const A# = \"" + "x".repeat(1_000_000) + "\" ");

    // when
    List<String> found = check(source + "const ALL = [" + times(10, "A#, ") + "A1]");

    // then
    assertEquals(List.of(), found);
  }

  /** Repeats a text, with its number from 1 for {@code #}, and the number before for {@code <}. */
  private static String times(int count, String text) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> text.replace("#", "" + i).replace("<", "" + (i - 1)))
        .collect(Collectors.joining());
  }

  private static List<String> check(String source) {
    return Checker.check(read(source), Sources.of("a.distric")).stream()
        .map(it -> it.code() + " " + it.message())
        .toList();
  }

  private static Model read(String source) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", source));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
