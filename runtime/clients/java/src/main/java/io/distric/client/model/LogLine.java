package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;

/**
 * A line that an attempt of a task has logged.
 *
 * @param json the object as the node sent it
 */
public record LogLine(JsonMap json) implements View {

  /** The time by the clock of the worker. */
  public Instant time() {
    return json.time("time");
  }

  /** {@code debug}, {@code info}, {@code warn} or {@code error}. */
  public String level() {
    return json.text("level");
  }

  /** The text, which can contain line breaks and control characters. */
  public String text() {
    return json.text("text");
  }
}
