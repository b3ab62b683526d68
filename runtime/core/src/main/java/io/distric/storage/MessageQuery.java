package io.distric.storage;

import io.distric.api.Event;
import org.jspecify.annotations.Nullable;

/**
 * Selects the stored messages with an id. Each client chooses its own ids, and can use one again.
 *
 * @param client null: any client
 * @param until latest time of receipt or of acceptance, in milliseconds since the epoch
 */
public record MessageQuery(String id, @Nullable String client, long until) {

  /** Selects messages of any time. */
  public MessageQuery(String id, @Nullable String client) {
    this(id, client, Long.MAX_VALUE);
  }

  public boolean selects(Event.MessageAccepted message) {
    Event.KeptMessage body = message.message();
    // The two times come from the clocks of different nodes.
    return message.messageId().equals(id)
        && (client == null || client.equals(message.client()))
        && (message.time() <= until || (body != null && body.receivedAt() <= until));
  }
}
