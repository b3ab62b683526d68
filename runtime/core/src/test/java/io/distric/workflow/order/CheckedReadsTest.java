package io.distric.workflow.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.paths.PathErrors;
import io.distric.protocol.Assignment;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs random workflows without errors in their paths. None may read a missing value. */
@Tag("slow")
final class CheckedReadsTest {

  private static final byte[] OK = TestWorld.json("{'ok':true}");
  private static final byte[] NOT_OK = TestWorld.json("{'ok':false}");

  /** All other errors come from expressions. */
  private static final Set<String> PLANNED =
      Set.of("refused", "stop", "timeout", "repeat_max", "cancelled", "interrupted");

  /** Stands where a read can be added. */
  private static final String GAP = "@";

  private final SplittableRandom random = Seed.random();
  private final List<String> readable = new ArrayList<>();
  private int names;
  private int reads;

  @Test
  void shouldGiveEachAcceptedReadItsValue() {
    int workflows = Cases.of(40, 300);
    for (int i = 0; i < workflows; i++) {
      // given
      String text =
          withReads(
              Stream.generate(this::outline)
                  .limit(100)
                  .filter(CheckedReadsTest::isAccepted)
                  .findFirst()
                  .orElseThrow());

      // when
      for (int run = 0; run < 12; run++) {
        List<Event.Failure> errors = play(text, run % 4);

        // then
        errors.removeIf(it -> PLANNED.contains(it.code()));
        assertEquals(List.of(), errors, text);
      }
    }
    assertTrue(reads > workflows * 3, reads + " reads have run");
  }

  @Test
  void shouldKnowThatAWaitThatHasTimedOutLeavesTheValuesOfItsBlock() {
    // given
    String text =
        """
        workflow main {
          steps { wait w: signal("go") with { timeout: 1s } while { task a: x.y {} } }
          on failure { if a.result is present { task read: x.y { v: READ } } }
        }
        """;

    // then
    assertTrue(isAccepted(text.replace("READ", "a.result.ok")));
    assertFalse(isAccepted(text.replace("READ", "w.result.ok")));
  }

  /** Returns a workflow with gaps. Its conditions read steps too, so the checker can refuse it. */
  private String outline() {
    readable.clear();
    return "workflow main { input { n: int } steps { %s %s %s } on failure { @ @ } }"
        .formatted(task(""), steps(2), steps(2));
  }

  private static boolean isAccepted(String text) {
    Workflow workflow = TestWorld.read(text.replace(GAP, "")).getFirst();
    return PathErrors.ofStructure(workflow, false).isEmpty()
        && PathErrors.ofPaths(workflow).orElseThrow().isEmpty();
  }

  /** Fills each gap with the first random read that the checker accepts. */
  private String withReads(String outline) {
    String text = outline;
    while (text.contains(GAP)) {
      String filled = text.replaceFirst(GAP, "");
      for (int attempt = 0; attempt < 6; attempt++) {
        String candidate = text.replaceFirst(GAP, read());
        if (isAccepted(candidate)) {
          filled = candidate;
          break;
        }
      }
      text = filled;
    }
    return text;
  }

  private String read() {
    String value =
        withSteps(pick("A.result.ok", "A.result.ok", "A.error.code", "A.result.ok ?? B.result.ok"));
    String task = "task read%d: x.y { v: %s }\n".formatted(++names, value);
    String test =
        pick(
            condition(),
            "not (" + condition() + ")",
            condition() + pick(" and ", " or ") + condition(),
            withSteps(
                pick(
                    "A.result.ok",
                    "A.result.ok and A.result is present",
                    "A.result is missing or A.result.ok")));
    return pick(task, "if " + test + " { " + task + " }\n");
  }

  private String condition() {
    return withSteps(
        pick(
            "input.n " + pick(">", "<=", "==", "!=") + " " + random.nextInt(3),
            "A.status "
                + pick("==", "!=")
                + " \""
                + pick("completed", "failed", "skipped", "cancelled")
                + "\"",
            "A." + pick("result", "error") + " is " + pick("present", "missing"),
            "(A.result.ok ?? " + random.nextBoolean() + ")"));
  }

  private String withSteps(String text) {
    String[] ids = readable.toArray(String[]::new);
    return text.replace("A", pick(ids)).replace("B", pick(ids));
  }

  private String steps(int depth) {
    return step(depth) + "\n@ " + (random.nextBoolean() ? step(depth) + "\n" : "");
  }

  private String step(int depth) {
    return switch (random.nextInt(depth == 0 ? 2 : 9)) {
      case 0 -> task("");
      case 1 -> task("with { optional: true, strict_effects: false }");
      case 2 -> "if %s { %s }".formatted(condition(), steps(depth - 1));
      case 3 ->
          "if %s { %s } else { %s }".formatted(condition(), steps(depth - 1), steps(depth - 1));
      case 4 -> "if %s { %s }".formatted(condition(), stop());
      case 5 -> "parallel { steps { %s } %s }".formatted(steps(depth - 1), task(""));
      case 6 ->
          "%s with { timeout: 1s } on timeout { %s %s }"
              .formatted(pause(), steps(depth - 1), pick("continue", stop()));
      case 7 ->
          "%s with { timeout: 1s, ends_with_steps: %s } while { %s }"
              .formatted(pause(), random.nextBoolean(), steps(0));
      default ->
          "repeat s%d: until true with { max: 2, every: 1s, optional: %s } { %s }"
              .formatted(++names, random.nextBoolean(), steps(0));
    };
  }

  private String task(String options) {
    return "task %s: x.y {} %s\n".formatted(name(), options);
  }

  private String pause() {
    return "wait %s: signal(\"go\")".formatted(name());
  }

  private String stop() {
    return "fail s%d: \"stop\"".formatted(++names);
  }

  private String name() {
    readable.add("s" + ++names);
    return readable.getLast();
  }

  private String pick(String... texts) {
    return texts[random.nextInt(texts.length)];
  }

  /** Returns the errors of an instance and its steps, with random results and signals. */
  private List<Event.Failure> play(String text, int input) {
    EngineRig rig = new EngineRig();
    rig.diskLanguage = null;
    rig.workflows.put("main", TestWorld.read(text).getFirst());
    List<Event.Failure> errors = new ArrayList<>();
    List<Assignment> running = new ArrayList<>();
    Applied applied = rig.start("main", "{\"n\":" + input + "}");
    UUID id = EngineRig.instance(applied);
    for (int turn = 0; turn < 1000; turn++) {
      for (InstanceRecord ended : applied.finished()) {
        Stream.concat(
                Stream.ofNullable(ended.error()),
                ended.tasks().stream().flatMap(it -> Stream.ofNullable(it.error())))
            .forEach(errors::add);
        if (ended.id().equals(id)) {
          return errors;
        }
      }
      running.addAll(applied.assignments());
      if (!running.isEmpty() && random.nextInt(8) > 0) {
        applied = answer(rig, running.remove(random.nextInt(running.size())));
      } else if (random.nextBoolean()) {
        applied =
            rig.apply(new Command.SendSignal(id, "go", result(), "ann", null, null, List.of()));
      } else {
        applied = rig.advance(1000);
      }
    }
    throw new AssertionError("this workflow does not end: " + text);
  }

  private Applied answer(EngineRig rig, Assignment task) {
    boolean isRead = task.step().startsWith("read");
    reads += isRead ? 1 : 0;
    return !isRead && random.nextInt(6) == 0
        ? rig.fail(task, "refused", false)
        : rig.apply(new Command.CompleteTask(task.task(), task.attempt(), result()));
  }

  private byte[] result() {
    return random.nextBoolean() ? OK : NOT_OK;
  }
}
