package io.distric.dsl.task;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives the {@link Options#SCHEDULING scheduling options} the form of plain expressions. {@code
 * require} and {@code prefer} are no functions, so the expression of {@code locality} is the map of
 * its labels.
 */
public final class SchedulingOptions {

  /** In {@code concurrency}: the value that the limited tasks have in common. */
  public static final String KEY = "key";

  /** In {@code concurrency}: the maximum number of running tasks. */
  public static final String MAX = "max";

  private SchedulingOptions() {}

  /** Returns the options that have to be computed, each with its expression. */
  public static List<Expr.Entry> computed(Options options) {
    return options.more().stream()
        .filter(SchedulingOptions::isComputed)
        .map(option -> new Expr.Entry(option.key(), expression(option)))
        .toList();
  }

  /** Returns whether a workflow has an option to compute. */
  public static boolean computesAny(Workflow workflow) {
    return !computed(workflow).isEmpty();
  }

  /** Returns the options to compute in the defaults, tasks and undos of a workflow. */
  public static List<Expr.Entry> computed(Workflow workflow) {
    List<Expr.Entry> all = new ArrayList<>(computed(workflow.taskDefaults()));
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        all.addAll(computed(task.options()));
        task.undo().ifPresent(undo -> all.addAll(computed(undo.options())));
      }
    }
    return all;
  }

  /** Returns the options to compute in the actions of a rule. */
  public static List<Expr.Entry> computed(Rule rule) {
    return rule.effects().stream()
        .flatMap(
            it -> it instanceof Effect.Run run ? computed(run.options()).stream() : Stream.empty())
        .toList();
  }

  /** Returns whether an option has to be computed. A {@code locality} with texts need not. */
  public static boolean isComputed(Expr.Entry option) {
    return option.key().equals(Locality.OPTION)
        ? !Locality.labelsOf(option.value()).isEmpty() && Locality.of(option.value()).isEmpty()
        : Options.SCHEDULING.contains(option.key());
  }

  /** Returns whether a task switches an inherited {@code start_timeout} off, with {@code false}. */
  public static boolean hasNoStartLimit(Options own) {
    return !own.find(Options.START_TIMEOUT).flatMap(Options::constant).orElse(true);
  }

  /** Returns the expression of any option. */
  public static Expr expression(Expr.Entry option) {
    return option.key().equals(Locality.OPTION)
        ? new Expr.MapOf(Locality.labelsOf(option.value()), option.value().span())
        : option.value();
  }

  /**
   * Returns {@code locality} or {@code concurrency} with values in place of its expressions. Each
   * part becomes a list with its value, which is empty if it has none. So the engine can tell it
   * from a written text, and the task does not lose its constraint.
   *
   * @param computed the value of the option's {@link #expression}
   */
  public static Expr withValues(Expr option, Value computed) {
    if (option instanceof Expr.Call call) {
      return new Expr.Call(
          call.function(), List.of(withValues(call.arguments().getFirst(), computed)), Span.NONE);
    }
    Map<String, Value> values = computed instanceof Value.Fields(var fields) ? fields : Map.of();
    List<Expr.Entry> parts = option instanceof Expr.MapOf map ? map.entries() : List.of();
    return new Expr.MapOf(parts.stream().map(part -> part(part.key(), values)).toList(), Span.NONE);
  }

  /**
   * Returns the value of an expression that has only literals, or is a result of {@link
   * #withValues}.
   */
  public static Value valueOf(Expr expression) {
    return switch (expression) {
      case Expr.Literal literal -> literal.value();
      case Expr.ListOf(List<Expr> one, _) when one.size() == 1 -> valueOf(one.getFirst());
      case Expr.MapOf map -> {
        LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
        map.entries().forEach(part -> fields.put(part.key(), valueOf(part.value())));
        fields.values().removeIf(Value.Missing.class::isInstance);
        yield new Value.Fields(fields);
      }
      case Expr _ -> Value.Missing.MISSING;
    };
  }

  /** Returns whether an option of a started instance can differ for each message. */
  public static boolean hasValuesOfMessage(Expr.Entry option) {
    return option.key().equals(Options.FAIR)
        || option.key().equals(Options.CONCURRENCY)
        || (option.key().equals(Locality.OPTION)
            && Locality.labelsOf(option.value()).stream()
                .anyMatch(label -> label.value() instanceof Expr.ListOf));
  }

  private static Expr.Entry part(String name, Map<String, Value> values) {
    Value value = values.getOrDefault(name, Value.Missing.MISSING);
    boolean isSingle =
        !(value instanceof Value.Missing
            || value instanceof Value.Items
            || value instanceof Value.Fields);
    return new Expr.Entry(
        name,
        new Expr.ListOf(
            isSingle ? List.of(new Expr.Literal(value, Span.NONE)) : List.of(), Span.NONE));
  }
}
