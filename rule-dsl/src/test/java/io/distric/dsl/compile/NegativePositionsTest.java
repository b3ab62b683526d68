package io.distric.dsl.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.testing.TestRunner;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A position counts from the end only if it begins with a minus sign or a negative constant. */
final class NegativePositionsTest {

  private static final String RULES =
      """
      const XS = [5, 10, 20]
      const LAST = -1
      const FIRST = 0
      const SECOND = LAST - 1
      const AT = { last: LAST }
      const ROUNDED = round(-1.2)
      const PICKED = XS[LAST]
      macro last() = XS[LAST]
      macro pick(i) = XS[i]
      macro back(i) = XS[-i]
      rule r { let fixed = -1  let minus = -one  when (READ ?? 0) == EXPECTED  reply { v: READ ?? 0 } }
      test "t" { given { level: 0, one: 1 }  expect reply { v: EXPECTED } }
      """;

  @ParameterizedTest
  @CsvSource({
    "XS[level - 1], 0",
    "XS[LAST], 20",
    "XS[SECOND], 10",
    "XS[AT.last], 20",
    "XS[ROUNDED], 20",
    "XS[FIRST - one], 0",
    "last(), 20",
    "pick(LAST), 0",
    "PICKED, 20",
    "'map([1], x => XS[LAST])[0]', 20",
    "XS[fixed], 0",
    "XS[minus], 0",
    "pick(-1), 0",
    "pick(-one), 0",
    "XS[minus - level], 0",
    "XS[LAST - one], 10",
    "pick(-1 - level), 0",
    "XS[-1 - level], 20",
    "XS[-one - 1], 10",
    "XS[-2 * one], 10",
    "XS[-LAST - one - 1], 20",
    "XS[-1], 20",
    "XS[-one], 20",
    "XS[-(one + 1)], 10",
    "XS[-LAST], 10",
    "back(1), 20"
  })
  void shouldReadTheElement(String read, int expected) {
    // given
    SourceText source =
        new SourceText(
            "a.distric", RULES.replace("READ", read).replace("EXPECTED", String.valueOf(expected)));
    ReadResult result = new SourceReader().read(source);
    assertEquals(List.of(), result.diagnostics());
    Model model = result.model();
    TestRunner runner =
        new TestRunner(
            model,
            new MatcherCompiler(DecoderLimits.STANDARD),
            Dialects.NONE,
            _ -> {
              throw new AssertionError("no workflow runs");
            },
            false);

    // when, then
    assertEquals(List.of(), runner.run(model.tests().getFirst(), Instant.EPOCH).failures());
  }
}
