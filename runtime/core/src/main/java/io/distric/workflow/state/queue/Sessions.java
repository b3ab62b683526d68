package io.distric.workflow.state.queue;

import io.distric.command.Entry;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import io.distric.workflow.state.tables.InstanceTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Knows the instances with running tasks in each worker session. A session is one run of a worker
 * process. Confined to the apply thread.
 */
public final class Sessions {

  private final TreeMap<String, Running> bySession = new TreeMap<>();
  private int running;

  /** The result of {@link #names}; null: it must be computed again. */
  private @Nullable SortedSet<String> names;

  private static final class Running {
    final WorkerRef worker;

    /** The number of running tasks of each instance. */
    final Map<UUID, Integer> tasks = new LinkedHashMap<>();

    Running(WorkerRef worker) {
      this.worker = worker;
    }
  }

  /** Returns the number of running tasks in all sessions. */
  public int running() {
    return running;
  }

  /** Returns the sessions with running tasks. The set is replaced, not changed. */
  public SortedSet<String> names() {
    if (names == null) {
      names = new TreeSet<>(bySession.navigableKeySet());
    }
    return names;
  }

  /** Returns the object that all tasks of a session share to save memory. */
  public WorkerRef worker(Entry.SlotReservation slots) {
    WorkerRef worker = new WorkerRef(slots.worker(), slots.session(), slots.leaseMillis());
    Running at = bySession.get(slots.session());
    return at != null && at.worker.equals(worker) ? at.worker : worker;
  }

  /** Returns the instances with a running task in one of some sessions, the oldest first. */
  public List<InstanceState> instancesAt(Collection<String> sessions, InstanceTable instances) {
    return sessions.stream()
        .filter(bySession::containsKey)
        .flatMap(session -> Objects.requireNonNull(bySession.get(session)).tasks.keySet().stream())
        .distinct()
        .map(instances::get)
        .filter(Objects::nonNull)
        .sorted(Comparator.comparingLong(instance -> instance.header.sequence))
        .toList();
  }

  /** Returns the ids of the tasks that run in some sessions. */
  public List<UUID> tasksAt(Collection<String> sessions, InstanceTable instances) {
    List<UUID> ids = new ArrayList<>();
    for (InstanceState instance : instancesAt(sessions, instances)) {
      for (int ordinal = 0; ordinal < instance.tasks.size(); ordinal++) {
        TaskState task = instance.tasks.get(ordinal);
        WorkerRef worker =
            task != null && task.stage() == TaskState.Stage.RUNNING ? task.worker() : null;
        if (worker != null && sessions.contains(worker.session())) {
          ids.add(instance.header.taskId(ordinal));
        }
      }
    }
    return ids;
  }

  public void started(WorkerRef worker, InstanceHeader instance) {
    Running at = bySession.get(worker.session());
    if (at == null) {
      at = new Running(worker);
      bySession.put(worker.session(), at);
      names = null;
    }
    at.tasks.merge(new UUID(instance.high, instance.low), 1, Integer::sum);
    running++;
  }

  public void ended(WorkerRef worker, InstanceHeader instance) {
    Running at = bySession.get(worker.session());
    if (at == null) {
      throw new IllegalStateException(
          "internal error: worker session '" + worker.session() + "' has no running task");
    }
    running--;
    at.tasks.computeIfPresent(
        new UUID(instance.high, instance.low), (_, count) -> count == 1 ? null : count - 1);
    if (at.tasks.isEmpty()) {
      bySession.remove(worker.session());
      names = null;
    }
  }
}
