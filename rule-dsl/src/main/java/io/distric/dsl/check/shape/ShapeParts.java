package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.match.message.AnswerFields;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Set;

/** Finds the shapes of fields and elements, and warns of those that a value never has. */
record ShapeParts(ShapeWarnings warnings) {

  private static final String RESULT = "result";

  /** Follows a path. For a path with {@code [*]}, the result is the shape of one element. */
  ValueShape path(Expr.Path path, ValueShape head) {
    ValueShape shape = head;
    for (int i = 1; i < path.segments().size() && hasKnownParts(shape); i++) {
      Shaped target = new Shaped(new Expr.Path(path.segments().subList(0, i), path.span()), shape);
      shape =
          path.segments().get(i) instanceof Expr.Segment.Name(var name)
              ? field(path, target, name)
              : element(path, target);
    }
    return shape;
  }

  private static boolean hasKnownParts(ValueShape shape) {
    return shape == ValueShape.Unknown.RESULT || !(shape instanceof ValueShape.Unknown);
  }

  ValueShape field(Expr read, Shaped target, String name) {
    if (target.shape() == ValueShape.Unknown.RESULT) {
      if (name.equals(RESULT)) {
        doubt(
            read,
            target.shown() + " is already the result of the step, and has no field 'result'",
            "remove .result after " + target.shown());
      }
      return ValueShape.Unknown.DATA;
    }
    if (target.shape() instanceof ValueShape.Unknown) {
      return target.shape();
    }
    if (target.shape() instanceof ValueShape.Rows(var row)) {
      return row;
    }
    if (!(target.shape() instanceof ValueShape.Fields fields)) {
      return warnings.missing(read, target.described(), fieldHint(target, name));
    }
    ValueShape known = fields.known().get(name);
    if (known != null) {
      return fields.isJson() ? known.asJson() : known;
    }
    return otherField(read, target, fields, name);
  }

  private static String fieldHint(Shaped target, String name) {
    if (target.kind() != Kind.LIST) {
      return "only a map has fields; write " + target.shown();
    }
    return Set.of("length", "size", "count").contains(name)
        ? "write length(" + target.shown() + ")"
        : "write %1$s[0].%2$s, or map(%1$s, x => x.%2$s)".formatted(target.shown(), name);
  }

  private ValueShape otherField(Expr read, Shaped target, ValueShape.Fields fields, String name) {
    Set<String> names = fields.known().keySet();
    boolean doubtful =
        switch (fields.others()) {
          case NONE, UNDECLARED, REFUSED, UNEXPECTED -> true;
          case RARE -> name.equals(RESULT) || Suggestion.nearest(name, names).isPresent();
          case ANY -> false;
        };
    if (!doubtful) {
      return fields.isJson() ? ValueShape.Unknown.DATA : ValueShape.Unknown.ANY;
    }
    if (fields.others() == ValueShape.Others.NONE) {
      String reason = "%s has no field '%s'".formatted(target.shown(), name);
      return warnings.missing(read, reason, nameHint(target, fields, name));
    }
    if (fields.others() == ValueShape.Others.REFUSED) {
      warnings.warn(
          DiagnosticCode.ANSWER_UNDECLARED,
          read,
          "%s has no field '%s', because an approval refuses undeclared fields"
              .formatted(target.shown(), name),
          Suggestion.nearest(name, names).map(FixHint.MEANT::of).orElse(declaring(name)));
      return ValueShape.Unknown.ANY;
    }
    if (fields.others() == ValueShape.Others.UNEXPECTED) {
      String message = "%s has no field '%s'".formatted(target.shown(), name);
      doubt(read, message, nameHint(target, fields, name));
      return ValueShape.Unknown.ANY;
    }
    warnings.warn(
        DiagnosticCode.UNKNOWN_FIELD,
        read,
        "the type of %s has no field '%s'".formatted(target.shown(), name),
        Suggestion.hint(name, names));
    return ValueShape.Unknown.ANY;
  }

  /** Says how to declare a field of an answer. */
  static String declaring(String name) {
    return "declare it in the wait with its type, as in payload: { %s: \"%s\" }"
        .formatted(name, AnswerFields.VERDICTS.contains(name) ? "boolean" : "string");
  }

  private ValueShape badPosition(Expr read, String reason, String hint) {
    return warnings.missing(read, reason, DiagnosticCode.ALWAYS_MISSING.unlessIntended(hint));
  }

  private void doubt(Expr read, String message, String hint) {
    DiagnosticCode code = DiagnosticCode.UNKNOWN_FIELD;
    warnings.warn(code, read, message, code.unlessIntended(hint));
  }

  /** Authors often leave out a level, such as {@code result} or {@code body}. */
  private static String nameHint(Shaped target, ValueShape.Fields fields, String name) {
    Set<String> names = fields.known().keySet();
    if (Suggestion.nearest(name, names).isEmpty()) {
      if (fields.known().get(StartOptions.ITEMS)
              instanceof ValueShape.Items(ValueShape.Fields item, _)
          && item.known().containsKey(name)) {
        return FixHint.MEANT.of("%s.items[0].%s".formatted(target.shown(), name));
      }
      for (String level : List.of(RESULT, "body")) {
        ValueShape inner = fields.known().get(level);
        if (inner instanceof ValueShape.Unknown
            || (inner instanceof ValueShape.Fields map && map.known().containsKey(name))) {
          return FixHint.MEANT.of("%s.%s.%s".formatted(target.shown(), level, name));
        }
      }
    }
    return names.isEmpty() ? "it has no fields at all" : Suggestion.hint(name, names);
  }

  private ValueShape element(Expr read, Shaped target) {
    if (target.shape() instanceof ValueShape.Rows) {
      return ValueShape.Unknown.ANY;
    }
    return target.kind().isOneOf(Kind.ANY, Kind.LIST)
        ? target.shape().elements()
        : warnings.missing(read, target.described(), "only a list has elements");
  }

  /** Reads a part by a computed key. A number can also be the name of a field. */
  ValueShape at(Expr.At read, Shaped target, Shaped key) {
    if (target.shape() instanceof ValueShape.Rows(var row)) {
      return row;
    }
    if (!key.kind().isOneOf(Kind.ANY, Kind.NUMBER, Kind.TEXT)) {
      // The keys of windows and live tables can have all types, and their shapes are unknown.
      return target.kind() == Kind.LIST || target.shape() == ValueShape.Unknown.DATA
          ? badPosition(read, key.described(), "write a position, such as [0], or a name")
          : ValueShape.Unknown.ANY;
    }
    if (target.kind() == Kind.MAP) {
      return ValueShape.Unknown.ANY;
    }
    if (key.shape() instanceof ValueShape.Constant(Value.Num(var number))) {
      boolean mayBeList = target.kind() == Kind.LIST || target.shape() == ValueShape.Unknown.DATA;
      if (number.scale() > 0 && mayBeList) {
        return badPosition(
            read,
            "a position is a whole number",
            "write a position, such as [1], or the name of a field in quotes");
      }
      if (number.signum() < 0 && mayBeList && !read.countsFromEnd()) {
        return badPosition(
            read,
            "a position counts from the end only if it begins with a minus sign or a negative"
                + " constant",
            "write [%s]".formatted(number.toPlainString()));
      }
    }
    if (target.kind() == Kind.LIST && key.kind() == Kind.TEXT) {
      return warnings.missing(
          read, target.described() + ", and " + key.described(), "write a position, such as [0]");
    }
    return element(read, target);
  }
}
