package io.distric.dsl.testing;

import io.distric.dsl.ast.TaskError;
import io.distric.dsl.task.TaskTraits;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The effects that the partners have carried out in a story. It follows from the mocks alone. Calls
 * of a task with one idempotency key have one effect. The belief of the engine is {@link
 * WorkflowTrials.Recorded}, and {@link #disputed} compares the two.
 */
public final class StoryEffects {

  private static final Set<String> READING_METHODS = Set.of("get", "head", "options");

  private final Map<String, TaskFacts> tasks;

  /** The first call that has acted, by task and idempotency key. */
  private final Map<List<String>, Call> byKey = new HashMap<>();

  private final List<Call> calls = new ArrayList<>();
  private final List<Call> all = new ArrayList<>();
  private final Map<Long, Call> standing = new LinkedHashMap<>();

  /** The run of a step that an undo task refers to. */
  private record Place(int instance, String round, String task) {}

  StoryEffects(Map<String, TaskFacts> tasks, List<Run> runs) {
    this.tasks = tasks;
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
    Map<Place, Deque<Call>> undoable = new HashMap<>();
    for (Call call : calls) {
      TaskFacts task = Objects.requireNonNull(tasks.get(call.task()));
      if (call.acted()
          && canChange(task, call.params())
          && byKey.putIfAbsent(List.of(call.task(), call.key()), call) == null) {
        add(
            call,
            task,
            undoable.computeIfAbsent(places.get(call.order()), _ -> new ArrayDeque<>()));
      }
    }
  }

  /**
   * Returns whether a mocked partner does the work of a call.
   *
   * @param error the exact code with which the call fails
   */
  public static boolean acts(WorkflowTrials.Answer mock, Optional<String> error) {
    return mock.effect().orElse(error.map(TaskError::leavesEffectUnknown).orElse(true));
  }

  /** Returns whether the work of a call changes something. Only a partner sees its method. */
  public static boolean canChange(TaskFacts task, Value sent) {
    return task.owner().undo().isPresent()
        || !(TaskTraits.onlyReads(task.type(), task.options())
            || READING_METHODS.contains(task.method(sent)));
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

  /**
   * Returns the effects under the keys of the calls of a step, whichever instance has made them.
   */
  public List<Call> of(StepRun step) {
    return step.calls().stream()
        .flatMap(it -> Stream.ofNullable(byKey.get(List.of(it.task(), it.key()))))
        .distinct()
        .toList();
  }

  /**
   * A step about whose effect the engine is wrong.
   *
   * @param stands true: the effect stands, and the engine rules it out. False: there is none, and
   *     the engine is certain of it
   */
  public record Dispute(StepRun step, boolean stands) {}

  /** Compares the effects of some steps of an instance with its record. */
  public List<Dispute> disputed(List<StepRun> steps, WorkflowTrials.Recorded recorded) {
    List<Dispute> disputes = new ArrayList<>();
    for (StepRun step : steps) {
      TaskFacts task = tasks.get(step.name());
      if (task == null || task.isUndo()) {
        continue;
      }
      List<String> keys = of(step).stream().filter(this::stands).map(Call::key).toList();
      if (keys.stream().anyMatch(recorded::rulesOut)) {
        disputes.add(new Dispute(step, true));
      } else if (keys.isEmpty()
          && step.calls().stream().map(Call::key).anyMatch(recorded.certain()::contains)) {
        disputes.add(new Dispute(step, false));
      }
    }
    return disputes;
  }

  /** Returns whether a call has had an effect that no undo task has reversed. */
  public boolean stands(Call call) {
    return standing.containsKey(call.order());
  }
}
