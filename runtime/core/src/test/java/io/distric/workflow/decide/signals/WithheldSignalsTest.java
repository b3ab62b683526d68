package io.distric.workflow.decide.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.SignalReceipt;
import io.distric.cause.Cause;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.RestartLosses;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.effects.SignalEffects;
import io.distric.workflow.state.effects.SignalEffects.Group;
import io.distric.workflow.state.effects.SignalTraces;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which repeated signals reach the restart of an instance whose effects stand. */
final class WithheldSignalsTest {

  private static final String ACCOUNT =
      """
      const BANK = "b"
      workflow main {
        repeat r: until false with { max: 5000, every: 1ms } {
          carry sum: 0 then r.sum + p.result.n
          wait p: signal("paid")
          %s
        }
        %s
      }
      """;

  private static final String BOOK =
      "task book: t.book { n: p.result.n } after p if p.result.n > 0";

  private SignalRig rig = new SignalRig(ACCOUNT.formatted(BOOK, ""));
  private UUID instance = new UUID(0, 0);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "${BANK}/${input.id}/${p.result.n}" | a | delivered
          "${BANK}/${input.id}/${p.result.n}" | b | withheld
          "${input.debt}/${p.result.n}"       | a | withheld
          "${instance.id}/${p.result.n}"      | a | withheld
          "${input.id}/${r.round}"            | a | withheld
          "${clock()}"                        | a | withheld
          p.result.absent                     | a | withheld
          """)
  void shouldDeliverOnlyIfTheKeyStaysTheSame(String key, String id, String expected) {
    // given
    rig = new SignalRig(withKey(key));
    start();
    Command payment = pay(30);

    // when
    restart(id, TaggedFields.NONE);

    // then
    assertEquals(expected, repeat(payment));
    assertEquals(1, rig.world.effects.size());
  }

  @Test
  void shouldTellSignalsApartInCountedRoundsAndAcrossRestarts() {
    // given
    start();
    List<Command> payments = IntStream.range(0, 24).mapToObj(i -> pay(i % 2)).toList();
    restart("a", TaggedFields.NONE);
    Command later = pay(5);

    // when
    restart("a", TaggedFields.NONE);

    // then
    for (int i = 0; i < payments.size(); i++) {
      assertEquals(i % 2 == 0 ? "delivered" : "withheld", repeat(payments.get(i)));
    }
    assertEquals("withheld", repeat(later));
    assertEquals(13, rig.world.effects.size());
  }

  @Test
  void shouldDeliverAWithheldSignalToARestartThatAsksForIt() {
    // given
    start();
    Command payment = pay(30);
    restart("a", TaggedFields.NONE);
    assertEquals("withheld", repeat(payment));

    // when
    restart("a", TaggedFields.NONE.with(Field.RESEND_SIGNALS, ""));

    // then
    assertEquals(List.of("delivered", "delivered"), List.of(repeat(payment), repeat(payment)));
    assertEquals(2, rig.world.effects.size());
  }

  @Test
  void shouldDeliverSignalsThatWereUndoneOrUnused() {
    // given
    String steps =
        BOOK
            + " undo { task back: t.back } task mail: t.mail after book if p.result.n > 9 wait"
            + " rest: 1h after mail if p.result.n > 9";
    rig = new SignalRig(ACCOUNT.formatted(steps, "on failure { compensate }"));
    start();
    List<Command> payments = List.of(pay(1), pay(10), pay(20));

    // when
    restart("a", TaggedFields.NONE);

    // then
    assertEquals(
        List.of("delivered", "withheld", "delivered"),
        payments.stream().map(this::repeat).toList());
  }

  @Test
  void shouldWithholdASignalWhoseEffectIsInTheNextRound() {
    // given
    rig = new SignalRig(ACCOUNT.formatted("task book: t.book { n: r.sum } if r.sum > 0", ""));
    start();
    Command payment = pay(30);

    // when
    restart("a", TaggedFields.NONE);

    // then
    assertEquals("withheld", repeat(payment));
  }

  @ParameterizedTest
  @CsvSource({"9, OTHER", "10, REPEATED_ANSWER"})
  void shouldKeepTheRefusalOfARepeatedAnswerAcrossSnapshotsAndLevels(int level, Cause stored) {
    // given
    String approval = ACCOUNT.replace("(\"paid\")", "(\"paid\") with { roles: [\"finance\"] }");
    rig = new SignalRig(new TestWorld(approval.formatted(BOOK, ""), level));
    start();
    Command answer = pay(30);
    restart("a", TaggedFields.NONE);
    SignalReceipt first = SignalRig.receipt(rig.world.run(answer)).signals().getFirst();

    // when
    rig.world.rig.engine = rig.world.rig.restored();
    rig.world.run(new Command.RaiseLevel(10));

    // then
    assertEquals(List.of(first), SignalRig.receipt(rig.world.run(answer)).signals());
    assertEquals(stored, first.cause());
    assertTrue(first.isRepeatedAnswer());
  }

  @Test
  void shouldWithholdASignalThatWasTakenAtLevel9() {
    // given
    rig = new SignalRig(new TestWorld(ACCOUNT.formatted(BOOK, ""), 9));
    start();
    Command payment = pay(30);
    rig.world.run(new Command.RaiseLevel(10));

    // when
    restart("a", TaggedFields.NONE);

    // then
    assertEquals("withheld", repeat(payment));
  }

  @Test
  void shouldWithholdTheSignalsOfAnInstanceThatWasCancelledAtLevel9() {
    // given
    rig = new SignalRig(new TestWorld(ACCOUNT.formatted(BOOK, ""), 9));
    start();
    Command payment = pay(30);
    rig.world.run(new Command.CancelInstance(instance, "", false, Requester.UNKNOWN));
    rig.world.run(new Command.RaiseLevel(10));
    List<Entry.Definition> definitions =
        List.of(new Entry.Definition("main", 1, TestWorld.json("{}")));
    RestartLosses losses =
        new RestartLosses(rig.world.record(instance), definitions, rig.world.rig.language());

    // when
    restart("a", losses.addTo(TaggedFields.NONE));

    // then
    assertEquals("withheld", repeat(payment));
    assertEquals("paid", losses.withheld(TestWorld.json("{}")).getFirst().detail());
    assertEquals("the value r.sum", losses.forgotten().getFirst().detail());
  }

  @ParameterizedTest
  @CsvSource({"p.result.n, delivered", "p.result.n + q.result.n, withheld"})
  void shouldTrustOnlyTheWaitThatTookTheSignal(String key, String expected) {
    // given
    String steps = "wait q: signal(\"paid\") after p task book: t.book after q";
    rig = new SignalRig(ACCOUNT.formatted(steps + " with { idempotency_key: " + key + " }", ""));
    start();
    Command first = pay(1);
    Command second = pay(2);

    // when
    restart("a", TaggedFields.NONE);

    // then
    assertEquals(List.of(expected, "withheld"), List.of(repeat(first), repeat(second)));
  }

  @ParameterizedTest
  @CsvSource({"r.sum", "total.result.n"})
  void shouldWithholdTheItemsThatALaterSignalHasSettled(String amount) {
    // given
    String steps =
        """
        task total: core.echo { n: r.sum } after p if p.result.n == 0
        task book: t.book { n: %s } after total if p.result.n == 0 with { idempotency_key: p.result.n }
        """
            .formatted(amount);
    rig = new SignalRig(ACCOUNT.formatted(steps, ""));
    start();
    List<Command> signals = List.of(pay(5), pay(0), pay(7));

    // when
    restart("a", TaggedFields.NONE);

    // then
    assertEquals(
        List.of("withheld", "delivered", "delivered"), signals.stream().map(this::repeat).toList());
  }

  @Test
  void shouldKeepTheEffectsOfARepeatedSignalBeyondTheLimit() {
    // given
    List<SignalEffects.Task> paid = List.of(new SignalEffects.Task("book", 7));
    long[] ids = LongStream.rangeClosed(1, SignalTraces.SIGNALS_MAX).toArray();
    var first = new SignalEffects(List.of(new Group("paid", paid, ids)));
    var second = new SignalEffects(List.of(new Group("paid", List.of(), new long[] {1, -1})));

    // when
    SignalEffects both = second.plus(first, _ -> false);

    // then
    assertEquals(List.of(paid, paid), List.of(both.after("paid", 1), both.after("paid", -1)));
    assertEquals(List.of(), second.plus(first, _ -> true).after("paid", -1));
  }

  @ParameterizedTest
  @CsvSource({"9", "10"})
  void shouldRememberThatAMoveHasChangedTheKey(int level) {
    // given
    rig = new SignalRig(new TestWorld(withKey("p.result.n"), level));
    start();
    Command payment = pay(30);
    List<Entry.Definition> next = rig.world.nextVersion(withKey("p.result.n + 1"));
    rig.world.run(new Command.MoveInstance(instance, 2, next, Requester.UNKNOWN, MoveOptions.NONE));
    rig.world.run(new Command.RaiseLevel(10));

    // when
    restart("a", TaggedFields.NONE);
    Applied moved =
        rig.world.run(
            new Command.MoveInstance(instance, 2, next, Requester.UNKNOWN, MoveOptions.NONE));

    // then
    assertEquals(List.of(Outcome.Done.DONE), moved.outcomes());
    assertEquals("withheld", repeat(payment));
  }

  @Test
  void shouldFollowAKeyThroughAListAndAChild() {
    // given
    rig =
        new SignalRig(
            """
            workflow main {
              wait p: signal("paid")
              foreach each: part in p.result.parts { workflow b: child { ref: "${input.id}/${part}" } }
              wait end: signal("end")
            }
            workflow child { task post: t.book with { idempotency_key: input.ref } }
            """);

    start();
    Command payment = pay(1);

    // when
    restart("a", TaggedFields.NONE);

    // then
    assertEquals("delivered", repeat(payment));
    restart("b", TaggedFields.NONE);
    assertEquals("withheld", repeat(payment));
    assertEquals(2, rig.world.effects.size());
    String reason =
        String.valueOf(SignalRig.receipt(rig.world.run(payment)).signals().getFirst().reason());
    assertTrue(reason.matches(".* can repeat task '.*post'.* --resend-signals"), reason);
  }

  @Test
  void shouldForgetTheOldestSignalsOfTheLargestTrace() {
    // given
    SignalTraces traces = SignalTraces.NONE.with(new SignalTraces.Trace("p", "rare", -1));

    // when
    for (int id = 1; id <= 1500; id++) {
      traces = traces.with(new SignalTraces.Trace("p", "paid", id));
    }

    // then
    assertEquals(SignalTraces.SIGNALS_MAX, traces.signals());
    assertEquals(List.of(-1L, 502L), traces.all().stream().map(it -> it.ids()[0]).toList());
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void shouldNameOnlyASignalThatHasCome(boolean comes, int named) {
    // given
    rig =
        new SignalRig(
            """
            workflow main { steps {
              wait p: signal("paid") with { timeout: 1s, optional: true }
              task book: t.book {}
              wait end: 1h
            } }
            """);
    start();
    if (comes) {
      var _ = pay(30);
    }
    rig.world.advance(1000);

    // when
    rig.world.run(new Command.CancelInstance(instance, "", false, Requester.UNKNOWN));

    // then
    List<Entry.Definition> definitions =
        List.of(new Entry.Definition("main", 1, TestWorld.json("{}")));
    RestartLosses losses =
        new RestartLosses(rig.world.record(instance), definitions, rig.world.rig.language());
    assertEquals(List.of("book"), rig.world.effects);
    assertEquals(named, losses.withheld(TestWorld.json("{}")).size());
  }

  private static String withKey(String key) {
    return ACCOUNT.formatted(BOOK + " with { idempotency_key: " + key + " }", "");
  }

  private void start() {
    instance =
        EngineRig.instance(
            rig.world.run(rig.message(run("{'id':'a','debt':100}", TaggedFields.NONE))));
  }

  private List<Command.Run> run(String input, TaggedFields more) {
    String children =
        rig.world.rig.workflows.containsKey("child")
            ? ChildWorkflows.of(Map.of("child", 1L)).toText()
            : null;
    TaggedFields fields = more.with(Field.BUSINESS_KEY, "L").with(Field.CHILD_WORKFLOWS, children);
    return List.of(new Command.Run("rule", "main", 1, TestWorld.json(input), Options.NONE, fields));
  }

  private void restart(String id, TaggedFields more) {
    rig.world.run(new Command.CancelInstance(instance, "", false, Requester.UNKNOWN));
    TaggedFields fields = Starter.ofRetry(rig.world.record(instance).fields(), "otto").with(more);
    List<Command.Run> runs = run("{'id':'" + id + "','debt':70}", fields);
    instance =
        EngineRig.instance(
            rig.world.run(
                EngineRig.message(
                    Starter.RETRIES, Starter.RETRY_PREFIX + instance, runs, List.of())));
  }

  private Command pay(int amount) {
    Command payment =
        rig.message(
            List.of(), SignalRig.signal("paid", "L", "{'parts':[1,2],'n':" + amount + "}", 0));
    assertEquals("delivered", repeat(payment));
    return payment;
  }

  private String repeat(Command payment) {
    SignalReceipt receipt = SignalRig.receipt(rig.world.run(payment)).signals().getFirst();
    rig.world.advance(1);
    assertEquals(instance, receipt.instance());
    return receipt.isWithheld() ? "withheld" : receipt.status().word();
  }
}
