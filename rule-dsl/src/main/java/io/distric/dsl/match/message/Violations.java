package io.distric.dsl.match.message;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Value;
import java.util.List;

/** Compares a value that is not a message, such as the input of a workflow, with its fields. */
public final class Violations {

  private Violations() {}

  /**
   * Does the same as {@link #of(List, Value)}.
   *
   * @param needsOffset whether a timestamp with a time of day needs an offset
   */
  public static List<Violation> of(List<Schema.Field> declared, Value object, boolean needsOffset) {
    return of(object, new Schema.Type.ObjectType(declared), new TypeCheck(needsOffset));
  }

  /** Returns the first fields that are missing or have another type. Ignores undeclared fields. */
  public static List<Violation> of(List<Schema.Field> declared, Value object) {
    return of(object, new Schema.Type.ObjectType(declared));
  }

  /** Does the same, but needs offsets, and also returns the first undeclared fields. */
  public static List<Violation> ofClosed(List<Schema.Field> declared, Value object) {
    TypeCheck check = new TypeCheck(true);
    check.field(object, new Schema.Type.ObjectType(declared), declared.isEmpty(), () -> "");
    check.undeclared(object, declared, "");
    return check.violations();
  }

  /** Returns the first parts of a value that do not have their types. */
  public static List<Violation> of(Value value, Schema.Type type) {
    return of(value, type, new TypeCheck(false));
  }

  private static List<Violation> of(Value value, Schema.Type type, TypeCheck check) {
    check.field(value, type, false, () -> "");
    return check.violations();
  }
}
