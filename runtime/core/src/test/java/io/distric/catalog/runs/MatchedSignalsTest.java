package io.distric.catalog.runs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.MessageSignals;
import io.distric.command.TaggedFields;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MatchedSignalsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          signal a.b with { key: id }                                           | false 0
          signal a.b with { key: id, drop: false }                              | false 0
          signal a.b with { key: id, keep: 1s, drop: true }                     | true 1000
          signal a.b with { labels: { c: id }, drop: true }                     | true 0
          signal a.b with { key: id }  cancel a with { key: id, drop: true }    | false 0, true 0
          """)
  void shouldStoreTheOptionDropInTheCommand(String actions, String expected)
      throws MalformedMessage {
    // given
    MessageSignals sent = MatchedSignals.of(matches(actions), List.of(), null, 1);

    // when
    MessageSignals read = MessageSignals.of(sent.addTo(TaggedFields.NONE));

    // then
    assertEquals(
        List.of(expected.split(", ")),
        read.signals().stream().map(it -> it.drop() + " " + it.keepMillis()).toList());
  }

  private static Matches matches(String actions) throws MalformedMessage {
    ReadResult read =
        new SourceReader().read(new SourceText("rules.distric", "rule r { " + actions + " }"));
    assertEquals(List.of(), read.diagnostics());
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(read.model(), 1);
    MessageView view = matcher.newView();
    byte[] json = "{\"id\": 7}".getBytes(UTF_8);
    view.readJson(json, 0, json.length, 0, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return matches;
  }
}
