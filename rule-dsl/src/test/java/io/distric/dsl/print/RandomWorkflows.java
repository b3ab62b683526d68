package io.distric.dsl.print;

import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Step.Approval;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Random workflows of one form, for {@link RandomModels}. */
record RandomWorkflows(
    RandomGenerator random, RandomExprs exprs, RandomModels models, boolean isOrdered) {

  Workflow workflow() {
    Optional<Expr> key = models.maybe(() -> exprs.expr(2));
    return new Workflow(
        "w" + random.nextInt(1_000),
        exprs.text(),
        models.fields(2),
        exprs.entries(2),
        models.options(),
        isOrdered ? List.of(new Control.Sequence(steps(3), Span.NONE)) : steps(2),
        models.maybe(() -> new Workflow.OnFailure(random.nextBoolean(), steps(1), Span.NONE)),
        exprs.entries(2),
        exprs.entries(1),
        key,
        key.isEmpty()
            ? Workflow.KeyOptions.NONE
            : new Workflow.KeyOptions(models.maybe(models::length), models.maybe(() -> "skip")),
        key.flatMap(_ -> models.maybe(() -> "fail")),
        List.of(),
        Allow.ANYONE,
        Optional.empty(),
        List.of(),
        Comments.NONE,
        Span.NONE);
  }

  private List<Step> steps(int depth) {
    return exprs.list(() -> isOrdered && random.nextBoolean() ? control(depth) : step(depth));
  }

  private Step control(int depth) {
    return switch (random.nextInt(depth == 0 ? 2 : 8)) {
      case 0 -> new Control.Commit(Span.NONE);
      case 1 -> new Control.Continue(Span.NONE);
      case 2 -> new Control.Sequence(steps(depth - 1), Span.NONE);
      case 3 -> new Control.Parallel(steps(depth - 1), Span.NONE);
      case 5 -> new Control.OnRefusal(task("refusal", List.of()), steps(depth - 1), Span.NONE);
      case 4 -> new Control.OnTimeout(pause("timeout", List.of()), steps(depth - 1), Span.NONE);
      default ->
          new Control.If(
              Stream.generate(() -> new Control.Branch(exprs.expr(2), steps(depth - 1), Span.NONE))
                  .limit(1 + random.nextInt(3))
                  .toList(),
              steps(depth - 1),
              Span.NONE);
    };
  }

  private Optional<Expr> condition() {
    return isOrdered ? Optional.empty() : models.maybe(() -> exprs.expr(2));
  }

  private Step foreach(String id, List<String> after, int depth) {
    return new Step.Foreach(
        id,
        exprs.name(),
        exprs.expr(1),
        models.maybe(() -> 1 + random.nextInt(9)),
        models.maybe(() -> 1 + random.nextInt(9)),
        steps(depth - 1),
        after,
        random.nextBoolean(),
        condition(),
        Span.NONE);
  }

  private Step step(int depth) {
    String id = "s" + random.nextInt(100);
    List<String> after = isOrdered ? List.of() : exprs.list(exprs::name);
    return switch (depth == 0 ? 0 : random.nextInt(10)) {
      case 1 ->
          new Step.Switch(
              id,
              exprs.expr(2),
              exprs.list(
                  () ->
                      new Step.Case(
                          Stream.concat(
                                  Stream.of(exprs.expr(1)),
                                  exprs.list(() -> exprs.expr(1)).stream())
                              .toList(),
                          steps(depth - 1))),
              steps(depth - 1),
              after,
              condition(),
              Span.NONE);
      case 2 -> foreach(id, after, depth);
      case 3 ->
          new Step.Repeat(
              id,
              exprs.expr(3),
              models.maybe(models::length),
              Optional.empty(),
              1 + random.nextInt(9),
              carries(),
              models.maybe(() -> new Expr.MapOf(exprs.entries(2), Span.NONE)),
              steps(depth - 1),
              after,
              random.nextBoolean(),
              condition(),
              Span.NONE);
      case 4 -> pause(id, after);
      case 6 -> failure(id, after);
      case 8, 9 -> boundary(id, after);
      case 5 ->
          new Step.Child(
              id,
              exprs.name(),
              exprs.entries(2),
              after,
              condition(),
              random.nextBoolean(),
              Span.NONE);
      default -> task(id, after);
    };
  }

  private Step boundary(String id, List<String> after) {
    List<Expr.Entry> values = exprs.entries(2);
    Optional<Expr> condition = condition();
    return random.nextBoolean()
        ? new Step.Finish(id, values, after, condition, Span.NONE)
        : new Step.Detached(
            id,
            exprs.name(),
            values,
            after,
            condition,
            random.nextBoolean(),
            models.maybe(() -> random.nextBoolean() ? Step.OnRunning.SKIP : Step.OnRunning.FAIL),
            Span.NONE);
  }

  private List<Step.Carry> carries() {
    return Stream.generate(exprs::name)
        .limit(random.nextInt(3))
        .distinct()
        .map(name -> new Step.Carry(name, exprs.expr(2), exprs.expr(2), Span.NONE))
        .toList();
  }

  private Step failure(String id, List<String> after) {
    return new Step.Fail(
        id,
        exprs.expr(1),
        models.maybe(() -> exprs.expr(1)),
        random.nextBoolean(),
        after,
        condition(),
        Span.NONE);
  }

  private Step.Wait pause(String id, List<String> after) {
    Optional<String> signal = models.maybe(exprs::name);
    Expr length =
        random.nextBoolean()
            ? new Expr.Literal(new Value.Length(models.length()), Span.NONE)
            : new Expr.Call("duration", List.of(exprs.literal()), Span.NONE);
    Optional<Duration> timeout = models.maybe(models::length);
    return new Step.Wait(
        id,
        signal,
        signal.isPresent() ? Optional.empty() : Optional.of(length),
        timeout,
        after,
        random.nextBoolean(),
        condition(),
        signal.isEmpty() ? Step.Answer.ANY : waitAnswer(),
        new Step.Limit(
            timeout.isPresent() ? Optional.empty() : models.maybe(this::computed),
            models.maybe(() -> exprs.expr(2))),
        models.maybe(() -> new Step.Block(steps(0), exprs.list(exprs::name), random.nextBoolean())),
        Span.NONE);
  }

  private Step.Answer waitAnswer() {
    List<Expr.Entry> show =
        models.maybe(() -> new Expr.Entry(exprs.name(), exprs.expr(2))).stream().toList();
    return new Step.Answer(
        exprs.list(exprs::name),
        models.maybe(() -> exprs.expr(2)),
        exprs.list(exprs::name),
        payload(),
        false,
        show.isEmpty(),
        models.maybe(() -> new Approval(show, random.nextBoolean())));
  }

  private Expr computed() {
    return random.nextBoolean()
        ? exprs.field()
        : new Expr.Call("duration", List.of(exprs.literal()), Span.NONE);
  }

  /** The fields of a payload have no defaults. */
  private List<Schema.Field> payload() {
    return models.fields(1).stream()
        .map(it -> new Schema.Field(it.name(), it.type(), it.optional(), Optional.empty()))
        .toList();
  }

  private Step.Task task(String id, List<String> after) {
    Optional<Step.Undo> undo =
        models.maybe(
            () ->
                new Step.Undo(
                    random.nextBoolean() ? id + ".undo" : "u",
                    "core.noop",
                    exprs.entries(1),
                    models.options()));
    return new Step.Task(
        id,
        "core.noop",
        exprs.entries(3),
        after,
        condition(),
        models.options(),
        undo,
        undo.isEmpty() && random.nextBoolean(),
        Span.NONE);
  }
}
