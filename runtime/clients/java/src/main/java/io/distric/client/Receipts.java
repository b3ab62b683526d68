package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Receipt;
import java.util.List;
import java.util.stream.Stream;

/**
 * The answer to a request with messages.
 *
 * @param items a receipt or a refusal for each message, in the order of the request
 * @param text the answer as JSON or NDJSON, like the request
 */
public record Receipts(List<Receipt> items, String text) {

  /** Copies the items. */
  public Receipts {
    items = List.copyOf(items);
  }

  static Receipts parse(String text) {
    return new Receipts(objects(text).stream().map(Receipt::new).toList(), text);
  }

  /** Reads an object, an array of objects, or NDJSON. */
  static List<JsonMap> objects(String text) {
    return Json.parseAll(text).stream()
        .flatMap(value -> value instanceof List<?> array ? array.stream() : Stream.of(value))
        .map(item -> Json.convert(item, JsonMap.class))
        .toList();
  }

  /** Returns whether the node has refused a message. {@link Receipt#error} has the reason. */
  public boolean hasRefusals() {
    return items.stream().anyMatch(item -> item.error().isPresent());
  }
}
