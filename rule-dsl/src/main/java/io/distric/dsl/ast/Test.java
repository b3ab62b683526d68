package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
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

  /** A test without rows. */
  public Test(
      String name,
      Optional<Instant> at,
      List<Given> givens,
      List<Mock> mocks,
      List<Expectation> expectations,
      Comments comments,
      Span span) {
    this(name, at, List.of(), givens, mocks, expectations, comments, span);
  }

  /** A test without rows and comments. */
  public Test(
      String name,
      Optional<Instant> at,
      List<Given> givens,
      List<Mock> mocks,
      List<Expectation> expectations,
      Span span) {
    this(name, at, givens, mocks, expectations, Comments.NONE, span);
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
      Span span) {

    public Given {
      roles = LaterClauses.GIVEN.stored(roles);
    }

    /** A message whose sender has no name of its own. */
    public Given(
        Optional<String> schema,
        Optional<String> endpoint,
        Expr.MapOf message,
        Duration after,
        int times,
        List<String> roles,
        Span span) {
      Optional<String> sender = Optional.empty();
      this(schema, endpoint, message, after, times, roles, sender, Optional.empty(), false, span);
    }

    /** A single message without a pause, which is not from an endpoint. */
    public Given(Optional<String> schema, Expr.MapOf message, Span span) {
      this(schema, Optional.empty(), message, Duration.ZERO, 1, List.of(), span);
    }

    @Override
    public List<String> roles() {
      return LaterClauses.GIVEN.hiding(roles);
    }

    /** Returns the wait that a direct signal names. */
    public Optional<String> step() {
      return LaterClauses.GIVEN.find(roles, LaterClauses.STEP);
    }

    /** Returns a copy that names another wait, or none. */
    public Given withStep(Optional<String> step) {
      return with(LaterClauses.STEP, step);
    }

    /** Returns the id by which a node recognizes a repetition of the message. */
    public Optional<String> id() {
      return LaterClauses.GIVEN.find(roles, LaterClauses.MESSAGE_ID);
    }

    /** Returns a copy with another id, or none. */
    public Given withId(Optional<String> id) {
      return with(LaterClauses.MESSAGE_ID, id);
    }

    /** Returns whether it arrives before any task of the previous one has ended. */
    public boolean together() {
      return LaterClauses.GIVEN.find(roles, LaterClauses.TOGETHER).isPresent();
    }

    /** Returns a copy with another value of {@link #together}. */
    public Given withTogether(boolean together) {
      return with(LaterClauses.TOGETHER, together ? Optional.of("") : Optional.empty());
    }

    /** Returns a copy with other fields, another pause and another number. */
    public Given with(Expr.MapOf fields, Duration pause, int number) {
      return new Given(
          schema, endpoint, fields, pause, number, roles, sender, direct, refused, span);
    }

    private Given with(LaterClauses.Slot<String> slot, Optional<String> clause) {
      List<String> stored = LaterClauses.GIVEN.with(roles, slot, clause);
      return new Given(
          schema, endpoint, message, after, times, stored, sender, direct, refused, span);
    }

    /** Returns a request of an operator, without a pause. */
    public static Given of(Direct.Operation operation) {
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
          Optional.of(operation),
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
   */
  public record Mock(
      String task, boolean secret, Optional<String> request, Answer answer, Span span) {

    /** A mock for all tasks or signals with a name. */
    public Mock(String task, Answer answer, Span span) {
      this(task, false, Optional.empty(), answer, span);
    }

    /** Returns the option {@code takes}: the simulated time until the answer. */
    public Optional<Expr> takes() {
      Answer timed = details().answer();
      return timed instanceof Answer.Delayed it ? Optional.of(it.takes()) : Optional.empty();
    }

    /** Returns the other options, or their defaults. */
    public Answer.Detailed details() {
      return answer instanceof Answer.Detailed it
          ? it
          : new Answer.Detailed(answer, Optional.empty(), Optional.empty(), false);
    }
  }

  /** The result or error of a mocked task. */
  public sealed interface Answer {

    /** Returns the {@link Value} or the {@link Fault}, without a delay. */
    default Answer outcome() {
      return this instanceof Delayed delayed ? delayed.answer().outcome() : this;
    }

    /** The task succeeds. */
    record Value(Expr value) implements Answer {}

    /** The task fails. */
    record Fault(String code) implements Answer {}

    /** The answer comes after a duration. */
    record Delayed(Answer answer, Expr takes) implements Answer {}

    /**
     * An answer with at least one option beside {@code takes}.
     *
     * @param call the only attempt of the task that gets the answer, from 1 and in the whole test
     * @param effect whether the attempt has its effect; empty: it follows from the answer
     * @param lost whether the worker is lost before it reports the answer
     */
    record Detailed(Answer answer, Optional<Integer> call, Optional<Boolean> effect, boolean lost)
        implements Answer {
      @Override
      public Answer outcome() {
        return answer.outcome();
      }
    }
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

  /** An expected result. */
  public sealed interface Expectation {

    /** Position in the source. */
    Span span();

    /** Whether it is about an action of a rule, so that {@link Never} can negate it. */
    default boolean isAction() {
      return this instanceof Run
          || this instanceof Emit
          || this instanceof Signal
          || this instanceof Cancel;
    }

    /**
     * Each of these rules matched.
     *
     * @param rules at least one id
     */
    record Match(List<String> rules, Span span) implements Expectation {
      public Match {
        rules = List.copyOf(rules);
      }
    }

    /**
     * None of these rules matched.
     *
     * @param rules ids; empty: no rule at all
     */
    record NoMatch(List<String> rules, Span span) implements Expectation {
      public NoMatch {
        rules = List.copyOf(rules);
      }
    }

    /**
     * A workflow was started.
     *
     * @param params expected parameters; the workflow may have others too
     */
    record Run(String workflow, List<Expr.Entry> params, Span span) implements Expectation {
      public Run {
        params = List.copyOf(params);
      }
    }

    /**
     * An event was published.
     *
     * @param data expected data; the event may have other data too
     */
    record Emit(String topic, List<Expr.Entry> data, Span span) implements Expectation {
      public Emit {
        data = List.copyOf(data);
      }
    }

    /**
     * The last message got a reply.
     *
     * @param fields expected fields; the reply may have others too
     */
    record Reply(List<Expr.Entry> fields, Span span) implements Expectation {
      public Reply {
        fields = List.copyOf(fields);
      }
    }

    /**
     * A rule sent a signal.
     *
     * @param payload expected payload; the signal may have other fields too
     * @param key expected business key; empty: any, but the signal must have one, or labels
     * @param labels expected labels of the receivers; the signal may have others too
     */
    record Signal(
        String workflow,
        String name,
        List<Expr.Entry> payload,
        Optional<Expr> key,
        List<Expr.Entry> labels,
        Span span)
        implements Expectation {
      public Signal {
        payload = List.copyOf(payload);
        labels = List.copyOf(labels);
      }

      /** An expectation without labels. */
      public Signal(
          String workflow, String name, List<Expr.Entry> payload, Optional<Expr> key, Span span) {
        this(workflow, name, payload, key, List.of(), span);
      }
    }

    /**
     * A rule cancelled the instances of a workflow. The key and the labels are as in a {@link
     * Signal}.
     */
    record Cancel(String workflow, Optional<Expr> key, List<Expr.Entry> labels, Span span)
        implements Expectation {
      public Cancel {
        labels = List.copyOf(labels);
      }
    }

    /**
     * An instance of a workflow has a status. Its tasks had the results of the mocks.
     *
     * @param ending expected status
     * @param error expected error code; empty: any
     * @param output the {@link #expectedOutput}, with a hidden entry for {@link #expectedState}.
     *     Pass it on unchanged to copy an expectation, and read {@link #expectedOutput} instead
     * @param ran steps that must have run
     * @param notRun steps that must not have run
     * @param times the exact number of such instances; empty: at least one
     * @param at the time of its end, or at which it is open
     */
    record Ended(
        String workflow,
        Ending ending,
        Optional<String> error,
        List<Expr.Entry> output,
        List<String> ran,
        List<String> notRun,
        Optional<Integer> times,
        Optional<Expr> at,
        Span span)
        implements Expectation {

      /**
       * The key of the entry of {@code output} that holds the expected state.
       *
       * @deprecated use {@link #expectedState} and {@link #withExpectedState}
       */
      @Deprecated public static final String STATE = LaterClauses.STATE_KEY;

      public Ended {
        output = List.copyOf(output);
        ran = List.copyOf(ran);
        notRun = List.copyOf(notRun);
      }

      /** At least one instance, at any time. */
      public Ended(
          String workflow,
          Ending ending,
          Optional<String> error,
          List<Expr.Entry> output,
          List<String> ran,
          List<String> notRun,
          Span span) {
        this(
            workflow, ending, error, output, ran, notRun, Optional.empty(), Optional.empty(), span);
      }

      /** Expects an exact number of instances with a status, and nothing else of them. */
      public static Ended count(String workflow, Ending ending, int times, Optional<Expr> at) {
        return new Ended(
            workflow,
            ending,
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            Optional.of(times),
            at,
            Span.NONE);
      }

      /** Returns the expected fields of the output; the instance may have others too. */
      public List<Expr.Entry> expectedOutput() {
        return LaterClauses.ENDED.withoutClauses(output);
      }

      /** Returns the expected fields of the state, at the end or at the time {@code at}. */
      public List<Expr.Entry> expectedState() {
        return LaterClauses.ENDED
            .find(output, LaterClauses.STATE)
            .map(Expr.MapOf::entries)
            .orElse(List.of());
      }

      /**
       * Returns a copy with another {@link #expectedState}.
       *
       * @param position position of the state in the source
       */
      public Ended withExpectedState(List<Expr.Entry> state, Span position) {
        Optional<Expr.MapOf> map =
            state.isEmpty() ? Optional.empty() : Optional.of(new Expr.MapOf(state, position));
        List<Expr.Entry> all = LaterClauses.ENDED.with(output, LaterClauses.STATE, map);
        return new Ended(workflow, ending, error, all, ran, notRun, times, at, span);
      }
    }

    /**
     * A step has run, in any instance of a workflow.
     *
     * @param params expected parameters of a task; it may have others too
     * @param times the exact number of such runs; empty: at least one
     * @param timing the {@link #OPTIONS} that select runs, in this order
     */
    record Task(
        String workflow,
        String step,
        List<Expr.Entry> params,
        Optional<Integer> times,
        List<Expr.Entry> timing,
        Span span)
        implements Expectation {

      /** The options whose values are times. */
      public static final List<String> TIMING = List.of("at", "after", "before");

      /** All keys of {@code timing}. */
      public static final List<String> OPTIONS =
          List.of("labels", "during", "at", "after", "before", "effects");

      public Task {
        params = List.copyOf(params);
        timing = List.copyOf(timing);
      }

      /** Returns one of the {@link #OPTIONS}. */
      public Optional<Expr> option(String key) {
        return timing.stream().filter(it -> it.key().equals(key)).map(Expr.Entry::value).findAny();
      }

      /** Returns the exact number of effects of these runs that must stand at the end. */
      public Optional<Integer> effects() {
        return option("effects").orElse(null) instanceof Expr.Literal(Value.Num(var number), _)
            ? Optional.of(number.intValue())
            : Optional.empty();
      }

      /** Returns the labels that the task must ask of its worker; it may ask for others too. */
      public List<Expr.Entry> labels() {
        return option("labels").orElse(null) instanceof Expr.MapOf map ? map.entries() : List.of();
      }

      /** Returns the {@code WORKFLOW.TASK} that must run at the same time. */
      public Optional<String> during() {
        return option("during").orElse(null) instanceof Expr.Literal(Value.Text(var name), _)
            ? Optional.of(name)
            : Optional.empty();
      }
    }

    /**
     * No rule had an action.
     *
     * @param action the expectation that must not be met, such as a {@link Run} or an {@link Emit}
     */
    record Never(Expectation action, Span span) implements Expectation {}

    /**
     * Workflows sent a request through a connection.
     *
     * @param request a path, or a method and a path
     * @param values expected parts, such as {@code body}; the request may have others too
     * @param times the exact number of such requests; empty: at least one
     */
    record Request(
        String connection,
        String request,
        List<Expr.Entry> values,
        Optional<Integer> times,
        Span span)
        implements Expectation {
      public Request {
        values = List.copyOf(values);
      }
    }

    /** A condition is true for the message with the changes of all rules. */
    record Holds(Expr condition, Span span) implements Expectation {}

    /** A condition on the effects is true at the end, also if the story is disturbed. */
    record Always(Expr condition, Span span) implements Expectation {
      /** The name of the list of all replies of rules. */
      public static final String REPLIES = "replies";

      /** The fields of {@code WORKFLOW.STEP}. */
      public static final List<String> STEP_FIELDS = List.of("effect_stands", "effects", "runs");
    }

    /**
     * The author accepts the findings of a check, in the stories of all tests.
     *
     * @param subject a rule, a workflow or {@code WORKFLOW.TASK}
     */
    record Accept(Check check, String subject, String reason, Span span) implements Expectation {}
  }
}
