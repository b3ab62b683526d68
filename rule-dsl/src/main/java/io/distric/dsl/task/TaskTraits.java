package io.distric.dsl.task;

import io.distric.dsl.ast.Options;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The traits of the built-in tasks, for checks, tests and the engine. Replicas decide by them, so a
 * released row must not change. A new row gets the engine level of the next release.
 */
public final class TaskTraits {

  /** The effect of a task outside its instance. */
  public enum Effect {
    /** The task only reads or computes. */
    NONE,
    /** The task sets a state, so that an equal call right after it changes nothing. */
    SETS,
    /** The task sends a message. */
    SENDS,
    /** The parameters or the receiver decide. This also holds for the tasks of users. */
    ANY
  }

  /**
   * A built-in task.
   *
   * @param level the first engine level that has it; 1 if users cannot replace it
   */
  private record Row(String type, int level, Effect effect) {}

  private static final List<Row> ROWS =
      List.of(
          new Row("core.echo", 1, Effect.NONE),
          new Row("core.fail", 1, Effect.NONE),
          new Row("core.noop", 1, Effect.NONE),
          new Row("core.sleep", 1, Effect.NONE),
          new Row("decision.evaluate", 7, Effect.NONE),
          new Row("http.delete", 6, Effect.SETS),
          new Row("http.get", 1, Effect.NONE),
          new Row("http.head", 6, Effect.NONE),
          new Row("http.options", 6, Effect.NONE),
          new Row("http.patch", 6, Effect.ANY),
          new Row("http.post", 1, Effect.ANY),
          new Row("http.put", 6, Effect.SETS),
          new Row("http.request", 1, Effect.ANY),
          new Row("kafka.send", 6, Effect.SENDS),
          new Row("message.send", 6, Effect.SENDS),
          new Row("mqtt.send", 6, Effect.SENDS),
          new Row("notify.webhook", 1, Effect.ANY),
          new Row("smtp.send", 11, Effect.SENDS),
          new Row("sql.query", 1, Effect.ANY),
          new Row("sql.transaction", 6, Effect.ANY),
          new Row("table.delete", 6, Effect.SETS),
          new Row("table.get", 9, Effect.NONE),
          new Row("table.put", 6, Effect.SETS),
          new Row("workers.list", 9, Effect.NONE));

  private static final Map<String, Row> BY_TYPE =
      ROWS.stream().collect(Collectors.toUnmodifiableMap(Row::type, row -> row));
  private static final Row OF_USERS = new Row("", 0, Effect.ANY);

  private TaskTraits() {}

  /** Returns the effect of the built-in task of a type. */
  public static Effect effect(String type) {
    return BY_TYPE.getOrDefault(type, OF_USERS).effect;
  }

  /**
   * Returns whether the engine records no effect for a task without an undo. It does not look at
   * the parameters.
   */
  public static boolean onlyReads(String type, Options options) {
    return effect(type) == Effect.NONE || options.isSet(Options.READ_ONLY);
  }

  /**
   * Returns whether a task can commit changes in a database. The database knows no idempotency key,
   * and its commit can outlast the time limit of the task.
   */
  public static boolean commits(String type, Options options) {
    return isSql(type) && !options.isSet(Options.READ_ONLY);
  }

  /** Returns whether a type belongs to the SQL package. */
  public static boolean isSql(String type) {
    return type.equals("sql.query") || type.equals("sql.transaction");
  }

  /** Returns the first engine level with the built-in task of a type; 0 if there is none. */
  public static int level(String type) {
    return BY_TYPE.getOrDefault(type, OF_USERS).level;
  }

  /** Returns the sorted types of the built-in tasks that begin with an engine level. */
  public static List<String> typesOfLevel(int level) {
    return ROWS.stream().filter(row -> row.level == level).map(Row::type).sorted().toList();
  }
}
