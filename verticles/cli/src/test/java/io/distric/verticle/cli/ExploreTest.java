package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Removes one safeguard at a time from an application, and expects the finding that restores it.
 */
@Tag("slow")
final class ExploreTest {

  private static final String ORDER =
      """
      message Placed match type == "placed" { id: string  amount: decimal }
      message Shipped match type == "shipped" { id: string }
      rule placed { on Placed  when amount > 0  run order { id: id, amount: amount } }
      rule shipped { on Shipped  signal order.shipped with { key: id, keep: 1h } }
      workflow order {
        input { id: string  amount: decimal }
        key input.id with { once: 30d }
        allow { start: [] }
        steps {
          if input.amount > 5000 {
            wait review: approval("reviewed") with { roles: ["finance"], payload: { ok: "boolean" }, timeout: 1d }
            if not review.result.ok { finish refused: { outcome: "refused" } }
          }
          task charge: bank.charge { order: input.id, amount: input.amount }
            undo { task refund: bank.refund { order: input.id } }
          task hold: depot.hold undo { task free: bank.refund }
          wait shipping: signal("shipped") with { timeout: 3d } on timeout {
            task remind: shop.remind { order: input.id } with { optional: true }
            wait late: signal("shipped") with { timeout: 4d }
          }
        }
      }
      test "a large order" {
        given { type: "placed", id: "o-1", amount: 9000 }
        after 1h given signal order.reviewed { ok: true } with { roles: ["finance"], step: "review" }
        after 1d given { type: "shipped", id: "o-1" }
        mock bank.charge => {}
        mock depot.hold => {}
        mock bank.refund => {}
        mock shop.remind => {}
        expect workflow order completed
      }
      """;

  private static final String CLAIM =
      """
      message Claim match type == "claim" { id: string  amount: decimal  note?: string }
      rule claimed { on Claim  run claim { id: id, amount: amount, note: note } }
      workflow claim {
        key input.id with { once: 30d }
        defaults { retry: { attempts: 5 }, strict_effects: true }
        wait review: signal("ok") if input.amount > 100 with { timeout: 1d }
        task pay: bank.pay { amount: input.amount, note: input.note } after review
          undo { task recall: bank.recall { id: input.id } }
        task close: crm.close after pay undo { task reopen: crm.reopen }
        on failure { compensate }
      }
      test "a large claim" {
        given { type: "claim", id: "c", amount: 900, note: "n" }
        after 1h given signal claim.ok
        mock bank.pay => {}
        mock bank.recall => {}
        mock crm.close => {}
        mock crm.reopen => {}
        always claim.recall.runs >= claim.reopen.runs
      }
      """;

  private static final String ALARM =
      """
      message Hot match type == "hot" { room: string }
      message Ack match type == "ack" { room: string }
      rule hot { on Hot  run alarm { room: room } with { on_running: "skip" } }
      rule ack { on Ack  signal alarm.ack with { key: room } }
      workflow alarm {
        key input.room // intended: R490
        defaults { retry: { attempts: 5 } }
        wait seen: signal("ack") with { timeout: 15m }
        task mute: http.put { url: "https://siren.example" } after seen
      }
      test "an alarm" {
        given { type: "hot", room: "a" }
        after 1m given { type: "ack", room: "a" }
        mock http.put => {}
        expect workflow alarm completed
      }
      """;

  private static final String COUPON =
      """
      table used key code live
      message Use match type == "use" { code: string }
      rule use { on Use  run redeem { code: code } with { on_running: "wait" } }
      workflow redeem {
        key input.code // intended: R490
        defaults { retry: { attempts: 5 } }
        task read: table.get { table: "used", key: input.code }
        finish known: {} after read if read.result.found
        task mark: table.put { table: "used", key: input.code, row: {} } after known
        task grant: shop.grant { code: input.code } after mark
      }
      test "a coupon" {
        given { type: "use", code: "a" }
        mock shop.grant => {}
        expect task redeem.grant
      }
      """;

  private static final String RETURN =
      """
      message Back match type == "back" { id: string  amount: decimal }
      window seen { on Back  key id  over 30d }
      rule back { on Back  when is_valid() and seen.count == 1  run refund { amount: amount } }
      workflow refund { task pay: bank.pay { amount: input.amount } with { retry: { attempts: 5 } } }
      test "a return" {
        given { type: "back", id: "r", amount: 5 }
        mock bank.pay => {}
        expect task refund.pay
      }
      """;

  private static final String STAGES =
      """
      message Stage match type == "stage" { n: int }
      window seen { on Stage  key n  over 30d }
      rule stage { on Stage  when seen.count == 1  signal escrow.stage { n: n } with { key: "all" } }
      workflow escrow {
        key "all" with { once: 30d }
        steps {
          repeat stages: until stages.round == 2 with { max: 2 } {
            wait done: signal("stage")
            task pay: bank.pay { n: done.result.n }
          }
        }
      }
      test "two stages" {
        given workflow escrow
        after 1d given { type: "stage", n: 1 }
        after 1d given { type: "stage", n: 2 }
        mock bank.pay => {}
        expect workflow escrow completed
      }
      """;

  private static final String HIRE =
      """
      workflow hire {
        steps {
          parallel {
            task laptop: it.order undo { task unorder: it.order }
            task login: it.order undo { task lock: it.order }
          }
        }
      }
      workflow lease {
        steps {
          task grant: it.order undo { task take: bank.refund }
          wait time: 8h
          task revoke: it.order with { timeout: 1s }
        }
      }
      test "a first day" {
        given workflow hire
        given workflow lease
        mock it.order => {}
        expect workflow hire completed
      }
      """;

  private static final String WALLET =
      """
      message Paid match type == "paid" { ref: string  amount: decimal }
      rule paid { on Paid  signal wallet.paid { ref: ref, amount: amount } with { key: "all" } }
      workflow wallet {
        key "all" with { once: 30d }
        steps {
          repeat life: until false with { max: 9 } {
            carry total: 0 then life.total + (event.result.ref in life.refs ? 0 : event.result.amount)
            carry refs: [] then append(life.refs, event.result.ref)
            wait event: signal("paid")
          }
        }
        state { total: life.total }
      }
      test "a payment" {
        given workflow wallet
        after 1d given { type: "paid", ref: "a", amount: 5 }
        expect workflow wallet open with { state: { total: 5 }, at: 2d }
      }
      """;

  private static final String VISIT =
      """
      message Booked match type == "booked" { id: string  day: int }
      window seen { on Booked  key [id, day]  over 30d }
      rule booked { on Booked  when seen.count == 1  run visit { id: id } }
      workflow visit {
        input { id: string }
        key input.id with { on_running: "replace" }
        steps {
          task room: desk.find with { read_only: true }
          task tell: desk.tell { room: room.result.name }
        }
      }
      test "a visit" {
        given { type: "booked", id: "v", day: 3 }
        mock desk.find => { name: "a" }
        mock desk.tell => {}
        expect workflow visit completed
      }
      """;

  private static final Map<String, String> SAFE =
      Map.of(
          "order", ORDER, "claim", CLAIM, "alarm", ALARM, "coupon", COUPON, "return", RETURN,
          "stages", STAGES, "hire", HIRE, "wallet", WALLET, "visit", VISIT);
  private static final String SINGLES = "--explore --disturbances 1";

  private final Console console = new Console();

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"order", "claim", "alarm", "coupon", "return", "hire"})
  void shouldFindNothingInASafeApplication(String name) throws IOException {
    // when
    int code = run(SAFE.getOrDefault(name, ""), "--explore");

    // then
    assertEquals(0, code, this::printed);
    assertFalse(
        console.out().contains("suspicion") || console.out().contains("--stories"), this::printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          order  | allow { start: [] } | defaults { auto_retry: false } | fragile | retry
          order  | allow { start: [] } | defaults { strict_effects: false } | leftover | strict_effects
          claim  | with { once: 30d } | // intended: R490 | repeated | once: 30d
          claim  | once: 30d | on_running: "skip" | repeated | once: 30d
          claim  | retry: { attempts: 5 }, | auto_retry: false, | fragile | retry
          claim  | strict_effects: true | strict_effects: false | leftover | strict_effects
          claim  | crm.close after pay | crm.close after review | always | claim.recall.runs is 0
          alarm  | with { on_running: "skip" } | `` | repeated | Two instances
          alarm  | { key: room } } | { key: room, keep: 1h } } // intended: R492 | repeated | remove 'keep'
          coupon | with { on_running: "wait" } | `` | race | on_running
          stages | when seen.count == 1 | `` | repeated | window seen { on Stage
          wallet | event.result.ref in life.refs ? 0 : | `` | repeated | takes both signals
          visit  | when seen.count == 1 | `` | repeated | window seen { on Booked
          return | message Back | schema Back | invalid | The correction does not help
          """)
  void shouldPrintATestThatPassesOnlyWithTheSafeguard(
      String name, String safeguard, String instead, String check, String words)
      throws IOException {
    // given
    String safe = SAFE.getOrDefault(name, "");
    String unsafe = safe.replace(safeguard, instead);

    // when
    int code = run(unsafe, SINGLES + " -o json");

    // then
    assertEquals(1, code, this::printed);
    assertFalse(console.out().isEmpty(), this::printed);
    JsonArray findings =
        new JsonObject(console.out()).getJsonObject("exploration").getJsonArray("findings");
    assertEquals(1, findings.size(), this::printed);
    JsonObject finding = findings.getJsonObject(0);
    assertEquals(check, finding.getString("check"), this::printed);
    assertTrue(
        (finding.getString("message") + finding.getString("cure")).contains(words), this::printed);
    String test = finding.getString("test");
    assertEquals(1, run(unsafe + test, ""));
    assertTrue(console.out().contains("2 tests, 1 failed"), this::printed);
    assertEquals(0, run(safe + test, SINGLES), () -> test + printed());
  }

  @Test
  void shouldLookBehindAnUndoWithoutAMockAndIntoLists() throws IOException {
    // given
    String text =
        """
        workflow sale {
          steps {
            task charge: bank.charge
            task hold: depot.hold undo { task free: depot.free }
            wait paid: signal("paid") with { timeout: 1d }
          }
          on failure { compensate }
        }
        rule cart { when type == "cart"  run cart { items: items } }
        workflow cart { task pay: bank.pay { items: input.items } }
        test "a sale" {
          given workflow sale
          given { type: "cart", items: [{ price: 3 }] }
          mock bank.charge => {}  mock bank.pay => {}  mock depot.hold => {}  mock paid => {}
          expect workflow sale completed
        }
        """;

    // when
    var _ = run(text, SINGLES);

    // then
    for (String words :
        List.of(
            "FOUND leftover sale.charge",
            "without a mock: sale.free",
            "items: list<{ price: decimal }>")) {
      assertTrue(console.out().contains(words), this::printed);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          n: 2 | if 'rate' only reads, give it read_only: true | true
          n: 2 | accept repeated quote.rate | true
          n: 2 | race asked: old (unused in this search) | true
          n: 2 | not reached: quote.bad | true
          n: 2 | the time-out of | false
          n: 2, message_id: "e" | FOUND repeated | false
          """)
  void shouldFitItsReportToTheApplication(String fields, String words, boolean isReported)
      throws IOException {
    // given
    String text =
        """
        message Asked match type == "asked" { n: int }
        rule asked { on Asked  run quote }
        workflow quote {
          steps {
            task rate: tax.rate
            if rate.result.high { fail bad: "too_high" }
            wait seen: signal("seen") with { timeout: 1h } on timeout { continue }
          }
        }
        test "a quote" {
          given { type: "asked", FIELDS }
          mock tax.rate => { high: false }  mock seen => {}
          expect workflow quote completed
          accept race asked "old"
        }
        """;

    // when
    var _ = run(text.replace("FIELDS", fields), SINGLES);

    // then
    assertTrue(console.out().contains("1 test, 0 failed"), this::printed);
    assertEquals(isReported, console.out().contains(words), this::printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "/users/${input.who ?? 0}" | true
          (input.who ?? "") == "ann" ? "/ann" : null | false
          """)
  void shouldFollowARenamedFieldIntoAText(String path, boolean isReported) throws IOException {
    // given
    String text =
        """
        rule left { when type == "left"  run lock { who: user } }
        workflow lock { task close: crm.close { path: PATH } }
        test "a user leaves" {
          given { type: "left", user: "ann" }
          mock crm.close => {}
          expect workflow lock completed
        }
        """;

    // when
    var _ = run(text.replace("PATH", path), SINGLES);

    // then
    assertTrue(console.out().contains("1 test, 0 failed"), this::printed);
    assertEquals(isReported, console.out().contains("FOUND invalid"), this::printed);
  }

  @Test
  void shouldHideOnlyTheAcceptedFinding() throws IOException {
    // given
    String text =
        CLAIM
            .replace("retry: { attempts: 5 },", "auto_retry: false,")
            .replace("always", "accept fragile claim.close \"a clerk retries\"  always");
    Path report = folder.resolve("report.xml");

    // when
    int code = run(text, SINGLES + " --junit " + report);

    // then
    assertEquals(1, code, this::printed);
    assertTrue(
        console.out().contains("accepted: fragile claim.close: a clerk retries"), this::printed);
    assertFalse(console.out().contains("same cause"), this::printed);
    assertTrue(
        Files.readString(report)
            .matches("(?s).*name=\"fragile claim.pay\"[^>]*line=\"7\"[^>]*><failure.*"));
  }

  @Test
  void shouldSayHowFarItHasLookedInTheSameWordsEachTime() throws IOException {
    // given
    String text = ORDER.replace("mock bank.refund => {}", "");
    assertEquals(0, run(text, "--explore --stories 150"), this::printed);
    String first = console.out();

    // when
    var _ = run(text, "--explore --stories 150");

    // then
    assertEquals(first, console.out());
    assertTrue(
        first.matches("(?s).*not reached: order.refused.*the case without order.review.*"), first);
    assertTrue(first.contains("without a mock: order.free"), first);
    assertTrue(first.contains("--stories 150 was reached before all pairs were tried"), first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--stories 5", "--explore --stories 0", "--explore --disturbances 3"})
  void shouldRefuseLimitsWithoutAMeaning(String options) throws IOException {
    assertEquals(2, run(ORDER, options), this::printed);
  }

  private int run(String text, String options) throws IOException {
    return console.run(
        ("test -f " + Files.writeString(folder.resolve("app.distric"), text) + " " + options)
            .strip());
  }

  private String printed() {
    return console.out() + console.err();
  }
}
