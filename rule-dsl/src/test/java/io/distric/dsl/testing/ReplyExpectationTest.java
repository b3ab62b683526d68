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

final class ReplyExpectationTest {

  private static final String FILE =
      """
      rule large { priority 2  when amount > 100  add risk 50 }
      rule deny { priority 1  when risk >= 50  reply { decision: "deny", risk: risk } }
      test "t" {
        given { amount: 500 }
        WANTED
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          expect reply { decision: "deny" }        | ``
          expect reply { risk: risk }              | ``
          expect risk == 50                        | ``
          given { risk: 7 }  expect risk == 0      | ``
          given { reply: 7 }  expect reply == 7    | ``
          expect reply { decision: "allow" }       | decision: expected "allow", found "deny"
          expect risk == 51                        | risk is 50
          given { amount: 1 }  expect reply {}     | expected a reply to the last message, but no rule replied
          """)
  void shouldCompareReplyAndScoresOfTheLastMessage(String expectation, String failure) {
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
            .map(it -> it.details().isEmpty() ? it.sentence() : it.details().getLast())
            .collect(Collectors.joining()));
  }
}
