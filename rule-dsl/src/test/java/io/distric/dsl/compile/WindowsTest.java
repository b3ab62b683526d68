package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.diff.WindowChanges;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.RecordedRows;
import io.distric.dsl.window.WindowHasher;
import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests rules that read windows and live tables. */
class WindowsTest {

  private static final long SEED = Seed.get();
  private static final long MINUTE = 60_000;
  private static final String SCHEMAS =
      """
      schema Pay match t == "pay" { t: string, card?: any, user?: any, amount?: any }
      schema Login match t == "login" { t: string, user?: any, ok?: boolean }
      """;
  private static final String CATALOG =
      SCHEMAS
          + """
          const LOW = 10
          macro counts(x) = x > LOW
          window per_card { on Pay  key card  where counts(amount)  over 1h  sum spent: amount }
          window failures { on Login  key user  where not ok  over 10m }
          table blocked key card live
          rule fast { on Pay  when per_card.count > 2  emit "e" }
          rule guessed { on Pay  let who = user  when failures[who].count >= 2  emit "e" }
          rule stolen { on Pay  when blocked[card] is present  emit "e" }
          """;

  private final MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD);
  private final LocalWindows windows = new LocalWindows();
  private Model model = Model.EMPTY;
  private Matcher matcher = compiler.compile(model, 0);
  private LiveRows rows = LiveRows.NONE;
  private Facts facts = Facts.NONE;
  private List<Explanation> explained = List.of();

  @Test
  void shouldAgreeWithTheKeptMessagesWhileRulesChange() throws MalformedMessage {
    // given
    Random random = new Random(SEED);
    record Sent(long time, boolean pays, int key, int amount) {}
    List<Sent> all = new ArrayList<>();
    rows = (_, key) -> key.equals("3") ? Json.trusted("{}".getBytes(UTF_8)) : Value.Missing.MISSING;
    int limit = 0;
    for (long i = 0, time = 0; i < 600; i++, time += random.nextInt(200_000)) {
      if (i % 60 == 0) {
        limit = random.nextInt(6);
        apply(CATALOG.replace("count > 2", "count > " + limit).replace("who", "who" + i / 120));
      }
      Sent next = new Sent(time, random.nextBoolean(), random.nextInt(4), random.nextInt(30));
      all.add(next);

      // when
      List<String> matched =
          send(
              next.time,
              "{'t':'%s','card':%d,'user':'%d','amount':%d,'ok':%b}"
                  .formatted(
                      next.pays ? "pay" : "login",
                      next.key,
                      next.key,
                      next.amount,
                      next.amount < 5));

      // then
      List<Sent> own = all.stream().filter(it -> it.key == next.key).toList();
      long payments =
          own.stream()
              .filter(
                  it -> it.pays && it.amount > 10 && it.time / MINUTE >= next.time / MINUTE - 60)
              .count();
      long failures =
          own.stream()
              .filter(
                  it -> !it.pays && it.amount >= 5 && it.time / 10_000 >= next.time / 10_000 - 60)
              .count();
      assertEquals(next.pays && payments > limit, matched.contains("fast"), "seed " + SEED);
      assertEquals(next.pays && failures >= 2, matched.contains("guessed"), "seed " + SEED);
      assertEquals(next.pays && next.key == 3, matched.contains("stolen"), "seed " + SEED);
    }
  }

  @Test
  void shouldIgnoreFieldsWithTheNamesOfWindowsAndTables() throws MalformedMessage {
    // given
    apply(CATALOG + "rule own { when msg.per_card.count == 9  emit \"e\" }");

    // when
    List<String> matched =
        send(
            0,
            """
            {'t':'pay','user':'u','per_card':{'count':9},'?per_card':{'count':9},
             'failures':{'u':{'count':9}},'?failures[user]':{'count':9},'?blocked':{'c':{}}}\
            """);

    // then
    assertEquals(List.of("own"), matched);
    assertEquals(
        List.of(), send(0, "{'t':'pay','card':'c','blocked':{'c':{}},'?blocked':{'c':{}}}"));
  }

  @Test
  void shouldLetANewWindowHideAFieldInUnchangedRules() throws MalformedMessage {
    // given
    String rule = "rule r { when w.count == 1  emit \"e\" }\n";
    apply(rule);
    assertEquals(List.of(), send(0, "{'w':{'count':5}}"));

    // when
    apply(rule + "window w { over 1h }");

    // then
    assertEquals(List.of("r"), send(0, "{'w':{'count':5}}"));
  }

  @Test
  void shouldKeepTheValuesOutOfAChangedMessage() throws MalformedMessage {
    // given
    apply("window w { key card  over 1h }  rule r { when w.count == 1  remove card }");
    MessageView view = read(0, "{'card':'4111','w':7}");
    Matches matches = matcher.newMatches();

    // when
    view.setFacts(new Facts(windows.count(matcher, view, 0), rows));
    matcher.match(view, matches);

    // then
    assertEquals("{\"w\":7}", new String(matches.payload(), UTF_8));
  }

  @Test
  void shouldNotCountMessagesWithoutAKeyOrWithValuesOfOtherTypes() throws MalformedMessage {
    // given
    apply(
        """
        window w { key a, b  over 1h  sum s: x  avg m: x  distinct d: x  previous p: x }
        rule r { when w.count > 0  emit "e" }\
        """);

    // when
    for (String x : List.of("4", "'4'", "null", "[]", "8")) {
      send(0, "{'a':1,'b':true,'x':%s}".formatted(x));
    }

    // then
    assertEquals("{\"w\":{\"count\":3,\"m\":6,\"d\":2,\"s\":12}}", Json.text(facts.windows()));
    for (String keyless : List.of("{'a':1}", "{'a':1,'b':null}", "{'a':1,'b':{}}")) {
      assertEquals(List.of(), send(0, keyless));
      assertEquals("{}", Json.text(facts.windows()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "w.count == 2 and w[card].count == 2 and w[other].count == 0",
        "w[\"7\"].count == 2 and w[7].count == 2 and w[8].count == 0",
        "w.at == now() - 1m and w[card].at == w.at",
        "w.place.x == 1 and w[card].place.x == 1",
        "whole.count == 2 and pair[[card, other]].count == 2 and pair[[other, card]].count == 0",
        "seen(w) and seen(w[card]) and not seen(w[other])",
        "any([other, card], k => t[k].level == 3 and w.count == 2)",
        "everyone.count == 2 and w[nothing].count is missing",
        "t[card].level == 3 and t[7].level == 3 and t[\"7\"].level == 3 and t[other] is missing"
      })
  void shouldReadWindowsAndTablesInEveryNotation(String condition) throws MalformedMessage {
    // given
    apply(
        """
        window w { key card  over 1h  previous at: now()  previous place: place }
        window pair { key card, other  over day  zone "Europe/Berlin" }
        window everyone { over 1h }
        table t key card live
        macro seen(x) = x.count > 0
        rule r { let whole = w[card]  when %s  emit "e" }\
        """
            .formatted(condition));
    rows = (_, key) -> Json.trusted((key.equals("7") ? "{\"level\":3}" : "null").getBytes(UTF_8));
    send(0, "{'card':7,'other':9,'place':{'x':1}}");

    // when
    List<String> matched = send(MINUTE, "{'card':7,'other':9,'place':{'x':2}}");

    // then
    assertEquals(List.of("r"), matched, explained::toString);
  }

  @Test
  void shouldAccessOnlyTheKeysThatAMessageNeeds() throws MalformedMessage {
    apply(CATALOG + "rule same { on Pay  when per_card[card].spent > 5  emit \"e\" }");
    WindowHasher hasher = new WindowHasher(new byte[16]);
    String payment = "{'t':'pay','card':'c','amount':%d}";
    WindowRequest counted = matcher.windows().request(read(0, payment.formatted(11)), hasher);
    WindowRequest small = matcher.windows().request(read(0, payment.formatted(10)), hasher);
    WindowRequest shown =
        matcher.windows().lookup("per_card", List.of("c"), 0, hasher).orElseThrow();
    assertEquals(1, counted.accesses().size());
    assertTrue(counted.counts());
    assertFalse(small.counts());
    assertEquals(small.accesses(), shown.accesses());
    assertEquals(
        WindowRequest.NONE,
        matcher.windows().request(read(0, "{'t':'login','user':1,'ok':true}"), hasher));
  }

  @Test
  void shouldExplainWithTheValuesThatWereUsed() throws MalformedMessage {
    // given
    apply(CATALOG);
    RecordedRows recorded = new RecordedRows((_, _) -> Json.trusted("{\"a\":1}".getBytes(UTF_8)));
    rows = recorded;

    // when
    send(0, "{'t':'pay','card':'c','user':'u','amount':50}");

    // then
    assertEquals(
        List.of(
            "per_card.count is 1, needs > 2",
            "failures[user].count is 0, needs >= 2",
            "all conditions hold (blocked[card] is {\"a\":1})"),
        explained.stream().map(Explanation::reason).toList());
    assertEquals(List.of("c"), recorded.reads().stream().map(RecordedRows.Read::key).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "count > 2|count > 7|",
        "LOW = 10|LOW = 20|",
        "spent: amount|total: amount|",
        "over 1h|over 60m|",
        "where counts(amount)|where amount > LOW|",
        "amount?: any|amount?: any, more?: int|",
        "over 1h|over 2h|window 'per_card' starts empty, because its 'over' changed",
        "x > LOW|x >= LOW|window 'per_card' starts empty, because its 'where' changed",
        "key card  where|key user  where|window 'per_card' starts empty, because its 'key' changed",
        "sum spent|max spent|window 'per_card' starts empty, because its named values changed",
        "per_card|by_card|window 'per_card' is removed, with all that it has counted"
      })
  void shouldKeepTheStateUnlessAChangeIsReported(String old, String changed, String sentence)
      throws MalformedMessage {
    // given
    apply(CATALOG);
    Model before = model;
    String payment = "{'t':'pay','card':'c','user':'c','amount':50}";
    send(0, payment);

    // when
    apply(CATALOG.replace(old, changed));

    // then
    send(0, payment);
    assertEquals(
        sentence == null ? List.of() : List.of(sentence),
        WindowChanges.emptied(before, model).stream()
            .map(WindowChanges.Emptied::sentence)
            .toList());
    assertTrue(
        Json.text(facts.windows()).contains("card\":{\"count\":" + (sentence == null ? 2 : 1)));
  }

  @Test
  void shouldGiveAWindowTheSameIdInEveryRelease() {
    apply(CATALOG);
    assertEquals(-5892429131024167608L, matcher.windows().shapes().getFirst().id());
  }

  /** Compiles only the changes, as a node does. */
  private void apply(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    assertEquals(List.of(), Checker.check(read.model(), Sources.of("a.distric")));
    matcher = compiler.compile(read.model(), 1, RuleChange.between(model, read.model()), matcher);
    model = read.model();
  }

  private MessageView read(long time, String message) throws MalformedMessage {
    byte[] json = message.replace('\'', '"').getBytes(UTF_8);
    MessageView view = matcher.newView();
    view.readJson(json, 0, json.length, time, null);
    return view;
  }

  /** Returns the matching rules, and checks that the explanation names the same ones. */
  private List<String> send(long time, String message) throws MalformedMessage {
    MessageView view = read(time, message);
    facts = new Facts(windows.count(matcher, view, time), rows);
    view.setFacts(facts);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    List<String> matched = IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList();
    byte[] json = message.replace('\'', '"').getBytes(UTF_8);
    explained = new Explainer(model, matcher, Dialects.NONE).all(json, time, null, facts);
    assertEquals(
        matched, explained.stream().filter(Explanation::matched).map(Explanation::ruleId).toList());
    return matched;
  }
}
