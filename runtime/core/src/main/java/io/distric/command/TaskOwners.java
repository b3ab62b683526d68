package io.distric.command;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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

  /** The built-in task types that begin with {@link EngineFeature#DECISION_TASKS}. */
  public static final List<String> LATER_TYPES = List.of("decision.evaluate");

  /** All built-in task types whose names users can have. */
  public static final List<String> ALL =
      Stream.concat(TYPES.stream(), LATER_TYPES.stream()).toList();

  private static final String PREFIX = "own-task-type/";

  /** Exists after an upgrade, until a leader has marked the types that the catalog uses. */
  private static final String UNDECIDED = "own-task-types-undecided";

  /** The same for {@link #LATER_TYPES}. */
  private static final String LATER_UNDECIDED = UNDECIDED + "-7";

  private TaskOwners() {}

  /** Whether the built-in task of a type can run, according to a partition's level and values. */
  public static boolean allowsBuiltIn(String type, int level, Map<String, byte[]> values) {
    EngineFeature feature =
        LATER_TYPES.contains(type) ? EngineFeature.DECISION_TASKS : EngineFeature.TASK_OWNERS;
    return feature.isIn(level) && !isUndecided(type, values) && !isMarked(type, values);
  }

  /** Whether a type belongs to users. */
  public static boolean isMarked(String type, Map<String, byte[]> values) {
    return values.containsKey(PREFIX + type);
  }

  /** Whether the catalog can use types of users that have no mark yet. */
  public static boolean isUndecided(Map<String, byte[]> values) {
    return values.containsKey(UNDECIDED) || values.containsKey(LATER_UNDECIDED);
  }

  /** Whether the catalog can use this type as that of a user, although it has no mark yet. */
  public static boolean isUndecided(String type, Map<String, byte[]> values) {
    return values.containsKey(LATER_TYPES.contains(type) ? LATER_UNDECIDED : UNDECIDED);
  }

  /** Returns the commands that end the time in which marks can be missing. */
  public static List<Command> decided(Map<String, byte[]> values) {
    return Stream.of(UNDECIDED, LATER_UNDECIDED)
        .filter(values::containsKey)
        .<Command>map(key -> new Command.SetValue(key, null, null))
        .toList();
  }

  /** Returns the command that begins this time for {@link #LATER_TYPES}. */
  public static Command.SetValue laterUndecided() {
    return new Command.SetValue(LATER_UNDECIDED, new byte[] {1}, null);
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
