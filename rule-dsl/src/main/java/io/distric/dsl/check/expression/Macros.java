package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.check.report.Cycle;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ExpressionDepth;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The macros of a model, and whether calls of them can be expanded. */
public final class Macros {

  /** Maximum number of nodes in the tree of an expression after its macros have been expanded. */
  static final int NODES_MAX = 5_000;

  /** The depth that a call adds to that of the body. Its check needs several stack frames. */
  private static final int CALL_DEPTH = 4;

  /**
   * The functions whose names no macro can have. Never add a name: existing rules can have a macro
   * with it, which must keep its meaning.
   */
  private static final Set<String> RESERVED =
      Set.of(
          "now today round floor ceil abs min max sum length lower upper trim text number timestamp duration mvel"
              .split(" "));

  private final Map<String, Integer> depths = new HashMap<>();
  private final Map<String, Macro> byName = new LinkedHashMap<>();
  private final Map<String, Long> sizes = new HashMap<>();
  private final Set<String> faulty = new HashSet<>();

  public Macros(List<Macro> macros) {
    macros.forEach(macro -> byName.putIfAbsent(macro.name(), macro));
  }

  public Optional<Macro> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  Set<String> names() {
    return byName.keySet();
  }

  /** Whether the declaration of a macro has no errors, so that its calls can be expanded. */
  boolean isSound(Macro macro) {
    return !faulty.contains(macro.name());
  }

  public boolean areSound() {
    return faulty.isEmpty();
  }

  /** Checks all declarations. Begins with cycles, because the other checks follow the calls. */
  public void check(Scope around, Function<Macro, ItemDiagnostics> diagnostics) {
    checkCycles(diagnostics);
    checkDepths(diagnostics);
    for (Macro macro : byName.values()) {
      checkNames(macro, diagnostics.apply(macro));
    }
    for (Macro macro : byName.values()) {
      checkBody(macro, around, diagnostics.apply(macro));
    }
  }

  private void checkCycles(Function<Macro, ItemDiagnostics> diagnostics) {
    Map<String, Set<String>> calls = new LinkedHashMap<>();
    for (Macro macro : byName.values()) {
      Set<String> called = new LinkedHashSet<>();
      Calls.in(macro.body()).forEach(call -> called.add(call.function()));
      calls.put(macro.name(), called);
    }
    for (List<String> cycle = Cycle.find(calls); !cycle.isEmpty(); cycle = Cycle.find(calls)) {
      Macro first = Objects.requireNonNull(byName.get(cycle.getFirst()));
      diagnostics
          .apply(first)
          .error(
              DiagnosticCode.MACRO_CYCLE,
              first.span(),
              "macros call each other in a cycle: " + Cycle.shown(cycle),
              "write one of them without calling the others");
      faulty.addAll(cycle);
      calls.keySet().removeAll(cycle);
    }
  }

  /** Measures the macros, each after those that it calls. A long chain of calls is an error. */
  private void checkDepths(Function<Macro, ItemDiagnostics> diagnostics) {
    Deque<Macro> open = new ArrayDeque<>(byName.values());
    while (!open.isEmpty()) {
      Macro macro = open.element();
      List<Macro> before =
          Calls.in(macro.body()).stream()
              .flatMap(call -> named(call.function()).stream())
              .filter(called -> isSound(called) && !depths.containsKey(called.name()))
              .toList();
      if (!isSound(macro) || depths.containsKey(macro.name())) {
        open.remove();
      } else if (!before.isEmpty()) {
        before.forEach(open::push);
      } else if (isTooDeep(macro.body())) {
        faulty.add(macro.name());
        diagnostics
            .apply(macro)
            .error(
                DiagnosticCode.TOO_DEEP,
                macro.span(),
                "macro '%s' is nested too deep with the macros that it calls"
                    .formatted(macro.name()),
                "move a part of it to a let in the rule, and pass the name of the let");
      } else {
        depths.put(macro.name(), CALL_DEPTH + depth(macro.body()));
      }
    }
  }

  /** Whether an expression is too deep after its macros have been expanded. */
  boolean isTooDeep(Expr expr) {
    return depth(expr) > ExpressionDepth.MAX;
  }

  private int depth(Expr expr) {
    return ExpressionDepth.of(expr, name -> depths.getOrDefault(name, 0));
  }

  /** Whether a macro can have a name. It then hides a built-in function with this name. */
  static boolean isFree(String name) {
    return !RESERVED.contains(name);
  }

  private void checkNames(Macro macro, ItemDiagnostics diagnostics) {
    if (!isFree(macro.name())) {
      faulty.add(macro.name());
      diagnostics.error(
          DiagnosticCode.BAD_MACRO,
          macro.span(),
          "macro '" + macro.name() + "' has the name of a built-in function",
          "rename the macro");
    }
    Set<String> seen = new HashSet<>();
    for (String parameter : macro.parameters()) {
      if (!seen.add(parameter)) {
        faulty.add(macro.name());
        diagnostics.error(
            DiagnosticCode.BAD_MACRO,
            macro.span(),
            "macro '%s' has two parameters named '%s'".formatted(macro.name(), parameter),
            "rename one of them");
      }
    }
  }

  private void checkBody(Macro macro, Scope around, ItemDiagnostics diagnostics) {
    int before = diagnostics.errors();
    new ExpressionChecker(MacroScope.declared(macro, around), diagnostics).kind(macro.body());
    if (diagnostics.errors() > before) {
      faulty.add(macro.name());
    } else if (isSound(macro) && size(macro.body()) > NODES_MAX) {
      faulty.add(macro.name());
      diagnostics.error(
          DiagnosticCode.EXPRESSION_TOO_LARGE,
          macro.span(),
          "macro '%s' is too large: with the macros that it calls it has more than %d parts"
              .formatted(macro.name(), NODES_MAX),
          "move a part of it to a let in the rule, and pass the name of the let");
    }
  }

  /** The number of nodes of an expression after its macros have been expanded. */
  long size(Expr expr) {
    return size(expr, Map.of());
  }

  private long size(Expr expr, Map<String, Long> arguments) {
    if (expr instanceof Expr.Path path) {
      return arguments.getOrDefault(path.head(), 1L);
    }
    // Limited, because a macro that calls another one twice doubles the size each time.
    long own = 1;
    for (Expr part : SubExpressions.of(expr)) {
      own = Math.min(own + size(part, arguments), Integer.MAX_VALUE);
    }
    if (expr instanceof Expr.Call call && named(call.function()).isPresent()) {
      Macro macro = named(call.function()).get();
      if (!isSound(macro)) {
        return own;
      }
      Map<String, Long> inner = new HashMap<>();
      boolean plain = true;
      for (int i = 0; i < Math.min(macro.parameters().size(), call.arguments().size()); i++) {
        long size = size(call.arguments().get(i), arguments);
        plain &= size == 1;
        inner.put(macro.parameters().get(i), size);
      }
      // If all arguments are single nodes, the size of the body is the same for each call.
      Long known = plain ? sizes.get(macro.name()) : null;
      long body = known == null ? size(macro.body(), inner) : known;
      if (plain) {
        sizes.put(macro.name(), body);
      }
      return Math.min(own + body, Integer.MAX_VALUE);
    }
    return own;
  }
}
