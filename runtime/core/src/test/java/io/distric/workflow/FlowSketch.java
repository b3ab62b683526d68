package io.distric.workflow;

import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds workflows for tests. */
public final class FlowSketch {

  private final String id;
  private final List<Schema.Field> inputs = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Expr.Entry> output = new ArrayList<>();
  private Options defaults = Options.NONE;
  private Optional<Workflow.OnFailure> onFailure = Optional.empty();

  private FlowSketch(String id) {
    this.id = id;
  }

  public static FlowSketch flow(String id, TaskSketch... tasks) {
    FlowSketch flow = new FlowSketch(id);
    for (TaskSketch task : tasks) {
      flow.steps.add(task.build());
    }
    return flow;
  }

  public static Step.Case branch(Expr is, TaskSketch... tasks) {
    return new Step.Case(List.of(is), steps(tasks));
  }

  public static List<Step> steps(TaskSketch... tasks) {
    return List.of(tasks).stream().map(TaskSketch::build).toList();
  }

  public FlowSketch step(Step step) {
    steps.add(step);
    return this;
  }

  public FlowSketch choice(
      String choiceId, Expr on, List<Step.Case> cases, List<Step> otherwise, String... after) {
    return step(
        new Step.Switch(
            choiceId, on, cases, otherwise, List.of(after), Optional.empty(), Span.NONE));
  }

  FlowSketch input(String name, Expr fallback) {
    inputs.add(new Schema.Field(name, Schema.Type.Scalar.ANY, false, Optional.of(fallback)));
    return this;
  }

  public FlowSketch output(String name, Expr value) {
    output.add(new Expr.Entry(name, value));
    return this;
  }

  public FlowSketch deadline(long millis) {
    defaults =
        new Options(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Duration.ofMillis(millis)),
            Optional.empty(),
            Optional.empty(),
            List.of());
    return this;
  }

  public FlowSketch onFailure(boolean compensate, TaskSketch... tasks) {
    return onFailure(compensate, steps(tasks));
  }

  public FlowSketch onFailure(boolean compensate, List<Step> afterwards) {
    onFailure = Optional.of(new Workflow.OnFailure(compensate, afterwards, Span.NONE));
    return this;
  }

  public Workflow build() {
    return new Workflow(
        id,
        "",
        inputs,
        List.of(),
        defaults,
        steps,
        onFailure,
        output,
        List.of(),
        Optional.empty(),
        Workflow.KeyOptions.NONE,
        Optional.empty(),
        List.of(),
        Allow.ANYONE,
        Optional.empty(),
        List.of(),
        Comments.NONE,
        Span.NONE);
  }
}
