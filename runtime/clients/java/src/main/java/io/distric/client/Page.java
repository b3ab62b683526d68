package io.distric.client;

import io.distric.client.json.JsonMap;
import io.distric.client.model.View;
import java.util.List;
import java.util.Optional;

/**
 * One page of a list. It can have fewer items than the page size, also if it is not the last.
 *
 * @param <T> type of the items
 * @param items the items, in the order of the list
 * @param json the answer as the node sent it
 */
public record Page<T>(List<T> items, JsonMap json) implements View {

  /** Copies the items. */
  public Page {
    items = List.copyOf(items);
  }

  /** The cursor of the next page; empty for the last page. */
  public Optional<String> next() {
    return json.findText("next");
  }

  /** The log entries whose items the coordinator does not have; empty if the list is complete. */
  public Optional<String> missing() {
    return json.findText("missing");
  }
}
