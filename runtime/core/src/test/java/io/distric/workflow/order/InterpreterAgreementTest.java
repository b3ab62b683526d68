package io.distric.workflow.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.StartReceipt;
import io.distric.command.Command;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.order.Interpreter.Start;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the engine with the {@link Interpreter}, on random workflows with {@code steps}. */
@Tag("slow")
final class InterpreterAgreementTest {

  @Test
  void shouldStartTheSameTasksAtTheSameTimes() {
    SplittableRandom random = Seed.random();
    int workflows = Cases.of(200, 3000);
    int tasks = 0;
    for (int i = 0; i < workflows; i++) {
      // given
      RandomProgram program = new RandomProgram(random);
      Interpreter expected = new Interpreter(program.steps, program.signals, 0);
      long end = expected.endings.firstKey();
      String text = program.text() + program.signals + program.secondStarts;

      // when
      Run run = new Run(program);
      String ending = run.play();

      // then
      assertTrue(
          expected.endings.firstEntry().getValue().contains(ending),
          ending + " is not the first of " + expected.endings + " in\n" + text);
      Interpreter cleanUp =
          new Interpreter(
              ending.startsWith("fail") ? program.onFailure : List.of(), program.signals, end);
      expected.starts.removeIf(it -> it.time() > end);
      expected.starts.addAll(cleanUp.starts);
      assertEquals(sortedWithout(end, expected.starts), sortedWithout(end, run.starts), text);
      assertTrue(expected.starts.containsAll(run.starts), text);
      assertEquals(cleanUp.endings.firstKey(), run.now(), text);
      assertEquals(
          Interpreter.receipts(
              program.secondStarts.headMap(run.now()).values(), program.otherInput),
          run.receipts,
          text);
      tasks += run.starts.size();
    }
    assertTrue(tasks > workflows * 5, tasks + " tasks have run");
  }

  /** A task can start or not if another branch ends the workflow at the same time. */
  private static List<Start> sortedWithout(long end, List<Start> starts) {
    return starts.stream()
        .filter(it -> it.time() != end)
        .sorted(Comparator.comparingLong(Start::time).thenComparing(Start::task))
        .toList();
  }

  private record Planned(long time, Command command) {}

  /** Plays the workers and the senders of one instance. */
  private static final class Run {
    private static final byte[] OK = TestWorld.json("{'ok':true}");

    private final EngineRig rig = new EngineRig();
    private final List<Start> starts = new ArrayList<>();
    private final PriorityQueue<Planned> planned =
        new PriorityQueue<>(Comparator.comparingLong(Planned::time));
    private final List<UUID> instances = new ArrayList<>();
    private final List<String> receipts = new ArrayList<>();
    private final RandomProgram program;
    private @Nullable InstanceRecord ended;

    Run(RandomProgram program) {
      this.program = program;
      rig.diskLanguage = null;
      rig.workflows.put("main", TestWorld.read(program.text()).getFirst());
    }

    String play() {
      Applied started = rig.start("main", input(0));
      UUID id = EngineRig.instance(started);
      instances.add(id);
      program.secondStarts.forEach(
          (time, amount) ->
              planned.add(
                  new Planned(
                      time, EngineRig.message("at " + time, "main", input(amount), Options.NONE))));
      program.signals.forEach(
          (name, time) ->
              planned.add(
                  new Planned(
                      time, new Command.SendSignal(id, name, OK, "ann", null, null, List.of()))));
      observe(started);
      while (ended == null) {
        long timer = rig.engine.gauges().nextTimer();
        assertTrue(timer != Long.MAX_VALUE || !planned.isEmpty(), program::text);
        Planned next =
            planned.isEmpty() || timer - EngineRig.START <= planned.element().time()
                ? new Planned(timer - EngineRig.START, new Command.Advance())
                : planned.remove();
        rig.now = Math.max(rig.now, EngineRig.START + next.time());
        Applied applied = rig.apply(next.command());
        if (applied.outcomes().getFirst() instanceof Outcome.Accepted accepted) {
          accepted.starts().forEach(this::note);
        }
        observe(applied);
      }
      return ended.error() == null
          ? "finish "
              + EngineRig.text(Objects.requireNonNull(ended.output())).replaceAll(".*:|\\W", "")
          : "fail " + ended.error().code();
    }

    private static String input(int amount) {
      return "{\"yes\":true,\"no\":false,\"id\":\"a\",\"amount\":" + amount + "}";
    }

    private void note(StartReceipt receipt) {
      if (!instances.contains(receipt.instance())) {
        instances.add(receipt.instance());
      }
      receipts.add(receipt.effect().word() + " " + instances.indexOf(receipt.instance()));
    }

    private void observe(Applied applied) {
      applied.assignments().forEach(this::work);
      applied.finished().stream()
          .filter(it -> it.id().equals(instances.getFirst()))
          .forEach(it -> ended = it);
      applied.finished().forEach(it -> it.tasks().forEach(task -> assertWritten(task.step())));
      for (Event event : applied.events()) {
        if (event instanceof Event.TaskChanged task) {
          assertWritten(task.step());
        }
      }
    }

    private static void assertWritten(String step) {
      assertTrue(step.matches("(s\\d+(\\[\\w+])?\\.?)+"), step);
    }

    private void answer(Assignment attempt, Program.Asked task) {
      starts.add(new Start(now(), task.id()));
      UUID id = attempt.task();
      int number = attempt.attempt();
      Command report =
          switch (task.replies().get(number - 1)) {
            case DONE -> new Command.CompleteTask(id, number, OK);
            case REFUSED -> new Command.FailTask(id, number, task.id(), "no", false);
            case WRONG_LOGIN -> new Command.FailTask(id, number, "http_401", "who?", false);
            case BUSY -> new Command.FailTask(id, number, "http_503", "later", true);
            case DOUBT -> new Command.FailTask(id, number, "http_504", "unknown", true);
          };
      planned.add(new Planned(now() + task.seconds() * 1000L, report));
    }

    private void work(Assignment attempt) {
      Program.Asked asked = program.asked.get(attempt.step());
      if (asked != null) {
        answer(attempt, asked);
        return;
      }
      Program.Task task = Objects.requireNonNull(program.tasks.get(attempt.step()));
      starts.add(new Start(now(), task.id()));
      Command report =
          task.fails()
              ? new Command.FailTask(attempt.task(), attempt.attempt(), task.id(), "refused", false)
              : new Command.CompleteTask(attempt.task(), attempt.attempt(), OK);
      planned.add(new Planned(now() + task.seconds() * 1000L, report));
    }

    long now() {
      return rig.now - EngineRig.START;
    }
  }
}
