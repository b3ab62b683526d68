package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A test of rules and workflows. Nodes ignore it.
 *
 * @param name for people, unique in a source
 * @param at result of {@code now()}; empty for the current time
 * @param rows rows of live tables
 * @param givens messages, one after the other
 * @param mocks results of tasks
 * @param expectations checked after all messages
 */
public record Test(
    String name,
    Optional<Instant> at,
    List<Rows> rows,
    List<Given> givens,
    List<Mock> mocks,
    List<Expectation> expectations,
    Comments comments,
    Span span)
    implements Commented<Test> {

  /** Maximum number of times that a test repeats a message. */
  public static final int REPEATS_MAX = 10_000;

  /** Maximum pause before a message. */
  public static final Duration PAUSE_MAX = Duration.ofDays(3660);

  public Test {
    rows = List.copyOf(rows);
    givens = List.copyOf(givens);
    mocks = List.copyOf(mocks);
    expectations = List.copyOf(expectations);
  }

  /** A test without rows and comments. */
  public Test(
      String name,
      Optional<Instant> at,
      List<Given> givens,
      List<Mock> mocks,
      List<Expectation> expectations,
      Span span) {
    this(name, at, List.of(), givens, mocks, expectations, Comments.NONE, span);
  }

  /** Returns the rows that all clauses give to a live table. */
  public List<Expr.MapOf> rowsOf(String table) {
    return rows.stream()
        .filter(it -> it.table().equals(table))
        .flatMap(it -> it.rows().stream())
        .toList();
  }

  @Override
  public Test withComments(Comments others) {
    return new Test(name, at, rows, givens, mocks, expectations, others, span);
  }

  /** The rows that a live table has during the whole test. */
  public record Rows(String table, List<Expr.MapOf> rows, Span span) {
    public Rows {
      rows = List.copyOf(rows);
    }
  }

  /**
   * A message, or a request that passes no rule.
   *
   * @param schema its schema; empty to find it by the content
   * @param endpoint the endpoint for which {@code from_endpoint} is true, or {@link
   *     Sender#WORKFLOWS}; empty for other senders
   * @param message its fields; or the input of a start, or the payload of a signal
   * @param after the clock of the test advances by this time before the message
   * @param times how often the message is sent, each time after the pause
   * @param roles the roles of its sender
   * @param sender the client name of its sender; empty: {@code test}
   * @param direct empty for a message
   * @param refused whether a start or a signal must be refused
   * @param step the wait that a direct signal names
   * @param id the id by which a node recognizes a repetition of the message
   * @param together whether it arrives before any task of the previous one has ended
   */
  public record Given(
      Optional<String> schema,
      Optional<String> endpoint,
      Expr.MapOf message,
      Duration after,
      int times,
      List<String> roles,
      Optional<String> sender,
      Optional<Direct> direct,
      boolean refused,
      Optional<String> step,
      Optional<String> id,
      boolean together,
      Span span) {

    public Given {
      roles = List.copyOf(roles);
    }

    /** Returns a copy with another {@link #id}. */
    public Given withId(Optional<String> other) {
      return new Given(
          schema, endpoint, message, after, times, roles, sender, direct, refused, step, other,
          together, span);
    }

    /** Returns a copy with another value of {@link #together}. */
    public Given withTogether(boolean other) {
      return new Given(
          schema, endpoint, message, after, times, roles, sender, direct, refused, step, id, other,
          span);
    }

    /** Returns a copy with other fields, another pause and another number. */
    public Given with(Expr.MapOf fields, Duration pause, int number) {
      return new Given(
          schema, endpoint, fields, pause, number, roles, sender, direct, refused, step, id,
          together, span);
    }

    /** Returns a copy with another direct request. */
    public Given with(Direct other) {
      return new Given(
          schema,
          endpoint,
          message,
          after,
          times,
          roles,
          sender,
          Optional.of(other),
          refused,
          step,
          id,
          together,
          span);
    }

    /** Returns a direct request without fields and without a pause. */
    public static Given of(Direct request) {
      Expr.MapOf empty = new Expr.MapOf(List.of(), Span.NONE);
      Optional<String> none = Optional.empty();
      return new Given(
          none,
          none,
          empty,
          Duration.ZERO,
          1,
          List.of(),
          none,
          Optional.of(request),
          false,
          none,
          none,
          false,
          Span.NONE);
    }
  }

  /** A request that passes no rule. */
  public sealed interface Direct {
    /** Returns the business key of the instance that gets the request. */
    default Optional<Expr> key() {
      return Optional.empty();
    }

    /**
     * An operator cancels an open instance, or retries a failed one.
     *
     * @param key its business key; empty: the oldest such instance
     */
    record Operation(boolean retries, String workflow, Optional<Expr> key) implements Direct {
      /** The word in all file formats. */
      public String word() {
        return retries ? "retry" : "cancel";
      }
    }

    /** A client starts a workflow. */
    record Start(String workflow) implements Direct {}

    /** The clock advances to the next time of a schedule, which starts its workflow. */
    record Scheduled(String schedule) implements Direct {}

    /**
     * A client sends a signal.
     *
     * @param key business key of the receiver; empty: the oldest open instance
     */
    record Signal(String workflow, String name, Optional<Expr> key) implements Direct {}
  }

  /**
   * A result that replaces a run of a task.
   *
   * @param task its type, such as {@code ml.score}, or {@code WORKFLOW.TASK} for one task. It can
   *     also be the name of a signal, a connection or a secret
   * @param secret whether the name is that of a secret
   * @param request selects requests of a connection, such as {@code POST /charges}
   * @param answer its result or error
   * @param takes the simulated time until the answer
   */
  public record Mock(
      String task,
      boolean secret,
      Optional<String> request,
      Answer answer,
      Optional<Expr> takes,
      Details details,
      Span span) {

    /** Creates a mock that answers at once, for all tasks or signals with a name. */
    public static Mock of(String task, Answer answer, Details details) {
      return new Mock(task, false, Optional.empty(), answer, Optional.empty(), details, Span.NONE);
    }

    /** Returns a copy that answers after a time. */
    public Mock taking(Expr time) {
      return new Mock(task, secret, request, answer, Optional.of(time), details, span);
    }
  }

  /**
   * The options of a {@link Mock} for single attempts and their effects.
   *
   * @param call the only attempt of the task that gets the answer, from 1 and in the whole test
   * @param effect whether the attempt has its effect; empty: it follows from the answer
   * @param lost whether the worker is lost before it reports the answer
   */
  public record Details(Optional<Integer> call, Optional<Boolean> effect, boolean lost) {
    /** The details of a mock without these options. */
    public static final Details NONE = new Details(Optional.empty(), Optional.empty(), false);
  }

  /** The result or error of a mocked task. */
  public sealed interface Answer {

    /** The task succeeds. */
    record Value(Expr value) implements Answer {}

    /** The task fails. */
    record Fault(String code) implements Answer {}
  }

  /** How a workflow ends, or that it has not ended. */
  public enum Ending {
    /** All its steps are done. */
    COMPLETED,
    FAILED,
    /** A step failed, and completed steps were compensated. */
    COMPENSATED,
    CANCELLED,
    /** It has not ended at some time. */
    OPEN,
    /** It exists, with any status. */
    STARTED;

    /** The word for the status in all file formats. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The words for all of them. */
    public static List<String> words() {
      return Arrays.stream(values()).map(Ending::word).toList();
    }

    public static Optional<Ending> of(String word) {
      return Arrays.stream(values()).filter(e -> e.word().equals(word)).findFirst();
    }
  }

  /** A built-in check of {@code distric test --explore}. */
  public enum Check {
    /** A repetition causes a second effect. */
    REPEATED,
    /** An effect outlives a compensation or a cancellation. */
    LEFTOVER,
    /** An invalid value reaches a task, or changes the way of an instance. */
    INVALID,
    /** One temporary error changes an ending. */
    FRAGILE,
    /** Two messages at the same time act on the same old row. */
    RACE;

    /** The word in all file formats. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
