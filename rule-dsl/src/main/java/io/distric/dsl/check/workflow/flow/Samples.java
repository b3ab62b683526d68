package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The values that a {@link RunSearch} tries for inputs and results: some of each type, and those
 * around the constants with which the workflow compares them. Immutable.
 */
final class Samples {

  static final Value NOW = new Value.Time(Instant.parse("2030-01-01T00:00:00Z"));
  static final Value TEXT = new Value.Text("sample");
  static final Value OBJECT = new Value.Fields(new LinkedHashMap<>(Map.of("sample", TEXT)));

  private static final int VALUES_MAX = 128;
  private static final List<Value> USUAL =
      List.of(
          Value.Num.of(1),
          Value.Bool.TRUE,
          Value.Bool.FALSE,
          Value.Num.of(0),
          Value.Num.of(1_000_000_000),
          TEXT,
          OBJECT,
          new Value.Items(List.of()),
          new Value.Items(List.of(OBJECT)),
          new Value.Time(Instant.EPOCH),
          new Value.Time(Instant.parse("2100-01-01T00:00:00Z")),
          new Value.Length(Duration.ofSeconds(1)),
          Value.Missing.MISSING,
          Value.Null.NULL);

  private final Map<List<Segment>, List<Value>> byPath = new HashMap<>();

  Samples(Flow flow) {
    for (FlowStep step : flow.steps) {
      Evaluation constants = flow.subjects.evaluation(step, null);
      step.expressions()
          .flatMap(it -> Evaluation.tests(it).stream())
          .forEach(it -> add(it, Stream.of(it), constants));
      if (step.source instanceof Step.Switch choice) {
        add(choice.on(), step.expressions(), constants);
      }
    }
    flow.workflow.inputs().forEach(it -> declare(it, "input", it.name()));
    for (FlowStep step : flow.steps) {
      if (step.source instanceof Step.Wait wait) {
        wait.answer().payload().forEach(it -> declare(it, step.id(), "result", it.name()));
      }
    }
  }

  /** Returns the values for a path; none if the workflow neither reads nor declares it. */
  List<Value> of(List<Segment> path) {
    return byPath.getOrDefault(path, List.of());
  }

  private void add(Expr test, Stream<Expr> compared, Evaluation constants) {
    List<Value> near =
        compared
            .flatMap(it -> SubExpressions.deep(it).stream())
            .filter(it -> !(it instanceof Expr.Binary))
            .flatMap(it -> Stream.ofNullable(constants.value(it).value()))
            .flatMap(Samples::around)
            .limit(VALUES_MAX)
            .toList();
    for (Expr.Path path : ReadPaths.of(test)) {
      Stream<Value> earlier = byPath.getOrDefault(path.segments(), USUAL).stream();
      byPath.put(
          path.segments(),
          Stream.concat(earlier, near.stream()).distinct().limit(VALUES_MAX).toList());
    }
  }

  private static Stream<Value> around(Value value) {
    return switch (value) {
      case Value.Num(var number) ->
          Stream.of(number, number.add(BigDecimal.ONE), number.subtract(BigDecimal.ONE))
              .map(Value.Num::new);
      case Value.Items(var elements) -> Stream.concat(Stream.of(value), elements.stream());
      default -> Stream.of(value);
    };
  }

  private void declare(Schema.Field field, String... names) {
    List<Segment> path = Stream.of(names).<Segment>map(Segment.Name::new).toList();
    Stream<Value> values =
        field.type() instanceof Schema.Type.Enumeration(var words)
            ? words.stream().map(Value.Text::new)
            : byPath.getOrDefault(path, USUAL).stream().filter(it -> fits(it, field));
    byPath.put(path, values.toList());
  }

  private static boolean fits(Value value, Schema.Field field) {
    if (Comparison.isAbsent(value)) {
      return field.optional() && field.fallback().isEmpty();
    }
    return switch (field.type()) {
      case Schema.Type.Scalar.STRING -> value instanceof Value.Text;
      case Schema.Type.Scalar.INT -> value instanceof Value.Num(var number) && number.scale() <= 0;
      case Schema.Type.Scalar.DECIMAL -> value instanceof Value.Num;
      case Schema.Type.Scalar.BOOLEAN -> value instanceof Value.Bool;
      case Schema.Type.Scalar.TIMESTAMP -> value instanceof Value.Time;
      case Schema.Type.Scalar.DURATION -> value instanceof Value.Length;
      case Schema.Type.ListType _ -> value instanceof Value.Items;
      case Schema.Type.MapType _, Schema.Type.ObjectType _ -> value instanceof Value.Fields;
      default -> true;
    };
  }
}
