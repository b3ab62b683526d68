package io.distric.workflow.decide.signals;

import static io.distric.workflow.SignalRig.receipt;
import static io.distric.workflow.SignalRig.signal;
import static io.distric.workflow.SignalRig.statuses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Starter;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.messages.SentSignal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests repeated signals whose instances were restarted, and repeated kept signals. */
final class ResentSignalsTest {

  private static final long HOUR = 3_600_000;
  private static final String ACCOUNT =
      """
      workflow main {
        repeat r: until false with { max: 99, every: 1ms } {
          wait p: signal("paid")
          task book: t.book { n: p.result.n } after p
        }
      }
      """;

  private static final String LATE =
      """
      workflow main {
        wait go: signal("go")
        repeat r: until false with { max: 99, every: 1ms } after go {
          wait p: signal("paid")
          task book: t.book { n: p.result.n } after p
        }
      }
      """;

  private SignalRig rig = new SignalRig(ACCOUNT);

  @Test
  void shouldGiveARepeatedMessageOnceToEachRestart() {
    // given
    UUID first = start();
    Command payment = payment(0);
    rig.world.run(payment);

    // when
    UUID second = restart(first);
    List<UUID> receivers = new ArrayList<>(List.of(receiver(payment), receiver(payment)));
    UUID fourth = restart(restart(second));
    receivers.addAll(List.of(receiver(payment), receiver(payment)));

    // then
    assertEquals(List.of(second, second, fourth, fourth), receivers);
    assertEquals(3, rig.world.requests.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldJudgeARepeatedSignalByItsFirstArrival(boolean direct) {
    // given
    String workflow =
        """
        workflow main {
          steps {
            wait first: 1m
            wait p: signal("paid") with { until: "%s" }
            task book: t.book with { read_only: true }
            wait end: signal("end")
          }
        }
        """
            .formatted(Instant.ofEpochMilli(EngineRig.START + HOUR));
    rig = new SignalRig(TestWorld.upgraded(workflow));
    UUID instance = start();
    Command payment = payment(0);
    rig.world.run(direct ? direct(instance, false) : payment);
    rig.world.advance(HOUR / 2);
    rig.world.advance(HOUR);

    // when
    for (int i = 0; i < 3; i++) {
      instance = restart(instance);
      rig.world.run(direct ? direct(instance, true, sent().firstArrival()) : payment);
      rig.world.advance(HOUR);
      rig.world.advance(0);
    }

    // then
    assertEquals(List.of("book", "book", "book", "book"), rig.world.requests);
  }

  @Test
  void shouldNotGiveItToAnOrdinaryInstanceWithTheSameKey() {
    // given
    UUID first = start();
    Command payment = payment(0);
    rig.world.run(payment);
    cancel(restart(first));

    // when
    start();

    // then
    assertEquals(first, receiver(payment));
    assertEquals(1, rig.world.requests.size());
  }

  @Test
  void shouldKnowAResentMessageAfterItsFirstRecordHasExpired() {
    // given
    UUID first = start();
    Command payment = payment(0);
    rig.world.run(payment);
    rig.world.advance(23 * HOUR);
    UUID second = restart(first);
    rig.world.run(payment);

    // when
    rig.world.advance(2 * HOUR);

    // then
    assertEquals(second, receiver(payment));
    assertEquals(2, rig.world.requests.size());
  }

  @Test
  void shouldFollowAKeptSignalToItsInstanceAndToTheRestart() {
    // given
    Command payment = payment(HOUR);
    assertEquals(List.of("kept"), statuses(rig.world.run(payment)));

    // when
    UUID first = start();

    // then
    assertEquals(first, receiver(payment));
    assertEquals(restart(first), receiver(payment));
    assertEquals(2, rig.world.requests.size());
  }

  @Test
  void shouldKeepTheResultsOfKeptSignalsInTheirPlaces() {
    // given
    Command message =
        rig.message(
            List.of(), signal("paid", "M", "{'n':1}", HOUR), signal("paid", "L", "{'n':2}", HOUR));
    rig.world.run(message);
    UUID first = start();
    assertEquals(List.of("kept", "delivered"), statuses(rig.world.run(message)));

    // when
    UUID second = restart(first);

    // then
    assertEquals(second, receipt(rig.world.run(message)).signals().getLast().instance());
    assertEquals(2, rig.world.requests.size());
    Command.AcceptMessage other =
        rig.message(List.of(), signal("paid", "N", "{}", HOUR), signal("paid", "O", "{}", HOUR));
    rig.world.run(other);
    rig.world.rig.engine = rig.world.rig.restored();
    rig.start("O");
    assertEquals(List.of("kept", "delivered"), statuses(rig.world.run(other)));
  }

  @Test
  void shouldTellARepetitionThatItsKeptSignalsHaveExpired() {
    // given
    Command message =
        rig.message(List.of(), signal("paid", "L", "{}", HOUR), signal("paid", "M", "{}", HOUR));
    rig.world.run(message);

    // when
    rig.world.advance(2 * HOUR);

    // then
    assertEquals(List.of("unmatched", "unmatched"), statuses(rig.world.run(message)));
  }

  @Test
  void shouldGiveADirectSignalOnceToTheRestart() {
    // given
    UUID first = start();
    rig.world.run(direct(first, false));
    UUID second = restart(first);
    rig.world.run(direct(second, false));
    assertEquals(1, rig.world.requests.size());

    // when
    for (boolean afterRestart : List.of(true, true, false)) {
      rig.world.run(direct(second, afterRestart));
      rig.world.advance(1);
    }

    // then
    assertEquals(2, rig.world.requests.size());
    assertEquals(second, sent().instance());
  }

  @ParameterizedTest
  @CsvSource({"12, 10, 100", "13, 10, 10", "13, 101, 100"})
  void shouldStoreAnEarlierFirstArrivalFromLevel13(int level, long given, long stored) {
    // given
    rig = new SignalRig(new TestWorld(ACCOUNT, level));
    UUID second = restart(start());
    rig.world.advance(100);

    // when
    rig.world.run(direct(second, true, EngineRig.START + given));

    // then
    assertEquals(EngineRig.START + stored, sent().firstArrival());
  }

  @Test
  void shouldNotAnswerTheApprovalOfARestartByARepetition() {
    // given
    rig = new SignalRig(ACCOUNT.replace("(\"paid\")", "(\"paid\") with { roles: [\"finance\"] }"));
    UUID first = start();
    Command answer = payment(0);
    rig.world.run(answer);
    rig.world.run(direct(first, false));
    rig.world.advance(1);

    // when
    UUID second = restart(first);

    // then
    assertEquals(List.of("refused"), statuses(rig.world.run(answer)));
    String outcome = rig.world.run(direct(second, true)).outcomes().toString();
    assertTrue(outcome.contains("with a new idempotency key"), outcome);
    assertEquals(2, rig.world.requests.size());
  }

  @Test
  void shouldKeepTheFirstReceiptAtLevel8() {
    // given
    rig = new SignalRig(new TestWorld(ACCOUNT, 8));
    Command kept = payment(HOUR);
    rig.world.run(kept);
    UUID first = start();
    Command payment = payment(0);
    rig.world.run(payment);

    // when
    restart(first);

    // then
    assertEquals(first, receiver(payment));
    assertEquals(List.of("kept"), statuses(rig.world.run(kept)));
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void shouldNotRepeatASignalThatAnOperatorHasDelivered(int level) {
    // given: an instance ends with two signals of one message, and an operator delivers the second
    rig = new SignalRig(new TestWorld(LATE, level));
    UUID first = start();
    Command message =
        rig.message(
            List.of(), signal("paid", "L", "{'n':1}", 0), signal("paid", "L", "{'n':2}", 0));
    rig.world.run(message);
    rig.world.run(new Command.RaiseLevel(13));
    UUID second = restart(first);
    var listed = rig.world.rig.engine.deadRequests().all();
    assertEquals(2, listed.size());
    rig.world.run(new Command.DeliverDeadLetter(listed.lastKey()));

    // when
    rig.world.run(message);
    List<UUID> receivers =
        receipt(rig.world.run(message)).signals().stream().map(it -> it.instance()).toList();

    // then
    rig.send(signal("go", "L", "{}", 0));
    for (int round = 0; round < 3; round++) {
      rig.world.advance(1);
    }
    assertEquals(List.of("book 2", "book 1"), rig.world.requests);
    assertEquals(List.of(second, second), receivers);
    assertEquals(0, rig.world.rig.engine.deadRequests().all().size());
  }

  private UUID start() {
    return EngineRig.instance(rig.start("L"));
  }

  private void cancel(UUID instance) {
    rig.world.run(new Command.CancelInstance(instance, "", false, Requester.UNKNOWN));
  }

  private UUID restart(UUID instance) {
    cancel(instance);
    Command.Run run = SignalRig.run("L").with(Field.RETRIED_BY, "otto");
    return EngineRig.instance(
        rig.world.run(
            EngineRig.message(
                Starter.RETRIES, Starter.RETRY_PREFIX + instance, List.of(run), List.of())));
  }

  private Command payment(long keepMillis) {
    return rig.message(List.of(), signal("paid", "L", "{'n':1}", keepMillis));
  }

  private static Command direct(UUID instance, boolean afterRestart) {
    return direct(instance, afterRestart, 0);
  }

  private static Command direct(UUID instance, boolean afterRestart, long firstArrival) {
    return new Command.SendSignal(
        instance,
        "paid",
        TestWorld.json("{'n':2}"),
        "ann",
        "k",
        "L",
        List.of("finance"),
        afterRestart,
        null,
        false,
        firstArrival);
  }

  /** Reads the direct signal from a snapshot. */
  private SentSignal sent() {
    SentSignal.Key key = SentSignal.Key.of("ann", "main", "L", "k");
    return rig.world.rig.restored().ids().sentSignal(key).orElseThrow();
  }

  private UUID receiver(Command message) {
    Outcome.Accepted receipt = receipt(rig.world.run(message));
    rig.world.advance(1);
    assertEquals(List.of(receipt.signals().getFirst().instance()), receipt.instances());
    return receipt.instances().getFirst();
  }
}
