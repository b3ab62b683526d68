package io.distric.command;

import java.util.List;
import java.util.Map;

/**
 * Marks the task types that belong to users although a built-in task has their name. The marks are
 * values in the replicated state of each partition, so they survive restarts and elections.
 */
public final class TaskOwners {

  /**
   * The built-in task types that begin with {@link EngineFeature#TASK_OWNERS}. The engine uses this
   * list for a decision, so types of a higher engine level need a list of their own.
   */
  public static final List<String> TYPES =
      List.of(
          "http.delete",
          "http.head",
          "http.options",
          "http.patch",
          "http.put",
          "kafka.send",
          "message.send",
          "mqtt.send",
          "sql.transaction",
          "table.delete",
          "table.put");

  private static final String PREFIX = "own-task-type/";

  /** Exists after an upgrade, until a leader has marked the types that the catalog uses. */
  private static final String UNDECIDED = "own-task-types-undecided";

  private TaskOwners() {}

  /** Whether the built-in task of a type can run, according to a partition's level and values. */
  public static boolean allowsBuiltIn(String type, int level, Map<String, byte[]> values) {
    return EngineFeature.TASK_OWNERS.isIn(level) && !isUndecided(values) && !isMarked(type, values);
  }

  /** Whether a type belongs to users. */
  public static boolean isMarked(String type, Map<String, byte[]> values) {
    return values.containsKey(PREFIX + type);
  }

  /** Whether the catalog can use types of users that have no mark yet. */
  public static boolean isUndecided(Map<String, byte[]> values) {
    return values.containsKey(UNDECIDED);
  }

  /** Returns the command that sets or removes the mark of a type. */
  public static Command.SetValue mark(String type, boolean own) {
    return new Command.SetValue(PREFIX + type, own ? new byte[] {1} : null, null);
  }

  /** Returns the command that begins or ends the time in which marks can be missing. */
  public static Command.SetValue undecided(boolean undecided) {
    return new Command.SetValue(UNDECIDED, undecided ? new byte[] {1} : null, null);
  }
}
