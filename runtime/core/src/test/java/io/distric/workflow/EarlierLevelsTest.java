package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that logs of earlier engine levels have the same results as in the releases that introduced
 * these levels. The hashes were computed by those releases. They depend on {@link RandomFlows},
 * which must therefore generate the same workflows for the same seed.
 */
final class EarlierLevelsTest {

  private static final int FLOWS = 8;
  private static final int ENTRIES = 400;

  private final Map<UUID, Assignment> running = new LinkedHashMap<>();

  @ParameterizedTest
  @CsvSource({
    "1, 1, 7732677219583272963",
    "1, 2, 1862709941515012383",
    "1, 3, 6459555261633309847",
    "2, 1, 7732677219583272963",
    "2, 2, 8134961706993806784",
    "2, 3, 6459555261633309847",
    "3, 1, 2556931252181732533",
    "3, 2, -7125814528514658886",
    "3, 3, 5464298145608806534"
  })
  void shouldDecideAsTheReleaseThatWroteTheLog(int level, long seed, long hash) {
    // given
    Random random = new Random(seed);
    FlowSketch[] flows = new FlowSketch[FLOWS];
    for (int i = 0; i < FLOWS; i++) {
      flows[i] = RandomFlows.next(random, "flow-" + i);
    }
    EngineRig rig = new EngineRig(flows);
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(level));

    // when
    for (int i = 0; i < ENTRIES; i++) {
      rig.now += random.nextInt(1000);
      rig.reservations =
          List.of(new Entry.SlotReservation("w", "s" + i % 3, List.of(), random.nextInt(8)));
      Applied applied = rig.apply(commands(random, i).toArray(new Command[0]));
      applied.cancellations().forEach(running::remove);
      applied.assignments().forEach(assignment -> running.put(assignment.task(), assignment));
    }

    // then
    assertEquals(hash, rig.engine.gauges().hash());
  }

  private List<Command> commands(Random random, int entry) {
    List<Command> commands = new ArrayList<>();
    commands.add(new Command.Advance());
    String workflow = "flow-" + random.nextInt(FLOWS);
    String input = "{\"n\":" + random.nextInt(3) + "}";
    commands.add(EngineRig.message("m-" + entry, workflow, input, Options.NONE));
    for (Assignment assignment : List.copyOf(running.values())) {
      if (random.nextInt(3) == 0) {
        running.remove(assignment.task());
        commands.add(report(assignment, random.nextInt(8)));
      }
    }
    if (random.nextInt(20) == 0) {
      commands.add(new Command.LoseWorkers(List.of("s" + random.nextInt(3)), 0));
    }
    if (random.nextInt(20) == 0 && !running.isEmpty()) {
      Assignment any = running.values().iterator().next();
      commands.add(new Command.CancelInstance(any.instance(), "chance"));
    }
    return commands;
  }

  private static Command report(Assignment assignment, int kind) {
    return switch (kind) {
      case 0 -> failure(assignment, "timeout", true);
      case 1 -> failure(assignment, "refused", false);
      case 2 -> new Command.ReleaseTask(assignment.task(), assignment.attempt());
      default -> EngineRig.completion(assignment, "{\"n\":" + kind % 3 + "}");
    };
  }

  private static Command failure(Assignment assignment, String code, boolean retryable) {
    return new Command.FailTask(
        assignment.task(), assignment.attempt(), code, "by chance", retryable);
  }
}
