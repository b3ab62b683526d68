package io.distric.dsl.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SignalExpectationTest {

  private static final String FILE =
      """
      rule r { signal order.shipped { code: code } with { key: id }  signal order.lost with { key: nothing } }
      test "t" {
        given { id: 17, code: "T1", signal: { level: 2 } }
        expect WANTED
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          signal order.shipped                                   | ``
          signal order.shipped { code: "T1" } with { key: "17" } | ``
          signal order.shipped with { key: id }                  | ``
          signal.level == 2                                      | ``
          signal is present                                      | ``
          signal order.shipped { code: "T2" }                    | code: expected "T2", found "T1"
          signal order.shipped with { key: 18 }                  | business key: expected 18, found 17
          signal order.lost                                      | business key: expected a text or a number, found nothing
          signal order.paid | expected signal 'order.paid' to be sent; found only: order.shipped, order.lost
          """)
  void shouldCompareNamePayloadAndKey(String expectation, String failure) {
    // given
    ReadResult read =
        new SourceReader()
            .read(new SourceText("rules.distric", FILE.replace("WANTED", expectation)));
    assertEquals(List.of(), read.diagnostics());
    TestRunner runner =
        new TestRunner(
            read.model(),
            new MatcherCompiler(DecoderLimits.STANDARD),
            Dialects.NONE,
            _ -> new WorkflowTrials.Story(List.of(), List.of()),
            false);

    // when
    TestOutcome outcome = runner.run(read.model().tests().getFirst(), Instant.EPOCH);

    // then
    assertEquals(
        failure,
        outcome.failures().stream()
            .map(it -> it.details().isEmpty() ? it.sentence() : it.details().getFirst())
            .collect(Collectors.joining()));
  }
}
