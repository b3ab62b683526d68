package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.BlockEffects;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.RandomNesting;
import io.distric.workflow.SimulatedPauses;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.instance.InstanceState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs random workflows with loops, waits, child workflows and optional steps. Engines that replay
 * the log or restore a snapshot must agree after each entry, each workflow must end, and none that
 * is compensated may leave the effect of a task behind.
 */
@Tag("slow")
final class NestingTest {

  private static final int RUNS = Integer.getInteger("distric.runs", Cases.of(10, 100));
  private static final int ENTRIES_MAX = 20_000;
  private static final int FLOWS = 3;

  private final Map<Status, Integer> ends = new TreeMap<>();

  @Test
  void shouldGiveNewKeysToALoopInOnFailureThatWasUndoneInPart() {
    new Story(new Random(7519646158515L), "an undo in 'on failure' fails").run();
  }

  @Test
  void shouldGiveNewKeysToABlockInOnFailureThatWasUndoneInPart() {
    Story story = new Story(new Random(6248445308522L), "a block in on_failure", true);
    story.pausing = true;
    story.run();
  }

  @Test
  void shouldGiveNewKeysToAnOptionalChildThatWasUndoneInPart() {
    Story story = new Story(new Random(95660994643855L), "a repeat starts again", true);
    story.pausing = true;
    story.run();
  }

  @Test
  void shouldNotEndAsCompensatedAfterARoundWithEffectsWasCancelledAtOnce() {
    new Story(new Random(96053750680569L), "a round is cancelled at once").run();
  }

  @Test
  void shouldEndRandomWorkflowsAndAgreeAfterRestoresAndReplays() {
    // given
    long seed = Seed.get();

    // when: a few runs may lack one of the four endings
    for (int run = 0; run < RUNS || (ends.size() < 4 && run < 500); run++) {
      String story = "distric.seed=" + (seed + run);
      try {
        new Story(new Random(seed + run), story).run();
      } catch (RuntimeException failure) {
        throw new AssertionError(story, failure);
      }
    }

    // then
    assertEquals(
        List.of(Status.COMPLETED, Status.FAILED, Status.COMPENSATED, Status.CANCELLED),
        List.copyOf(ends.keySet()),
        "distric.seed=" + seed);
  }

  @Test
  void shouldStopAndUndoTheStepsOfRandomBlocks() {
    // given
    long seed = Seed.get();
    int undone = 0;

    // when
    for (int run = 0; run < RUNS || (undone == 0 && run < 2000); run++) {
      String name = "distric.seed=" + (seed + run);
      try {
        Story story = new Story(new Random(seed + run), name, true);
        story.run();
        undone += story.effects.undoneBlocks;
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError(name + ": " + failure.getMessage(), failure);
      }
    }

    // then
    assertTrue(undone > 0, "distric.seed=" + seed);
  }

  @Test
  void shouldKeepAllPromisesDespitePausesAtRandomMoments() {
    // given
    long seed = Seed.get();
    int waiting = 0;

    // when
    for (int run = 0; run < 2 * RUNS || (waiting == 0 && run < 500); run++) {
      String name = "distric.seed=" + (seed + run);
      try {
        Story story = new Story(new Random(seed + run), name, true);
        story.pausing = true;
        story.run();
        waiting += story.pauses.entriesWithWaiting;
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError(name + ": " + failure.getMessage(), failure);
      }
    }

    // then
    assertTrue(waiting > 0, "distric.seed=" + seed);
  }

  /** The hashes were computed with the decisions of the release that introduced level 5. */
  @ParameterizedTest
  @CsvSource({"0, -920604025477762809", "100, 8951998008143474975"})
  void shouldDecideAtLevel5AsItsRelease(long firstSeed, long expected) {
    // when
    long hash = 0;
    for (long seed = firstSeed; seed < firstSeed + 100; seed++) {
      Story story = new Story(new Random(seed), "seed " + seed);
      story.useLevel5();
      story.run();
      hash = Mix.mix(hash, story.hash);
    }

    // then
    assertEquals(expected, hash);
  }

  /** One workflow with random results of its tasks. */
  private final class Story {

    private final Random random;
    private final String name;
    private final EngineRig rig;
    private final Map<UUID, Assignment> running = new LinkedHashMap<>();

    /** Number of times that each task has completed, by its step. */
    private final Map<String, Integer> completed = new TreeMap<>();

    /** Keys of the nested tasks that were undone. */
    private final Set<String> undoneKeys = new HashSet<>();

    private boolean newestLevel = true;

    /** Hash of the states and assignments after each entry, below the newest level. */
    private long hash;

    private final boolean blocks;
    private final BlockEffects effects;
    private final SimulatedPauses pauses;
    private boolean pausing;

    Story(Random random, String name) {
      this(random, name, false);
    }

    Story(Random random, String name, boolean blocks) {
      this.blocks = blocks;
      this.random = random;
      this.name = name;
      this.rig = new EngineRig(RandomNesting.flows(random, FLOWS, blocks));
      this.pauses = new SimulatedPauses(random);
      this.effects = new BlockEffects(rig.workflows.values());
    }

    void useLevel5() {
      newestLevel = false;
      rig.engine = new PartitionEngine(0, rig.language());
      rig.apply(new Command.RaiseLevel(5));
    }

    void run() {
      Map<String, Long> versions = new TreeMap<>();
      rig.workflows.keySet().forEach(id -> versions.put(id, 1L));
      versions.remove("flow-0");
      TaggedFields fields =
          TaggedFields.NONE.with(
              TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(versions).toText());
      byte[] input = EngineRig.bytes("{\"n\":" + random.nextInt(3) + "}");
      Command.Run start = new Command.Run("rule", "flow-0", 1, input, Options.NONE, fields);
      Applied applied = apply(EngineRig.message("client", "m", List.of(start), List.of()));
      UUID instance = EngineRig.instance(applied);
      InstanceRecord end = ended(applied, instance);
      while (end == null || (end.status() == Status.FAILED && random.nextBoolean())) {
        assertTrue(rig.log.size() < ENTRIES_MAX, name + " does not end");
        end =
            end == null
                ? ended(next(instance), instance)
                : retried(end, new Command.RetryInstance(instance, Retry.from(from(end))));
      }
      assertEquals(0, rig.engine.gauges().openInstances(), name);
      assertEquals(Map.of(), running, name);
      if (newestLevel) {
        assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.replayed()), name);
      }
      if (newestLevel && end.status() == Status.COMPENSATED) {
        checkUndone();
      }
      ends.merge(end.status(), 1, Integer::sum);
    }

    private void checkUndone() {
      completed.forEach(
          (task, count) -> {
            String undo = "u" + task.substring(1);
            boolean undoable =
                rig.workflows.values().stream()
                    .flatMap(workflow -> workflow.steps().stream())
                    .anyMatch(step -> step.toString().contains("id=" + undo + ","));
            if (task.startsWith("t") && undoable) {
              assertTrue(completed.getOrDefault(undo, 0) >= count, name + " left " + task);
            }
          });
    }

    private String from(InstanceRecord failed) {
      List<InstanceRecord.TaskRecord> tasks = failed.tasks();
      return newestLevel || tasks.isEmpty() || random.nextInt(4) > 0
          ? null
          : tasks.get(random.nextInt(tasks.size())).step();
    }

    /** Retries a failed instance. Returns its old record if this is not possible. */
    private InstanceRecord retried(InstanceRecord failed, Command retry) {
      Applied applied = apply(retry);
      return applied.outcomes().getFirst() == Outcome.Done.DONE
          ? ended(applied, failed.id())
          : failed;
    }

    private static InstanceRecord ended(Applied applied, UUID instance) {
      return applied.finished().stream()
          .filter(record -> record.id().equals(instance))
          .findFirst()
          .orElse(null);
    }

    private Applied next(UUID instance) {
      if (pausing && random.nextInt(5) == 0) {
        return apply(
            pauses.next(EngineRig.open(rig.engine).stream().map(InstanceRecord::id).toList()));
      }
      if (running.isEmpty()
          && rig.engine.gauges().nextTimer() == Long.MAX_VALUE
          && !pauses.resumeAll().isEmpty()) {
        rig.now += random.nextInt(10_000);
        return apply(pauses.resumeAll().getFirst());
      }
      int chance = random.nextInt(60);
      if (chance == 0) {
        List<InstanceState> open = rig.engine.view().inOrder();
        UUID any = open.get(random.nextInt(open.size())).header.id();
        boolean now = random.nextInt(4) == 0;
        if (now) {
          // The manual names this limit: such a cancellation loses the record of running undos.
          undoneKeys.clear();
        }
        return apply(new Command.CancelInstance(any, "by chance", now, Requester.UNKNOWN));
      }
      if (chance < 6) {
        byte[] payload = EngineRig.bytes("{\"n\":" + random.nextInt(3) + "}");
        String signal = blocks && random.nextBoolean() ? RandomNesting.UNDO : RandomNesting.SIGNAL;
        return apply(new Command.SendSignal(instance, signal, payload, "ann"));
      }
      if (chance == 6) {
        running.clear();
        return apply(new Command.LoseWorkers(List.of(EngineRig.WORKER.session()), 0));
      }
      if (running.isEmpty() || chance < 12) {
        rig.now = Math.max(rig.now + random.nextInt(200), nextTimer());
        return apply(new Command.Advance());
      }
      List<Command> reports = new ArrayList<>();
      for (int i = random.nextInt(3); i >= 0 && !running.isEmpty(); i--) {
        List<Assignment> all = List.copyOf(running.values());
        reports.add(report(all.get(random.nextInt(all.size()))));
      }
      return apply(reports.toArray(Command[]::new));
    }

    /** The time of the next timer if nothing else can happen, else 0. */
    private long nextTimer() {
      long timer = rig.engine.gauges().nextTimer();
      boolean waits = running.isEmpty() && rig.engine.gauges().readyTasks() == 0;
      assertTrue(!waits || timer < Long.MAX_VALUE, name + " waits for nothing");
      return waits ? timer : 0;
    }

    private Command report(Assignment assignment) {
      running.remove(assignment.task());
      return switch (random.nextInt(12)) {
        case 0 -> failure(assignment, "broken");
        case 1 -> failure(assignment, "timeout");
        case 2 -> new Command.ReleaseTask(assignment.task(), assignment.attempt());
        default -> completion(assignment);
      };
    }

    private Command completion(Assignment assignment) {
      if (assignment.step().startsWith("u")) {
        String task = "t" + assignment.step().substring(1);
        undoneKeys.add(assignment.idempotencyKey().replace(assignment.step(), task));
      }
      return EngineRig.completion(assignment, "{\"n\":" + random.nextInt(3) + "}");
    }

    private static Command failure(Assignment assignment, String code) {
      return new Command.FailTask(
          assignment.task(), assignment.attempt(), code, "by chance", code.equals("timeout"));
    }

    private Applied apply(Command... commands) {
      Applied applied = newestLevel ? applyAndCheck(commands) : applyAndHash(commands);
      effects.read(List.of(commands), applied);
      for (InstanceRecord ended : applied.finished()) {
        assertFalse(ended.error() != null && ended.error().code().equals("internal"), name);
      }
      for (Event event : applied.events()) {
        if (event instanceof Event.TaskChanged task && task.status() == Status.COMPLETED) {
          String path = task.step();
          completed.merge(path.substring(path.lastIndexOf('.') + 1), 1, Integer::sum);
        }
      }
      applied.cancellations().forEach(running::remove);
      applied.assignments().forEach(assignment -> running.put(assignment.task(), assignment));
      return applied;
    }

    /** Applies an entry, also on an engine that was restored from a snapshot before it. */
    private Applied applyAndCheck(Command... commands) {
      PartitionEngine restored = rig.restored();
      Applied applied = rig.apply(commands);
      Entry entry = EntryCodec.decode(ByteBuffer.wrap(rig.log.getLast()));
      restored.apply(rig.log.size(), entry);
      pauses.read(entry, applied, rig.engine);
      assertEquals(rig.engine.gauges(), restored.gauges(), () -> name + " " + entry);
      for (Assignment task : applied.assignments()) {
        assertFalse(
            task.step().startsWith("t") && undoneKeys.contains(task.idempotencyKey()),
            () -> name + " uses the key of an undone task: " + task.idempotencyKey());
      }
      return applied;
    }

    private Applied applyAndHash(Command... commands) {
      Applied applied = rig.apply(commands);
      hash = Mix.mix(hash, rig.engine.gauges().hash());
      for (Assignment task : applied.assignments()) {
        hash = Mix.mix(Mix.mix(hash, task.deadline()), task.idempotencyKey());
      }
      return applied;
    }
  }
}
