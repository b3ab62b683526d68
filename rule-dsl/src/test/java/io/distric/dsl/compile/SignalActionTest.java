package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SignalActionTest {

  @Test
  void shouldComputeKeyAndPayloadInTheOrderOfTheActions() throws MalformedMessage {
    // given
    Model model =
        read(
            """
            rule first { priority 3  let n = id + 1  signal order.a { x: x } with { key: n, keep: 1h } }
            rule second {
              priority 2
              signal order.b { x: x } with { key: id }
              set x = 2
              set id = "other"
              signal shop.order.c { x: x, y: y } with { key: id }
            }
            rule tried { priority 1  shadow true  signal order.d with { key: id } }
            """);

    // when
    List<String> signals = signals(model, "{\"id\": 7, \"x\": 1}");

    // then
    assertEquals(
        List.of(
            "order a 8 {\"x\":1} PT1H",
            "order b 7 {\"x\":1} PT0S",
            "shop.order c \"other\" {\"x\":2} PT0S"),
        signals);
  }

  @Test
  void shouldExplainAndComputeTheStartOfASignal() throws MalformedMessage {
    // given
    Model model =
        read(
            "rule r { signal w.a with { key: id }  signal w.b with { key: id, start: { n: id + 1 }"
                + " } }");
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    byte[] message = "{\"id\": 7}".getBytes(UTF_8);
    MessageView view = matcher.newView();
    view.readJson(message, 0, message.length, 0, null);
    Matches matches = matcher.newMatches();

    // when
    matcher.match(view, matches);

    // then
    assertEquals(0, matches.runs());
    assertEquals(Optional.empty(), matches.startOfSignal(0));
    assertEquals("{\"n\":8}", new String(matches.startOfSignal(1).orElseThrow().input(), UTF_8));
    String reason =
        new Explainer(model, matcher, Dialects.NONE).all(message, 0, null).getFirst().reason();
    assertTrue(reason.endsWith("with the key 7, and starts it if there is none"), reason);
  }

  @Test
  void shouldEndAChainWithASignal() throws MalformedMessage {
    // given
    Model model =
        read(
            """
            rule first { priority 2  signal order.a with { key: id } }
            rule second { priority 1  signal order.b with { key: id } }
            chain both { mode first  first -> second }
            """);

    // when
    List<String> signals = signals(model, "{\"id\": 7}");

    // then
    assertEquals(List.of("order a 7 {} PT0S"), signals);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"id": "o1"} | goes to the instance of 'order' with the key "o1"
          {}           | reaches no instance, because id is missing
          {"id": [1]}  | reaches no instance, because id is neither a text nor a number
          """)
  void shouldExplainTheReceiver(String message, String expected) throws MalformedMessage {
    // given
    Model model = read("rule r { signal order.paid with { key: id } }");
    Explainer explainer =
        new Explainer(
            model, new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1), Dialects.NONE);

    // when
    String reason = explainer.all(message.getBytes(UTF_8), 0, null).getFirst().reason();

    // then
    assertEquals("the rule has no condition; the signal 'paid' " + expected, reason);
  }

  @Test
  void shouldKeepMissingLabelsAndIgnoreShadowRules() throws MalformedMessage {
    // given
    Model model =
        read(
            """
            rule first { priority 3  let c = id + 1  signal order.a with { labels: { a: c, b: none } } }
            rule second { priority 2  set id = id + 2  cancel shop.order with { labels: { a: id } } }
            rule tried { priority 1  shadow true  cancel order with { key: id } }
            """);

    // when
    Matches matches = matches(model, "{\"id\": 7}");

    // then
    assertEquals(
        Map.of("a", Value.Num.of(8), "b", Value.Missing.MISSING),
        matches.signals().getFirst().labels());
    assertEquals(
        List.of(
            new Matches.Cancel(
                "second", "shop.order", Value.Null.NULL, Map.of("a", Value.Num.of(9)))),
        matches.cancels());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"id": "c1"} | goes to all open instances of 'order' with plan "pro" and customer "c1"
          {}           | reaches no instance, because id is missing
          {"id": ""}   | reaches no instance, because the label 'customer' has no value
          """)
  void shouldExplainTheInstancesWithLabels(String message, String expected)
      throws MalformedMessage {
    // given
    Model model = read("rule r { cancel order with { labels: { plan: \"pro\", customer: id } } }");
    Explainer explainer =
        new Explainer(
            model, new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1), Dialects.NONE);

    // when
    String reason = explainer.all(message.getBytes(UTF_8), 0, null).getFirst().reason();

    // then
    assertEquals("the rule has no condition; the cancellation " + expected, reason);
  }

  private static Model read(String text) {
    ReadResult read = new SourceReader().read(new SourceText("rules.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }

  private static Matches matches(Model model, String message) throws MalformedMessage {
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    MessageView view = matcher.newView();
    byte[] json = message.getBytes(UTF_8);
    view.readJson(json, 0, json.length, 0, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return matches;
  }

  private static List<String> signals(Model model, String message) throws MalformedMessage {
    return matches(model, message).signals().stream()
        .map(
            it ->
                String.join(
                    " ",
                    it.workflow(),
                    it.name(),
                    Json.text(it.key()),
                    new String(it.payload(), UTF_8),
                    it.keep().toString()))
        .toList();
  }
}
