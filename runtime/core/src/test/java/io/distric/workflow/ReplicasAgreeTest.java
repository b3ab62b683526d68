package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.KeyLimit.OnRunning;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.outcome.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates a cluster whose commands arrive late, repeatedly and in another order, while leaders
 * change and replicas restart. All replicas must end in the same state, with one workflow instance
 * for each message, and at most one result for each attempt of a task.
 */
@Tag("slow")
final class ReplicasAgreeTest {

  /**
   * Number of workflows with loops, waits, blocks and child workflows. As many have none of these.
   */
  private static final int FLOWS = 4;

  private static final int MESSAGES = 150;
  private static final int OPERATIONS = 200;
  private static final int PAUSES = 80;
  private static final List<OnRunning> ON_RUNNING = List.of(OnRunning.values());
  private static final int FAULTY_MILLIS = 15_000;
  private static final int REPAIRED_MILLIS_MAX = 10_000_000;

  /** Each run has the next seed. */
  private static final AtomicLong SEEDS = new AtomicLong(Seed.get());

  private final long seed = SEEDS.getAndIncrement();
  private final Random random = new Random(seed);
  private final SimulatedNetwork network = new SimulatedNetwork(random);
  private final SimulatedCluster cluster = new SimulatedCluster(random, network, flows());
  private final Map<Command, List<UUID>> receipts = new HashMap<>();
  private final SimulatedOperators operators = new SimulatedOperators(random, network, cluster);
  private int repeated;

  static IntStream runs() {
    return IntStream.range(0, Cases.of(1, 6));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldReachTheSameStateDespiteDelayedRepeatedAndReorderedCommands(int run) {
    // given
    System.out.println("ReplicasAgreeTest run " + run + ", seed " + seed);
    for (int i = 0; i < MESSAGES; i++) {
      network.after(random.nextInt(FAULTY_MILLIS), message(i)::send);
    }
    for (int i = 0; i < CombinedStarts.MESSAGES; i++) {
      int delay = random.nextInt(FAULTY_MILLIS);
      network.after(delay, combined(i, EngineRig.START + delay + random.nextInt(3000))::send);
    }
    for (int i = 0; i < OPERATIONS; i++) {
      network.after(random.nextInt(FAULTY_MILLIS), operators::act);
    }
    for (int i = 0; i < PAUSES; i++) {
      network.after(random.nextInt(FAULTY_MILLIS), operators::pauseOrResume);
    }

    // when
    runFor(FAULTY_MILLIS);
    network.repair();
    long deadline = network.now() + REPAIRED_MILLIS_MAX;
    while (receipts.size() < MESSAGES + CombinedStarts.MESSAGES || !cluster.isIdle()) {
      network.runNext();
      assertTrue(network.now() < deadline, "instances do not end");
    }

    // then
    cluster.replicas().forEach(SimulatedReplica::applyAll);
    cluster.events.checkAllEnded(MESSAGES + CombinedStarts.MESSAGES);
    byte[] expected = EngineRig.snapshot(cluster.replicas().getFirst().engine());
    for (SimulatedReplica replica : cluster.replicas()) {
      assertArrayEquals(expected, EngineRig.snapshot(replica.engine()));
    }
    assertTrue(cluster.pauses.entriesWithWaiting > 0, "no instance waited for a pause");
    assertTrue(repeated > 0, "no message was repeated");
    assertTrue(cluster.leaderChanges > 0, "the leader never changed");
  }

  @Test
  void shouldDetectAReplicaThatMissesAnEntry() {
    // given
    for (int i = 0; i < MESSAGES; i++) {
      message(i).send();
    }
    network.repair();

    // when
    cluster.replicas().getLast().skipEntry();

    // then
    AssertionError error = assertThrows(AssertionError.class, () -> runFor(FAULTY_MILLIS));
    assertTrue(String.valueOf(error.getMessage()).startsWith("replicas differ"), error::toString);
  }

  private FlowSketch[] flows() {
    return Stream.concat(
            Stream.of(RandomNesting.flows(random, FLOWS, true)),
            IntStream.range(FLOWS, 2 * FLOWS).mapToObj(i -> RandomFlows.next(random, "flow-" + i)))
        .toArray(FlowSketch[]::new);
  }

  private void runFor(long millis) {
    long end = network.now() + millis;
    while (network.now() < end) {
      network.runNext();
    }
  }

  private SimulatedRequest message(int number) {
    String id = "m-" + number;
    byte[] input = EngineRig.bytes("{\"n\":" + number % 3 + "}");
    Command.Run run =
        new Command.Run(
            "rule", "flow-" + number % (2 * FLOWS), 1, input, Options.NONE, fields(id, number));
    Command message =
        EngineRig.message("client", id, List.of(run.marked(number % 5 < 2)), List.of());
    return new SimulatedRequest(network, cluster, message, outcome -> accepted(message, outcome));
  }

  private SimulatedRequest combined(int number, long startsAt) {
    TaggedFields children =
        TaggedFields.NONE.with(Field.CHILD_WORKFLOWS, cluster.children().toText());
    Command message = CombinedStarts.message(number, children, startsAt);
    return new SimulatedRequest(network, cluster, message, outcome -> accepted(message, outcome));
  }

  /** Some instances have a business key, and some start later. */
  private TaggedFields fields(String message, int number) {
    TaggedFields fields =
        TaggedFields.NONE.with(Field.CHILD_WORKFLOWS, cluster.children().toText());
    String key = ClusterEvents.key(message);
    if (!key.isEmpty()) {
      OnRunning rule = ON_RUNNING.get(random.nextInt(ON_RUNNING.size()));
      fields =
          fields
              .with(Field.BUSINESS_KEY, key)
              .with(Field.KEY_LIMIT, new KeyLimit(rule, ClusterEvents.PARALLEL).toText());
    }
    long later = EngineRig.START + random.nextInt(2 * FAULTY_MILLIS);
    return number % 5 == 0 ? fields.with(Field.STARTS_AT, String.valueOf(later)) : fields;
  }

  /** Repeated messages must get the receipt of the first one. */
  private void accepted(Command message, Outcome outcome) {
    Outcome.Accepted accepted = assertInstanceOf(Outcome.Accepted.class, outcome);
    List<UUID> first = receipts.putIfAbsent(message, accepted.instances());
    assertTrue(
        first == null || first.equals(accepted.instances()),
        "the repeated message has another receipt");
    repeated += accepted.duplicate() ? 1 : 0;
  }
}
