package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.diff.WindowChanges;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the time of a message in windows, and the values that are derived for it. */
class WindowTimesTest {

  private static final long NOON = Instant.parse("2026-03-02T12:00:00Z").toEpochMilli();
  private static final long HOUR = 3_600_000;
  private static final String SCHEMAS =
      """
      schema Pay match t == "pay" { t: string, card?: any, amount?: decimal, at?: timestamp }
      schema Ask match t == "ask" { t: string, card?: any, at?: timestamp }
      """;

  private final MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD);
  private final LocalWindows windows = new LocalWindows();
  private Model model = Model.EMPTY;
  private Matcher matcher = compiler.compile(model, 0);
  private Value.Fields values = Facts.NONE.windows();

  @ParameterizedTest
  @CsvSource({
    "'\"2026-03-02T11:00:00Z\"', 11:00, false",
    "'\"2026-03-02T12:30:00+01:00\"', 11:30, false",
    "'\"2026-03-02T12:00:00Z\"', 12:00, false",
    "'\"2026-03-02T10:59:59.999Z\"', 12:00, true",
    "'\"2026-03-02T12:00:00.001Z\"', 12:00, true",
    "'\"9999-12-31T23:59:59Z\"', 12:00, true",
    "'\"soon\"', 12:00, true",
    "1772450000, 12:00, true",
    "null, 12:00, true"
  })
  void shouldCountAtTheReceiptUnlessTheTimeIsWithinTheBound(String at, String used, boolean lacks)
      throws MalformedMessage {
    // given
    apply(
        "window w { over 1d  time at  late 1h  max last: now() }  rule r { when w.now < now()  stop"
            + " }");

    // when
    List<String> matched = send(NOON, "{'at':" + at + "}");

    // then
    assertEquals(
        "{'w':{'count':1,'last':'2026-03-02T$:00Z','now':'2026-03-02T$:00Z'}}".replace("$", used),
        shown());
    assertEquals(used.equals("12:00") ? List.of() : List.of("r"), matched);
    assertEquals(lacks ? List.of("w") : List.of(), windows.withoutTime());
  }

  @Test
  void shouldCountADelayedMessageInItsOwnDayAndReadOtherSchemasAtTheirReceipt()
      throws MalformedMessage {
    // given
    apply(
        """
        window daily { on Pay  key card  over day  time at  late 2d  sum spent: amount }
        rule own { on Pay  when daily[card].spent > 10  emit "e" }
        rule other { on Ask  when daily[card].spent == 5  emit "e" }
        """);
    send(NOON, "{'t':'pay','card':1,'amount':5,'at':'2026-03-02T01:00:00Z'}");
    send(NOON, "{'t':'pay','card':1,'amount':7,'at':'2026-03-01T23:00:00Z'}");

    // when
    List<String> late = send(NOON, "{'t':'pay','card':1,'amount':4,'at':'2026-03-01T09:00:00Z'}");
    List<String> asked = send(NOON, "{'t':'ask','card':1,'at':'2026-03-01T09:00:00Z'}");

    // then
    assertEquals(List.of(List.of("own"), List.of("other")), List.of(late, asked));
  }

  @Test
  void shouldGiveRulesTheTimeOfARecordThatIsReadLate() throws MalformedMessage {
    // given
    apply(
        """
        window logins { key user  over 1d  previous country: country  previous time: now() }
        rule travel { when logins.country != country and logins.now - logins.time < 1h  stop }
        """);
    send(NOON, NOON - 3 * HOUR, "{'user':'ann','country':'DE'}");

    // when
    List<String> soon = send(NOON, NOON - 3 * HOUR + 60_000, "{'user':'ann','country':'US'}");
    List<String> later = send(NOON, NOON - HOUR, "{'user':'ann','country':'DE'}");

    // then
    assertEquals(List.of(List.of("travel"), List.of()), List.of(soon, later));
  }

  @Test
  void shouldReadValuesWithoutTheMessageAsSoonAsARuleAsksForThem() throws MalformedMessage {
    // given
    String window =
        "window w { on Pay  key card  over 1d  avg mean: amount  stddev spread: amount"
            + "  min first: at }\n";
    apply(window);
    for (int amount : List.of(10, 20, 30)) {
      send(
          NOON,
          "{'t':'pay','card':'a','amount':%d,'at':'2026-01-%<dT00:00:00Z'}".formatted(amount));
    }
    apply(
        window
            + """
            rule odd { on Pay  when amount == w.mean_before + 8 * w.spread_before  emit "e" }
            rule keyed { on Pay  when w["a"].count_before == 3 and w[card].count == 4  emit "e" }
            rule old { on Pay  when at - w.first == 31d and w.first_before < at  emit "e" }
            """);

    // when
    List<String> matched =
        send(NOON, "{'t':'pay','card':'a','amount':100,'at':'2026-02-10T00:00:00Z'}");

    // then
    assertEquals(List.of("keyed", "odd", "old"), matched.stream().sorted().toList());
  }

  @Test
  void shouldTakeAMessageOutOfTheStepOfItsOwnTime() throws MalformedMessage {
    // given
    apply("window w { over 1h  time at  late 1h  stddev s: n }  rule r { when n > 9  uncount w }");
    for (int n : List.of(1, 50, 2)) {
      send(NOON, "{'n':%d,'at':'2026-03-02T11:30:00Z'}".formatted(n));
    }

    // when
    send(NOON, "{'n':3}");

    // then
    assertEquals("{'w':{'count':3,'s':1}}", shown());
  }

  @Test
  void shouldKeepTheNewWordsAsNames() throws MalformedMessage {
    // given
    apply(
        """
        window w { key time  where not late  over 1h  sum now: stddev  sum count_before: time
          previous time: late  max late: time  sum stddev: stddev }
        rule r { when w.now == 2 and w.count_before == 7 and w.late_before is missing  stop }
        """);

    // when
    List<String> matched = send(NOON, "{'time':7,'late':false,'stddev':2}");

    // then
    assertEquals(List.of("r"), matched);
  }

  @Test
  void shouldEmptyAWindowForAnotherTimeButNotForAnotherBound() {
    Model plain = read("window w { over 1h }");
    Model timed = read("window w { over 1h  time at }");
    assertEquals(List.of("'time'"), WindowChanges.emptied(plain, timed).getFirst().changed());
    assertEquals(List.of("'time'"), WindowChanges.emptied(timed, plain).getFirst().changed());
    assertEquals(
        List.of(), WindowChanges.emptied(timed, read("window w { over 1h  time at  late 2h }")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          late 2h                     | w.count > 1          | has no 'time', so 'late' has no effect
          time at  late 0s            | w.count > 1          | cannot have 'late' 0s
          time at  late amount        | w.count > 1          | cannot have 'late' amount
          time amount                 | w.count > 1          | from amount, which is a number
          time "at"                   | w.count > 1          | the same for all messages
          time w.now                  | w.count > 1          | 'w'
          time att                    | w.count > 1          | 'att'
          stddev s: at                | w.count > 1          | 'stddev' takes numbers
          time at                     | w.count > 1          | does not say how late
          max m: at                   | w.m > 1              | a time
          previous p: amount          | w.p_before > 1       | has no value 'p_before'
          sum s: amount               | w.now > w.s_before   | a time
          """)
  void shouldReportMistakes(String settings, String condition, String expected) {
    Model wrong =
        read(
            "window w { on Pay  over 1h  %s }\nrule r { on Pay  when %s  stop }"
                .formatted(settings, condition));
    List<Diagnostic> found = Checker.check(wrong, Sources.of("a.distric"));
    assertTrue(found.stream().anyMatch(it -> it.message().contains(expected)), found::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, 2592000000, 2",
    "true, 43199999, 2592000000, 2",
    "true, 0, 2635199999, 2",
    "true, 0, 2635200000, 1",
    "false, 0, 2591999999, 2",
    "false, 43199999, 2548800001, 1"
  })
  void shouldCountAMessageForTheWholeLength(boolean upgraded, long offset, long age, int count)
      throws MalformedMessage {
    // given: a time bucket has 12 hours, and one begins at noon
    matcher =
        (upgraded ? compiler : compiler.beforeUpgrade()).compile(read("window w { over 30d }"), 1);
    send(NOON + offset, "{}");

    // when
    send(NOON + offset + age, "{}");

    // then
    assertEquals("{'w':{'count':" + count + "}}", shown());
  }

  private static Model read(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", SCHEMAS + text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }

  /** Compiles only the changes, as a node does. */
  private void apply(String text) {
    Model next = read(text);
    assertEquals(List.of(), Checker.check(next, Sources.of("a.distric")));
    matcher = compiler.compile(next, 1, RuleChange.between(model, next), matcher);
    model = next;
  }

  private List<String> send(long time, String message) throws MalformedMessage {
    return send(time, time, message);
  }

  private List<String> send(long now, long recordTime, String message) throws MalformedMessage {
    byte[] json = message.replace('\'', '"').getBytes(UTF_8);
    MessageView view = matcher.newView();
    view.readJson(json, 0, json.length, now, null);
    values = windows.count(matcher, view, recordTime);
    view.setFacts(new Facts(values, LiveRows.NONE));
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    windows.uncount(matches.uncounts());
    return IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList();
  }

  private String shown() {
    return Json.text(values).replace('"', '\'');
  }
}
