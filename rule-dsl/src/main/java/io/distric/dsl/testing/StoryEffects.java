package io.distric.dsl.testing;

import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The effects of a story in the other systems. They follow from the mocks, so they can differ from
 * the record of the engine. Calls of a task with one idempotency key have one effect.
 */
public final class StoryEffects {

  private final List<Call> calls = new ArrayList<>();
  private final List<Call> all = new ArrayList<>();
  private final Map<Long, Call> standing = new LinkedHashMap<>();

  /** The run of a step that an undo task refers to. */
  private record Place(int instance, String round, String task) {}

  StoryEffects(Map<String, TaskFacts> tasks, List<Run> runs) {
    Map<Long, Place> places = new HashMap<>();
    for (int i = 0; i < runs.size(); i++) {
      for (StepRun step : runs.get(i).child() ? List.<StepRun>of() : runs.get(i).steps()) {
        for (Call call : step.calls()) {
          calls.add(call);
          String owner =
              step.workflow() + "." + Objects.requireNonNull(tasks.get(call.task())).owner().id();
          places.put(call.order(), new Place(i, step.place(), owner));
        }
      }
    }
    calls.sort(Comparator.comparingLong(Call::order));
    Set<List<String>> keys = new HashSet<>();
    Map<Place, Deque<Call>> undoable = new HashMap<>();
    for (Call call : calls) {
      TaskFacts task = Objects.requireNonNull(tasks.get(call.task()));
      if (call.acted()
          && task.hasEffect(call.params())
          && keys.add(List.of(call.task(), call.key()))) {
        add(
            call,
            task,
            undoable.computeIfAbsent(places.get(call.order()), _ -> new ArrayDeque<>()));
      }
    }
  }

  private void add(Call call, TaskFacts task, Deque<Call> undoable) {
    all.add(call);
    standing.put(call.order(), call);
    if (!task.isUndo()) {
      undoable.add(call);
    } else if (!undoable.isEmpty()) {
      standing.remove(undoable.removeLast().order());
    }
  }

  /** Returns all attempts in their order, also those without an effect. */
  public List<Call> calls() {
    return calls;
  }

  /** Returns the first call of each effect, also if it was undone. */
  public List<Call> all() {
    return all;
  }

  /** Returns the effects of {@code WORKFLOW.TASK} that no undo task has reversed. */
  public List<Call> standing(String task) {
    return standing.values().stream().filter(it -> it.task().equals(task)).toList();
  }

  /** Returns whether a call has had an effect that no undo task has reversed. */
  public boolean stands(Call call) {
    return standing.containsKey(call.order());
  }
}
