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
 * @param taskDefaults the defaults for tasks without their own options
 * @param steps the steps in the order of the source; {@link Step#after} contains the edges. One
 *     {@link Control.Sequence} if the workflow {@link #isOrdered}
 * @param onFailure what happens when a task has failed for good
 * @param output output of the workflow; it can use the input, the message and the results of steps
 * @param state the values that an instance shows of itself
 * @param key business key of its instances; empty: the key that the start gives
 * @param keyOptions what a second start with the same business key does
 * @param otherInput the option {@code other_input} of the key, see {@link OptionWord#OTHER_INPUT}
 * @param labels values by which lists and rules find its instances, see {@link Label}
 * @param allow who may start and signal it
 * @param readers the roles of {@code allow.read}, which may read the state of each instance
 * @param constants the constants and lists of the catalog that it reads, each after those that it
 *     needs. Empty in files; nodes and tests add them before they run the workflow
 */
public record Workflow(
    String id,
    String title,
    List<Schema.Field> inputs,
    List<Expr.Entry> configuration,
    Options taskDefaults,
    List<Step> steps,
    Optional<OnFailure> onFailure,
    List<Expr.Entry> output,
    List<Expr.Entry> state,
    Optional<Expr> key,
    KeyOptions keyOptions,
    Optional<String> otherInput,
    List<Expr.Entry> labels,
    Allow allow,
    Optional<List<String>> readers,
    List<Expr.Entry> constants,
    Comments comments,
    Span span)
    implements Commented<Workflow> {

  public Workflow {
    inputs = List.copyOf(inputs);
    configuration = List.copyOf(configuration);
    steps = List.copyOf(steps);
    output = List.copyOf(output);
    state = List.copyOf(state);
    labels = List.copyOf(labels);
    readers = readers.map(List::copyOf);
    constants = List.copyOf(constants);
  }

  /** Creates a workflow that has only an id. */
  public static Workflow empty(String id) {
    return new Workflow(
        id,
        "",
        List.of(),
        List.of(),
        Options.NONE,
        List.of(),
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        KeyOptions.NONE,
        Optional.empty(),
        List.of(),
        Allow.ANYONE,
        Optional.empty(),
        List.of(),
        Comments.NONE,
        Span.NONE);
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

  /** Returns all steps, including those inside others and those that run after a failure. */
  public List<Step> allSteps() {
    List<Step> all = new ArrayList<>(Step.all(steps));
    onFailure.ifPresent(failure -> all.addAll(Step.all(failure.steps())));
    return all;
  }

  /** Returns the workflow with other {@link #taskDefaults}. */
  public Workflow withTaskDefaults(Options options) {
    return copy(options, steps, onFailure, constants, comments);
  }

  /** Returns the workflow with other {@link #steps} and another {@link #onFailure}. */
  public Workflow withSteps(List<Step> others, Optional<OnFailure> failure) {
    return copy(taskDefaults, others, failure, constants, comments);
  }

  /** Returns the workflow with the constants that it reads. */
  public Workflow withConstants(List<Expr.Entry> read) {
    return copy(taskDefaults, steps, onFailure, read, comments);
  }

  @Override
  public Workflow withComments(Comments others) {
    return copy(taskDefaults, steps, onFailure, constants, others);
  }

  private Workflow copy(
      Options taskDefaults,
      List<Step> steps,
      Optional<OnFailure> onFailure,
      List<Expr.Entry> constants,
      Comments comments) {
    return new Workflow(
        id,
        title,
        inputs,
        configuration,
        taskDefaults,
        steps,
        onFailure,
        output,
        state,
        key,
        keyOptions,
        otherInput,
        labels,
        allow,
        readers,
        constants,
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
