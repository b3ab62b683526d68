package io.distric.dsl.window;

import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.function.Function;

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
    return source(name).apply(this);
  }

  /** Returns {@link #value} for a name as a function, which does not parse the name again. */
  public static Function<Facts, Value> source(String name) {
    String written = FactNames.written(name);
    if (!FactNames.isTable(name)) {
      return facts -> Paths.field(facts.windows, written);
    }
    KeyMatch match = FactNames.match(name);
    return facts -> new Value.Fields(new LiveTable(written, match, facts.rows));
  }
}
