package io.distric.dsl.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.upgrade.BehaviourChanges;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Computes and writes amounts and times, with the matcher and with the interpreter. */
final class AmountsTest {

  private static final MatcherCompiler COMPILER = new MatcherCompiler(DecoderLimits.STANDARD);

  private static final String MESSAGE =
      """
      {"price": 19.99, "total": 100, "fee": 10.50, "at": "2027-03-05T08:05:00Z",
       "wei": 1000000000000000.000000000000000001, "pattern": "YYYY"}\
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      textBlock =
          """
          price / 30 * 15                                          | 9.995
          round(15 * (price / 30), 2)                              | 10
          floor(total / 3 * 3)                                     | 100
          ceil(total / 6 * 6)                                      | 100
          floor(total / 3 + total / 3 + total / 3)                 | 100
          floor(sum([1, 2, 3], it => total / 3))                   | 100
          round(daily(price) * 15, 2)                              | 10
          WHOLE                                                    | 100
          wei * 3                                                  | 3000000000000000.000000000000000003
          1h / 3 * 2                                               | 40m
          format_number(fee, 2)                                    | "10.50"
          format_number(-1234567.895, 2, ",", ".")                 | "-1.234.567,90"
          format_number(-123456, 0, ".", "$")                      | "-123$456"
          format_number(-0.001, 2)                                 | "0.00"
          format_number(daily(price) * 15, 2)                      | "10.00"
          format_number(fee, price) ?? "none"                      | "none"
          format_time(at, "dd.MM.yyyy HH:mm", "Europe/Berlin")     | "05.03.2027 09:05"
          format_time(at, "EEE, d MMMM yy, h:mm a")                | "Fri, 5 March 27, 8:05 AM"
          format_time(at, "yyyyMMdd'T'HHmmssXXX", "-05:00")        | "20270305T030500-05:00"
          format_time("2027-03-05", "dd.MM.", "America/New_York")  | "05.03."
          format_time(at, pattern) ?? "none"                       | "none"
          pad_left(total, 6, "0")                                  | "000100"
          pad_left(-7, 4, "0")                                     | "-007"
          pad_left("abc", 2)                                       | "abc"
          pad_right("😀", 3)                                       | "😀  "
          """)
  void shouldCompute(String expression, String expected) throws MalformedMessage {
    Model model =
        read("""
        const WHOLE = 100 / 3 * 3
        macro daily(amount) = amount / 30
        rule r { when (%s) == %s  emit "same" }
        """
                .formatted(expression, expected))
            .model();
    Matcher matcher = COMPILER.compile(model, 1);

    String reason =
        new Explainer(model, matcher, Dialects.NONE)
            .one("r", MESSAGE.getBytes(UTF_8), 0, null)
            .reason();

    assertTrue(matches(matcher, MESSAGE), reason);
    assertTrue(reason.startsWith("all conditions hold"), reason);
  }

  @Test
  void shouldLoseNoCentAgainstWholeNumbers() throws MalformedMessage {
    Model model =
        read("""
        rule r {
          let daily = price / days
          when round(daily * used, 2) == due and round(price * (1 - left / days), 2) == due
          emit "same"
        }
        """)
            .model();
    Matcher matcher = COMPILER.compile(model, 1);
    Matcher before = COMPILER.beforeUpgrade().compile(model, 1);
    Random random = new Random(1);
    int lost = 0;
    for (int i = 0; i < 20_000; i++) {
      long cents = random.nextLong(1, (long) Math.pow(10, random.nextInt(2, 14)));
      int days = List.of(6, 12, 28, 30, 31, 360, 366).get(random.nextInt(7));
      int used = random.nextInt(days + 1);
      long due = (2 * cents * used + days) / (2L * days);
      String message =
          "{\"price\": %s, \"days\": %d, \"used\": %d, \"left\": %d, \"due\": %s}"
              .formatted(
                  BigDecimal.valueOf(cents, 2),
                  days,
                  used,
                  days - used,
                  BigDecimal.valueOf(due, 2));

      assertTrue(matches(matcher, message), message);
      lost += matches(before, message) ? 0 : 1;
    }
    assertTrue(lost > 0, "a catalog keeps its results until its upgrade is finished");
    assertTrue(BehaviourChanges.in(model).toString().contains("daily * used"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      textBlock =
          """
          total + 19%                          | R213
          total - fee - 5%                     | R213
          total * (1 + 19%)                    |
          rate + 0.01                          |
          format_time(at, "YYYY-MM-dd")        | R242
          format_time(at, "yyyy-mm-dd")        | R242
          format_time(at, "HH:MM")             | R242
          format_time(at, "hh:mm")             | R242
          format_time(at, "HH o'clock")        | R242
          format_time(at, "HH:mm dd.MM.yyyy")  |
          format_time(at, "HH:mm", "Berlin")   | R330
          format_number(fee, -1)               | R242
          pad_left(id, 5, "00")                | R242
          """)
  void shouldRefuseMistakes(String expression, String code) {
    ReadResult read = read("rule r { reply { v: " + expression + " } }");

    List<Diagnostic> found =
        Stream.concat(
                read.diagnostics().stream(),
                Checker.check(read.model(), Sources.of("a.distric")).stream())
            .toList();

    assertEquals(
        code == null ? List.of() : List.of("ERROR " + code),
        Mistakes.asErrors(found).stream().map(it -> it.severity() + " " + it.code()).toList());
  }

  private static ReadResult read(String text) {
    return new SourceReader().read(new SourceText("a.distric", text));
  }

  private static boolean matches(Matcher matcher, String message) throws MalformedMessage {
    byte[] json = message.getBytes(UTF_8);
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    view.readJson(json, 0, json.length, 0, null);
    matcher.match(view, matches);
    return matches.emits() == 1;
  }
}
