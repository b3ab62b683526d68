package io.distric.verticle.route;

import io.distric.api.Event;
import io.distric.api.ProblemCode;
import io.distric.protocol.Addresses;
import io.distric.protocol.EventBatch;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.eventbus.EventBus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells requests when an instance may have ended or changed. Gets events from the first wait on,
 * because Vert.x logs a warning for each event that is on its way to a removed consumer. Confined
 * to one event loop.
 *
 * @param <K> what identifies an instance
 */
public final class InstanceWaits<K> {

  /** Maximum number of waiting requests on one event loop. */
  private static final int WAITS_MAX = 10_000;

  private final EventBus bus;
  private final int waitsMax;
  private final Function<Event, Optional<K>> concerned;
  private final Map<K, Set<Listener>> waits = new HashMap<>();
  private boolean subscribed;
  private int size;

  /** A request that waits. */
  public interface Listener {
    /** Gets the last event of a batch about its instance, or null if events were lost. */
    void wake(@Nullable Event event);
  }

  private InstanceWaits(EventBus bus, int waitsMax, Function<Event, Optional<K>> concerned) {
    this.bus = bus;
    this.waitsMax = Math.min(waitsMax, WAITS_MAX);
    this.concerned = concerned;
  }

  /** Returns waits for the end of instances, by their ids. */
  public static InstanceWaits<UUID> forEnds(EventBus bus, int waitsMax) {
    return new InstanceWaits<>(
        bus,
        waitsMax,
        event ->
            event instanceof Event.InstanceChanged changed && changed.status().terminal()
                ? Optional.of(changed.instance())
                : Optional.empty());
  }

  /** Returns waits for each change of instances and their steps, by the ids of their messages. */
  public static InstanceWaits<String> forChanges(EventBus bus, int waitsMax) {
    return new InstanceWaits<>(bus, waitsMax, InstanceWaits::messageOf);
  }

  private static Optional<String> messageOf(Event event) {
    if (event instanceof Event.TaskChanged task) {
      return Optional.of(task.messageId());
    }
    return event instanceof Event.InstanceChanged changed
        ? Optional.of(changed.messageId())
        : Optional.empty();
  }

  /**
   * Runs an action each time that an event concerns an instance, until {@link #remove} is called.
   *
   * @throws RefusedException if too many requests wait
   */
  public void add(K instance, Listener action) {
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
  public void remove(K instance, Listener action) {
    Set<Listener> actions = waits.get(instance);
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
      List.copyOf(waits.keySet()).forEach(instance -> wake(instance, null));
    }
    Map<K, Event> last = new LinkedHashMap<>();
    for (Event event : batch.events()) {
      concerned.apply(event).filter(waits::containsKey).ifPresent(key -> last.put(key, event));
    }
    last.forEach(this::wake);
  }

  private void wake(K instance, @Nullable Event event) {
    List.copyOf(waits.getOrDefault(instance, Set.of())).forEach(it -> it.wake(event));
  }
}
