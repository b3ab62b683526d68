package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A translated FEEL expression. */
record Term(Expr expr, FeelType type) {
  static final Term NULL = of(Value.Null.NULL);

  static Term of(Value literal) {
    return new Term(Exprs.literal(literal), FeelType.of(literal));
  }

  static Term text(String value) {
    return of(new Value.Text(value));
  }

  /** The elements of a list have no type, so dates in it would be taken for strings. */
  static Term list(List<Term> elements, Names names) throws DmnRefusal {
    if (elements.stream().anyMatch(it -> it.is(FeelType.Kind.TEMPORAL))) {
      throw DmnRefusal.unsupported(
          "a list of dates, times or durations", "compare them one by one");
    }
    names.translator().markExtended();
    return new Term(Exprs.list(elements.stream().map(Term::expr).toList()), FeelType.LIST);
  }

  static Term structure(Map<String, Term> fields) {
    List<Expr.Entry> entries = new ArrayList<>();
    Map<String, FeelType> types = new LinkedHashMap<>();
    fields.forEach(
        (name, value) -> {
          Expr expr = value.expr();
          entries.add(
              new Expr.Entry(
                  name, expr instanceof Expr.Literal ? expr : Exprs.orElse(expr, Exprs.NULL)));
          types.put(name, value.type());
        });
    return new Term(new Expr.MapOf(entries, Span.NONE), FeelType.structure(types));
  }

  static Term condition(Expr expr) {
    return new Term(expr, FeelType.BOOLEAN);
  }

  /** Null if the value is computed. */
  @Nullable Value constant() {
    return expr instanceof Expr.Literal(var value, _) ? value : null;
  }

  boolean is(FeelType.Kind kind) {
    return type.kind() == kind;
  }

  /** Returns the value for an operation that needs a type; it is null if it has another one. */
  Expr as(FeelType needed) throws DmnRefusal {
    if (type.equals(needed)) {
      return expr;
    }
    if (is(FeelType.Kind.ANY)) {
      return Exprs.choice(needed.test(expr), expr, Exprs.NULL);
    }
    return operand(needed);
  }

  /** For operations that give null for values of other types by themselves. */
  Expr operand(FeelType needed) throws DmnRefusal {
    if (type.equals(needed) || is(FeelType.Kind.ANY) || is(FeelType.Kind.NULL)) {
      return expr;
    }
    throw DmnRefusal.unsupported(
        type.words() + " in the place of " + needed.words(), "correct the value, or its typeRef");
  }
}
