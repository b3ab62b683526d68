package io.distric.task;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A task of an optional package that keeps a connection to a broker. Thread-safe. */
public interface SendingTask extends HideableTask {

  /** Closes the connection. No attempt runs afterwards. */
  void close();

  /** Returns the content of a message: a text as it is, and any other value as JSON. */
  static byte[] content(@Nullable Object value) {
    return value instanceof String text
        ? text.getBytes(StandardCharsets.UTF_8)
        : PlainJson.write(value);
  }
}
