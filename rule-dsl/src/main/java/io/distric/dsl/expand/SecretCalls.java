package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds and replaces the calls {@code secret("name")}. Expressions never get their values. */
public final class SecretCalls {

  /** Name of the function. */
  public static final String FUNCTION = "secret";

  /** Stands for the value of a secret, everywhere but in the process that uses it. */
  public static final String HIDDEN = "***";

  private SecretCalls() {}

  /** Returns the name of the secret if the expression is a call with one literal text. */
  public static Optional<String> name(Expr expr) {
    return expr instanceof Expr.Call(String function, List<Expr> arguments, _)
            && function.equals(FUNCTION)
            && arguments.size() == 1
            && arguments.getFirst() instanceof Expr.Literal(Value.Text(String name), _)
        ? Optional.of(name)
        : Optional.empty();
  }

  /** Returns the names of the secrets in an expression, each once, in the order of the source. */
  public static List<String> names(Expr expr) {
    return Calls.in(expr).stream().flatMap(call -> name(call).stream()).distinct().toList();
  }

  /** Returns the names of the secrets in parameters, each once, in the order of the source. */
  public static List<String> names(List<Expr.Entry> params) {
    return params.stream().flatMap(param -> names(param.value()).stream()).distinct().toList();
  }

  /**
   * Replaces each secret in parameters by a text.
   *
   * @param text returns the text for the name of a secret
   */
  public static List<Expr.Entry> replace(List<Expr.Entry> params, UnaryOperator<String> text) {
    return new ExpressionRewriter(expr -> names(expr).isEmpty() ? expr : replace(expr, text))
        .entries(params);
  }

  private static Expr replace(Expr expr, UnaryOperator<String> text) {
    Optional<String> name = name(expr);
    return name.isPresent()
        ? new Expr.Literal(new Value.Text(text.apply(name.get())), expr.span())
        : ExpressionRewriter.parts(expr, part -> replace(part, text));
  }
}
