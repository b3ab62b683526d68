package io.distric.verticle.vertx;

import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.internal.eventbus.EventBusInternal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Vert.x with the threads of another instance, but with its own event bus and periodic timers. */
final class VertxWithBus extends VertxWrapper {

  /** Longer timers belong to single clients, whose work should not come in bursts. */
  private static final long ALIGNED_MILLIS_MAX = 250;

  private final EventBusImpl bus;
  private final Set<Long> timers = ConcurrentHashMap.newKeySet();

  VertxWithBus(VertxInternal shared) {
    super(shared);
    // The producers of a bus ask its Vert.x for the bus to which they send.
    bus = new EventBusImpl(this);
    bus.start(Promise.promise());
    LocalCodec.register(bus);
  }

  @Override
  public EventBusInternal eventBus() {
    return bus;
  }

  @Override
  public long setPeriodic(long initialDelay, long delay, Handler<Long> handler) {
    // The frequent timers of all namespaces tick together, so that the thread wakes less often.
    boolean aligned = initialDelay == delay && delay > 0 && delay <= ALIGNED_MILLIS_MAX;
    long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    long first = aligned ? delay - Math.floorMod(now, delay) : initialDelay;
    long timer = super.setPeriodic(first, delay, handler);
    timers.add(timer);
    return timer;
  }

  @Override
  public boolean cancelTimer(long timer) {
    timers.remove(timer);
    return super.cancelTimer(timer);
  }

  /** Ends the periodic timers and the consumers, which would keep their objects in the heap. */
  void closeScope() {
    timers.forEach(this::cancelTimer);
    bus.close(Promise.promise());
  }
}
