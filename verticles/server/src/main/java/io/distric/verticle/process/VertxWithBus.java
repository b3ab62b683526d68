package io.distric.verticle.process;

import io.vertx.core.Promise;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.internal.eventbus.EventBusInternal;

/** Vert.x with the threads of another instance, but with an event bus of its own. */
final class VertxWithBus extends VertxWrapper {

  private final EventBusImpl bus;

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

  /** Removes all consumers of the event bus. */
  void closeBus() {
    bus.close(Promise.promise());
  }
}
