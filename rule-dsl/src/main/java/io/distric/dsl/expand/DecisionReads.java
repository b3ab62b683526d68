package io.distric.dsl.expand;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows the names by which decision tables and macros read each other. Confined to one thread.
 */
public final class DecisionReads {
  /** Maximum number of parts in the columns and cells of a decision, with all that they read. */
  public static final int PARTS_MAX = 2_000;

  private static final int DEPTH_MAX = 64;
  private static final int TOO_MANY = PARTS_MAX + 1;

  private final Map<String, Decision> decisions = new HashMap<>();
  private final Map<String, Macro> macros = new HashMap<>();

  /** By the name of a decision, or that of a macro with parentheses. */
  private final Map<String, Integer> sizes = new HashMap<>();

  private final Map<String, Optional<String>> readByMacro = new HashMap<>();
  private final Map<String, List<Expr>> arguments = new HashMap<>();
  private int depth;

  /** Takes a model that may have errors. */
  public DecisionReads(Model model) {
    model.decisionsAndModels().forEach(decision -> decisions.put(decision.name(), decision));
    model.macros().forEach(macro -> macros.put(macro.name(), macro));
  }

  /** Whether the columns of a decision are small enough, and do not read the decision itself. */
  public boolean canExpand(Decision decision) {
    return size(decision.name(), arguments(decision), List.of()) <= PARTS_MAX;
  }

  /** Returns the {@link DecisionCall#arguments}. */
  public List<Expr> arguments(Decision decision) {
    return arguments.computeIfAbsent(decision.name(), _ -> new DecisionCall(decision).arguments());
  }

  private int size(String key, List<Expr> exprs, List<String> hidden) {
    // The first value stays until the size is known, so that a cycle counts as too large.
    Integer known = sizes.putIfAbsent(key, TOO_MANY);
    if (known != null || depth == DEPTH_MAX) {
      return known == null ? TOO_MANY : known;
    }
    depth++;
    int size = size(exprs, hidden);
    depth--;
    sizes.put(key, size);
    return size;
  }

  private int size(List<Expr> exprs, List<String> hidden) {
    int size = 0;
    for (Expr expr : exprs) {
      size += (expr instanceof Expr.Literal ? 0 : 1) + size(SubExpressions.of(expr), hidden);
      Decision read = read(expr, hidden);
      Macro called = expr instanceof Expr.Call call ? macros.get(call.function()) : null;
      if (read != null) {
        size += size(read.name(), arguments(read), List.of());
      } else if (called != null) {
        size += size(called.name() + "()", List.of(called.body()), called.parameters());
      }
      size = Math.min(size, TOO_MANY);
    }
    return size;
  }

  private @Nullable Decision read(Expr expr, List<String> hidden) {
    return expr instanceof Expr.Path path && !hidden.contains(path.head())
        ? decisions.get(path.head())
        : null;
  }

  /** Returns a decision that an expression reads, also through macros. */
  public Optional<String> firstIn(Expr expr) {
    return decisions.isEmpty() ? Optional.empty() : firstIn(expr, List.of());
  }

  private Optional<String> firstIn(Expr expr, List<String> hidden) {
    return ReadPaths.of(expr).stream()
        .filter(path -> read(path, hidden) != null)
        .map(Expr.Path::head)
        .findFirst()
        .or(() -> Calls.in(expr).stream().flatMap(call -> inMacro(call).stream()).findFirst());
  }

  private Optional<String> inMacro(Expr.Call call) {
    Macro macro = macros.get(call.function());
    if (macro != null && readByMacro.putIfAbsent(macro.name(), Optional.empty()) == null) {
      readByMacro.put(macro.name(), firstIn(macro.body(), macro.parameters()));
    }
    return readByMacro.getOrDefault(call.function(), Optional.empty());
  }
}
