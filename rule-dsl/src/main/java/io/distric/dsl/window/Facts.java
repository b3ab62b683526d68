package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;

/**
 * The data that rules read besides the message and the catalog.
 *
 * @param windows the values of windows for this message, by the way in which rules read them:
 *     <code>{"per_card": {"count": 3}, "failures[user]": {"count": 1}}</code>
 * @param rows the rows of live tables
 */
public record Facts(Value.Fields windows, LiveRows rows) {

  /** All values of windows are missing, and all live tables are empty. */
  public static final Facts NONE =
      new Facts(new Value.Fields(new LinkedHashMap<>()), LiveRows.NONE);
}
