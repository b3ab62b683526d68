package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;

/**
 * Counts the messages of a fill by their outcome. Messages that fail the window's {@code on} or
 * {@code where} are in none of the numbers, unless they are invalid.
 *
 * @param json the object as the node sent it
 */
public record FillResult(JsonMap json) implements View {

  /** The number of messages that entered the window. */
  public long counted() {
    return json.number("counted");
  }

  /** The number of messages from the time since the window began to count. They were left out. */
  public long tooNew() {
    return json.number("too_new");
  }

  /** The number of messages that had no key. */
  public long withoutKey() {
    return json.number("without_key");
  }

  /**
   * The number of messages that violated their schema. A node that refuses such messages leaves
   * them out.
   */
  public long invalid() {
    return json.number("invalid");
  }

  /** The end of the time that a fill covers. */
  public Instant until() {
    return json.time("until");
  }

  /** The time from which the window has all messages. */
  public Instant completeSince() {
    return json.time("complete_since");
  }
}
