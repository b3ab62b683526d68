package io.distric.dsl.ast;

import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.ast.Test.Ending;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** A result that a {@link Test} expects. */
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
   * @param unused whether it must become a dead letter. A client or a mock can have sent it then
   */
  record Signal(
      String workflow,
      String name,
      List<Expr.Entry> payload,
      Optional<Expr> key,
      List<Expr.Entry> labels,
      boolean unused,
      Span span)
      implements Expectation {
    public Signal {
      payload = List.copyOf(payload);
      labels = List.copyOf(labels);
    }
  }

  /**
   * A rule cancelled the instances of a workflow. The other components are as in a {@link Signal}.
   */
  record Cancel(
      String workflow, Optional<Expr> key, List<Expr.Entry> labels, boolean unused, Span span)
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
   * @param reason expected reason of the end; empty: any
   * @param expectedOutput expected fields of the output; the instance may have others too
   * @param expectedState expected fields of the state, at the end or at the time {@code at}
   * @param ran steps that must have run
   * @param notRun steps that must not have run
   * @param times the exact number of such instances; empty: at least one
   * @param at the time of its end, or at which it is open
   */
  record Ended(
      String workflow,
      Ending ending,
      Optional<String> error,
      Optional<String> reason,
      List<Expr.Entry> expectedOutput,
      List<Expr.Entry> expectedState,
      List<String> ran,
      List<String> notRun,
      Optional<Integer> times,
      Optional<Expr> at,
      Span span)
      implements Expectation {

    /** The kinds of reasons. A {@code reason} is a kind, or a kind, a colon and a name. */
    public static final List<String> REASONS =
        List.of(
            "finish",
            "fail",
            "escalate",
            "rule",
            "client",
            "replaced",
            "step",
            "timeout",
            "deadline",
            "error");

    public Ended {
      expectedOutput = List.copyOf(expectedOutput);
      expectedState = List.copyOf(expectedState);
      ran = List.copyOf(ran);
      notRun = List.copyOf(notRun);
    }

    /** Expects an exact number of instances with a status, and nothing else of them. */
    public static Ended count(String workflow, Ending ending, int times, Optional<Expr> at) {
      return count(workflow, ending, Optional.empty(), times, at);
    }

    /** Does the same for the instances that have ended for a reason. */
    public static Ended count(
        String workflow, Ending ending, Optional<String> reason, int times, Optional<Expr> at) {
      return new Ended(
          workflow,
          ending,
          Optional.empty(),
          reason,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Optional.of(times),
          at,
          Span.NONE);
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
