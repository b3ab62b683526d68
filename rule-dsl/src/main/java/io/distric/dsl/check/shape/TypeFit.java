package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.match.message.Violations;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Warns of the parts of a value that never have their declared type.
 *
 * @param part the word for a part in messages, such as "input"
 * @param receiver the owner of the declaration in messages
 */
record TypeFit(
    ShapeInference shapes,
    ShapeWarnings warnings,
    DiagnosticCode code,
    String part,
    String receiver) {

  /**
   * Checks an expression. The parts of a list or map that is written out have their own places.
   *
   * @param name the path of the value in the declaration; empty for the whole declaration
   */
  void check(Expr value, Schema.Type type, String name) {
    if (value instanceof Expr.ListOf(var all, _)
        && type instanceof Schema.Type.ListType(var element)) {
      for (int i = 0; i < all.size(); i++) {
        check(all.get(i), element, name + "[" + i + "]");
      }
    } else if (value instanceof Expr.MapOf(var entries, _)
        && type instanceof Schema.Type.ObjectType(var fields)) {
      Set<String> given = entries.stream().map(Expr.Entry::key).collect(Collectors.toSet());
      checkNames(value, given, fields, name);
      for (Expr.Entry entry : entries) {
        fields.stream()
            .filter(field -> field.name().equals(entry.key()))
            .forEach(field -> check(entry.value(), field.type(), inner(name, field.name())));
      }
    } else {
      check(value, shapes.of(value), type, name);
    }
  }

  private void check(Expr at, ValueShape shape, Schema.Type type, String name) {
    Kind expected = Kind.of(type);
    if (!expected.canEqual(shape.asOperand().kind())) {
      String fault = "must be %s, but gets %s".formatted(expected.words(), shape.described());
      warn(at, name, fault, "pass another value, or change the declaration");
    } else if (shape instanceof ValueShape.Constant(var value) && !shape.kind().isTemporal()) {
      Violations.of(value, type).forEach(it -> warn(at, name, it.reason(), ""));
    } else if (shape instanceof ValueShape.Words(var words)
        && type instanceof Schema.Type.Enumeration(var allowed)
        && Collections.disjoint(words, allowed)) {
      String wanted = new ValueShape.Words(allowed).described();
      warn(at, name, "must be %s, but gets %s".formatted(wanted, shape.described()), "");
    } else if (type instanceof Schema.Type.ListType(var element)) {
      if (shape instanceof ValueShape.Items) {
        check(at, shape.elements(), element, name + "[*]");
      }
    } else if (shape instanceof ValueShape.Fields map) {
      checkFields(at, map, type, name);
    }
  }

  private void checkFields(Expr at, ValueShape.Fields map, Schema.Type type, String name) {
    if (type instanceof Schema.Type.MapType(var inner)) {
      map.known().forEach((key, field) -> check(at, field, inner, inner(name, key)));
    } else if (type instanceof Schema.Type.ObjectType(var fields)) {
      if (Set.of(ValueShape.Others.NONE, ValueShape.Others.UNDECLARED, ValueShape.Others.REFUSED)
          .contains(map.others())) {
        checkNames(at, map.known().keySet(), fields, name);
      }
      for (Schema.Field field : fields) {
        ValueShape known = map.known().get(field.name());
        if (known != null) {
          check(at, known, field.type(), inner(name, field.name()));
        }
      }
    }
  }

  /** Other fields are allowed, so an optional one is only missed if a name is similar to it. */
  private void checkNames(Expr at, Set<String> given, List<Schema.Field> fields, String name) {
    List<String> declared = fields.stream().map(Schema.Field::name).toList();
    List<String> others = given.stream().filter(it -> !declared.contains(it)).sorted().toList();
    for (Schema.Field field : fields) {
      if (given.contains(field.name())) {
        continue;
      }
      Optional<String> similar = Suggestion.nearest(field.name(), others);
      if (similar.isPresent() || !(field.optional() || field.fallback().isPresent())) {
        warn(
            at,
            inner(name, field.name()),
            "is missing",
            similar.map(it -> "write it in place of '" + it + "'").orElse("add it to the value"));
      }
    }
  }

  private static String inner(String outer, String name) {
    return outer.isEmpty() ? name : outer + "." + name;
  }

  private void warn(Expr at, String name, String fault, String hint) {
    warnings.warn(code, at, "%s '%s' of %s %s".formatted(part, name, receiver, fault), hint);
  }
}
