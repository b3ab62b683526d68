package io.distric.workflow.decide.signals;

import static io.distric.workflow.SignalRig.receipt;
import static io.distric.workflow.SignalRig.signal;
import static io.distric.workflow.SignalRig.statuses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.SignalReceipt;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.Labels;
import io.distric.command.MessageSignals;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.MoveOptions;
import io.distric.command.Reach;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Value;
import io.distric.protocol.CatalogValues;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.state.requests.RequestContent.LostSignal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A signal that nothing takes waits for its instance, or becomes a dead letter. */
final class StraysTest {

  private static final long HOUR = 3_600_000;

  private static final String ORDER =
      """
      workflow main {
        key input.id with { %s }
        steps {
          task book: t.book
          wait paid: signal("paid") with { where: paid.result.n > 0 }
          task ship: t.ship { n: paid.result.n }
          wait ok: approval("reviewed") with { roles: ["finance"] }
        }
      }
      """;

  private static final String ONCE = ORDER.formatted("once: 30d");
  private static final String REUSED = ORDER.formatted("on_running: \"skip\"");

  private SignalRig rig = rig(REUSED);

  @ParameterizedTest
  @CsvSource({"false, unmatched paid;unmatched paid", "true, ''"})
  void shouldListEqualSignalsButNoRepetition(boolean drop, String expected) {
    // given
    Command first = rig.message(List.of(), paid(1).dropping(drop));
    rig.world.run(first);

    // when
    rig.world.run(first);
    rig.send(paid(1).dropping(drop));

    // then
    assertEquals(expected, listed());
  }

  @ParameterizedTest
  @CsvSource({"false, expired paid", "true, ''"})
  void shouldListASignalWhoseKeepHasPassed(boolean drop, String expected) {
    // given
    rig.send(signal("paid", "A", "{'n':1}", 1000).dropping(drop));

    // when
    rig.world.advance(1000);

    // then
    assertEquals(expected, listed());
  }

  @ParameterizedTest
  @CsvSource({"false, unused paid", "true, ''"})
  void shouldShowASignalThatNoWaitTakesAndListItAtTheEnd(boolean drop, String expected) {
    // given
    UUID order = start();
    rig.send(paid(0).dropping(drop));
    TaggedFields shown = EngineRig.open(rig.world.rig.engine).getFirst().fields();

    // when
    rig.world.run(new Command.CancelInstance(order, "", false, Requester.UNKNOWN));

    // then
    assertEquals(
        "[{'name':'paid','sender':'client','received_at':'2023-11-14T22:13:20.000Z','message_id':'signal-1','rule_id':'rule','payload':{'n':0}}]",
        shown.textOrEmpty(Field.WAITING_SIGNALS).replace('"', '\''));
    assertEquals(expected, listed());
  }

  @ParameterizedTest
  @CsvSource({"retry, delivered, ''", "restart, delivered, ''", "discard, unmatched, unused paid"})
  void shouldKeepASignalInItsDeadLetter(String repair, String result, String expected) {
    // given
    UUID order = startAndFail();
    Command payment = rig.message(List.of(), paid(1));
    rig.world.run(payment);
    rig.world.advance(2 * HOUR);
    assertEquals(List.of("kept"), statuses(rig.world.run(payment)));

    // when
    switch (repair) {
      case "retry" -> rig.world.run(new Command.RetryInstance(order, Retry.from(null)));
      case "restart" -> restart(order);
      default -> rig.world.run(new Command.DiscardDeadLetter(order));
    }

    // then
    assertEquals(List.of(result), statuses(rig.world.run(payment)));
    assertEquals(expected.isEmpty(), rig.world.requests.contains("ship 1"));
    assertEquals(expected, listed());
  }

  @Test
  void shouldRemoveTheDeadLetterOfASignalWhoseRepetitionReachesTheRestart() {
    // given
    rig.world.failing.put("ship 1", "http_400");
    rig.world.unanswered = "book";
    UUID order = start();
    rig.send(paid(1));
    Command second = rig.message(List.of(), paid(2));
    rig.world.run(second);
    rig.world.unanswered = "";
    rig.world.advance(0);
    restart(order);
    assertEquals("unused paid", listed());

    // when
    rig.world.run(second);

    // then
    assertTrue(rig.world.requests.contains("ship 2"));
    assertEquals("", listed());
  }

  @ParameterizedTest
  @CsvSource({"3599999, true, ''", "3600000, false, expired paid"})
  void shouldKeepASignalForAnHourBeforeTheStartOfAKeyWithOnce(
      long delay, boolean ships, String expected) {
    // given
    rig = rig(ONCE);
    assertEquals(List.of("kept"), statuses(rig.send(paid(1))));
    rig.world.advance(delay);

    // when
    start();

    // then
    assertEquals(ships, rig.world.requests.contains("ship 1"));
    assertEquals(expected, listed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"used key", "no room"})
  void shouldListASignalThatCannotWaitForAStart(String why) {
    // given
    rig = rig(ONCE);
    if (why.equals("used key")) {
      rig.world.run(new Command.CancelInstance(start(), "", false, Requester.UNKNOWN));
    } else {
      rig.keptBytesMax = 2000;
    }

    // when
    Applied applied = rig.send(paid(1));

    // then
    assertEquals(List.of("unmatched"), statuses(applied));
    assertEquals("unmatched paid", listed());
  }

  @ParameterizedTest
  @CsvSource({"false, unmatched answer", "true, refused answer"})
  void shouldNotKeepAnAnswerToAnApproval(boolean hasFailed, String expected) {
    // given
    rig = rig(ONCE);
    if (hasFailed) {
      startAndFail();
    }

    // when
    rig.send(signal("reviewed", "A", "{}", 0));

    // then
    assertEquals(expected, listed());
    assertEquals(0, rig.kept());
  }

  @Test
  void shouldSayThatAVersionNeverWaitsForASignalAndUseItAfterAMove() {
    // given
    UUID order = start();
    Command renamed = rig.message(List.of(), signal("settled", "A", "{'n':1}", 0));
    rig.world.run(renamed);
    SignalReceipt before = receipt(rig.world.run(renamed)).signals().getFirst();

    // when
    var next = rig.world.nextVersion(REUSED.replace("signal(\"paid\")", "signal(\"settled\")"));
    rig.world.run(new Command.MoveInstance(order, 2, next, Requester.UNKNOWN, MoveOptions.NONE));

    // then
    assertEquals(
        "kept: the instance has version 1 of workflow 'main', which never waits for the signal"
            + " 'settled'; move it to a version that does",
        before.status().word() + ": " + before.reason());
    assertTrue(rig.world.requests.contains("ship 1"));
    assertEquals(List.of("delivered"), statuses(rig.world.run(renamed)));
  }

  @Test
  void shouldListACancellationByKeyButNoLabelsThatMatchNothing() {
    // given
    Map<String, Value> labels = Map.of("customer", new Value.Text("c1"));

    // when
    rig.send(
        new RuleSignal("rule", "main", "", "A", new byte[0], 0, Reach.of(true, Map.of())),
        new RuleSignal("rule", "main", "", null, new byte[0], 0, Reach.of(true, labels)),
        new RuleSignal("rule", "main", "paid", null, new byte[0], 0, Reach.of(false, labels)));

    // then
    assertEquals("unmatched", listed());
  }

  @ParameterizedTest
  @CsvSource({"c1, false, unmatched paid", "c1, true, ''", "c2, false, ''"})
  void shouldListASignalByLabelsForAFailedInstance(String customer, boolean drop, String expected) {
    // given
    rig = rig(REUSED.replace("  steps {", "  labels { customer: \"c1\" }\n  steps {"));
    rig.world.failing.put("book", "http_400");
    TaggedFields fields = Labels.parse(List.of("customer:c1")).addTo(TaggedFields.NONE);
    UUID order = EngineRig.instance(rig.world.run(rig.message(List.of(run(fields)))));
    Reach reach = Reach.of(false, Map.of("customer", new Value.Text(customer)));
    RuleSignal signal =
        new RuleSignal("rule", "main", "paid", null, TestWorld.json("{'n':1}"), 0, reach);

    // when
    rig.send(signal.dropping(drop));
    String whileFailed = listed();
    rig.world.run(new Command.DiscardDeadLetter(order));
    rig.send(signal);

    // then
    assertEquals(List.of(expected, expected), List.of(whileFailed, listed()));
  }

  @Test
  void shouldNotListACancellationWhoseMessageStartsTheSuccessor() {
    // given
    var cancel = new RuleSignal("rule", "main", "", "A", new byte[0], 0, Reach.of(true, Map.of()));

    // when
    Applied applied = rig.world.run(rig.message(List.of(run(TaggedFields.NONE)), cancel));

    // then
    assertEquals(List.of("unmatched"), statuses(applied));
    assertEquals("", listed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotLetAMessageFromTheDeadLettersAnswerALaterApproval(boolean starts) {
    // given
    rig = rig("workflow main { wait ok: signal(\"ok\") with { roles: [\"finance\"] } }");
    RuleSignal answer =
        starts
            ? signal("ok", "A", "{}", 0).starting(run(TaggedFields.NONE))
            : signal("ok", "A", "{}", HOUR);
    TaggedFields fields =
        new MessageSignals(List.of(answer), List.of("finance"), 1 << 20)
            .addTo(TaggedFields.NONE.with(Field.DELIVERED_AGAIN, ""));
    byte[] empty = TestWorld.json("{}");

    // when
    rig.world.run(
        new Command.AcceptMessage(
            "client",
            "m",
            1,
            null,
            null,
            EngineRig.START,
            1,
            List.of("rule"),
            empty,
            FieldChanges.NONE,
            List.of(),
            List.of(),
            fields));
    start();

    // then
    assertTrue(listed().startsWith("refused"), listed());
    assertEquals(1, EngineRig.open(rig.world.rig.engine).size());
  }

  @Test
  void shouldShowAChildTheSignalsOfItsParentWithoutTheirData() {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { workflow part: child {} } workflow child { wait go: signal(\"go\") }");
    world.start("{}");

    // when
    world.run(new Command.SendSignal(world.instance(), "stop", TestWorld.json("{'why':1}"), "ann"));

    // then
    assertEquals(
        List.of("child stop false", "main stop true"),
        EngineRig.open(world.rig.engine).stream()
            .map(
                it -> {
                  String shown = it.fields().textOrEmpty(Field.WAITING_SIGNALS);
                  return it.workflow()
                      + (shown.contains("stop") ? " stop " : " ")
                      + shown.contains("why");
                })
            .sorted()
            .toList());
  }

  private static SignalRig rig(String workflow) {
    SignalRig rig = new SignalRig(workflow);
    Model model = new SourceReader().read(new SourceText("a.distric", workflow)).model();
    CatalogValues.changes(CatalogValues.of(model), rig.world.rig.engine.values())
        .forEach(rig.world::run);
    return rig;
  }

  private static RuleSignal paid(int amount) {
    return signal("paid", "A", "{'n':" + amount + "}", 0);
  }

  private static Command.Run run(TaggedFields fields) {
    return new Command.Run(
        "rule",
        "main",
        1,
        TestWorld.json("{'id':'A'}"),
        Options.NONE,
        fields.with(Field.BUSINESS_KEY, "A"));
  }

  private UUID start() {
    return EngineRig.instance(rig.world.run(rig.message(List.of(run(TaggedFields.NONE)))));
  }

  private UUID startAndFail() {
    rig.world.failing.put("book", "http_400");
    UUID order = start();
    rig.world.failing.clear();
    return order;
  }

  private void restart(UUID failed) {
    TaggedFields old = rig.world.rig.engine.forNewStart(failed).orElseThrow().fields();
    List<Command.Run> runs = List.of(run(Starter.ofRetry(old, "otto")));
    rig.world.run(
        EngineRig.message(Starter.RETRIES, Starter.RETRY_PREFIX + failed, runs, List.of()));
    rig.world.run(new Command.DiscardDeadLetter(failed));
  }

  private String listed() {
    return rig.world.rig.engine.deadRequests().all().values().stream()
        .map(it -> (it.code() + " " + name((LostSignal) it.content())).strip())
        .collect(Collectors.joining(";"));
  }

  private static String name(LostSignal lost) {
    return lost.isAnswer() ? "answer" : lost.routed().signal().name();
  }
}
