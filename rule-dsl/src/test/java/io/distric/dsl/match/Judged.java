package io.distric.dsl.match;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result for a message, which the explanation of the message confirms.
 *
 * @param result the ids of the matching rules, or {@code refused} and the first pointer
 */
record Judged(String result, String reason, String payload) {

  static final MatcherCompiler COMPILER = new MatcherCompiler(DecoderLimits.STANDARD);

  static Model model(String rules) {
    ReadResult read = new SourceReader().read(new SourceText("test.distric", rules));
    assertFalse(
        read.diagnostics().stream().anyMatch(it -> it.severity() == Severity.ERROR),
        read.diagnostics().toString());
    return read.model();
  }

  static Judged of(String rules, String message) throws MalformedMessage {
    return of(COMPILER, rules, message, null);
  }

  static Judged of(MatcherCompiler compiler, String rules, String message, @Nullable String type)
      throws MalformedMessage {
    Model model = model(rules);
    return of(model, compiler.compile(model, 1), message, type);
  }

  /** Takes a message with single quotes. */
  static Judged of(Model model, Matcher matcher, String message, @Nullable String type)
      throws MalformedMessage {
    byte[] json = message.replace('\'', '"').getBytes(UTF_8);
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    view.readJson(json, 0, json.length, 0, type);
    matcher.match(view, matches);
    List<String> matched = IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList();
    assertEquals(
        matched,
        new Explainer(model, matcher, Dialects.NONE)
            .all(json, 0, type).stream()
                .filter(Explanation::matched)
                .map(Explanation::ruleId)
                .toList());
    String payload = new String(matches.payload(), UTF_8).replace('"', '\'');
    if (!view.isRefused()) {
      return new Judged(String.join(" ", matched), "", payload);
    }
    assertEquals(0, matches.runs() + matches.emits() + matched.size());
    Violation first = view.violations().getFirst();
    return new Judged(("refused " + first.pointer()).strip(), first.sentence(), payload);
  }
}
