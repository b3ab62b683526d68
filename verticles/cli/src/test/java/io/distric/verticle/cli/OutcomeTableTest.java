package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of the table of outcomes, and their tests. */
@Tag("slow")
final class OutcomeTableTest {

  private static final String HIRE =
      """
      message Booked match type == "booked" { id: string  tool: string }
      message News match type in ["taken", "back", "off"] { type: string  id: string }
      rule booked { on Booked  run hire { id: id, tool: tool } }
      rule taken { on News  when type == "taken"  signal hire.taken with { key: id } }
      rule back { on News  when type == "back"  signal hire.back with { key: id } }
      rule off { on News  when type == "off"  signal hire.off with { key: id } }
      workflow hire {
        input { id: string  tool: string }
        key input.id with { once: 30d }
        steps {
          task hold: bank.hold { id: input.id } undo { task release: bank.release }
          wait start: signal("taken", "off") with { timeout: 2d }
          if start.signal == "off" { fail gone: "off" }
          commit
          wait end: signal("back") with { timeout: 9d }
          task charge: bank.charge
          task thank: mail.thank with { optional: true }
        }
      }
      test "a tool is hired" {
        given { type: "booked", id: "h", tool: "saw" }
        after 1d given { type: "taken", id: "h" }
        after 1d given { type: "back", id: "h" }
        mock bank.hold => {}  mock bank.charge => {}  mock mail.thank => {}
        expect workflow hire completed
      }
      test "a hire is given up" {
        given { type: "booked", id: "h", tool: "saw" }
        after 1d given { type: "off", id: "h" }
        mock bank.hold => {}  mock bank.release => {}
        expect workflow hire started
      }
      """;

  private static final String BATCH =
      """
      workflow batch {
        steps {
          foreach each: n in [1, 2, 3] { workflow one: entry { n: n } }
          workflow later: audit with { detached: true }
        }
      }
      workflow entry { input { n: int }  steps { task post: books.post { n: input.n } with { optional: true } } }
      workflow audit { steps { wait seen: signal("seen")  task "a|b #": books.close } }
      test "a batch" {
        given workflow batch
        mock books.post => {}  mock books.close => {}  mock seen => {}
        expect workflow batch completed
      }
      """;

  private static final String LOOKUP =
      """
      workflow sale {
        steps {
          task charge: http.post { url: "https://pay.example" } undo { task refund: bank.refund }
          task stock: http.request { method: "GET", url: "https://stock.example" }
          wait paid: signal("paid") with { timeout: 1d } on timeout {
            task remind: mail.remind
            continue
          }
        }
      }
      test "a sale" {
        given workflow sale
        mock http.post => {}  mock http.request => {}  mock paid => {}
        expect workflow sale completed
      }
      """;

  private static final Map<String, String> FILES =
      Map.of("hire", HIRE, "batch", BATCH, "lookup", LOOKUP);

  private final Console console = new Console();

  @TempDir Path folder;

  @Test
  void shouldNameAStepWithoutANameByItsCondition() throws IOException {
    // when
    List<String> rows =
        texts(
            """
            workflow w {
              steps {
                task p: x.get with { read_only: true }
                if p.result.lapsed and p.result.state == "a|b" { finish no: {} }
              }
            }
            test "a missing field" {
              given workflow w
              mock x.get => {}
              expect workflow w started
            }
            """);

    // then
    assertTrue(
        rows.contains(
            "w | failed | because: p or if p.result.lapsed and p.result.state == \"a\\u007cb\""
                + " fails | in effect: nothing"),
        () -> String.join("\n", rows));
  }

  @Test
  void shouldListEachEndingOnce() throws IOException {
    // when
    List<String> rows = texts(HIRE);

    // then
    assertEquals(
        """
        hire | completed | received: taken, back | in effect: hold, charge | perhaps: thank
        hire | completed | received: taken, back | in effect: hold, charge, thank | not used after the end: back, off, taken
        hire | completed | received: taken, back | in effect: hold, charge, thank | not used: off
        hire | completed | received: taken, back | in effect: hold, charge, thank | not used: taken
        hire | compensated | at gone | received: off | in effect: nothing
        hire | compensated | at gone | received: off | in effect: nothing | not used after the end: back, off, taken
        hire | compensated | at gone | received: off | in effect: nothing | not used: back
        hire | compensated | because: hold fails | in effect: nothing
        hire | compensated | because: start times out | in effect: nothing
        hire | compensated | because: start times out | in effect: nothing | not used after the end: back, off, taken
        hire | compensated | because: start times out | in effect: nothing | not used: back
        hire | cancelled | by a client | in effect: nothing
        hire | failed | because: hold fails | in effect: nothing
        hire | failed | at gone | trouble: failed undo
        hire | failed | by a client | trouble: failed undo
        hire | failed | by a client | trouble: prevented undo | undone: nothing
        hire | failed | because: hold fails | trouble: failed undo
        hire | failed | because: start times out | trouble: failed undo
        hire | failed | because: charge fails | trouble: escalated, prevented undo | undone: nothing
        hire | failed | because: end times out | trouble: escalated, prevented undo | undone: nothing
        hire | failed | because: charge fails | trouble: doubt, escalated, prevented undo | undone: nothing
        hire | keeps a different request with the same key as a dead letter
        """
            .lines()
            .toList(),
        rows);
  }

  @Test
  void shouldKeepAFailureApartFromACancellationWithTheSameEffects() throws IOException {
    // given
    String text =
        """
        message Withdrawn match type == "withdrawn" { id: string }
        rule withdrawn { on Withdrawn  cancel leave with { key: id } }
        workflow leave {
          key input.id with { once: 30d }
          steps {
            wait last: 30d
            task accounts: idp.disable undo { task enable: idp.enable }
            task badge: doors.block undo { task unblock: doors.unblock }
            task log: audit.write undo {}
          }
        }
        test "leaves" {
          given workflow leave { id: "p" }
          mock idp.disable => {}  mock doors.block => {}  mock audit.write => {}
          expect workflow leave completed
        }
        test "withdrawn" {
          given workflow leave { id: "p" }
          after 5d given { type: "withdrawn", id: "p" }
          expect workflow leave cancelled with { reason: "rule:withdrawn" }
        }
        """;

    // when
    List<String> rows = texts(text);

    // then
    assertTrue(
        rows.containsAll(
            List.of(
                "leave | compensated | because: accounts, badge or log fails | in effect: nothing |"
                    + " perhaps: log",
                "leave | cancelled | by rule withdrawn | in effect: nothing")),
        () -> String.join("\n", rows));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          failed with { reason: "timeout:end" }; 0; 0 failed
          failed with { reason: "timeout" }; 0; 0 failed
          failed with { reason: "timeout:start" }; 1; reason: timeout:end
          compensated; 1; trouble:
          failed with { reason: "late" }; 1; R110
          """)
  void shouldCompareAndPrintTheReason(String expected, int code, String words) throws IOException {
    // given
    String test =
        """
        test "never back" {
          given { type: "booked", id: "h", tool: "saw" }
          after 1d given { type: "taken", id: "h" }
          mock bank.hold => {}
          expect workflow hire %s
        }
        """
            .formatted(expected);

    // when
    int found = run(HIRE + test, "--coverage 0");

    // then
    String printed = console.out() + console.err();
    assertEquals(code, Math.min(found, 1), printed);
    assertTrue(printed.contains(words), printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          hire; commit; ``; hire | cancelled | by a client | received: taken | in effect: nothing
          hire; once: 30d; on_running: "skip"; hire | acts on a repeated request | done twice: hold
          hire; with { timeout: 9d }; ``; hire | waits for ever | received: taken | in effect: hold | waiting for: back
          hire; undo { task release: bank.release }; ``; hire | cancelled | by a client | in effect: hold
          hire; steps {; defaults { strict_effects: false } steps {; hire | failed | because: hold fails | in effect: hold | undone: nothing | engine is unaware of: hold
          """)
  void shouldHaveARowOnlyWithoutTheSafeguard(
      String name, String safeguard, String instead, String row) throws IOException {
    // given
    String safe = FILES.getOrDefault(name, "");

    // when
    String unsafe = safe.replace(safeguard, instead);
    List<String> rows =
        texts(
            safeguard.startsWith("undo") ? unsafe.replace("mock bank.release => {}", "") : unsafe);

    // then
    assertTrue(rows.contains(row), () -> String.join("\n", rows));
    assertFalse(texts(safe).contains(row));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          batch; batch | completed | in effect: later | perhaps: entry.post
          batch; batch | acts on a repeated request | done twice: entry.post
          batch; audit | waits for ever | in effect: nothing | waiting for: seen
          batch; audit | completed | received: seen | in effect: a\\u007cb\\u0020\\u0023
          lookup; sale | completed | received: paid | in effect: charge | engine wrongly counts: stock
          lookup; sale | not followed to its end | needs a mock: remind
          """)
  void shouldHaveARow(String name, String row) throws IOException {
    // when
    List<String> rows = texts(FILES.getOrDefault(name, ""));

    // then
    assertTrue(rows.contains(row), () -> String.join("\n", rows));
  }

  @Test
  void shouldTellTheCallsOfOneChildApart() throws IOException {
    // given
    String text =
        """
        workflow move {
          steps {
            workflow debit: entry { n: -1 }
            wait pause: signal("checked") with { timeout: 1d }
            foreach each: n in [1, 2] { workflow credit: entry { n: n } }
            wait end: signal("seen") with { timeout: 1d }
          }
        }
        workflow entry { input { n: int }  steps { workflow inner: ledger { n: input.n } } }
        workflow ledger { input { n: int }  steps { task post: books.post { n: input.n } } }
        test "a move" {
          given workflow move
          mock books.post => {}  mock checked => {}  mock seen => {}
          expect workflow move completed
        }
        """;

    // when
    List<String> rows = texts(text);

    // then
    assertTrue(
        rows.containsAll(
            List.of(
                "move | cancelled | by a client | in effect: debit.inner.post",
                "move | cancelled | by a client | received: checked | in effect: debit.inner.post,"
                    + " credit.inner.post")),
        () -> String.join("\n", rows));
  }

  @Test
  void shouldShowASecondEffectAfterARetry() throws IOException {
    // given
    String text =
        """
        workflow w {
          steps {
            task first: crm.open undo { task shut: crm.shut }
            commit
            task hold: depot.hold undo { task free: depot.free }
            task mail: mail.send with { optional: true }
            task charge: bank.charge
          }
        }
        test "a retry" {
          given workflow w
          after 1h given retry w
          mock depot.hold => {}  mock mail.send => {}  mock bank.charge => {}  mock w.free => {}
          mock crm.open => {}
          mock w.charge => error "bad_input" with { call: 1 }
          expect workflow w completed
        }
        """;

    // when
    List<String> rows = texts(text);

    // then
    assertTrue(
        rows.stream().anyMatch(it -> it.contains("mail (twice)")), () -> String.join("\n", rows));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hire", "batch"})
  void shouldPrintTestsThatPassAndAddNoRow(String name) throws IOException {
    // given
    String text = FILES.getOrDefault(name, "");
    List<JsonObject> rows = rows(text);

    // when
    List<String> later =
        texts(rows.stream().map(it -> it.getString("test")).collect(Collectors.joining()) + text);

    // then
    assertEquals(0, new JsonObject(console.out()).getInteger("failed"), console::out);
    assertEquals(rows.stream().map(it -> it.getString("row")).toList(), later);
  }

  @Test
  void shouldLetNoPartnerRefuseAKeyThatItHasBooked() throws IOException {
    // given
    String text =
        """
        workflow rent {
          steps {
            task car: fleet.reserve undo { task free: fleet.free }
            task hold: http.post { url: "https://bank.example/holds" }
          }
        }
        test "a car is rented" {
          given workflow rent
          mock fleet.reserve => {}  mock fleet.free => {}  mock http.post => {}
          expect workflow rent completed
        }
        """;

    // when
    int code = run(text, "--explore");

    // then
    assertEquals(0, code, console::out);
  }

  @Test
  void shouldTellAFailedTestThatTheEngineIsWrong() throws IOException {
    // when
    var _ =
        run(
            LOOKUP
                .replace("mock paid => {}", "mock paid => error \"timeout\"")
                .replace(
                    "mock http.post", "mock mail.remind => error \"bad_input\"  mock http.post"),
            "--coverage 0");

    // then
    assertTrue(
        console.out().contains("'sale.stock' has had no effect, but the engine has recorded one"),
        console::out);
  }

  private List<String> texts(String text) throws IOException {
    return rows(text).stream().map(it -> it.getString("row")).toList();
  }

  private List<JsonObject> rows(String text) throws IOException {
    var _ = run(text, "-o json --outcomes " + folder.resolve("none.txt"));
    assertFalse(console.out().isEmpty(), console::err);
    return new JsonObject(console.out())
        .getJsonObject("outcomes").getJsonArray("rows").stream()
            .map(JsonObject.class::cast)
            .toList();
  }

  private int run(String text, String options) throws IOException {
    return console.run(
        "test -f " + Files.writeString(folder.resolve("app.distric"), text) + " " + options);
  }
}
