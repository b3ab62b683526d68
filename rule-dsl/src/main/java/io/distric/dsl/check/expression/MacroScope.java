package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The names that the body of a macro can use: its parameters, and all constants, lists, tables and
 * fields of the message. It cannot use the lets of the rule that calls it.
 */
final class MacroScope implements Scope {

  /** The names that all macros can use. */
  private final Scope around;

  /** The names that the arguments can use. */
  private final Scope caller;

  private final Map<String, Expr> arguments = new HashMap<>();
  private final Map<String, Kind> kinds = new HashMap<>();

  private MacroScope(Scope around, Scope caller) {
    this.around = around;
    this.caller = caller;
  }

  /** The scope of a declaration. The arguments are unknown and may have any type. */
  static MacroScope declared(Macro macro, Scope around) {
    MacroScope scope = new MacroScope(around, around);
    macro.parameters().forEach(parameter -> scope.kinds.put(parameter, Kind.ANY));
    return scope;
  }

  static MacroScope called(
      Macro macro, List<Expr> arguments, List<Kind> kinds, Scope around, Scope caller) {
    MacroScope scope = new MacroScope(around, caller);
    for (int i = 0; i < arguments.size(); i++) {
      scope.arguments.put(macro.parameters().get(i), arguments.get(i));
      scope.kinds.put(macro.parameters().get(i), kinds.get(i));
    }
    return scope;
  }

  @Override
  public Optional<String> network(String name) {
    Expr argument = arguments.get(name);
    if (argument != null) {
      return NetworkTexts.first(argument, caller::network);
    }
    return kinds.containsKey(name) ? Optional.empty() : around.network(name);
  }

  @Override
  public Kind kind(Expr.Path path) {
    String head = path.head();
    Kind kind = kinds.get(head);
    if (kind == null) {
      return around.kind(path);
    }
    if (path.segments().size() == 1) {
      return kind;
    }
    Expr.Path whole = whole(path);
    return whole == null ? Kind.ANY : caller.kind(whole);
  }

  @Override
  public Optional<Schema.Type> type(Expr.Path path) {
    if (!kinds.containsKey(path.head())) {
      return around.type(path);
    }
    Expr.Path whole = whole(path);
    return whole == null ? Optional.empty() : caller.type(whole);
  }

  @Override
  public boolean isDeclared(Expr.Path path) {
    return kinds.containsKey(path.head()) || around.isDeclared(path);
  }

  @Override
  public Optional<String> meantList(Expr.Path path) {
    return kinds.containsKey(path.head()) ? Optional.empty() : around.meantList(path);
  }

  @Override
  public Optional<Set<String>> endpoints() {
    return caller.endpoints();
  }

  @Override
  public Macros macros() {
    return around.macros();
  }

  @Override
  public Optional<List<String>> columns(Expr expr) {
    boolean parameter = expr instanceof Expr.Path path && kinds.containsKey(path.head());
    return parameter ? Optional.empty() : around.columns(expr);
  }

  @Override
  public TableKey key(String name) {
    if (!kinds.containsKey(name)) {
      return around.key(name);
    }
    return arguments.get(name) instanceof Expr.Path table && table.segments().size() == 1
        ? caller.key(table.head())
        : TableKey.NONE;
  }

  @Override
  public Scope declarations() {
    return around;
  }

  /** Replaces the parameter at the beginning of a path; null if its argument is not a path. */
  private Expr.@Nullable Path whole(Expr.Path path) {
    if (!(arguments.get(path.head()) instanceof Expr.Path argument)) {
      return null;
    }
    List<Expr.Segment> segments = new ArrayList<>(argument.segments());
    segments.addAll(path.segments().subList(1, path.segments().size()));
    return new Expr.Path(segments, argument.span());
  }
}
