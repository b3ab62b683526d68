package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Value;

/** Finds the rows of live tables. Called while rules are evaluated, so it must not block. */
@FunctionalInterface
public interface LiveRows {

  /** All live tables are empty. */
  LiveRows NONE = (_, _) -> Value.Missing.MISSING;

  /**
   * Returns a row as {@link Value.Fields}, or {@link Value.Missing} if the table has none for the
   * key.
   *
   * @param key the key as text; the key of the number 978 is "978"
   */
  Value row(String table, String key);

  /**
   * Returns the row for a value in a table that is searched in some way. Rules call this method. By
   * default it leaves the search to {@link #row(String, String)}; {@link FixedRows} does it.
   */
  default Value row(String table, KeyMatch match, String value) {
    return row(table, value);
  }
}
