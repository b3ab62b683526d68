package io.distric.dsl.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests functions and list expressions from their text to their result, in rules and workflows. */
final class ExpressionFilesTest {

  private static final String MESSAGE =
      """
      {"items": [{"price": 150, "count": 1, "kind": "book", "tags": ["a", "b"]},
                 {"price": 20, "count": 3, "kind": "gift", "tags": []}, {"price": 5, "count": 2}],
       "n": 7, "none": [], "at": "2026-03-29T00:30:00Z", "ip": "10.1.2.3", "net": "10.0.0.0/8"}\
      """;

  private static final String RESULTS =
      """
      any(items, i => i.price > 100 and i.kind == "gift")       | false
      any(items, i => i.price > 10 and i.kind == "gift")        | true
      any(items, i => i.kind == "car")                          | missing
      all(items, i => i.kind == "book")                         | false
      all(items, i => i.kind != "car")                          | missing
      [all(none, i => i > 1), any(none, i => i > 1)]            | [true,false]
      any(n, i => i > 1)                                        | missing
      count(items, i => i.kind != "gift")                       | 1
      map(filter(items, i => i.price > n), i => i.kind)         | ["book","gift"]
      map(items, n => n.kind)                                   | ["book","gift",null]
      map(items, i => { t: "${i.count}x", l: [i.tags[0] ?? n] })[1] | {"t":"3x","l":[7]}
      sum(items, i => i.price * i.count)                        | 220
      sum(items, i => length(i.kind))                           | missing
      [avg(items, i => i.count), min(items, i => -i.price), max(items[*].price, p => p % n)] | [2,-150,6]
      [items[-1].price, items[-3].count, items[-4], none[-1], items[-(9 - n)].kind] | [5,1,null,null,"gift"]
      [items[n - 9], map([0, 1], i => [7, 8][i - 1]), map([1], i => [7, 8][-i])] | [null,[null,7],[8]]
      map(items, i => i.tags[-1])                               | ["b",null,null]
      [duration("P1DT2H"), timestamp(at) + "PT30M", 12h == "PT12H"] | ["26h","2026-03-29T01:00:00Z",true]
      avg(none)                                                 | missing
      map(items, i => count(items, j => j.price > i.price))     | [0,1,2]
      map(items, i => any(i.tags, i => i == "b"))               | [true,false,null]
      map(items, i => i.price in 5..20 ? i.kind is missing : i.kind matches '^b') | [true,false,true]
      map(["gift", "car", 3], k => items[*].kind == k)          | [true,null,null]
      map([7, "7", true, null], k => k not in [n, true])        | [false,true,false,null]
      map([ip, "11.0.0.0", "x"], a => a in "10.0.0.0/8")        | [true,false,null]
      [n % 4, -n % 4, 7.5 % 2, 1e30 % 7, n % 0, 10% * 50]       | [3,-3,1.5,1,null,5]
      [substring("a😀cd", 1, 3), substring("abc", -2), substring("abc", 2, 1), substring("a", 0, 1e30)] | ["😀c","bc","","a"]
      substring("abc", 0.5)                                     | missing
      [replace("a.b.c", ".", "$1"), join(split(",a,,b", ","), "-")] | ["a$1b$1c","-a--b"]
      [normalize("  MÜLLER-Straße   １２ "), normalize("İΣ한")]   | ["muller-strasse 12","iσ한"]
      [json('{"a": [1]}').a[0], json("{")]                      | [1,null]
      [hour(at), hour(at, "Europe/Berlin"), hour(at + 1h, "Europe/Berlin"), minute(at, "+05:45")] | [0,1,3,15]
      [weekday(at), weekday(at, "America/Lima"), date(at, "America/Lima"), hour(at, ip)] | [7,6,"2026-03-28",null]
      [epoch_seconds(from_epoch_millis(-1)), epoch_millis(from_epoch_seconds(1.5))] | [-1,1500]
      from_epoch_seconds(1774744200000)                         | missing
      [ip in "10.0.0.0/8", ip not in "10.1.2.0/31", ip in "10.1.2.3", ip in "0.0.0.0/0"] | [true,true,true,true]
      ip in net                                                 | missing
      [in_network(ip, ["::1", net]), in_network("::ffff:10.0.0.1", net), in_network("010.0.0.1", net)] | [true,true,null]
      map(["2001:DB8::1", "2001:db9::", ip, "1::2::3", "localhost"], a => a in "2001:db8::/32") | [true,false,false,null,null]
      [round(distance(52.52, 13.405, 48.8566, 2.3522)), round(distance(0, 0, 0, 180)), distance(91, 0, 0, 0)] | [877,20015,null]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          any(stays, s => s.pause > limit)        | true
          stays[-1].pause > stays[-2].pause       | true
          stays[*].pause > "10h"                  | true
          sum(stays, s => s.pause + s.pause)      | "40h"
          end - start                             | "2d"
          start + stays[-1].pause                 | "2026-01-01T12:00:00Z"
          map(stays, s => s.pause)                | ["8h","PT12H"]
          """)
  void shouldUseTheTypesOfASchemaInListsAndForDates(String expression, String expected)
      throws Exception {
    // given
    Model model =
        checkedFor(
            expected,
            """
            schema Trip match limit is present {
              start: timestamp, end: timestamp, limit: duration, stays: list<{ pause: duration }>,
              wanted: string
            }
            rule r { on Trip  let v = %s
              when is_valid() and text(v) == wanted  emit "e" { v: v } }
            """
                .formatted(expression));
    String message =
        """
        {"wanted": %s, "start": "2026-01-01", "end": "2026-01-03", "limit": "PT9H",
         "stays": [{"pause": "8h"}, {"pause": "PT12H"}]}
        """
            .formatted(Json.text(new Value.Text(expected.replaceAll("^\"|\"$", ""))));

    // when
    String emitted = emitted(model, message);

    // then
    assertEquals("{\"v\":" + expected + "}", emitted);
    assertTrue(
        reason(model, message.replace("\"wanted\": \"", "\"wanted\": \"no"))
            .replace("\"", "")
            .contains("v is " + expected.replace("\"", "")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = RESULTS)
  void shouldGiveTheSameResultInRulesExplanationsAndWorkflows(String expression, String expected)
      throws Exception {
    // given
    Model model =
        checkedFor(
            expected,
            "rule r { let v = "
                + expression
                + "\n when (text(v) ?? \"missing\") == wanted emit \"e\" { v: v } }");
    String message =
        MESSAGE.replace(
            "\"n\":", "\"wanted\": " + Json.text(new Value.Text(expected)) + ", \"n\":");
    Value fields = Json.parse(bytes(message));

    // when
    Value inWorkflow =
        ExpressionCompiler.compile(model.rules().getFirst().lets().getFirst().value())
            .evaluate(name -> Paths.field(fields, name));

    // then
    assertEquals(expected, inWorkflow instanceof Value.Missing ? "missing" : Json.text(inWorkflow));
    assertEquals(
        expected.equals("missing") ? "{}" : "{\"v\":" + expected + "}", emitted(model, message));
    assertTrue(
        reason(model, message.replace("\"wanted\": \"", "\"wanted\": \"no"))
            .contains("v is " + expected.substring(0, 1)));
    assertEquals(model, read("a.distric", LanguagePrinter.print(model)));
    assertEquals(model, read("a.json", Json.text(ModelPrinter.model(model))));
  }

  @Test
  void shouldKeepTheElementsOfAMacroAndItsCallerApart() throws Exception {
    // given
    Model model =
        checked(
            """
            const i = 100
            macro cheaper(x) = count(items, i => i.price < x)
            macro limit = i
            rule r { emit "e" { v: map(items, i => cheaper(i.price) + limit()) } }\
            """);

    // then
    assertEquals("{\"v\":[102,101,100]}", emitted(model, MESSAGE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count(l, a => any(l, b => a + b < 0)) >= 0",
        "length(map(l, a => length(t + text(a)))) > 0"
      })
  void shouldLimitTheWorkOfAListExpression(String condition) throws Exception {
    // given
    Model model = checked("rule r { when " + condition + " emit \"e\" }");
    String message =
        "{\"t\": \"" + "x".repeat(10_000) + "\", \"l\": [" + "1,".repeat(20_000) + "1]}";

    // then
    assertEquals("", emitted(model, message));
    assertTrue(
        reason(model, message).contains("takes more than 2000000 steps"), reason(model, message));
  }

  @Test
  void shouldLimitTheResultsOfTextFunctions() throws Exception {
    // given
    Model model =
        checked(
            """
            rule r { emit "e" { b: split(t, "x"), d: split(t, t) } }\
            """);

    // then
    assertEquals("{}", emitted(model, "{\"t\": \"" + "x".repeat(200_000) + "\"}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, CompactRows.ROWS_MIN})
  void shouldFindRowsByAKeyOfSeveralColumns(int size) throws Exception {
    // given
    String rows =
        IntStream.range(0, size)
            .mapToObj(i -> "{ a: \"x%d\", b: %d, v: %d }".formatted(i % 2, i / 2, i))
            .collect(Collectors.joining(", "));
    Model model =
        checked(
            "table t key a, b rows ["
                + rows
                + "]\n"
                + """
                macro cell(of, b) = of[["x0", b]].v
                rule r { emit "e" { v: [t[[a, b]].v, t[[a, "3"]].v, t[[b, a]].v, t[[a, no]].v, cell(t, b)], w: map([1], i => t[[a, i]].v) } }\
                """);

    // then
    assertEquals(
        "{\"v\":[5,7,null,null,4],\"w\":[3]}", emitted(model, "{\"a\": \"x1\", \"b\": 2}"));
  }

  @Test
  void shouldExplainWhichElementFails() throws Exception {
    // when
    String reason =
        reason(checked("rule r { when all(items, i => i.price > 10) emit \"e\" }"), MESSAGE);

    // then
    assertTrue(
        reason.endsWith("the condition is false for element 2, {\"price\":5,\"count\":2}"), reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          any(items, true)                          | R240
          round(n => 5) > 1                         | R240
          any(n, i => i > 1)                        | R211
          any(items, i => i.price)                  | R211
          sum(items, i => i.kind) > 1               | R211
          any(items, i => i.price == "1")           | R204
          any(filter(items, i => true), i => i.prise > 1) | R320
          s % 2 == 0                                | R211
          hour(n) > 1                               | R211
          hour(s, "Europe/Berln") > 1               | R330
          s in "10.0.0.0/33"                        | R241
          in_network(s, ["10.0.0.256"])             | R241
          s in "a, b"                               | R204
          s in ["10.0.0.0/8"]                       | R255
          split(s, "")[0] == "a"                    | R242
          t[s] is present                           | R243
          t["a"] is present                         | R243
          t[[s, s, s]] is present                   | R243
          """)
  void shouldReportMistakes(String condition, String code) {
    // given
    Model model =
        read(
            "a.distric",
            """
            schema S { n: int, s: string, items: list<{ price: decimal, kind: string }> }
            table t key a, b rows [{ a: 1, b: 1 }]
            rule r { on S when %s emit "e" }\
            """
                .formatted(condition));

    // when
    List<Diagnostic> found = Checker.check(model, Sources.of("a.distric"));

    // then
    assertEquals(List.of(code), found.stream().map(Diagnostic::code).toList());
  }

  private static String emitted(Model model, String message) throws MalformedMessage {
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    view.readJson(bytes(message), 0, bytes(message).length, 0, null);
    matcher.match(view, matches);
    return matches.emits() == 0 ? "" : new String(matches.emit(0).data(), StandardCharsets.UTF_8);
  }

  private static String reason(Model model, String message) throws MalformedMessage {
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    return new Explainer(model, matcher, Dialects.NONE).one("r", bytes(message), 0, null).reason();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** The checker may foresee a missing value, but only if the result has one. */
  private static Model checkedFor(String result, String text) {
    Model model = read("a.distric", text);
    boolean missing = result.equals("missing") || result.contains("null");
    assertEquals(
        List.of(),
        Checker.check(model, Sources.of("a.distric")).stream()
            .filter(found -> !(missing && found.code().equals("R250")))
            .toList());
    return model;
  }

  private static Model checked(String text) {
    Model model = read("a.distric", text);
    assertEquals(List.of(), Checker.check(model, Sources.of("a.distric")));
    return model;
  }

  private static Model read(String name, String text) {
    ReadResult read = new SourceReader().read(new SourceText(name, text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
