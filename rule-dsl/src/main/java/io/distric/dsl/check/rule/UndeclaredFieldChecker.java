package io.distric.dsl.check.rule;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds fields that a rule reads, but that neither its schema declares nor any rule sets. */
public final class UndeclaredFieldChecker {

  /** Every message can have these fields, even if the schema does not declare them. */
  private static final Set<String> OF_ALL_MESSAGES =
      Set.of("message_id", "message_source", "message_time", "message_headers");

  private final DeclaredNames declared;

  private final Set<List<Expr.Segment>> setFields = new HashSet<>();

  private final Set<List<Expr.Segment>> objectsWithSetFields = new HashSet<>();

  /** The kind of the readers, for messages. */
  private final DeclarationKind part;

  private UndeclaredFieldChecker(DeclaredNames declared, DeclarationKind part) {
    this.part = part;
    this.declared = declared;
  }

  /**
   * Checks rules.
   *
   * @param readers the rules to check
   * @param setters all rules that set a field
   */
  public static void check(
      List<Rule> readers,
      List<Rule> setters,
      DeclaredNames declared,
      Function<Rule, ItemDiagnostics> diagnostics) {
    check(DeclarationKind.RULE, readers, setters, declared, diagnostics);
  }

  /** Checks other declarations that were converted to rules. */
  static void check(
      DeclarationKind part,
      List<Rule> readers,
      List<Rule> setters,
      DeclaredNames declared,
      Function<Rule, ItemDiagnostics> diagnostics) {
    if (declared.schemaNames().isEmpty()) {
      return;
    }
    UndeclaredFieldChecker checker = new UndeclaredFieldChecker(declared, part);
    for (Rule rule : setters) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.SetField setter) {
          checker.addSetField(setter.path().field());
        }
      }
    }
    for (Rule rule : readers) {
      Optional<Schema> schema = rule.on().flatMap(declared::schema);
      schema.ifPresent(s -> checker.check(rule, s, diagnostics.apply(rule)));
    }
  }

  private void addSetField(List<Expr.Segment> field) {
    setFields.add(field);
    for (int length = 1; length < field.size(); length++) {
      objectsWithSetFields.add(field.subList(0, length));
    }
  }

  private void check(Rule rule, Schema schema, ItemDiagnostics diagnostics) {
    Set<List<Expr.Segment>> reported = new HashSet<>();
    for (Expr.Path path : declared.messagePaths(rule)) {
      List<Expr.Segment> field = path.field();
      if (OF_ALL_MESSAGES.contains(path.head()) || field.isEmpty() || isSet(field)) {
        continue;
      }
      int known = knownLength(schema, field);
      if (known < field.size() && reported.add(field.subList(0, known + 1))) {
        report(rule, schema, path, field, known, diagnostics);
      }
    }
  }

  /** If a rule sets a.b, rules may read a, a.b and every field inside a.b. */
  private boolean isSet(List<Expr.Segment> field) {
    for (int length = 1; length <= field.size(); length++) {
      if (setFields.contains(field.subList(0, length))) {
        return true;
      }
    }
    return objectsWithSetFields.contains(field);
  }

  /** The number of segments, from the first one, that the schema declares or does not restrict. */
  private static int knownLength(Schema schema, List<Expr.Segment> field) {
    for (int length = 1; length <= field.size(); length++) {
      List<Expr.Segment> part = field.subList(0, length);
      if (FieldPaths.type(schema.fields(), part).isEmpty()) {
        Optional<Schema.Type> parent =
            FieldPaths.type(schema.fields(), part.subList(0, length - 1));
        boolean open = parent.isPresent() && !(parent.get() instanceof Schema.Type.ObjectType);
        return open ? field.size() : length - 1;
      }
    }
    return field.size();
  }

  private void report(
      Rule rule,
      Schema schema,
      Expr.Path path,
      List<Expr.Segment> field,
      int known,
      ItemDiagnostics diagnostics) {
    String name = field.get(known) instanceof Expr.Segment.Name(String n) ? n : "";
    Schema.Type parent = FieldPaths.type(schema.fields(), field.subList(0, known)).orElse(null);
    List<String> siblings =
        parent instanceof Schema.Type.ObjectType(var fields)
            ? fields.stream().map(Schema.Field::name).toList()
            : List.of();
    // The author may have misspelt a constant or a list instead of a field.
    boolean constant =
        known == 0
            && Suggestion.nearest(name, siblings).isEmpty()
            && Suggestion.nearest(name, declared.constantNames()).isPresent();
    diagnostics.unknownName(
        DiagnosticCode.UNKNOWN_FIELD,
        path.span(),
        "%s '%s' reads '%s', but schema '%s' has no %s there"
            .formatted(
                part.word(),
                rule.id(),
                ExpressionPrinter.path(path),
                schema.name(),
                name.isEmpty() ? "list" : "field '" + name + "'"),
        Suggestion.hint(name, constant ? declared.constantNames() : siblings));
  }
}
