package io.distric.command;

import io.distric.dsl.task.TaskTraits;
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
      TaskTraits.typesOfLevel(EngineFeature.TASK_OWNERS.level());

  /** The groups in the order of their levels. Their keys and types must not change. */
  public static final List<Group> GROUPS =
      List.of(
          new Group(EngineFeature.TASK_OWNERS, TYPES, "own-task-types-undecided"),
          Group.of(EngineFeature.DECISION_TASKS),
          Group.of(EngineFeature.READING_TASKS),
          Group.of(EngineFeature.MAIL_TASK));

  /** All built-in task types whose names users can have. */
  public static final List<String> ALL =
      GROUPS.stream().flatMap(group -> group.types.stream()).toList();

  private static final String PREFIX = "own-task-type/";

  private TaskOwners() {}

  /**
   * The built-in task types that begin with the same engine level.
   *
   * @param undecidedKey exists after an upgrade, until a leader has marked the types that the
   *     catalog uses
   */
  public record Group(EngineFeature feature, List<String> types, String undecidedKey) {

    private static Group of(EngineFeature feature) {
      int level = feature.level();
      return new Group(
          feature, TaskTraits.typesOfLevel(level), "own-task-types-undecided-" + level);
    }

    /** Returns the command that begins the time in which marks can be missing. */
    public Command.SetValue undecided() {
      return new Command.SetValue(undecidedKey, new byte[] {1}, null);
    }
  }

  /** Whether the built-in task of a type can run, according to a partition's level and values. */
  public static boolean allowsBuiltIn(String type, int level, Map<String, byte[]> values) {
    return group(type).feature.isIn(level) && !isUndecided(type, values) && !isMarked(type, values);
  }

  private static Group group(String type) {
    for (Group group : GROUPS) {
      if (group.types.contains(type)) {
        return group;
      }
    }
    throw new IllegalArgumentException("users cannot have the built-in task type " + type);
  }

  /** Whether a type belongs to users. */
  public static boolean isMarked(String type, Map<String, byte[]> values) {
    return values.containsKey(PREFIX + type);
  }

  /** Whether the catalog can use types of users that have no mark yet. */
  public static boolean isUndecided(Map<String, byte[]> values) {
    return GROUPS.stream().anyMatch(group -> values.containsKey(group.undecidedKey));
  }

  /** Whether the catalog can use this type as that of a user, although it has no mark yet. */
  public static boolean isUndecided(String type, Map<String, byte[]> values) {
    return values.containsKey(group(type).undecidedKey);
  }

  /** Returns the commands that end the time in which marks can be missing. */
  public static List<Command> decided(Map<String, byte[]> values) {
    return GROUPS.stream()
        .map(Group::undecidedKey)
        .filter(values::containsKey)
        .<Command>map(key -> new Command.SetValue(key, null, null))
        .toList();
  }

  /** Returns the command that sets or removes the mark of a type. */
  public static Command.SetValue mark(String type, boolean own) {
    return new Command.SetValue(PREFIX + type, own ? new byte[] {1} : null, null);
  }
}
