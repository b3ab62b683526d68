package io.distric.dsl.ast;

import java.util.List;

/**
 * The first names of paths that read a window or a live table, after these were resolved. Such a
 * name begins with half of a surrogate pair, which neither a rule file nor a message can contain.
 * So these paths are indexed like fields, and no sender can supply their values.
 */
public final class FactNames {

  private static final char WINDOW = '\ud800';
  private static final char TABLE = '\ud801';
  private static final char DECISION = '\ud802';

  /** The marks of live tables, in the order of {@link KeyMatch}. */
  private static final String TABLES = TABLE + "\ud810\ud811\ud812";

  private static final List<KeyMatch> MATCHES = List.of(KeyMatch.values());

  private FactNames() {}

  /** Returns the name for a read such as {@code per_card} or {@code failures[user]}. */
  public static String ofWindow(String read) {
    return WINDOW + read;
  }

  public static String ofTable(String table, KeyMatch match) {
    return TABLES.charAt(MATCHES.indexOf(match)) + table;
  }

  /** Returns how the table with such a name is searched. */
  public static KeyMatch match(String table) {
    return MATCHES.get(TABLES.indexOf(table.charAt(0)));
  }

  /** Returns the name of the function that evaluates a decision table or a trained model. */
  public static String ofDecision(String decision) {
    return DECISION + decision;
  }

  public static boolean isDecision(String function) {
    return !function.isEmpty() && function.charAt(0) == DECISION;
  }

  public static boolean isFact(String name) {
    return isTable(name) || !name.isEmpty() && name.charAt(0) == WINDOW;
  }

  public static boolean isTable(String name) {
    return !name.isEmpty() && TABLES.indexOf(name.charAt(0)) >= 0;
  }

  /** Returns the read or the table of such a name, as authors write it. */
  public static String written(String name) {
    return name.substring(1);
  }
}
