package io.distric.workflow;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Measures the CPU time that the engine needs for the loss of a worker, while other instances wait
 * for a signal. Each argument is the number of these instances in one engine.
 *
 * <p>Prints a line for each turn, with the median of each engine in microseconds. {@code
 * scripts/benchmark} compiles this file alone, so it uses no other test class.
 */
final class LostWorkerBenchmark {

  private static final int TASKS = 100;
  private static final int BATCH = 1000;
  private static final int WARMUP_LOSSES = 2000;
  private static final int TURNS = 5;
  private static final int LOSSES_IN_TURN = 11;
  private static final long REASSIGN_MILLIS = 60_000;
  private static final byte[] EMPTY_OBJECT = "{}".getBytes(StandardCharsets.UTF_8);
  private static final String WORKFLOWS =
      """
      workflow waiting { wait answer: signal("answer") }
      workflow working { task only: core.noop }
      """;

  private final List<Workflow> workflows =
      new SourceReader().read(new SourceText("benchmark.distric", WORKFLOWS)).model().workflows();
  private final PartitionEngine engine = new PartitionEngine(0, it -> workflow(it.workflow()));
  private long now = 1_700_000_000_000L;
  private long index;
  private long messages;

  private LostWorkerBenchmark(int waiting) {
    Command raise = new Command.RaiseLevel(PartitionEngine.LEVEL_MAX);
    engine.apply(0, new Entry(0, 0, List.of(), List.of(), List.of(raise)));
    for (int open = 0; open < waiting; open += BATCH) {
      apply(List.of(), starts("waiting", Math.min(BATCH, waiting - open)));
    }
    require("waiting instances", waiting, engine.gauges().openInstances());
  }

  /** Runs the benchmark and prints the results. */
  public static void main(String[] arguments) {
    new LostWorkerBenchmark(TASKS).medianMicros(WARMUP_LOSSES);
    List<LostWorkerBenchmark> engines =
        Arrays.stream(arguments).map(Integer::parseInt).map(LostWorkerBenchmark::new).toList();
    for (int turn = 0; turn < TURNS; turn++) {
      System.out.println(
          engines.stream()
              .map(each -> String.valueOf(each.medianMicros(LOSSES_IN_TURN)))
              .collect(Collectors.joining(" ")));
    }
  }

  private double medianMicros(int losses) {
    return LongStream.generate(this::lossNanos).limit(losses).sorted().toArray()[losses / 2] / 1e3;
  }

  /** Gives tasks to a new worker, loses it, and lets another worker complete the tasks. */
  private long lossNanos() {
    String session = "lost-" + index;
    Applied started = apply(slots(session), starts("working", TASKS));
    require("assigned tasks", TASKS, started.assignments().size());

    long before = cpuNanos();
    apply(List.of(), List.of(new Command.LoseWorkers(List.of(session), 0)));
    long nanos = cpuNanos() - before;

    now += REASSIGN_MILLIS;
    List<Assignment> again = apply(slots("other"), List.of(new Command.Advance())).assignments();
    require("tasks that were assigned again", TASKS, again.size());
    apply(List.of(), again.stream().map(LostWorkerBenchmark::completion).toList());
    return nanos;
  }

  private Applied apply(List<Entry.SlotReservation> slots, List<Command> commands) {
    List<Entry.Definition> definitions =
        workflows.stream()
            .filter(workflow -> !engine.hasDefinition(workflow.id(), 1))
            .map(workflow -> new Entry.Definition(workflow.id(), 1, EMPTY_OBJECT))
            .toList();
    index++;
    return engine.apply(index, new Entry(now, index, slots, definitions, commands));
  }

  private List<Command> starts(String workflow, int count) {
    List<Command.Run> runs =
        List.of(
            new Command.Run("rule", workflow, 1, EMPTY_OBJECT, Options.NONE, TaggedFields.NONE));
    List<Command> commands = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      commands.add(
          new Command.AcceptMessage(
              "client",
              "m-" + messages++,
              0,
              null,
              null,
              now,
              1,
              List.of("rule"),
              EMPTY_OBJECT,
              FieldChanges.NONE,
              runs,
              List.of(),
              TaggedFields.NONE));
    }
    return commands;
  }

  private Workflow workflow(String id) {
    return workflows.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
  }

  private static List<Entry.SlotReservation> slots(String session) {
    return List.of(new Entry.SlotReservation(session, session, List.of(), TASKS));
  }

  private static Command completion(Assignment assignment) {
    return new Command.CompleteTask(assignment.task(), assignment.attempt(), EMPTY_OBJECT);
  }

  private static void require(String what, long expected, long found) {
    if (found != expected) {
      throw new IllegalStateException("expected " + expected + " " + what + ", but found " + found);
    }
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
