package io.distric.verticle.vertx;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;

/**
 * Passes messages on the event bus by reference. They can only be sent within a node, but can have
 * any type.
 */
public final class LocalCodec implements MessageCodec<Object, Object> {

  private static final String NAME = "by reference";

  private LocalCodec() {}

  /** Uses this codec for all types that Vert.x does not know. */
  public static void register(EventBus bus) {
    bus.registerCodec(new LocalCodec()).codecSelector(message -> NAME);
  }

  @Override
  public void encodeToWire(Buffer buffer, Object message) {
    throw new IllegalStateException(
        "internal error: "
            + message.getClass().getSimpleName()
            + " cannot be sent to other nodes over the event bus");
  }

  @Override
  public Object decodeFromWire(int position, Buffer buffer) {
    throw new IllegalStateException(
        "internal error: the message cannot be received from other nodes over the event bus");
  }

  @Override
  public Object transform(Object message) {
    return message;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public byte systemCodecID() {
    return -1;
  }
}
