package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** The rows of a table in the order of their {@link StoredKeys}. */
public interface OrderedRows {

  /** Returns the greatest key that is less than a text, also if its row has expired. */
  @Nullable String keyBefore(String text);

  /** Returns the row of a key; missing if there is none, or if it has expired. */
  Value row(String key);
}
