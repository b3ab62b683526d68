package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Reads the events of a simulated cluster. Checks that messages, task attempts and their results
 * are processed once, and that business keys limit the running instances.
 */
final class ClusterEvents {

  /** Maximum number of running instances with the same business key. */
  static final int PARALLEL = 2;

  private final Set<String> messages = new HashSet<>();
  private final Set<String> started = new HashSet<>();
  private final Set<String> ended = new HashSet<>();
  private final Map<UUID, Event.InstanceChanged> instances = new LinkedHashMap<>();
  private final Map<String, Set<UUID>> running = new HashMap<>();

  /** Business keys of the instances that messages have started. */
  private final Map<UUID, String> keys = new HashMap<>();

  private final CombinedStarts combined = new CombinedStarts();

  void read(Applied applied) {
    combined.read(applied);
    applied.events().forEach(this::read);
    applied
        .assignments()
        .forEach(it -> assertTrue(started.contains(it.task() + " " + it.attempt())));
  }

  private void read(Event event) {
    switch (event) {
      case Event.MessageAccepted accepted -> {
        assertTrue(messages.add(accepted.messageId()), () -> "accepted again: " + accepted);
        accepted.instances().forEach(id -> keys.putIfAbsent(id, key(accepted.messageId())));
      }
      case Event.InstanceChanged changed -> read(changed);
      case Event.TaskChanged changed -> read(changed);
      case Event.RuleEmitted _,
          Event.WaitTimedOut _,
          Event.DeadLetterRemoved _,
          Event.SignalChanged _,
          Event.ClusterChanged _,
          Event.Removed _ -> {}
    }
  }

  private void read(Event.InstanceChanged changed) {
    UUID id = changed.instance();
    instances.put(id, changed);
    String key = keys.getOrDefault(id, "");
    if (key.isEmpty()) {
      return;
    }
    Set<UUID> same = running.computeIfAbsent(changed.workflow() + key, _ -> new HashSet<>());
    if (changed.status() == Status.RUNNING) {
      same.add(id);
      assertTrue(same.size() <= PARALLEL, () -> "too many with the key " + key + ": " + changed);
    } else if (changed.status().terminal()) {
      same.remove(id);
    }
  }

  private void read(Event.TaskChanged changed) {
    // Loops, waits and child workflows have no attempts.
    if (changed.attempt() == 0) {
      return;
    }
    String attempt = changed.task() + " " + changed.attempt();
    switch (changed.status()) {
      case RUNNING -> assertTrue(started.add(attempt), () -> "started again: " + changed);
      case COMPLETED, FAILED -> {
        assertTrue(started.contains(attempt), () -> "not started: " + changed);
        assertTrue(ended.add(attempt), () -> "ended again: " + changed);
      }
      default -> assertEquals(Status.PENDING, changed.status());
    }
  }

  /** Returns the business key of a message; empty: none. */
  static String key(String messageId) {
    int number = Integer.parseInt(messageId.substring(2));
    return number % 3 == 0 && !CombinedStarts.isOwn(messageId) ? "k" + number % 4 : "";
  }

  /** Returns the last event of each instance that has started or waits for its start. */
  List<Event.InstanceChanged> instances() {
    return new ArrayList<>(instances.values());
  }

  void checkAllEnded(int count) {
    assertEquals(count, messages.size());
    combined.checkInputs();
    keys.keySet().forEach(id -> assertNotNull(instances.get(id), () -> id + " has not started"));
    instances.values().forEach(last -> assertTrue(last.status().terminal(), last::toString));
  }
}
