package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.protocol.Assignment;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The shapes of workflows whose cost must grow only in proportion to their size. */
enum LargeWorkflow {
  CHAIN("task t0: a.b %s", "task t%d: a.b { id: input.id } after t%d"),
  STEPS("steps { task t0: a.b %s }", "task t%d: a.b { n: %1$d, id: t%d.result.id }"),
  CLOCKS("steps { %s }", "task t%d: a.b { at: clock() }"),
  PARALLEL("steps { parallel { %s } task end: a.b }", "task t%d: a.b { n: %d }"),
  UNDONE(
      "steps { %s fail end: \"no\" }",
      "task t%d: a.b undo { task u%1$d: a.c { id: t%1$d.result.id } }"),
  LOOP("foreach every: it in input.list with { parallel: 16 } { task t: a.b { n: it } }%s", ""),
  UNDONE_LOOP(
      "steps { foreach every: it in input.list { task t: a.b undo { task u: a.c { n: it } } }"
          + " fail end: \"no\" }%s",
      "");

  private final String frame;
  private final String step;

  LargeWorkflow(String frame, String step) {
    this.frame = frame;
    this.step = step;
  }

  boolean isLoop() {
    return step.isEmpty();
  }

  /** Returns a function that runs one instance with so many steps or elements to its end. */
  Runnable withSize(int size) {
    String steps =
        IntStream.rangeClosed(1, size)
            .mapToObj(i -> step.formatted(i, i - 1))
            .collect(Collectors.joining("\n"));
    EngineRig rig = new EngineRig();
    rig.diskLanguage = null;
    rig.workflows.put(
        "main", TestWorld.read("workflow main { " + frame.formatted(steps) + " }").getFirst());
    String input =
        "{\"id\":1,\"list\":" + IntStream.range(0, isLoop() ? size : 0).boxed().toList() + "}";
    return () ->
        assertEquals(this == UNDONE || this == UNDONE_LOOP ? 2 : 1, run(rig, input) / size);
  }

  /** Returns the number of attempts. */
  private static int run(EngineRig rig, String input) {
    Queue<Assignment> running = new ArrayDeque<>(rig.start("main", input).assignments());
    int attempts = 0;
    for (; !running.isEmpty(); attempts++) {
      running.addAll(rig.complete(running.remove(), "{\"id\":1}").assignments());
    }
    return attempts;
  }
}
