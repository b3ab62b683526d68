package io.distric.workflow;

import io.distric.api.Status;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A simple model of a workflow instance, written according to the documentation. It has no clock,
 * so that retries start immediately.
 */
final class FlowModel {

  /** Results of an attempt. */
  enum End {
    /** The task has completed. */
    WORKED("", true),
    /** The task had no effect and can be retried. */
    BUSY("busy", true),
    /** The task had no effect and cannot be retried. */
    REFUSED("refused", false),
    /** It is unknown whether the task had an effect. */
    LOST("connection_lost", true);

    final String code;
    final boolean retryable;

    End(String code, boolean retryable) {
      this.code = code;
      this.retryable = retryable;
    }
  }

  /**
   * A task.
   *
   * @param id id of the task; the id of its undo task is {@code undo_ID}
   * @param after ids of the preceding tasks
   * @param attempts maximum number of attempts
   * @param undo whether the task can be undone
   * @param byResult whether the undo task reads the result
   */
  record Task(String id, List<String> after, int attempts, boolean undo, boolean byResult) {}

  private enum Phase {
    MAIN,
    SETTLING,
    UNDOING,
    ON_FAILURE,
    OVER
  }

  private final Map<String, Task> main = new LinkedHashMap<>();
  private final Map<String, Task> onFailure = new LinkedHashMap<>();
  private final boolean compensates;
  private final Set<String> running = new LinkedHashSet<>();
  private final Map<String, Integer> attempts = new LinkedHashMap<>();
  private final Set<String> worked = new LinkedHashSet<>();
  private final Set<String> leftOut = new LinkedHashSet<>();

  /** Tasks that may have had an effect, in order, and whether they have a result. */
  private final LinkedHashMap<String, Boolean> effects = new LinkedHashMap<>();

  /** Tasks with a lost attempt, and no refusal after it. */
  private final Set<String> unanswered = new HashSet<>();

  private Phase phase = Phase.MAIN;
  private boolean undoneAny;
  private boolean undoneAll = true;
  private boolean cancelled;
  private Status status = Status.RUNNING;

  FlowModel(List<Task> main, List<Task> onFailure, boolean compensates) {
    main.forEach(task -> this.main.put(task.id, task));
    onFailure.forEach(task -> this.onFailure.put(task.id, task));
    this.compensates = compensates;
    startReady(this.main);
  }

  /** Returns the running tasks. */
  Set<String> running() {
    return Set.copyOf(running);
  }

  /** Returns the final status, or {@link Status#RUNNING}. */
  Status status() {
    return status;
  }

  /** Ends an attempt. */
  void ended(String id, End end) {
    int tried = attempts.merge(id, 1, Integer::sum);
    if (end == End.LOST) {
      unanswered.add(id);
    } else if (end == End.REFUSED) {
      unanswered.remove(id);
    }
    boolean again = end.retryable && end != End.WORKED && tried < attemptsOf(id);
    if (again && phase != Phase.SETTLING) {
      return;
    }
    running.remove(id);
    switch (phase) {
      case MAIN -> {
        noteEffect(id, end);
        if (end == End.WORKED) {
          startReady(main);
        } else {
          stop();
        }
      }
      case SETTLING -> {
        noteEffect(id, end);
        undoIfSettled();
      }
      case UNDOING -> {
        undoneAll &= end == End.WORKED;
        undoNext();
      }
      case ON_FAILURE -> {
        (end == End.WORKED ? worked : leftOut).add(id);
        startReady(onFailure);
      }
      case OVER -> throw new IllegalStateException(id + " ended after the end");
    }
  }

  /** Returns whether a cancellation starts compensation. Otherwise, it ends the instance. */
  boolean mayCancel() {
    return !cancelled && phase != Phase.ON_FAILURE && phase != Phase.OVER;
  }

  void cancel() {
    cancelled = true;
    if (phase == Phase.MAIN) {
      stop();
    }
  }

  private int attemptsOf(String id) {
    Task task = main.getOrDefault(id, onFailure.get(id));
    return task == null ? 1 : task.attempts;
  }

  private void noteEffect(String id, End end) {
    if (end == End.WORKED || unanswered.contains(id)) {
      effects.put(id, end == End.WORKED);
    }
    if (end == End.WORKED) {
      worked.add(id);
    }
  }

  private void startReady(Map<String, Task> tasks) {
    for (Task task : tasks.values()) {
      if (task.after.stream().anyMatch(leftOut::contains)) {
        leftOut.add(task.id);
      } else if (worked.containsAll(task.after)
          && !worked.contains(task.id)
          && !leftOut.contains(task.id)) {
        running.add(task.id);
      }
    }
    if (running.isEmpty()) {
      end(phase == Phase.MAIN ? Status.COMPLETED : failedStatus());
    }
  }

  private Status failedStatus() {
    return undoneAny && undoneAll ? Status.COMPENSATED : Status.FAILED;
  }

  private void stop() {
    phase = Phase.SETTLING;
    running.removeIf(id -> !compensates || !task(id).undo);
    undoIfSettled();
  }

  private void undoIfSettled() {
    if (running.isEmpty()) {
      phase = Phase.UNDOING;
      effects.keySet().removeIf(id -> !compensates || !task(id).undo);
      undoNext();
    }
  }

  private void undoNext() {
    while (!effects.isEmpty()) {
      Map.Entry<String, Boolean> last = effects.pollLastEntry();
      undoneAny = true;
      if (last.getValue() || !task(last.getKey()).byResult) {
        running.add("undo_" + last.getKey());
        return;
      }
      undoneAll = false;
    }
    if (cancelled && undoneAll) {
      end(Status.CANCELLED);
      return;
    }
    phase = Phase.ON_FAILURE;
    startReady(onFailure);
  }

  private void end(Status how) {
    phase = Phase.OVER;
    status = how;
  }

  private Task task(String id) {
    return Objects.requireNonNull(main.get(id));
  }
}
