package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.mvel.MvelExpression;
import io.distric.dsl.mvel.MvelText;
import io.distric.dsl.task.FailIf;
import java.util.ArrayList;
import java.util.List;

/** Lists the message fields and other names that an expression or a rule reads, in their order. */
public final class ReadPaths {

  private final List<Expr.Path> paths = new ArrayList<>();

  private ReadPaths() {}

  public static List<Expr.Path> of(Expr expr) {
    ReadPaths reads = new ReadPaths();
    reads.add(expr);
    return reads.paths;
  }

  /** Options without effect, such as {@code capacity}, read nothing. */
  public static List<Expr.Path> of(Rule rule) {
    ReadPaths reads = new ReadPaths();
    SubExpressions.of(rule, StartOptions::isComputed).forEach(reads::add);
    return reads.paths;
  }

  /** Returns the paths that the option {@code fail_if} reads besides the result. */
  public static List<Expr.Path> ofFailIf(Options options) {
    return FailIf.of(options).stream()
        .flatMap(it -> of(it.when()).stream())
        .filter(path -> !path.head().equals(FailIf.RESULT))
        .toList();
  }

  private void add(Expr expr) {
    if (expr instanceof Expr.Path path) {
      paths.add(path);
      return;
    }
    SubExpressions.of(expr).forEach(this::add);
    if (expr instanceof Expr.Call call && call.function().equals(MvelExpression.FUNCTION)) {
      MvelText.of(call).ifPresent(text -> paths.addAll(text.inputs()));
    }
  }
}
