package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.protocol.Assignment;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the analysis of the flow of workflows with the engine. */
@Tag("slow")
final class FlowAgreementTest {

  private static final int STORIES = 8;

  @Test
  void shouldRunNoTaskUnderAnExcludedOutcome() {
    SplittableRandom random = Seed.random();
    int workflows = Cases.of(50, 1000);
    int restricted = 0;
    for (int i = 0; i < workflows; i++) {
      // given
      RandomOutcomes flows = new RandomOutcomes(random);
      String text = flows.workflow();
      Workflow workflow = TestWorld.read(text).getFirst();
      Flow flow = new Flow(workflow);
      EngineRig rig = new EngineRig();
      rig.diskLanguage = null;
      rig.workflows.put("main", workflow);
      for (int j = 0; j < STORIES; j++) {
        // when
        Story story = new Story(rig, flows);
        story.play();

        // then
        for (String task : story.started) {
          Set<String> wrong = new TreeSet<>(flow.excluded(task));
          restricted += wrong.isEmpty() ? 0 : 1;
          wrong.retainAll(story.outcomes);
          assertEquals(
              Set.of(), wrong, () -> task + " ran after " + story.outcomes + " in\n" + text);
        }
      }
    }
    assertTrue(restricted > workflows * 2, restricted + " tasks with exclusions have run");
  }

  @Test
  void shouldListTheConditionsInTheGraph() {
    // given
    EngineRig rig = new EngineRig();
    String text =
        """
        workflow main { wait a: signal("x", "y")  foreach each: n in [1] if a.signal == "x" { task t: x.y } }
        """;
    rig.workflows.put("main", TestWorld.read(text).getFirst());

    // when
    WorkflowOutline outline =
        WorkflowOutline.of(new Entry.Definition("main", 1, EngineRig.bytes("{}")), rig.language());

    // then
    assertEquals(List.of(), outline.steps().getFirst().conditions());
    assertEquals(
        List.of(List.of("for each element of each", "only if a gets \"x\"")),
        outline.bodies().getOrDefault("each", List.of()).stream()
            .map(GraphStep::conditions)
            .toList());
  }

  /** One instance, with random results, failures, signals and time-outs. */
  private static final class Story {

    private final Set<String> started = new TreeSet<>();

    /** In the words of {@link Flow#excluded}. */
    private final Set<String> outcomes = new TreeSet<>();

    private final EngineRig rig;
    private final List<Assignment> running = new ArrayList<>();
    private final Set<UUID> ended = new HashSet<>();
    private final RandomOutcomes flows;

    Story(EngineRig rig, RandomOutcomes flows) {
      this.rig = rig;
      this.flows = flows;
    }

    void play() {
      String input = flows.any(List.of("{}", "{\"n\":1}", "{\"n\":1}", "{\"n\":null}"));
      outcomes.add(input.equals("{}") ? "input.n is missing" : "input.n is present");
      Applied start = rig.start("main", input);
      UUID instance = EngineRig.instance(start);
      note(start);
      List<String> unanswered = new ArrayList<>(flows.waits);
      for (int moves = 0; !ended.contains(instance); moves++) {
        assertTrue(moves < 2000, "the instance does not end");
        int move = flows.any(List.of(0, 0, 0, 0, 1, 1, 1, 2));
        if (move == 0 && !running.isEmpty()) {
          answer(flows.any(running));
        } else if (move == 1 && !unanswered.isEmpty()) {
          signal(instance, unanswered.removeFirst());
        } else if (move == 2) {
          note(rig.advance(running.isEmpty() ? 3_600_000 : 2_000));
        }
      }
    }

    private void answer(Assignment task) {
      running.remove(task);
      String result =
          flows.any(
              List.of("{}", "{'value':1,'ok':true}", "{'value':null,'ok':false}", "once", "never"));
      note(
          result.startsWith("{")
              ? rig.complete(task, result.replace('\'', '"'))
              : rig.fail(task, "broken", result.equals("once")));
    }

    private void signal(UUID instance, String wait) {
      String name = wait + flows.any(List.of("a", "b"));
      String ok =
          flows.any(
              List.of(",'ok':true", ",'ok':true", ",'ok':false", ",'ok':false", ",'ok':null", ""));
      byte[] payload = TestWorld.json("{'via':'" + name + "'" + ok + "}");
      note(
          rig.apply(
              new Command.SendSignal(instance, name, payload, "ann", null, null, List.of("r"))));
    }

    private void note(Applied applied) {
      applied.assignments().forEach(task -> started.add(task.step()));
      running.addAll(applied.assignments());
      running.removeIf(task -> applied.cancellations().contains(task.task()));
      for (InstanceRecord record : applied.finished()) {
        ended.add(record.id());
        record.tasks().forEach(this::note);
      }
    }

    private void note(InstanceRecord.TaskRecord step) {
      String id = step.step();
      String result = step.result() == null ? "" : EngineRig.text(step.result());
      if (step.status() == Status.SKIPPED) {
        outcomes.add(id + " is skipped");
      } else if (step.status() == Status.FAILED) {
        outcomes.addAll(List.of(id + " fails", id + " times out", id + " ends the workflow"));
      } else if (step.status() == Status.COMPLETED && flows.waits.contains(id)) {
        String name = result.replaceAll(".*\"via\":(\"\\w+\").*", "$1");
        outcomes.add(id + (result.contains("via") ? " gets " + name : " ends with its steps"));
      } else if (step.status() == Status.COMPLETED) {
        outcomes.add(id + (flows.finishes.contains(id) ? " ends the workflow" : " completes"));
      } else {
        return;
      }
      String ok =
          result.contains("\"ok\"") ? result.replaceAll(".*\"ok\":(\\w+).*", "$1") : "missing";
      outcomes.add(id + ".result.ok is " + ok);
      outcomes.add(id + ".result.value is " + (result.contains("value") ? "present" : "missing"));
    }
  }
}
