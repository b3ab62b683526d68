package io.distric.dsl.print;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.source.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Random models that the readers can create. Their syntax is valid, but they have no useful
 * meaning.
 */
final class RandomModels {

  private final RandomGenerator random;
  private final RandomExprs exprs;

  RandomModels(RandomGenerator random) {
    this.random = random;
    this.exprs = new RandomExprs(random);
  }

  Model model() {
    return new Model(
        new Header(maybe(() -> "a.b"), maybe(() -> random.nextInt(9))),
        exprs.list(this::schema),
        exprs.entries(2),
        exprs.entries(2),
        exprs.list(this::table),
        exprs.list(this::macro),
        exprs.list(this::rule),
        exprs.list(this::chain),
        exprs.list(() -> new RandomWorkflows(random, exprs, this, random.nextBoolean()).workflow()),
        exprs.list(this::schedule),
        exprs.list(this::test),
        List.of(),
        List.of(),
        List.of());
  }

  private Schema schema() {
    return new Schema(
        exprs.name(),
        random.nextBoolean(),
        fields(2),
        maybe(() -> exprs.expr(3)),
        maybe(exprs::field),
        maybe(exprs::field),
        Comments.NONE,
        Span.NONE);
  }

  private Table table() {
    return new Table(
        exprs.name(),
        maybe(exprs::text),
        List.of(exprs.name()),
        List.of(KeyMatch.values()).get(random.nextInt(KeyMatch.values().length)),
        false,
        List.of(),
        exprs.list(() -> new Expr.MapOf(exprs.entries(1), Span.NONE)),
        Comments.NONE,
        Span.NONE);
  }

  private Macro macro() {
    return new Macro(exprs.name(), exprs.list(exprs::name), exprs.expr(3), Span.NONE);
  }

  private Chain chain() {
    return new Chain(
        "c" + random.nextInt(1_000),
        exprs.text(),
        exprs.pick(Chain.Mode.values()),
        exprs.list(
            () ->
                new Chain.Edge(
                    exprs.name(), exprs.name(), exprs.pick(Chain.On.values()), Span.NONE)),
        Span.NONE);
  }

  private Schedule schedule() {
    return new Schedule(
        "n" + random.nextInt(1_000),
        exprs.text(),
        "0 2 * * *",
        exprs.text(),
        exprs.name(),
        exprs.entries(2),
        options(),
        Span.NONE);
  }

  private Test test() {
    return new Test(
        exprs.text(),
        maybe(() -> Instant.ofEpochSecond(random.nextLong(4_000_000_000L))),
        exprs.list(this::given),
        exprs.list(this::mock),
        exprs.list(this::expectation),
        Span.NONE);
  }

  private Test.Given given() {
    Expr.MapOf data = new Expr.MapOf(exprs.entries(2), Span.NONE);
    Test.Direct direct =
        switch (random.nextInt(6)) {
          case 0 -> new Test.Direct.Start(exprs.name());
          case 1 -> new Test.Direct.Signal(exprs.name(), exprs.name(), maybe(() -> exprs.expr(1)));
          case 2 -> new Test.Direct.Scheduled(exprs.name());
          default -> null;
        };
    boolean hasSender = !(direct instanceof Test.Direct.Scheduled);
    return new Test.Given(
        maybe(exprs::name).filter(_ -> direct == null),
        Optional.empty(),
        hasSender ? data : new Expr.MapOf(List.of(), Span.NONE),
        Duration.ofHours(random.nextInt(2)),
        1 + random.nextInt(2),
        List.of(),
        maybe(exprs::name).filter(_ -> hasSender),
        Optional.ofNullable(direct),
        hasSender && random.nextBoolean(),
        Optional.empty(),
        Optional.empty(),
        false,
        Span.NONE);
  }

  private Test.Mock mock() {
    Test.Mock mock = Test.Mock.of("ml.score", outcome(), Test.Details.NONE);
    return random.nextInt(3) == 0 ? mock.taking(exprs.expr(1)) : mock;
  }

  private Test.Answer outcome() {
    return random.nextBoolean()
        ? new Test.Answer.Value(exprs.expr(2))
        : new Test.Answer.Fault(exprs.text());
  }

  private Expectation expectation() {
    Expectation positive = positive();
    return positive.isAction() && random.nextBoolean()
        ? new Expectation.Never(positive, Span.NONE)
        : positive;
  }

  private Expectation positive() {
    return switch (random.nextInt(10)) {
      case 9 ->
          new Expectation.Task(
              exprs.name(),
              exprs.name(),
              exprs.entries(2),
              maybe(() -> random.nextInt(3)),
              maybe(() -> new Expr.Entry("after", exprs.expr(1))).stream().toList(),
              Span.NONE);
      case 8 ->
          new Expectation.Request(
              exprs.name(),
              exprs.name(),
              exprs.entries(2),
              maybe(() -> random.nextInt(3)),
              Span.NONE);
      case 7 -> new Expectation.Reply(exprs.entries(2), Span.NONE);
      case 6 ->
          new Expectation.Signal(
              exprs.name(),
              exprs.name(),
              exprs.entries(2),
              exprs.entries(2).stream().findFirst().map(Expr.Entry::value),
              List.of(),
              random.nextBoolean(),
              Span.NONE);
      case 0 ->
          new Expectation.Match(
              Stream.concat(Stream.of("r"), exprs.list(exprs::name).stream()).toList(), Span.NONE);
      case 1 -> new Expectation.NoMatch(exprs.list(exprs::name), Span.NONE);
      case 2 -> new Expectation.Run(exprs.name(), exprs.entries(2), Span.NONE);
      case 3 -> new Expectation.Emit(exprs.text(), exprs.entries(2), Span.NONE);
      case 4 ->
          new Expectation.Ended(
              exprs.name(),
              exprs.pick(Test.Ending.values()),
              maybe(exprs::text),
              maybe(() -> "finish:" + exprs.name()),
              exprs.entries(2),
              exprs.entries(1),
              exprs.list(exprs::name),
              exprs.list(exprs::name),
              maybe(() -> random.nextInt(3)),
              maybe(() -> exprs.expr(1)),
              Span.NONE);
      default -> new Expectation.Holds(exprs.expr(3), Span.NONE);
    };
  }

  List<Schema.Field> fields(int depth) {
    Map<String, Schema.Field> byName = new LinkedHashMap<>();
    exprs.list(
        () -> {
          String name = exprs.name();
          return byName.put(
              name,
              new Schema.Field(
                  name, type(depth), random.nextBoolean(), maybe(() -> exprs.expr(1))));
        });
    return List.copyOf(byName.values());
  }

  private Schema.Type type(int depth) {
    if (depth == 0) {
      return exprs.pick(Schema.Type.Scalar.values());
    }
    return switch (random.nextInt(5)) {
      case 0 -> new Schema.Type.Enumeration(List.of(exprs.text(), "b"));
      case 1 -> new Schema.Type.ListType(type(depth - 1));
      case 2 -> new Schema.Type.MapType(type(depth - 1));
      case 3 -> new Schema.Type.ObjectType(fields(depth - 1));
      default -> exprs.pick(Schema.Type.Scalar.values());
    };
  }

  private Rule rule() {
    return new Rule(
        "rule-" + random.nextInt(1_000),
        exprs.text(),
        maybe(exprs::name),
        random.nextInt(2_000) - 1_000,
        random.nextBoolean(),
        random.nextBoolean(),
        exprs.list(exprs::text),
        exprs.entries(3),
        when(),
        exprs.list(() -> new Rule.Except(exprs.text(), exprs.expr(3), Span.NONE)),
        exprs.list(this::effect),
        Span.NONE);
  }

  private Optional<Expr> when() {
    return switch (random.nextInt(3)) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(exprs.expr(4));
      default -> {
        Expr all = exprs.comparison();
        for (int i = random.nextInt(3); i > 0; i--) {
          all = new Expr.Binary(BinaryOperator.AND, all, exprs.comparison(), Span.NONE);
        }
        yield Optional.of(all);
      }
    };
  }

  private Effect effect() {
    return switch (random.nextInt(5)) {
      case 0 -> new Effect.SetField(exprs.field(), exprs.expr(3), Span.NONE);
      case 1 -> new Effect.RemoveField(exprs.field(), Span.NONE);
      case 2 -> new Effect.Emit(exprs.text(), exprs.entries(2), Span.NONE);
      case 3 -> new Effect.Stop(Span.NONE);
      default -> new Effect.Run(exprs.name(), exprs.entries(2), options(), Span.NONE);
    };
  }

  Options options() {
    return new Options(
        maybe(this::length),
        maybe(this::retry),
        maybe(() -> random.nextInt(10)),
        maybe(this::length),
        maybe(() -> exprs.expr(1)),
        maybe(() -> exprs.expr(1)),
        random.nextBoolean() ? List.of() : List.of(new Expr.Entry("limits", exprs.expr(2))));
  }

  private Options.Retry retry() {
    Duration first = length();
    Options.Backoff backoff =
        switch (random.nextInt(3)) {
          case 0 -> new Options.Backoff(first, first, 100);
          case 1 -> new Options.Backoff(first, first.multipliedBy(10), 200);
          default -> new Options.Backoff(first, first.multipliedBy(9), 100 + random.nextInt(900));
        };
    return new Options.Retry(
        1 + random.nextInt(9), backoff, random.nextInt(1_001), exprs.list(exprs::text));
  }

  Duration length() {
    return Duration.ofMillis(1 + random.nextInt(100_000_000));
  }

  <T> Optional<T> maybe(Supplier<T> value) {
    return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
  }
}
