package io.distric.dsl.task;

import static io.distric.dsl.task.TaskDescription.Origin.RESERVED;
import static io.distric.dsl.task.TaskDescription.Shape.ANY;
import static io.distric.dsl.task.TaskDescription.Shape.BOOLEAN;
import static io.distric.dsl.task.TaskDescription.Shape.NUMBER;
import static io.distric.dsl.task.TaskDescription.Shape.TEXT;

import io.distric.dsl.source.DiagnosticCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The descriptions of all task types that come with DistriC. */
public final class TaskDescriptions {

  /**
   * Key in the input of the tasks that coordinators run: the number of sent messages that have led
   * to the instance, as text.
   */
  public static final String DEPTH = "$depth";

  /** Maximum number of sent messages that lead to each other. */
  public static final int DEPTH_MAX = 16;

  /** Type of the task that passes a message to the rules. */
  public static final String MESSAGE_SEND = "message.send";

  /** The task that adds or replaces a row of a live table. */
  public static final String TABLE_PUT = "table.put";

  /** The task that deletes a row of a live table. */
  public static final String TABLE_DELETE = "table.delete";

  /** The task that reads a row of a live table. */
  public static final String TABLE_GET = "table.get";

  /** The task that lists the workers. */
  public static final String WORKERS_LIST = "workers.list";

  /** Type of the task that evaluates a decision. */
  public static final String DECISION_EVALUATE = "decision.evaluate";

  /** Type of the task that sends a mail. */
  public static final String SMTP_SEND = "smtp.send";

  private static final int LEVEL_OF_PREVIEW_5 = 8;
  private static final int LEVEL_OF_RELEASE_2 = 10;

  /** All descriptions, ordered by type. */
  public static final List<TaskDescription> ALL =
      Stream.of(
              core(),
              List.of(decision(), workers()),
              HttpDescriptions.all(),
              MessageDescriptions.all(),
              SqlDescriptions.all(),
              TableDescriptions.all())
          .flatMap(List::stream)
          .sorted(Comparator.comparing(TaskDescription::type))
          .toList();

  private static final Map<String, TaskDescription> BY_TYPE =
      ALL.stream().collect(Collectors.toUnmodifiableMap(TaskDescription::type, task -> task));

  private TaskDescriptions() {}

  /** Returns the description of a task type. Empty for the types of users. */
  public static Optional<TaskDescription> of(String type) {
    return Optional.ofNullable(BY_TYPE.get(type));
  }

  /** Returns the sorted names of the task types with an origin. */
  public static List<String> types(TaskDescription.Origin origin) {
    return ALL.stream().filter(task -> task.origin() == origin).map(TaskDescription::type).toList();
  }

  /** Returns whether coordinators run the built-in task of a type. */
  public static boolean runsOnCoordinators(String type) {
    TaskDescription task = BY_TYPE.get(type);
    return task != null && task.origin() == TaskDescription.Origin.COORDINATOR;
  }

  /** Returns whether a type is built in, and no plugin can have its name. */
  public static boolean isReserved(String type) {
    return of(type).filter(it -> it.origin() == RESERVED).isPresent();
  }

  /** Returns whether each node has a task of this type, without a plugin or package. */
  public static boolean isBuiltIn(String type) {
    return of(type)
        .map(TaskDescription::origin)
        .filter(it -> it != TaskDescription.Origin.PACKAGE && it != TaskDescription.Origin.PLUGIN)
        .isPresent();
  }

  /** Returns whether a type is built in, although preview 5 has left its name to users. */
  public static boolean isRecent(String type) {
    return TaskTraits.level(type) > LEVEL_OF_PREVIEW_5;
  }

  /**
   * Returns whether a type is built in, although release 2.0.0 has left its name to users. Their
   * commands and plugins with such a name keep all their options.
   */
  public static boolean isAddition(String type) {
    return TaskTraits.level(type) > LEVEL_OF_RELEASE_2;
  }

  /** Returns whether tasks of a type can have the options of commands. */
  public static boolean canBeCommand(String type) {
    return !BY_TYPE.containsKey(type) || isAddition(type);
  }

  /**
   * Returns the code for a warning that assumes the built-in task of a type. With this one code, a
   * file says that it means a user's type with a {@linkplain #isRecent recent} name.
   */
  public static DiagnosticCode warningCode(String type, DiagnosticCode usual) {
    return isRecent(type) ? DiagnosticCode.BAD_READING_TASK : usual;
  }

  private static TaskDescription workers() {
    return TaskDescription.of(
            WORKERS_LIST,
            TaskDescription.Origin.COORDINATOR,
            "Lists the workers, with their labels.")
        .optional(
            "labels",
            TaskDescription.Shape.MAP,
            "all workers",
            "only workers that have all these labels")
        .result(
            "workers",
            TaskDescription.Shape.LIST,
            "the connected workers, sorted by name, each with `name` and `labels`")
        .result(
            "absent",
            TaskDescription.Shape.LIST,
            "the workers that were lost or stopped in the last 24 hours, sorted by name, each with"
                + " `name`, `labels` and `lost_at`");
  }

  private static TaskDescription decision() {
    return TaskDescription.of(
            DECISION_EVALUATE,
            TaskDescription.Origin.COORDINATOR,
            "Evaluates a decision table of the catalog.")
        .required("decision", TEXT, "name of the decision table")
        .required(
            "inputs",
            TaskDescription.Shape.MAP,
            "the fields that the decision table reads, in place of a message")
        .result("value", ANY, "what a rule reads by the name of the decision table; can be missing")
        .result("catalog_version", NUMBER, "the version of the catalog that was used");
  }

  private static List<TaskDescription> core() {
    return List.of(
        TaskDescription.of(
                "core.echo",
                RESERVED,
                "Returns its parameters as result. Use it to compute values once, or in tests.")
            .anyOther("a field of the result"),
        TaskDescription.of(
                "core.fail", RESERVED, "Fails. Use it to try out retries and compensation.")
            .optional("code", TEXT, "`failed`", "error code")
            .optional("message", TEXT, "a sentence", "error message")
            .optional(
                "retryable",
                BOOLEAN,
                "`true`",
                "`false`: without `retry.on`, the task is not repeated")
            .optional(
                "until_attempt",
                NUMBER,
                "all fail",
                "number of attempts that fail; the next one completes with the result `attempt`"),
        TaskDescription.of(
                "core.noop",
                RESERVED,
                "Does nothing and completes without a result. Other tasks can wait for it.")
            .anyOther("has no effect"),
        TaskDescription.of("core.sleep", RESERVED, "Completes after a time.")
            .required("duration", ANY, "time such as `250ms` or `1h30m`, or a number of seconds"));
  }
}
