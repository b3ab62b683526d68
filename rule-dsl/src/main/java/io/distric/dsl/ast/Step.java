package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A step of a workflow. */
public sealed interface Step
    permits Step.Task,
        Step.Switch,
        Step.Foreach,
        Step.Repeat,
        Step.Wait,
        Step.Fail,
        Step.Finish,
        Step.Detached,
        Step.Child,
        Control {

  /**
   * Id of the step, unique in its workflow. Later steps read its result under this name. Empty for
   * a {@link Control}.
   */
  String id();

  /** Ids of the steps that must end before this one starts. */
  List<String> after();

  /** Position in the source. */
  Span span();

  /** The step is skipped unless this is true; empty: it always runs. */
  default Optional<Expr> condition() {
    return Optional.empty();
  }

  /** Whether the workflow goes on if the step fails. */
  default boolean optional() {
    return false;
  }

  /** Returns the lists of steps directly inside this step. */
  default List<List<Step>> inside() {
    return List.of();
  }

  /** Returns all steps of a list, each followed by the steps inside it. */
  static List<Step> all(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      all.add(step);
      step.inside().forEach(inner -> all.addAll(all(inner)));
    }
    return all;
  }

  /**
   * Runs a task.
   *
   * @param type task type, such as {@code http.get}
   * @param condition the task is skipped unless this is true; empty: always run
   * @param undo task that reverses this one during compensation
   * @param hasEmptyUndo whether it has {@code undo {}}: its effect may stay
   */
  record Task(
      String id,
      String type,
      List<Expr.Entry> params,
      List<String> after,
      Optional<Expr> condition,
      Options options,
      Optional<Undo> undo,
      boolean hasEmptyUndo,
      Span span)
      implements Step {
    public Task {
      params = List.copyOf(params);
      after = List.copyOf(after);
    }

    @Override
    public boolean optional() {
      return options.isSet(Options.OPTIONAL);
    }
  }

  /** A task that reverses another one during compensation. */
  record Undo(String id, String type, List<Expr.Entry> params, Options options) {
    public Undo {
      params = List.copyOf(params);
    }
  }

  /** Runs the steps of the first case whose value equals an expression, or else the others. */
  record Switch(
      String id,
      Expr on,
      List<Case> cases,
      List<Step> otherwise,
      List<String> after,
      Optional<Expr> condition,
      Span span)
      implements Step {
    public Switch {
      cases = List.copyOf(cases);
      otherwise = List.copyOf(otherwise);
      after = List.copyOf(after);
    }

    @Override
    public List<List<Step>> inside() {
      return Stream.concat(cases.stream().map(Case::steps), Stream.of(otherwise)).toList();
    }
  }

  /** A case of a {@link Switch}. One of its values must be equal. */
  record Case(List<Expr> is, List<Step> steps) {
    public Case {
      is = List.copyOf(is);
      steps = List.copyOf(steps);
    }
  }

  /**
   * Runs steps for each element of a list.
   *
   * @param as name of the current element
   * @param parallel maximum number of elements to process at the same time
   * @param keepGoing the number of failed elements after which no further one starts
   * @param optional whether the workflow goes on if an element fails
   */
  record Foreach(
      String id,
      String as,
      Expr in,
      Optional<Integer> parallel,
      Optional<Integer> keepGoing,
      List<Step> steps,
      List<String> after,
      boolean optional,
      Optional<Expr> condition,
      Span span)
      implements Step {
    public Foreach {
      steps = List.copyOf(steps);
      after = List.copyOf(after);
    }

    /** Returns the loop with other steps and predecessors. */
    public Foreach withSteps(List<Step> others, List<String> before) {
      return new Foreach(
          id, as, in, parallel, keepGoing, others, before, optional, condition, span);
    }

    @Override
    public List<List<Step>> inside() {
      return List.of(steps);
    }
  }

  /**
   * Repeats steps until a condition is true.
   *
   * @param every pause between two repetitions, if it is a literal
   * @param computedEvery computes the pause after each repetition, unless it is a literal
   * @param max maximum number of repetitions
   * @param values the values that each round passes to the next one
   * @param reply the reply to the senders of the signals that a round has taken
   * @param optional whether the workflow goes on if a round fails or the condition stays false
   */
  record Repeat(
      String id,
      Expr until,
      Optional<Duration> every,
      Optional<Expr> computedEvery,
      int max,
      List<Carry> values,
      Optional<Expr.MapOf> reply,
      List<Step> steps,
      List<String> after,
      boolean optional,
      Optional<Expr> condition,
      Span span)
      implements Step {
    public Repeat {
      values = List.copyOf(values);
      steps = List.copyOf(steps);
      after = List.copyOf(after);
    }

    /** Returns a copy with other {@link #steps} and another {@link #after}. */
    public Repeat withSteps(List<Step> body, List<String> before) {
      return new Repeat(
          id,
          until,
          every,
          computedEvery,
          max,
          values,
          reply,
          body,
          before,
          optional,
          condition,
          span);
    }

    /** Returns the literal pause between two rounds, or zero. */
    public Duration pause() {
      return every.orElse(Duration.ZERO);
    }

    @Override
    public List<List<Step>> inside() {
      return List.of(steps);
    }
  }

  /**
   * A value that a {@link Repeat} keeps from round to round. Expressions read it as {@code
   * LOOP.NAME}.
   *
   * @param first the value with which the first round begins
   * @param next computes the value for the next round, when a round has ended
   */
  record Carry(String name, Expr first, Expr next, Span span) {}

  /**
   * Waits for a signal or for a time.
   *
   * @param signal name of the first signal, or empty
   * @param length duration of the wait, or empty
   * @param timeout maximum time to wait for the signal
   * @param optional whether the workflow goes on if the signal does not arrive in time
   * @param answer which signals complete the step
   * @param limit the limits of the wait that expressions give
   * @param block the steps that run while the wait is open
   */
  record Wait(
      String id,
      Optional<String> signal,
      Optional<Expr> length,
      Optional<Duration> timeout,
      List<String> after,
      boolean optional,
      Optional<Expr> condition,
      Answer answer,
      Limit limit,
      Optional<Block> block,
      Span span)
      implements Step {
    public Wait {
      after = List.copyOf(after);
    }

    /** Returns the names of all signals that can complete the step. */
    public List<String> signals() {
      return Stream.concat(signal.stream(), answer.others().stream()).toList();
    }

    /** Returns whether the wait for a signal ends by itself at some time. */
    public boolean timesOut() {
      return timeout.isPresent() || !limit.equals(Limit.NONE);
    }

    /** Returns the expressions that give the time at which the wait ends. */
    public List<Expr> times() {
      return Stream.of(length, limit.timeout(), limit.until()).flatMap(Optional::stream).toList();
    }

    @Override
    public List<List<Step>> inside() {
      return block.map(it -> List.of(it.steps())).orElse(List.of());
    }
  }

  /**
   * The limits of a {@link Wait} that are computed at its start. The earliest limit counts.
   *
   * @param timeout the option {@code timeout}, unless it is a literal
   * @param until the time at which the wait times out
   */
  record Limit(Optional<Expr> timeout, Optional<Expr> until) {
    /** No computed limit. */
    public static final Limit NONE = new Limit(Optional.empty(), Optional.empty());
  }

  /**
   * The steps after {@code while}, which run while a {@link Wait} is open.
   *
   * @param undoOn names of the signals after which the steps are undone
   * @param endsWait whether the wait completes when all steps have ended
   */
  record Block(List<Step> steps, List<String> undoOn, boolean endsWait) {
    public Block {
      steps = List.copyOf(steps);
      undoOn = List.copyOf(undoOn);
    }

    /** Returns the id under which instances list the block of a wait. */
    public static String id(String wait) {
      return wait + "[while]";
    }
  }

  /**
   * Says which signals complete a {@link Wait}.
   *
   * @param others names of further signals; the first one that arrives completes the step
   * @param where condition that the signal must meet; empty: none
   * @param roles the sender needs one of these roles; empty: any sender
   * @param payload declared fields of the payload; only an approval refuses others
   * @param separate whether the sender must differ from the starter of the instance, and from the
   *     senders who answered other such waits
   * @param admitsStarter whether an approval has {@code separate: false}
   * @param approval the options of the form {@code approval(…)}; empty for {@code signal(…)}
   */
  record Answer(
      List<String> others,
      Optional<Expr> where,
      List<String> roles,
      List<Schema.Field> payload,
      boolean separate,
      boolean admitsStarter,
      Optional<Approval> approval) {
    /** Any signal with the name of the step. */
    public static final Answer ANY =
        new Answer(
            List.of(), Optional.empty(), List.of(), List.of(), false, false, Optional.empty());

    public Answer {
      others = List.copyOf(others);
      roles = List.copyOf(roles);
      payload = List.copyOf(payload);
      separate = separate || approval.filter(Approval::separateInRound).isPresent();
      admitsStarter = admitsStarter && !separate && (!roles.isEmpty() || approval.isPresent());
    }

    /** Returns the entries of the option {@code show}. */
    public List<Expr.Entry> show() {
      return approval().map(Approval::show).orElse(List.of());
    }

    /** Returns whether the wait has {@code separate: "round"}. */
    public boolean separateInRound() {
      return approval().filter(Approval::separateInRound).isPresent();
    }

    /** Returns whether the wait restricts who may answer, or has the form {@code approval(…)}. */
    public boolean isApproval() {
      return separate || !roles.isEmpty() || approval().isPresent();
    }
  }

  /**
   * The options that only a wait in the form {@code approval(…)} can have.
   *
   * @param show the values that the person decides on
   * @param separateInRound whether {@code separate} counts within one round
   */
  public record Approval(List<Expr.Entry> show, boolean separateInRound) {

    /** The value of the option {@code separate} for {@link #separateInRound}. */
    public static final String ROUND = "round";

    public Approval {
      show = List.copyOf(show);
    }
  }

  /**
   * Fails the workflow.
   *
   * @param code code of the error
   * @param message message of the error; empty: one that names the step
   * @param escalates whether it undoes nothing, and leaves the instance to an operator
   */
  record Fail(
      String id,
      Expr code,
      Optional<Expr> message,
      boolean escalates,
      List<String> after,
      Optional<Expr> condition,
      Span span)
      implements Step {
    /** Maximum length of a code. */
    public static final int CODE_LENGTH_MAX = 128;

    public Fail {
      after = List.copyOf(after);
    }

    /** Returns the keyword of the step. */
    public String word() {
      return escalates ? "escalate" : "fail";
    }

    /** Returns whether a text can be the code. The engine reserves that of a failed undo. */
    public static boolean isCode(String text) {
      return !text.isBlank()
          && text.length() <= CODE_LENGTH_MAX
          && text.chars().noneMatch(Character::isISOControl)
          && !text.equals("compensation_failed");
    }
  }

  /** Completes the workflow with this output, and stops its other steps. */
  record Finish(
      String id, List<Expr.Entry> output, List<String> after, Optional<Expr> condition, Span span)
      implements Step {
    public Finish {
      output = List.copyOf(output);
      after = List.copyOf(after);
    }
  }

  /**
   * Starts another workflow, which lives on its own. The result is the id of its instance.
   *
   * @param onRunning applies if an instance with the same business key is open; empty: both run
   */
  record Detached(
      String id,
      String workflow,
      List<Expr.Entry> params,
      List<String> after,
      Optional<Expr> condition,
      boolean optional,
      Optional<OnRunning> onRunning,
      Span span)
      implements Step {
    public Detached {
      params = List.copyOf(params);
      after = List.copyOf(after);
    }
  }

  /** The behaviour of a {@link Detached} step if an instance already has the business key. */
  enum OnRunning {
    /** It starts nothing. Its result is the id of that instance. */
    SKIP,
    /** It starts nothing, and fails. */
    FAIL;

    /** Returns the value of the option {@code on_running}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Runs another workflow.
   *
   * @param condition the step is skipped unless this is true; empty: always run
   * @param optional whether this workflow goes on if the other one fails
   */
  record Child(
      String id,
      String workflow,
      List<Expr.Entry> params,
      List<String> after,
      Optional<Expr> condition,
      boolean optional,
      Span span)
      implements Step {
    public Child {
      params = List.copyOf(params);
      after = List.copyOf(after);
    }
  }
}
