package io.distric.dsl.window;

import io.distric.dsl.ast.FactNames;
import io.distric.dsl.value.Paths;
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

  /** Returns the value of the first name of a resolved path, see {@link FactNames}. */
  public Value value(String name) {
    String written = FactNames.written(name);
    return FactNames.isTable(name)
        ? new Value.Fields(new LiveTable(written, FactNames.match(name), rows))
        : Paths.field(windows, written);
  }
}
