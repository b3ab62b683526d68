package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.SavedMessage;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a restored message gives the same results as one that was just read. */
final class SavedMessageTest {

  private static final String RULES =
      """
      schema Pay { a: int }
      rule echo { priority 3  reply { a: a, b: b, c: c.d, at: now(), from: from_endpoint("shop") } }
      rule large { priority 2  when a > 12345678901234567890.4  remove b }
      rule text { priority 1  when b == "x\\ny"  remove a }
      rule typed { on Pay  when not is_valid()  emit "e" }
      """;
  private static final String OTHER = "{'message_id':'o','a':7e40,'b':'\\tother','c':{'d':[9]}}";

  private final Matcher matcher = compile();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'message_id':'m\\u00e4','a':1.50,'b':'x\\ny','c':{'d':[1,{'e':null}]}}",
        "{'a':12345678901234567890.5,'b':98765432109876543210987,'c':{'d':0.1234567890123456789}}",
        "{'a':null,'b':true,'c':{'d':false}}",
        "{'a':1234567890123456,'b':'plain'}"
      })
  void shouldMatchARestoredMessageLikeTheOriginal(String json) throws MalformedMessage {
    // given
    MessageView first = read(matcher.newView(), json, 1000);
    SavedMessage saved = Objects.requireNonNull(first.save());
    read(first, OTHER, 2000);
    MessageView second = read(matcher.newView(), OTHER, 3000);
    results(second);

    // when
    second.restore(saved, 4000);

    // then
    assertEquals(results(read(matcher.newView(), json, 4000)), results(second));
  }

  @Test
  void shouldRestoreMoreEscapedTextThanTheViewHasSeen() throws MalformedMessage {
    // given
    String json = "{'b':'" + "\\n".repeat(1000) + "'}";
    SavedMessage saved = Objects.requireNonNull(read(matcher.newView(), json, 0).save());
    MessageView view = matcher.newView();

    // when
    view.restore(saved, 0);

    // then
    assertEquals(results(read(matcher.newView(), json, 0)), results(view));
  }

  @Test
  void shouldRefuseAMessageOfAnotherMatcher() throws MalformedMessage {
    // given
    SavedMessage saved = Objects.requireNonNull(read(matcher.newView(), "{}", 0).save());
    MessageView other = compile().newView();

    // then
    assertThrows(IllegalArgumentException.class, () -> other.restore(saved, 0));
  }

  private static Matcher compile() {
    ReadResult read = new SourceReader().read(new SourceText("rules.distric", RULES));
    assertFalse(read.hasErrors(), () -> read.diagnostics().toString());
    return new MatcherCompiler(DecoderLimits.STANDARD).compile(read.model(), 1);
  }

  private static MessageView read(MessageView view, String json, long now) throws MalformedMessage {
    byte[] bytes = ("xx" + json.replace('\'', '"') + "x").getBytes(UTF_8);
    boolean other = json.equals(OTHER);
    view.readJson(bytes, 2, bytes.length - 3, now, other ? null : "Pay");
    view.setEndpoint(other ? null : "shop");
    return view;
  }

  private List<String> results(MessageView view) {
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    List<String> results = new ArrayList<>();
    for (int i = 0; i < matches.size(); i++) {
      results.add(matches.ruleId(i));
    }
    results.add(new String(Objects.requireNonNull(matches.reply()), UTF_8));
    results.add(matches.rewritten() ? new String(matches.payload(), UTF_8) : "unchanged");
    results.add(view.messageId() + " " + view.violations());
    return results;
  }
}
