package io.distric.dsl.print;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AuthorLayoutTest {

  private static final String LONG = "\"" + "x".repeat(60) + "\"";

  @Test
  void shouldKeepTheBreaksOfALineThatWouldBeTooWide() {
    // given
    String source =
        """
        rule a {
              set pair={
                first:LONG,
                second:LONG,
              }
        }
        """;

    // when
    String formatted = format(source);

    // then
    assertEquals(
        """
        rule a {
          set pair = {
            first: LONG,
            second: LONG
          }
        }
        """,
        formatted);
    assertEquals(formatted, format(formatted));
  }

  @Test
  void shouldJoinLinesThatFit() {
    // given
    String source = "rule a {\n  set pair = [\n    1,\n    2\n  ]\n}\n";

    // when
    String formatted = format(source);

    // then
    assertEquals("rule a {\n  set pair = [1, 2]\n}\n", formatted);
  }

  @Test
  void shouldLeaveAWideLineThatItsAuthorHasNotBroken() {
    // given
    String source =
        """
        rule a {
          set pair = [LONG, LONG]
          set pair = [LONG,
            LONG]
          set pair = [LONG, LONG]
        }
        """;

    // when
    String formatted = format(source);

    // then
    assertEquals(source, formatted);
  }

  @Test
  void shouldFindALineThatTheFormatterHasMoved() {
    // given
    String source = "rule a {\r\n  set pair = [LONG,\r\n    LONG]\r\n  when amount > 1\r\n}";

    // when
    String formatted = format(source);

    // then
    assertEquals("rule a {\n  when amount > 1\n  set pair = [LONG,\n    LONG]\n}\n", formatted);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(amount ?? 0) < 10",
        "amount ?? 0 < 10",
        "10 > (amount ?? 0)",
        "(paid ?? now()) < due and (note ?? \"(\") != \")\"",
        "max((a ?? 0), (b ?? 0)) > 1",
        "(a ?? LONG) ==\n    (b ?? LONG)"
      })
  void shouldKeepTheParenthesesOfALineWithADefaultValue(String value) {
    // given
    String source = "rule a {\n  set result = " + value + "\n}\n";

    // when
    String formatted = format(source);

    // then
    assertEquals(source, formatted);
  }

  @Test
  void shouldDropParenthesesThatReachIntoAnotherLine() {
    // given
    String source = "rule a { when (a ?? 0 > 1 and b == LONG and c == LONG) }";

    // when
    String formatted = format(source);

    // then
    assertEquals("rule a {\n  when a ?? 0 > 1 and b == LONG\n    and c == LONG\n}\n", formatted);
  }

  @Test
  void shouldNotTakeTheParenthesesOfASimilarLine() {
    // given
    String source =
        """
        rule a { when (x ?? 0) > 1 and (p or q) }
        rule b { emit "a_rather_long_event_name_for_b"  when (x ?? 0) > 1 and p or q }
        """;

    // when
    String formatted = format(source);

    // then
    assertEquals(read(source), read(formatted));
  }

  /** Formats a source in which {@code LONG} stands for a text of 60 characters. */
  private static String format(String source) {
    String text = source.replace("LONG", LONG);
    return LanguagePrinter.format(read(text), text, it -> Optional.of(read(it)))
        .replace(LONG, "LONG");
  }

  private static Model read(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
