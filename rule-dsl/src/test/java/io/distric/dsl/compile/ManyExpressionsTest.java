package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests catalogs with more expressions than fit into one class. */
final class ManyExpressionsTest {

  @Test
  void shouldCountInManyWideWindows() throws MalformedMessage {
    // given
    IntFunction<String> values = w -> repeat(32, " ", v -> "sum v" + v + ": n + " + (32 * w + v));
    String windows =
        repeat(700, "\n", w -> "window w%d { key id over 1h %s }".formatted(w, values.apply(w)));
    Matcher matcher =
        compile(windows + "\nrule r { emit \"e\" { a: w0.v0, b: w350.v1, c: w699.v31 } }");
    MessageView view = matcher.newView();
    byte[] json = "{\"id\":1,\"n\":1}".getBytes(UTF_8);
    view.readJson(json, 0, json.length, 0, null);
    view.setFacts(new Facts(new LocalWindows().count(matcher, view, 0), LiveRows.NONE));

    // when
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);

    // then
    assertEquals(List.of("r:e{\"a\":1,\"b\":11202,\"c\":22400}"), Matching.of(matches).emits());
  }

  @Test
  void shouldGiveEachOfManyWideRulesItsOwnVariables() {
    // given
    String fields = repeat(90, ", ", f -> "f" + f + ": x + " + f);
    IntFunction<String> rule =
        r ->
            "rule r%d { let x = n + %<d  when x * 2 > %<d  emit \"e\" { %s } }"
                .formatted(r, fields);
    Matcher matcher = compile(repeat(100, "\n", rule));

    // when
    List<String> emits = Matching.of(matcher, "{\"n\":1}").emits();

    // then
    IntFunction<String> data = r -> repeat(90, ",", f -> "\"f" + f + "\":" + (1 + r + f));
    assertEquals(
        IntStream.range(0, 100)
            .mapToObj(r -> "r" + r + ":e{" + data.apply(r) + "}")
            .sorted()
            .toList(),
        emits.stream().sorted().toList());
  }

  private static String repeat(int count, String separator, IntFunction<String> text) {
    return IntStream.range(0, count).mapToObj(text).collect(joining(separator));
  }

  private static Matcher compile(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    assertEquals(List.of(), Checker.check(read.model(), Sources.of("a.distric")));
    return Matching.compile(read.model());
  }
}
