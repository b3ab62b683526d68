package io.distric.verticle.instances;

import io.distric.api.Event;
import io.distric.api.ProblemCode;
import io.distric.protocol.Addresses;
import io.distric.protocol.EventBatch;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.eventbus.EventBus;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Tells requests when an instance may have ended. Gets events from the first wait on, because
 * Vert.x logs a warning for each event that is on its way to a removed consumer. Confined to one
 * event loop.
 */
final class InstanceWaits {

  private final EventBus bus;
  private final int waitsMax;
  private final Map<UUID, Set<Runnable>> waits = new HashMap<>();
  private boolean subscribed;
  private int size;

  InstanceWaits(EventBus bus, int waitsMax) {
    this.bus = bus;
    this.waitsMax = waitsMax;
  }

  /**
   * Runs an action each time that an instance may have ended, until {@link #remove} is called.
   *
   * @throws RefusedException if too many requests wait
   */
  void add(UUID instance, Runnable action) {
    if (size >= waitsMax) {
      throw new RefusedException(
          ProblemCode.OVERLOADED.retry(
              waitsMax + " requests wait for instances already; try again, or read without 'wait'",
              1));
    }
    if (!subscribed) {
      subscribed = true;
      bus.<EventBatch>localConsumer(Addresses.EVENTS, message -> onEvents(message.body()));
    }
    waits.computeIfAbsent(instance, _ -> new LinkedHashSet<>()).add(action);
    size++;
  }

  /** Removes an action, unless it was removed before. */
  void remove(UUID instance, Runnable action) {
    Set<Runnable> actions = waits.get(instance);
    if (actions == null || !actions.remove(action)) {
      return;
    }
    size--;
    if (actions.isEmpty()) {
      waits.remove(instance);
    }
  }

  private void onEvents(EventBatch batch) {
    if (size == 0) {
      return;
    }
    if (batch.events().isEmpty()) {
      // An empty batch means that events up to its index were not published.
      List.copyOf(waits.keySet()).forEach(this::wake);
    }
    for (Event event : batch.events()) {
      if (event instanceof Event.InstanceChanged changed && changed.status().terminal()) {
        wake(changed.instance());
      }
    }
  }

  private void wake(UUID instance) {
    List.copyOf(waits.getOrDefault(instance, Set.of())).forEach(Runnable::run);
  }
}
