package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.command.Room;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.value.ValueBudget;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.flow.LoopLists;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.effects.RecordLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of effects that the record only counts. The package {@code ledger} has random cases. */
@Tag("slow")
final class CountedRunsTest {

  private static final String PAYROLL =
      """
      workflow main { workflow all: payroll  fail stop: "no" after all }
      workflow payroll {
        task wages: t.wages
        foreach each: wage in wages.result with { parallel: 10 } {
          task fee: t.fee { id: wage }
          task pay: t.pay { id: wage, fee: fee.result } after fee
        }
      }
      """;
  private static final String ACCOUNT =
      """
      workflow main {
        task open: t.open
        repeat rounds: until rounds.round == %d after open with { max: 100000 } {
          wait payment: signal("paid")
          task pay: t.pay { id: payment.result.id } after payment
        }
        fail stop: "no" after rounds
      }
      """;
  private static final String SAGA =
      """
      workflow main {
        task wages: t.wages
        foreach each: wage in wages.result with { parallel: 10 } {
          task pay: t.pay { id: wage } undo { task refund: t.refund { id: wage } }
        }
        on failure { compensate }
      }
      """;

  private final EngineRig rig = new EngineRig();
  private final Map<String, String> bodies = new HashMap<>();

  /** The bodies of the payments with a new key. */
  private final List<String> paid = new ArrayList<>();

  /** The bodies of the payments with the key of another one. */
  private final List<String> dropped = new ArrayList<>();

  private List<Integer> wages = numbers(1, 1010);
  private Set<Integer> withFee = Set.of();
  private UUID instance = new UUID(0, 0);
  private String status = "";

  @Test
  void shouldPayOnlyTheWagesAgainThatHaveChanged() {
    // given
    start(PAYROLL, EngineFeature.LEVEL_MAX);
    paid.clear();
    withFee = Set.of(5, 1010);

    // when
    List<String> doubts = retry("all");

    // then
    assertEquals(List.of("{id:5,fee:1}", "{id:1010,fee:1}"), paid);
    assertEquals(List.of(), dropped);
    assertEquals(List.of(), doubts);
  }

  @Test
  void shouldRecognizeCountedElementsInAnotherOrder() {
    // given
    start(PAYROLL, EngineFeature.LEVEL_MAX);
    paid.clear();
    wages =
        Stream.concat(numbers(1, 1000).stream(), numbers(1002, 1011).reversed().stream()).toList();

    // when
    retry("all");

    // then
    assertEquals(List.of("{id:1011,fee:0}"), paid);
    assertEquals(List.of(), dropped);
  }

  @Test
  void shouldBookOtherPaymentsInRoundsThatRunAgain() {
    // given
    start(ACCOUNT.formatted(23), EngineFeature.LEVEL_MAX);
    numbers(1, 23).forEach(this::signal);

    // when
    retry("open");
    numbers(24, 45).forEach(this::signal);
    signal(23);

    // then
    assertEquals(numbers(1, 45).stream().map(id -> "{id:" + id + "}").toList(), paid);
    assertEquals(List.of(), dropped);
  }

  @Test
  void shouldKeepTheClockOfACountedRound() {
    // given
    String timed = ACCOUNT.formatted(22).replace("payment.result.id", "clock()");
    start(timed, EngineFeature.LEVEL_MAX);
    numbers(1, 22).forEach(this::signal);

    // when
    retry("open");
    numbers(1, 22).forEach(this::signal);

    // then
    assertEquals(22, paid.size());
    assertEquals(List.of(), dropped);
  }

  @Test
  void shouldNotPayEffectsTwiceThatLevel8HasCounted() {
    // given
    start(PAYROLL, 8);
    paid.clear();
    run(new Command.RaiseLevel(EngineFeature.LEVEL_MAX));

    // when
    List<String> doubts = retry("all");

    // then
    assertEquals(List.of(), paid);
    assertTrue(doubts.getLast().startsWith("all[*].each[*].pay: the parameters"), doubts::toString);
  }

  @Test
  void shouldGiveEachSecondRunBeyondTheLimitANewKeyAndSaySo() {
    // given
    start(ACCOUNT.formatted(24), EngineFeature.LEVEL_MAX);
    // Two keys have room.
    run(new RecordLimits(20, 1000, 200).toCommand());
    numbers(1, 24).forEach(this::signal);
    boolean keptFirstKeys = bodies.keySet().stream().allMatch(key -> key.endsWith(":pay"));
    paid.clear();

    // when
    List<String> doubts = retry("open");
    numbers(1, 23).forEach(this::signal);
    signal(99);

    // then
    assertTrue(keptFirstKeys);
    assertEquals(List.of("{id:23}", "{id:99}"), paid);
    assertEquals(List.of(), dropped);
    assertTrue(doubts.getLast().endsWith("can take effect twice"), doubts::toString);
  }

  @Test
  void shouldGiveNewKeysToCountedEffectsThatWereUndoneByHand() {
    // given
    String flow =
        """
        workflow main { task first: t.first  workflow all: payroll after first }
        workflow payroll {
          foreach each: n in [1, 2] {
            task pay: t.pay { n: n } undo { task refund: t.refund }
            task mail: t.mail { n: n } after pay
            task note: t.note { n: n }
          }
          task ship: t.ship after each
          %s
        }
        """;
    TestWorld world = new TestWorld(flow.formatted(""));
    world.run(new RecordLimits(1, 0, 1 << 20).toCommand());
    world.failing.put("ship", "down");
    world.start("{}");
    world.move(flow.formatted("on failure { compensate }"));
    world.retry(null);
    world.effects.clear();

    // when
    world.run(
        new Command.RetryInstance(world.instance(), Requester.UNKNOWN, new Repair("refund", null)));
    world.repairAndRetry(null);

    // then
    assertEquals(List.of("pay 1", "mail 1", "pay 2", "mail 2", "ship"), world.effects);
  }

  @Test
  void shouldRecognizeAChangedElementThatTheFirstListDidNotHave() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task fetch: t.fetch
              foreach each: item in fetch.result {
                task mail: t.mail { id: item.id }
                task pay: t.pay { id: item.id, n: item.n }
              }
              fail stop: "no" after each
            }
            """);
    world.reads.put("fetch", "[{'id':'a','n':1}]");
    world.start("{}");
    world.reads.put("fetch", "[{'id':'b','n':2},{'id':'a','n':1}]");
    world.retry("fetch");
    world.effects.clear();

    // when
    world.reads.put("fetch", "[{'id':'b','n':3}]");
    world.retry("fetch");

    // then
    assertEquals(List.of("pay b 3"), world.effects);
  }

  @Test
  void shouldNameTheSignalsOfAChildThatBeginsAgainInsideARound() {
    // given
    start(
        """
        workflow main { repeat rounds: until false with { max: 9 } { workflow payment: receive } }
        workflow receive { wait got: signal("paid")  wait pause: 1h after got }
        """,
        EngineFeature.LEVEL_MAX);
    signal(1);
    UUID child =
        EngineRig.open(rig.engine).stream()
            .filter(it -> it.workflow().equals("receive"))
            .findFirst()
            .orElseThrow()
            .id();
    run(new Command.CancelInstance(child, "hangs", true, Requester.UNKNOWN));

    // when
    MovePreview dryRun =
        rig.engine.previewRepair(new Command.RetryInstance(instance, Retry.from(null)), rig.now);

    // then
    String signals = "each signal 'paid' that its steps have taken";
    assertEquals(
        new MoveEffect(MoveEffect.Kind.FORGET, "rounds[0].payment", signals),
        dryRun.effects().getFirst());
  }

  @ParameterizedTest
  @CsvSource({"0, compensated", "100, completed"})
  void shouldRunTenThousandElementsWithUndosInASmallRoom(long recordMegabytes, String expected) {
    // given
    wages = numbers(1, 10_000);
    Room small = new Room(8 << 20, ValueBudget.BYTES_MIN, 0, 0, recordMegabytes << 20);

    // when
    start(SAGA, EngineFeature.LEVEL_MAX, small.toCommand());

    // then
    assertEquals(expected, status);
  }

  @Test
  @Tag("all")
  void shouldKeepTheKeysOfTheLongestList() {
    // given
    wages = numbers(1, LoopLists.ITEMS_MAX);
    start(PAYROLL, EngineFeature.LEVEL_MAX);
    paid.clear();
    wages = wages.reversed();
    withFee = Set.of(99_999);

    // when
    retry("all");

    // then
    assertEquals(List.of("{id:99999,fee:1}"), paid);
    assertEquals(List.of(), dropped);
  }

  @Test
  @Tag("long")
  void shouldKeepTheKeysOfFiftyThousandRoundsInLittleMemory() {
    // given
    start(ACCOUNT.formatted(50_000), EngineFeature.LEVEL_MAX);
    numbers(1, 49_999).forEach(this::signal);
    long bytes = rig.engine.gauges().openBytes();
    signal(50_000);
    paid.clear();

    // when
    retry("open");
    numbers(1, 49_999).forEach(this::signal);
    signal(0);

    // then
    assertEquals(List.of("{id:0}"), paid);
    assertTrue(bytes < 2_000_000, "bytes: " + bytes);
  }

  private static List<Integer> numbers(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }

  private void start(String workflows, int level, Command... settings) {
    TestWorld.read(workflows).forEach(it -> rig.workflows.put(it.id(), it));
    rig.diskLanguage = null;
    rig.engine = new PartitionEngine(0, rig.language());
    run(new Command.RaiseLevel(level));
    Stream.of(settings).forEach(this::run);
    Map<String, Long> children = new TreeMap<>();
    rig.workflows.keySet().forEach(id -> children.put(id, 1L));
    TaggedFields fields =
        TaggedFields.NONE.with(
            TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(children).toText());
    Command.Run run =
        new Command.Run("rule", "main", 1, TestWorld.json("{}"), Options.NONE, fields);
    instance = EngineRig.instance(run(EngineRig.message("client", "m", List.of(run), List.of())));
  }

  private void signal(int id) {
    run(new Command.SendSignal(instance, "paid", TestWorld.json("{'id':" + id + "}"), "ann"));
    rig.now += 1000;
    run(new Command.Advance());
  }

  /** Retries the instance from a snapshot. Returns what the dry run says about counted effects. */
  private List<String> retry(String from) {
    rig.engine = rig.restored();
    Command.RetryInstance retry = new Command.RetryInstance(instance, Retry.from(from));
    List<MoveEffect> effects = rig.engine.previewRepair(retry, rig.now).effects();
    assertEquals(List.of(Outcome.Done.DONE), run(retry).outcomes());
    return effects.stream()
        .filter(it -> it.step().contains("[*]") && it.kind() != MoveEffect.Kind.REPEAT)
        .map(it -> it.step() + ": " + it.detail())
        .toList();
  }

  /** Applies a command, and completes tasks until none is left. */
  private Applied run(Command command) {
    Applied first = rig.apply(command);
    for (Applied last = first; !last.assignments().isEmpty(); ) {
      last = rig.apply(last.assignments().stream().map(this::answer).toArray(Command[]::new));
      last.finished().stream()
          .filter(it -> it.parent() == null)
          .forEach(it -> status = it.status().word());
    }
    return first;
  }

  private Command answer(Assignment task) {
    String body = EngineRig.text(task.input()).replace("\"", "");
    if (task.step().equals("pay")) {
      String earlier = bodies.putIfAbsent(task.idempotencyKey(), body);
      if (earlier == null) {
        paid.add(body);
      } else if (!earlier.equals(body)) {
        dropped.add(body);
      }
    }
    String result =
        switch (task.step()) {
          case "wages" -> wages.toString();
          case "fee" -> withFee.stream().anyMatch(id -> body.equals("{id:" + id + "}")) ? "1" : "0";
          default -> "{\"status\":200,\"body\":\"" + "x".repeat(100) + "\"}";
        };
    return EngineRig.completion(task, result);
  }
}
