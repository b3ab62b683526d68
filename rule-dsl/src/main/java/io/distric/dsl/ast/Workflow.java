package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A workflow: steps that run in written order, or form a directed acyclic graph.
 *
 * @param id unique in a catalog
 * @param title for people, may be empty
 * @param inputs declared parameters; empty: any
 * @param configuration constant values, which expressions read as {@code configuration.KEY}
 * @param defaults the {@link #taskDefaults}, with hidden options for {@link #state}, {@link
 *     #keyOptions}, {@link #otherInput} and {@link #readers}. Pass it on unchanged to copy a
 *     workflow, and read {@link #taskDefaults} instead
 * @param steps the steps in the order of the source; {@link Step#after} contains the edges. One
 *     {@link Control.Sequence} if the workflow {@link #isOrdered}
 * @param onFailure what happens when a task has failed for good
 * @param output output of the workflow; it can use the input, the message and the results of steps
 * @param key business key of its instances; empty: the key that the start gives
 * @param labels values by which lists and rules find its instances, see {@link Label}
 * @param allow who may start and signal it
 * @param constants the constants and lists of the catalog that it reads, each after those that it
 *     needs. Empty in files; nodes and tests add them before they run the workflow
 */
public record Workflow(
    String id,
    String title,
    List<Schema.Field> inputs,
    List<Expr.Entry> configuration,
    Options defaults,
    List<Step> steps,
    Optional<OnFailure> onFailure,
    List<Expr.Entry> output,
    Optional<Expr> key,
    List<Expr.Entry> labels,
    Allow allow,
    List<Expr.Entry> constants,
    Comments comments,
    Span span)
    implements Commented<Workflow> {

  public Workflow {
    inputs = List.copyOf(inputs);
    configuration = List.copyOf(configuration);
    steps = List.copyOf(steps);
    output = List.copyOf(output);
    labels = List.copyOf(labels);
    constants = List.copyOf(constants);
  }

  /** A workflow without labels. */
  public Workflow(
      String id,
      String title,
      List<Schema.Field> inputs,
      List<Expr.Entry> configuration,
      Options defaults,
      List<Step> steps,
      Optional<OnFailure> onFailure,
      List<Expr.Entry> output,
      Optional<Expr> key,
      Allow allow,
      List<Expr.Entry> constants,
      Comments comments,
      Span span) {
    this(
        id,
        title,
        inputs,
        configuration,
        defaults,
        steps,
        onFailure,
        output,
        key,
        List.of(),
        allow,
        constants,
        comments,
        span);
  }

  /** A workflow that does not restrict its senders. */
  public Workflow(
      String id,
      String title,
      List<Schema.Field> inputs,
      List<Expr.Entry> configuration,
      Options defaults,
      List<Step> steps,
      Optional<OnFailure> onFailure,
      List<Expr.Entry> output,
      Optional<Expr> key,
      List<Expr.Entry> constants,
      Comments comments,
      Span span) {
    this(
        id,
        title,
        inputs,
        configuration,
        defaults,
        steps,
        onFailure,
        output,
        key,
        Allow.ANYONE,
        constants,
        comments,
        span);
  }

  /** A workflow without a key and constants. */
  public Workflow(
      String id,
      String title,
      List<Schema.Field> inputs,
      List<Expr.Entry> configuration,
      Options defaults,
      List<Step> steps,
      Optional<OnFailure> onFailure,
      List<Expr.Entry> output,
      Comments comments,
      Span span) {
    this(
        id,
        title,
        inputs,
        configuration,
        defaults,
        steps,
        onFailure,
        output,
        Optional.empty(),
        List.of(),
        comments,
        span);
  }

  /** A workflow without configuration. */
  public Workflow(
      String id,
      String title,
      List<Schema.Field> inputs,
      Options defaults,
      List<Step> steps,
      Optional<OnFailure> onFailure,
      List<Expr.Entry> output,
      Comments comments,
      Span span) {
    this(id, title, inputs, List.of(), defaults, steps, onFailure, output, comments, span);
  }

  /** A workflow without configuration and comments. */
  public Workflow(
      String id,
      String title,
      List<Schema.Field> inputs,
      Options defaults,
      List<Step> steps,
      Optional<OnFailure> onFailure,
      List<Expr.Entry> output,
      Span span) {
    this(id, title, inputs, defaults, steps, onFailure, output, Comments.NONE, span);
  }

  /** Returns the defaults for tasks without their own options. */
  public Options taskDefaults() {
    return defaults.withMore(LaterClauses.WORKFLOW.withoutClauses(defaults.more()));
  }

  /** Returns the values that an instance shows of itself; empty without a clause {@code state}. */
  public List<Expr.Entry> state() {
    return LaterClauses.WORKFLOW
        .find(defaults.more(), LaterClauses.STATE)
        .map(Expr.MapOf::entries)
        .orElse(List.of());
  }

  /** Returns the roles of {@code allow.read}, which may read the state of each instance. */
  public Optional<List<String>> readers() {
    return LaterClauses.WORKFLOW.find(defaults.more(), LaterClauses.READERS);
  }

  /** Returns the workflow with another {@link #state} and other {@link #readers}. */
  public Workflow withState(List<Expr.Entry> state, Optional<List<String>> readers) {
    Optional<Expr.MapOf> map =
        state.isEmpty() ? Optional.empty() : Optional.of(new Expr.MapOf(state, Span.NONE));
    return with(LaterClauses.STATE, map).with(LaterClauses.READERS, readers);
  }

  /** Returns whether the workflow has the block {@code steps}. Otherwise it has the graph form. */
  public boolean isOrdered() {
    return steps.size() == 1 && steps.getFirst() instanceof Control.Sequence;
  }

  /** Returns the steps in the block {@code steps}, or those of the graph. */
  public List<Step> body() {
    return isOrdered() ? steps.getFirst().inside().getFirst() : steps;
  }

  /** Returns the key of its lists of steps in YAML, in JSON and in the places of comments. */
  public String stepsKey() {
    return isOrdered() ? "steps" : "tasks";
  }

  /** Returns the options of the clause {@code key}. */
  public KeyOptions keyOptions() {
    return new KeyOptions(
        LaterClauses.WORKFLOW.find(defaults.more(), LaterClauses.ONCE),
        LaterClauses.WORKFLOW.find(defaults.more(), LaterClauses.ON_RUNNING));
  }

  /** Returns the workflow with other {@link #keyOptions}. */
  public Workflow withKeyOptions(KeyOptions options) {
    return with(LaterClauses.ONCE, options.once())
        .with(LaterClauses.ON_RUNNING, options.onRunning());
  }

  /** Returns the option {@code other_input} of the key, see {@link OptionWord#OTHER_INPUT}. */
  public Optional<String> otherInput() {
    return LaterClauses.WORKFLOW.find(defaults.more(), LaterClauses.OTHER_INPUT);
  }

  /** Returns the workflow with another {@link #otherInput}. */
  public Workflow withOtherInput(Optional<String> word) {
    return with(LaterClauses.OTHER_INPUT, word);
  }

  /** Returns the workflow with other {@link #taskDefaults}. */
  public Workflow withTaskDefaults(Options options) {
    var more = LaterClauses.WORKFLOW.withElements(defaults.more(), options.more());
    return copy(options.withMore(more), steps, onFailure);
  }

  /** Returns the workflow with other {@link #steps} and another {@link #onFailure}. */
  public Workflow withSteps(List<Step> others, Optional<OnFailure> failure) {
    return copy(defaults, others, failure);
  }

  private <T> Workflow with(LaterClauses.Slot<T> slot, Optional<T> clause) {
    var more = LaterClauses.WORKFLOW.with(defaults.more(), slot, clause);
    return copy(defaults.withMore(more), steps, onFailure);
  }

  private Workflow copy(Options options, List<Step> others, Optional<OnFailure> failure) {
    return new Workflow(
        id,
        title,
        inputs,
        configuration,
        options,
        others,
        failure,
        output,
        key,
        labels,
        allow,
        constants,
        comments,
        span);
  }

  /** Returns all steps, including those inside others and those that run after a failure. */
  public List<Step> allSteps() {
    List<Step> all = new ArrayList<>(Step.all(steps));
    onFailure.ifPresent(failure -> all.addAll(Step.all(failure.steps())));
    return all;
  }

  @Override
  public Workflow withComments(Comments others) {
    return new Workflow(
        id,
        title,
        inputs,
        configuration,
        defaults,
        steps,
        onFailure,
        output,
        key,
        labels,
        allow,
        constants,
        others,
        span);
  }

  /** Returns the workflow with the constants that it reads. */
  public Workflow withConstants(List<Expr.Entry> read) {
    return new Workflow(
        id,
        title,
        inputs,
        configuration,
        defaults,
        steps,
        onFailure,
        output,
        key,
        labels,
        allow,
        read,
        comments,
        span);
  }

  /**
   * Steps that run after a task has failed and has no retries left.
   *
   * @param compensate whether completed tasks are undone, in reverse order
   * @param steps steps that run after the compensation
   */
  public record OnFailure(boolean compensate, List<Step> steps, Span span) {
    public OnFailure {
      steps = List.copyOf(steps);
    }
  }

  /** Returns whether a loop of this workflow has the clause {@code reply}. */
  public boolean replies() {
    return allSteps().stream()
        .anyMatch(step -> step instanceof Step.Repeat loop && loop.reply().isPresent());
  }

  /**
   * The options of a wait in the form {@code approval(…)}, which takes no early or ambiguous
   * answer.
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
   * Says what a second start with the same business key does.
   *
   * @param once it is skipped while the first instance is open, and for this time after its end
   * @param onRunning applies while the first instance is open; see {@link
   *     OptionWord#KEY_ON_RUNNING}
   */
  public record KeyOptions(Optional<Duration> once, Optional<String> onRunning) {
    /** A key without options. */
    public static final KeyOptions NONE = new KeyOptions(Optional.empty(), Optional.empty());
  }
}
