package io.distric.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a task of a workflow for tests. */
public final class TaskSketch {

  private final String id;
  private String type = "core.noop";
  private final List<Expr.Entry> params = new ArrayList<>();
  private List<String> after = List.of();
  private Optional<Expr> condition = Optional.empty();
  private Optional<Duration> timeout = Optional.empty();
  private Optional<Options.Retry> retry = Optional.empty();
  private Optional<Integer> priority = Optional.empty();
  private Optional<Expr> key = Optional.empty();
  private Optional<Expr> affinity = Optional.empty();
  private Optional<Step.Undo> undo = Optional.empty();
  private final List<Expr.Entry> more = new ArrayList<>();

  private TaskSketch(String id) {
    this.id = id;
  }

  public static TaskSketch task(String id) {
    return new TaskSketch(id);
  }

  public static Expr path(String dotted) {
    List<Expr.Segment> segments = new ArrayList<>();
    for (String name : dotted.split("\\.", -1)) {
      segments.add(new Expr.Segment.Name(name));
    }
    return new Expr.Path(segments, Span.NONE);
  }

  public static Expr text(String value) {
    return new Expr.Literal(new Value.Text(value), Span.NONE);
  }

  public static Expr number(long value) {
    return new Expr.Literal(Value.Num.of(value), Span.NONE);
  }

  public static Expr equal(Expr left, Expr right) {
    return new Expr.Binary(Expr.BinaryOperator.EQUAL, left, right, Span.NONE);
  }

  public TaskSketch type(String name) {
    type = name;
    return this;
  }

  public TaskSketch param(String name, Expr value) {
    params.add(new Expr.Entry(name, value));
    return this;
  }

  public TaskSketch after(String... ids) {
    after = List.of(ids);
    return this;
  }

  public TaskSketch when(Expr holds) {
    condition = Optional.of(holds);
    return this;
  }

  public TaskSketch timeout(long millis) {
    timeout = Optional.of(Duration.ofMillis(millis));
    return this;
  }

  public TaskSketch retry(int attempts, long firstMillis, int jitter, String... on) {
    Options.Backoff backoff =
        new Options.Backoff(Duration.ofMillis(firstMillis), Duration.ofMinutes(1), 200);
    retry = Optional.of(new Options.Retry(attempts, backoff, jitter, List.of(on)));
    return this;
  }

  /** Sets invalid retry options that cause an exception in the engine. */
  @SuppressWarnings("NullAway") // null causes the exception
  TaskSketch brokenRetry() {
    retry = Optional.of(new Options.Retry(5, null, 0, List.of()));
    return this;
  }

  public TaskSketch priority(int value) {
    priority = Optional.of(value);
    return this;
  }

  /** Sets the option {@code locality}, for example {@code require(gpu: "yes")}. */
  TaskSketch locality(String word, String label, String value) {
    Expr labels = new Expr.MapOf(List.of(new Expr.Entry(label, text(value))), Span.NONE);
    more.add(new Expr.Entry("locality", new Expr.Call(word, List.of(labels), Span.NONE)));
    return this;
  }

  public TaskSketch exclusive() {
    more.add(new Expr.Entry(Options.EXCLUSIVE, new Expr.Literal(Value.Bool.TRUE, Span.NONE)));
    return this;
  }

  /** Lets the workflow go on if the task fails. */
  TaskSketch optional() {
    more.add(new Expr.Entry(Options.OPTIONAL, new Expr.Literal(Value.Bool.TRUE, Span.NONE)));
    return this;
  }

  TaskSketch affinity(Expr value) {
    affinity = Optional.of(value);
    return this;
  }

  public TaskSketch atMostOnce() {
    Expr yes = new Expr.Literal(Value.Bool.TRUE, Span.NONE);
    more.add(new Expr.Entry(Options.AT_MOST_ONCE, yes));
    return this;
  }

  public TaskSketch key(Expr value) {
    key = Optional.of(value);
    return this;
  }

  public TaskSketch undo(String undoId) {
    return undo(undoId, path(id + ".result"));
  }

  public TaskSketch undo(String undoId, Expr of) {
    List<Expr.Entry> input = List.of(new Expr.Entry("of", of));
    undo = Optional.of(new Step.Undo(undoId, "core.undo", input, Options.NONE));
    return this;
  }

  public Options options() {
    return new Options(timeout, retry, priority, Optional.empty(), affinity, key, more);
  }

  public Step build() {
    return new Step.Task(id, type, params, after, condition, options(), undo, false, Span.NONE);
  }
}
