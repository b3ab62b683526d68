package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender that follows {@code signal_advice} has each payment booked once. */
final class SignalAdviceTest {

  /** A payment of 13 fails an account that was opened without {@code lucky}. */
  private static final String CATALOG =
      """
      rule paid { when type == "paid"  signal loan.paid { amount: amount } with { key: loan } }
      rule early { when type == "early"  signal loan.paid { amount: amount } with { key: loan, keep: 1h } } // intended: R492
      workflow loan {
        key input.id // intended: R490
        repeat rounds: until rounds.paid >= 100 with { max: 100 } {
          carry paid: 0 then rounds.paid + payment.result.amount
          wait payment: signal("paid")
          fail unlucky: "13" after payment if payment.result.amount == 13 and input.lucky is missing
          task note: core.fail { message: "7" } after payment if payment.result.amount == 7 with { optional: true, retry: { attempts: 1 } }
        }
        state { paid: rounds.paid }
      }
      rule booked { when type == "booked"  signal ledger.paid { amount: amount } with { key: loan, keep: 1h } } // intended: R492
      rule signed { when type == "signed"  signal contract.signed {} with { key: loan } }
      workflow ledger {
        key input.id // intended: R490
        repeat rounds: until false with { max: 100 } {
          carry paid: 0 then rounds.paid + book.result.amount
          wait payment: signal("paid")
          task book: core.echo { amount: payment.result.amount } after payment
        }
        state { paid: rounds.paid }
      }
      workflow brief {
        defaults { retention: 10s }
        key input.id // intended: R490
        repeat rounds: until false with { max: 100 } {
          carry paid: 0 then rounds.paid + payment.result.amount
          wait payment: signal("paid")
        }
        state { paid: rounds.paid }
      }
      workflow contract {
        key input.id with { once: 1d }
        wait ok: signal("signed") with { roles: ["admin"], separate: false }
        wait end: 1h after ok
        state { paid: 0 }
      }
      rule charged { when type == "charged"  signal card.paid { amount: amount } with { key: loan } }
      workflow card {
        defaults { auto_undo: false }
        key input.id // intended: R490
        repeat rounds: until false with { max: 100 } {
          carry paid: 0 then rounds.paid + payment.result.amount
          wait payment: signal("paid")
          task post: core.noop after payment undo { task back: core.noop }
          fail unlucky: "13" after post if payment.result.amount == 13
        }
        state { paid: rounds.paid }
      }
      workflow outer {
        defaults { strict_values: true }
        workflow account: loan { id: input.id, lucky: input.lucky }
      }
      """;

  @TempDir private static Path dir;
  private static ScopedNode api;

  @BeforeAll
  static void start() throws Exception {
    api = new ScopedNode(dir);
    api.run(0, api.admin, "apply -f " + Files.writeString(dir.resolve("loan.distric"), CATALOG));
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @ParameterizedTest
  @CsvSource({"loan, key", "loan, id", "loan, message", "outer, key", "outer, message"})
  void shouldBookResentPaymentsOnceInEachRestart(String workflow, String way) throws Exception {
    // given
    String loan = workflow + way;
    String first = open(workflow, loan);
    Payer payer = new Payer(way, loan, first);
    assertEquals("used done 10", payer.pay(10));
    assertEquals("interrupted wait 10", payer.pay(13));

    // when
    String second = restart(first, loan, "");
    assertEquals("used done 10", payer.pay(10));
    assertEquals("used done 10", payer.pay(10));
    assertEquals("interrupted wait 10", payer.pay(13));
    String third = restart(second, loan, ",\"lucky\":true");

    // then
    assertEquals("used done 13", payer.pay(13));
    assertEquals("used done 23", payer.pay(10));
    assertEquals("used done 23", payer.pay(13));
    api.run(0, api.admin, "instance cancel " + third);
    open(workflow, loan);
    assertEquals("used done 23", payer.pay(10));
    assertEquals("used done 5", new Payer("key", loan, "").pay(5));
  }

  @Test
  void shouldAskForTheSameKeyWhileTheRestartHasFailed() throws Exception {
    // given
    String first = open("loan", "a");
    Payer payer = new Payer("key", "a", first);
    payer.pay(10);
    payer.pay(13);
    String second = restart(first, "a", "");
    payer.pay(13);

    // when, then
    assertEquals("used resend_same_id 10", payer.pay(10));
    String command =
        "instance signal paid --workflow loan --business-key a --idempotency-key a10 -d"
            + " {\"amount\":10}";
    assertTrue(api.run(0, api.admin, command).err().contains(second + " has not got it"));
    assertTrue(api.run(1, api.admin, command + " --wait-state").err().contains("the same key"));
    api.run(0, api.admin, "instance retry " + second + " --skip unlucky");
    assertEquals("used done 23", payer.pay(10));
  }

  @Test
  void shouldTellALostSignalOfARuleFromOneThatCanBeUsed() throws Exception {
    // given
    String instance = open("loan", "b");
    Payer payer = new Payer("message", "b", instance);
    assertEquals("interrupted wait 0", payer.pay(13));
    assertEquals("pending wait", payer.pay(20));
    assertEquals("unused resend_new_id", send("paid", "nobody", 20, "stray"));
    assertEquals("pending wait", send("early", "b", 30, "kept"));

    // when
    api.run(0, api.admin, "instance retry " + instance + " --skip unlucky");

    // then
    assertEquals("used done 63", send("early", "b", 30, "kept"));
    assertEquals("used done 63", payer.pay(13));
    assertEquals("used done 63", payer.pay(20));
    assertEquals("unused resend_new_id", send("paid", "nobody", 20, "stray"));
    assertEquals("used done 83", send("paid", "b", 20, "another"));
  }

  @Test
  void shouldNameAnOptionalStepThatHasFailed() throws Exception {
    // given
    Payer payer = new Payer("key", "c", open("loan", "c"));

    // when, then
    assertEquals("used done 7 [\"note\"]", payer.pay(7));
    assertEquals("used done 107", payer.pay(100));
    assertEquals("used done 107 [\"note\"]", payer.pay(7));
  }

  @Test
  void shouldCallAPaymentUsedThatWasKeptUntilItsAccountOpened() throws Exception {
    // given
    assertEquals("pending wait", send("booked", "d", 30, "before"));

    // when
    open("ledger", "d");

    // then
    assertEquals("used done 30", send("booked", "d", 30, "before"));
  }

  @Test
  void shouldNotAdviseToSendAnApprovalToARestart() throws Exception {
    // given
    String first = open("contract", "e");
    assertEquals("used done 0", send("signed", "e", 0, "yes"));

    // when
    api.run(0, api.admin, "instance cancel " + first);
    restart(first, "e", "");

    // then
    assertEquals("unused", send("signed", "e", 0, "yes"));
  }

  @Test
  void shouldReachARestartAfterTheOldRecordWasRemoved() throws Exception {
    // given
    String first = open("brief", "f");
    String command =
        "instance signal paid --workflow brief --business-key f --idempotency-key f10 --wait-state"
            + " -o json -d {\"amount\":10}";
    api.run(0, api.admin, command);
    api.run(0, api.admin, "instance cancel " + first);
    String second = restart(first, "f", "");

    // when
    LocalCluster.await(
        "the record is removed",
        () -> api.get(api.admin, "/instances/" + first).statusCode() == 404);

    // then
    for (int i = 0; i < 2; i++) {
      JsonObject answer = new JsonObject(api.run(0, api.admin, command).out());
      assertEquals(second, answer.getString("workflow_instance_id"));
      assertEquals(JsonObject.of("paid", 10), answer.getJsonObject("state"));
    }
  }

  @Test
  void shouldWithholdPaymentsWhoseBookingsStandUntilARestartAsksForThem() throws Exception {
    // given
    String first = open("card", "g");
    Payer payer = new Payer("id", "g", first);
    assertEquals("used done 10", payer.pay(10));
    assertEquals("interrupted wait 10", send("charged", "g", 13, "g13"));
    String restart = "instance restart %s -d {\"id\":\"g\"} --accept-effects ";
    String preview = api.run(0, api.admin, restart.formatted(first) + "--dry-run").out();
    assertTrue(preview.contains("withheld rounds[*].post (paid)"), preview);
    assertTrue(preview.contains("reset rounds (the value rounds.paid)"), preview);
    assertTrue(preview.contains("uncounted rounds[1].post"), preview);
    assertFalse(
        api.run(0, api.admin, restart.formatted(first) + "--undo --dry-run")
            .out()
            .contains("withheld"));

    // when
    var started = api.run(0, api.admin, restart.formatted(first) + "-o json");

    // then
    assertTrue(started.err().contains("check_effects: 'paid'"), started.err());
    assertEquals("interrupted check_effects", payer.pay(10));
    assertEquals("interrupted check_effects", send("charged", "g", 13, "g13"));
    String signal = "instance signal " + first + " paid --idempotency-key g10 -d {\"amount\":10}";
    assertTrue(api.run(0, api.admin, signal).err().contains("check_effects"));
    String second = new JsonObject(started.out()).getString("workflow_instance_id");
    assertTrue(
        api.run(0, api.admin, signal.replace(first, second)).err().contains("check_effects"));
    assertTrue(new Payer("id", "g", second).pay(10).contains("check_effects"));
    api.run(0, api.admin, "instance cancel " + second);
    api.run(0, api.admin, restart.formatted(second) + "--resend-signals");
    assertEquals("used done 10", payer.pay(10));
  }

  @Test
  void shouldNameTheBookingThatASkippedLoopDoesNotCount() throws Exception {
    // given
    String instance = open("card", "h");
    assertEquals("interrupted wait 0", send("charged", "h", 13, "h13"));
    String skip = "instance retry " + instance + " --skip ";
    assertFalse(api.run(0, api.admin, skip + "unlucky --dry-run").out().contains("uncounted"));
    assertTrue(
        api.run(0, api.admin, skip + "rounds --dry-run")
            .out()
            .contains("uncounted rounds[0].post"));

    // when
    String warnings = api.run(0, api.admin, skip + "rounds --accept-effects").err();

    // then
    assertTrue(warnings.contains("their rounds: rounds[0].post"), warnings);
    assertEquals("interrupted check_effects 0", send("charged", "h", 13, "h13"));
    for (String command : List.of("instance show ", "instance why ")) {
      assertTrue(api.run(0, api.admin, command + instance).out().contains("include their rounds"));
    }
  }

  /** Sends payments by business key, by id or as messages. Equal amounts have equal keys. */
  private record Payer(String way, String loan, String instance) {
    String pay(int amount) throws Exception {
      if (way.equals("message")) {
        return send("paid", loan, amount, loan + amount);
      }
      String path =
          way.equals("id")
              ? "/instances/" + instance + "/signals?wait=state"
              : "/workflows/loan/signals?wait=state&business_key=" + loan;
      String body =
          JsonObject.of("name", "paid", "payload", JsonObject.of("amount", amount)).encode();
      return summary(
          api.node.post(
              "/api/v1" + path,
              "application/json",
              body.getBytes(StandardCharsets.UTF_8),
              "X-API-Key",
              api.admin,
              "Idempotency-Key",
              loan + amount));
    }
  }

  private static String send(String type, String loan, int amount, String id) throws Exception {
    JsonObject message =
        JsonObject.of("type", type, "loan", loan, "amount", amount, "message_id", id);
    return summary(api.post(api.admin, "/messages?wait=state", message.encode()));
  }

  private static String summary(HttpResponse<String> response) {
    assertTrue(response.statusCode() < 300, response.body());
    JsonObject answer = LocalNode.object(response);
    Object paid = answer.getJsonObject("state", JsonObject.of()).getValue("paid");
    return Stream.of(
            answer.getValue("wait_outcome"),
            answer.getValue("signal_advice"),
            paid,
            answer.getValue("failed_steps"))
        .filter(Objects::nonNull)
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  private static String open(String workflow, String loan) throws Exception {
    return LocalNode.object(
            api.post(api.admin, "/workflows/" + workflow + "/run", "{\"id\":\"" + loan + "\"}"))
        .getJsonArray("instances")
        .getString(0);
  }

  private static String restart(String instance, String loan, String more) throws Exception {
    api.get(api.admin, "/instances/" + instance + "?wait=result");
    HttpResponse<String> answer =
        api.post(
            api.admin,
            "/instances/" + instance + "/restart?accept_effects=true",
            "{\"input\":{\"id\":\"" + loan + "\"" + more + "}}");
    assertEquals(200, answer.statusCode(), answer.body());
    return LocalNode.object(answer).getString("workflow_instance_id");
  }
}
