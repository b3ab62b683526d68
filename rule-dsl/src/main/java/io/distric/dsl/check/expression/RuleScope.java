package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.source.Suggestion;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The names that a rule can use: lets, scores, constants, lists, tables, and the fields of the
 * message.
 *
 * @param lets types of the lets that were checked so far
 * @param place where the expression stands
 */
public record RuleScope(
    DeclaredNames declared, Optional<Schema> schema, Map<String, Kind> lets, Place place)
    implements Scope {

  /** The whole message. {@code msg.now} reads a field whose name has another meaning. */
  public static final String MESSAGE = "msg";

  /** Decides whether an expression can call {@code mvel}, and ask about the sender. */
  enum Place {
    RULE,
    WINDOW,
    OPTIONS
  }

  public RuleScope(DeclaredNames declared, Optional<Schema> schema) {
    this(declared, schema, new HashMap<>(), Place.RULE);
  }

  /** The same names for the options of {@code run}, which the workflow engine evaluates. */
  public RuleScope ofOptions() {
    return new RuleScope(declared, schema, lets, Place.OPTIONS);
  }

  public RuleScope ofWindow() {
    return new RuleScope(declared, schema, lets, Place.WINDOW);
  }

  public void let(String name, Kind kind) {
    lets.put(name, kind);
  }

  @Override
  public Optional<String> network(String name) {
    return definition(name).flatMap(_ -> declared.network(name));
  }

  @Override
  public Optional<Expr> definition(String name) {
    return declared.definition(name).filter(_ -> !lets.containsKey(name));
  }

  @Override
  public Kind kind(Expr.Path path) {
    String head = path.head();
    Optional<Kind> named = named(head);
    if (named.isPresent()) {
      if (path.segments().size() == 2
          && path.segments().getLast() instanceof Expr.Segment.Name(var label)) {
        return windowValue(head, label);
      }
      return path.segments().size() == 1 ? named.get() : Kind.ANY;
    }
    return type(path).map(Kind::of).orElse(Kind.ANY);
  }

  @Override
  public MvelChecker.Permission mvel() {
    if (place != Place.RULE) {
      return MvelChecker.Permission.NOT_HERE;
    }
    return declared.dialects().mvel() ? MvelChecker.Permission.ALLOWED : MvelChecker.Permission.OFF;
  }

  @Override
  public Optional<Schema.Type> type(Expr.Path path) {
    String head = path.head();
    if (named(head).isPresent()) {
      return Optional.empty();
    }
    return schema.flatMap(s -> FieldPaths.type(s.fields(), path.field()));
  }

  @Override
  public boolean isDeclared(Expr.Path path) {
    return named(path.head()).isPresent() || type(path).isPresent();
  }

  /** The type of a name that is not a field of the message. */
  private Optional<Kind> named(String name) {
    return Optional.ofNullable(lets.get(name))
        .or(() -> declared.constant(name))
        .or(() -> declared.isScore(name) ? Optional.of(Kind.NUMBER) : Optional.empty());
  }

  /**
   * Empty for names in capitals and for rules with a schema: {@code MistakenNames} and {@code
   * UndeclaredFieldChecker} report them.
   */
  @Override
  public Optional<String> meantList(Expr.Path path) {
    String name = path.head();
    return path.segments().size() > 1
            || schema.isPresent()
            || isDeclared(path)
            || name.equals(name.toUpperCase(Locale.ROOT))
        ? Optional.empty()
        : Suggestion.nearest(name, declared.listNames());
  }

  @Override
  public Optional<Set<String>> endpoints() {
    return place != Place.OPTIONS ? Optional.of(declared.endpointNames()) : Optional.empty();
  }

  @Override
  public Kind windowValue(String window, String label) {
    return lets.containsKey(window) ? Kind.ANY : declared.windowValue(window, label);
  }

  @Override
  public Macros macros() {
    return declared.macros();
  }

  @Override
  public Optional<List<String>> columns(Expr expr) {
    return expr instanceof Expr.Path path
            && path.segments().size() == 1
            && !lets.containsKey(path.head())
        ? declared.table(path.head())
        : Optional.empty();
  }

  @Override
  public TableKey key(String name) {
    return lets.containsKey(name) ? TableKey.NONE : declared.key(name);
  }

  @Override
  public Scope declarations() {
    return new RuleScope(declared, schema);
  }
}
