package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.outcome.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Moves and repairs instances at random moments in a simulated cluster, while leaders change,
 * replicas restart, and commands arrive late or twice.
 */
@Tag("all")
final class MovesSimulationTest {

  private static final int INSTANCES = 80;
  private static final int VERSIONS = 8;
  private static final int OPERATIONS = 700;
  private static final int FAULTY_MILLIS = 15_000;
  private static final int REPAIRED_MILLIS_MAX = 10_000_000;

  /** Each run has the next seed. */
  private static final AtomicLong SEEDS = new AtomicLong(Seed.get());

  private final long seed = SEEDS.getAndIncrement();
  private final Random random = new Random(seed);
  private final SimulatedNetwork network = new SimulatedNetwork(random);
  private final SimulatedCluster cluster = new SimulatedCluster(random, network);
  private final MovedEffectsChecker checker = new MovedEffectsChecker();
  private final Set<Integer> accepted = new HashSet<>();
  private int moves;

  static IntStream runs() {
    return IntStream.range(0, Cases.of(1, 2));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldHaveEachEffectOnceOrUndoItAndReachTheSameStateOnAllReplicas(int run) {
    // given
    System.out.println("MovesSimulationTest run " + run + ", seed " + seed);
    RandomVersions versions = new RandomVersions(random);
    versions.next().forEach(it -> cluster.rig.workflows.put(it.id(), it));
    for (int version = 2; version <= VERSIONS; version++) {
      for (Workflow workflow : versions.next()) {
        cluster.rig.versions.put(workflow.id() + "@" + version, workflow);
      }
    }
    cluster.observer = checker::read;
    for (int i = 0; i < INSTANCES; i++) {
      network.after(random.nextInt(FAULTY_MILLIS / 2), start(i)::send);
    }
    for (int i = 0; i < OPERATIONS; i++) {
      network.after(random.nextInt(FAULTY_MILLIS), this::act);
    }

    // when
    long repair = network.now() + FAULTY_MILLIS;
    while (network.now() < repair) {
      network.runNext();
    }
    network.repair();
    while (accepted.size() < INSTANCES || !cluster.isIdle()) {
      network.runNext();
      assertTrue(network.now() < repair + REPAIRED_MILLIS_MAX, "instances do not end");
    }

    // then
    cluster.replicas().forEach(SimulatedReplica::applyAll);
    byte[] expected = EngineRig.snapshot(cluster.replicas().getFirst().engine());
    for (SimulatedReplica replica : cluster.replicas()) {
      assertArrayEquals(expected, EngineRig.snapshot(replica.engine()));
    }
    for (Event.InstanceChanged last : cluster.events.instances()) {
      assertFalse(String.valueOf(last.error()).contains("internal"), last::toString);
    }
    String counts =
        "moves %d, undone %d, inserted %d".formatted(moves, checker.undone, checker.inserted);
    System.out.println(counts);
    assertTrue(moves > 0 && checker.undone > 0, counts);
  }

  private SimulatedRequest start(int number) {
    TaggedFields fields =
        TaggedFields.NONE.with(
            TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(Map.of("child", 1L)).toText());
    byte[] input = EngineRig.bytes("{\"order\":" + number + "}");
    Command.Run run =
        new Command.Run(
                "rule", RandomVersions.OUTERMOST.get(number % 2), 1, input, Options.NONE, fields)
            .marked(number % 3 == 0);
    // Messages with these numbers have no business key.
    Command message = EngineRig.message("client", "m-" + (3 * number + 1), List.of(run), List.of());
    return new SimulatedRequest(network, cluster, message, _ -> accepted.add(number));
  }

  private void act() {
    List<Event.InstanceChanged> candidates =
        cluster.events.instances().stream()
            .filter(last -> !last.workflow().equals("child"))
            .filter(last -> !last.status().terminal() || last.status() == Status.FAILED)
            .toList();
    if (!candidates.isEmpty()) {
      Command command = command(candidates.get(random.nextInt(candidates.size())));
      new SimulatedRequest(network, cluster, command, outcome -> count(command, outcome)).send();
    }
  }

  private void count(Command command, Outcome outcome) {
    assertFalse(
        outcome instanceof Outcome.Rejection it && it.reason() == Outcome.Reason.INTERNAL,
        command::toString);
    moves += command instanceof Command.MoveInstance && outcome == Outcome.Done.DONE ? 1 : 0;
  }

  private Command command(Event.InstanceChanged last) {
    UUID id = last.instance();
    int chance = random.nextInt(20);
    if (last.status() != Status.FAILED) {
      return switch (chance) {
        case 0 -> new Command.CancelInstance(id, "by chance");
        case 1, 2, 3 ->
            new Command.SendSignal(
                id, chance == 1 ? "closed" : "paid", EngineRig.bytes("{}"), "ann");
        default -> move(last, false);
      };
    }
    String step = RandomVersions.TASKS.get(random.nextInt(RandomVersions.TASKS.size()));
    return switch (chance % 4) {
      case 0 -> new Command.RetryInstance(id, new Retry.Continue());
      case 1 ->
          new Command.RetryInstance(
              id, Requester.UNKNOWN, new Repair(step, random.nextBoolean() ? null : "{}"));
      default -> move(last, random.nextBoolean());
    };
  }

  private Command move(Event.InstanceChanged last, boolean retry) {
    long version = 1L + random.nextInt(VERSIONS);
    List<Entry.Definition> definitions =
        Stream.of(last.workflow(), "child")
            .map(id -> new Entry.Definition(id, version, EngineRig.bytes("{}")))
            .toList();
    return new Command.MoveInstance(
        last.instance(),
        version,
        definitions,
        Requester.UNKNOWN,
        new MoveOptions(List.of(), retry));
  }
}
