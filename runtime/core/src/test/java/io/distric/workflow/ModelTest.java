package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.FlowModel.End;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Compares the engine with {@link FlowModel}: order, retries, compensation and status of random
 * workflows. Restores the engine from a snapshot after each log entry.
 */
final class ModelTest {

  private static final int RUNS = Integer.getInteger("distric.runs", Cases.of(40, 200));

  /** Half of the attempts succeed. */
  private static final List<End> ENDS =
      List.of(End.WORKED, End.WORKED, End.WORKED, End.BUSY, End.REFUSED, End.LOST);

  private final Map<Status, Integer> ends = new TreeMap<>();

  @Test
  void shouldRunRandomWorkflowsLikeTheModel() {
    // given
    long seed = Seed.get();

    // when: a few runs may lack one of the four endings
    for (int run = 0; run < RUNS || (ends.size() < 4 && run < 500); run++) {
      run(new Random(seed + run), "distric.seed=" + (seed + run));
    }

    // then
    assertEquals(
        List.of(Status.COMPLETED, Status.FAILED, Status.COMPENSATED, Status.CANCELLED),
        List.copyOf(ends.keySet()));
  }

  private void run(Random random, String seed) {
    List<FlowModel.Task> main = tasks(random, "t", 1 + random.nextInt(6));
    List<FlowModel.Task> onFailure = tasks(random, "f", random.nextInt(4));
    boolean compensates = random.nextInt(4) > 0;
    FlowModel model = new FlowModel(main, onFailure, compensates);
    EngineRig rig =
        new EngineRig(
            FlowSketch.flow("f", sketches(main)).onFailure(compensates, sketches(onFailure)));
    Map<String, Assignment> running = new LinkedHashMap<>();
    Applied applied = rig.start("f", "{}");
    StringBuilder story =
        new StringBuilder(seed + " " + main + " " + onFailure + " " + compensates);
    while (true) {
      applied
          .cancellations()
          .forEach(task -> running.values().removeIf(a -> a.task().equals(task)));
      applied.assignments().forEach(assignment -> running.put(assignment.step(), assignment));
      assertEquals(model.running(), running.keySet(), story::toString);
      if (running.isEmpty()) {
        break;
      }
      rig.engine = rig.restored();
      if (random.nextInt(15) == 0 && model.mayCancel()) {
        story.append(", cancel");
        model.cancel();
        applied = rig.apply(new Command.CancelInstance(any(running).instance(), "by chance"));
        continue;
      }
      Assignment next = new ArrayList<>(running.values()).get(random.nextInt(running.size()));
      End end = ENDS.get(random.nextInt(ENDS.size()));
      story.append(", ").append(next.step()).append(' ').append(end);
      running.remove(next.step());
      model.ended(next.step(), end);
      applied = rig.apply(report(next, end));
    }
    InstanceRecord record = EngineRig.finished(applied);
    assertEquals(model.status(), record.status(), story::toString);
    assertEquals(rig.engine.gauges(), rig.replayed().gauges(), story::toString);
    ends.merge(record.status(), 1, Integer::sum);
  }

  private static Assignment any(Map<String, Assignment> running) {
    return running.values().iterator().next();
  }

  private static List<FlowModel.Task> tasks(Random random, String prefix, int count) {
    List<FlowModel.Task> tasks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      List<String> after =
          tasks.stream().map(FlowModel.Task::id).filter(_ -> random.nextInt(3) == 0).toList();
      boolean undo = prefix.equals("t") && random.nextBoolean();
      int attempts = 1 + random.nextInt(3);
      tasks.add(new FlowModel.Task(prefix + i, after, attempts, undo, random.nextBoolean()));
    }
    return tasks;
  }

  private static TaskSketch[] sketches(List<FlowModel.Task> tasks) {
    return tasks.stream().map(ModelTest::sketch).toArray(TaskSketch[]::new);
  }

  private static TaskSketch sketch(FlowModel.Task task) {
    TaskSketch sketch =
        TaskSketch.task(task.id())
            .after(task.after().toArray(new String[0]))
            .retry(task.attempts(), 0, 0);
    if (!task.undo()) {
      return sketch;
    }
    String undo = "undo_" + task.id();
    return task.byResult() ? sketch.undo(undo) : sketch.undo(undo, TaskSketch.path("input"));
  }

  private static Command report(Assignment assignment, End end) {
    return end == End.WORKED
        ? EngineRig.completion(assignment, "{\"n\":1}")
        : new Command.FailTask(
            assignment.task(), assignment.attempt(), end.code, "by chance", end.retryable);
  }
}
