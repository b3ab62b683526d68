package io.distric.dsl.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Recognizes the expressions whose values an author has written. Data can only select one. */
public final class WrittenValues {

  private final Map<String, Value> samples = new HashMap<>();
  private final Map<String, Expr> definitions = new HashMap<>();

  /**
   * Creates the test.
   *
   * @param constants each follows those that it reads
   * @param hidden the names that mean something else, although a constant has them
   */
  WrittenValues(List<Expr.Entry> constants, List<String> hidden) {
    constants.forEach(constant -> samples.put(constant.key(), sample(constant.value())));
    constants.forEach(constant -> definitions.put(constant.key(), constant.value()));
    hidden.forEach(samples::remove);
  }

  /** The parts of an expression that can give its result, without conditions and keys. */
  public static List<Expr> sources(Expr expr) {
    return switch (expr) {
      case Expr.Conditional choice -> List.of(choice.then(), choice.otherwise());
      case Expr.At element -> List.of(element.target());
      case Expr.Call(var function, var arguments, _)
          when !arguments.isEmpty() && (function.equals("filter") || function.equals("sort")) ->
          List.of(arguments.getFirst());
      default -> SubExpressions.of(expr);
    };
  }

  boolean has(Expr expr) {
    List<Expr> open = new ArrayList<>(List.of(expr));
    while (!open.isEmpty()) {
      Expr next = open.removeLast();
      if ((next instanceof Expr.Path path && !samples.containsKey(path.head()))
          || (next instanceof Expr.Call call && call.arguments().isEmpty())) {
        return false;
      }
      open.addAll(sources(next));
    }
    return true;
  }

  /** If something selects the value, each text in the expression and its constants can be it. */
  List<String> texts(Expr expr) {
    Set<String> texts = new LinkedHashSet<>();
    Set<String> constants = new HashSet<>();
    Value whole = sample(expr);
    boolean selects = whole instanceof Value.Items || whole instanceof Value.Fields;
    List<Expr> open = new ArrayList<>(List.of(expr));
    while (!open.isEmpty()) {
      Expr next = open.removeLast();
      selects |= !(next instanceof Expr.Path || next instanceof Expr.Member || isBuilt(next));
      if (sample(next) instanceof Value.Text(var text)) {
        texts.add(text);
      }
      if (next instanceof Expr.Path path && constants.add(path.head())) {
        open.add(definitions.getOrDefault(path.head(), path));
      }
      open.addAll(sources(next));
    }
    return selects && !texts.isEmpty()
        ? List.copyOf(texts)
        : List.of(Functions.text(whole) instanceof Value.Text(var text) ? text : "");
  }

  private static boolean isBuilt(Expr expr) {
    return expr instanceof Expr.Literal
        || expr instanceof Expr.MapOf
        || expr instanceof Expr.Template
        || (expr instanceof Expr.Binary sum && sum.operator() == Expr.BinaryOperator.ADD)
        || SecretCalls.name(expr).isPresent();
  }

  /** Returns a value that is built like those of a written expression. */
  Value sample(Expr expr) {
    return switch (expr) {
      case Expr.Literal(var value, _) -> value;
      case Expr.Path path -> {
        Value value = samples.getOrDefault(path.head(), Value.Missing.MISSING);
        for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
          value = part(value, segment instanceof Expr.Segment.Name(var name) ? name : "");
        }
        yield value;
      }
      case Expr.Member(var target, var name, _) -> part(sample(target), name);
      case Expr.At(var target, var key, _, _) ->
          part(sample(target), sample(key) instanceof Value.Text(var name) ? name : "");
      case Expr.ListOf(var elements, _) ->
          new Value.Items(elements.stream().limit(1).map(this::sample).toList());
      case Expr.MapOf(var entries, _) ->
          Functions.map(
              entries.stream().map(Expr.Entry::key).toArray(String[]::new),
              entries.stream().map(entry -> sample(entry.value())).toArray(Value[]::new));
      case Expr.Template(var parts, _) ->
          Functions.template(parts.stream().map(this::sample).toArray(Value[]::new));
      case Expr.Binary sum when sum.operator() == Expr.BinaryOperator.ADD ->
          sum.operands().stream().map(this::sample).reduce(Arithmetic::add).orElseThrow();
      case Expr.Binary other -> sample(other.right());
      case Expr.Call call when call.function().equals(SecretCalls.FUNCTION) ->
          new Value.Text(SecretCalls.HIDDEN);
      default -> sources(expr).stream().findFirst().map(this::sample).orElse(Value.Missing.MISSING);
    };
  }

  /** Returns a field, or else the first field or element. */
  private static Value part(Value whole, String name) {
    if (whole instanceof Value.Fields(var fields) && !fields.isEmpty()) {
      return fields.getOrDefault(name, fields.values().iterator().next());
    }
    return whole instanceof Value.Items(var elements) && !elements.isEmpty()
        ? elements.getFirst()
        : Value.Missing.MISSING;
  }
}
