package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Applied;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Follows the tasks of {@link RandomVersions}. Each effect has one idempotency key and completes
 * once, no inserted task runs after its follower, and no effect remains that had to be undone.
 */
final class MovedEffectsChecker {

  /** Number of instances whose effects were checked after an undo. */
  int undone;

  /** Number of inserted tasks that have run. */
  int inserted;

  private final Map<String, Assignment> attempts = new HashMap<>();
  private final Map<String, String> keys = new HashMap<>();
  private final Set<String> completed = new HashSet<>();
  private final Set<String> remaining = new TreeSet<>();

  void read(Applied applied) {
    for (Event event : applied.events()) {
      if (event instanceof Event.TaskChanged changed && changed.status() == Status.COMPLETED) {
        Optional.ofNullable(attempts.get(changed.task() + "/" + changed.attempt()))
            .ifPresent(this::completed);
      }
    }
    applied.assignments().forEach(this::started);
    applied.finished().stream().filter(it -> it.parent() == null).forEach(this::ended);
  }

  private void started(Assignment task) {
    attempts.put(task.task() + "/" + task.attempt(), task);
    if (task.type().equals("t.undo")) {
      return;
    }
    String effect = name(task, "effect");
    assertEquals(
        keys.computeIfAbsent(effect, _ -> task.idempotencyKey()), task.idempotencyKey(), effect);
    assertFalse(completed.contains(effect), () -> effect + " runs again");
    assertFalse(
        completed.contains(name(task, "before")), () -> effect + " runs after its follower");
    inserted += field(task.input(), "before").isEmpty() ? 0 : 1;
  }

  private void completed(Assignment task) {
    String effect = name(task, "effect");
    if (task.type().equals("t.undo")) {
      remaining.remove(effect);
    } else {
      completed.add(effect);
      remaining.add(effect);
    }
  }

  private void ended(InstanceRecord instance) {
    boolean all =
        instance.workflow().equals("saga")
            && (instance.status() == Status.COMPENSATED || instance.status() == Status.CANCELLED);
    boolean paid = instance.output() != null && field(instance.output(), "signal").equals("paid");
    String pattern = field(instance.input(), "order") + (all ? " .*" : " (mail|suspend|book).*");
    if (all || paid) {
      assertEquals(
          List.of(), remaining.stream().filter(it -> it.matches(pattern)).toList(), "not undone");
      undone += completed.stream().anyMatch(it -> it.matches(pattern)) ? 1 : 0;
    }
  }

  private static String name(Assignment task, String step) {
    return String.join(
        " ", field(task.input(), "order"), field(task.input(), step), field(task.input(), "n"));
  }

  private static String field(byte[] json, String name) {
    return EngineRig.text(json).replaceAll(".*\"" + name + "\":\"?(\\w*).*", "$1");
  }
}
