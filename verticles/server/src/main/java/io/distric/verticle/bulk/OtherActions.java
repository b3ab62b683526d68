package io.distric.verticle.bulk;

import io.distric.access.Client;
import io.distric.codec.JsonText;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The actions of a higher subject, which the routes of bulk actions also list, show and stop. The
 * methods are thread-safe, and may block.
 */
public interface OtherActions {

  /**
   * An action in the list.
   *
   * @param createdAt in milliseconds since the epoch
   * @param writer appends the JSON of the action
   */
  record Listed(long createdAt, Consumer<JsonText> writer) {}

  /** Returns the actions that a client may see. */
  List<Listed> list(Client client);

  /** Returns the JSON of an action; empty if the client sees none with this id. */
  Optional<JsonText> show(String id, Client client);

  /** Stops an action, and returns its JSON; empty if the client sees none with this id. */
  Optional<JsonText> stop(String id, Client client);
}
