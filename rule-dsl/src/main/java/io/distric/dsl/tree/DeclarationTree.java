package io.distric.dsl.tree;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Table;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds and replaces the expressions that an author has written in a declaration. It follows the
 * components of all records of the syntax tree, so that no place can be forgotten.
 */
public final class DeclarationTree {

  private static final ClassValue<List<RecordComponent>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          // The cells of a table are values, and nobody has written a translation.
          boolean hasExpressions =
              type.isRecord()
                  && type.getPackage().equals(Expr.class.getPackage())
                  && type != Table.class
                  && type != DmnSource.Translation.class;
          return hasExpressions ? List.of(type.getRecordComponents()) : List.of();
        }
      };

  private DeclarationTree() {}

  /** Returns the whole expressions of a declaration, without the parts of each. */
  public static List<Expr> expressions(Object declaration) {
    List<Expr> found = new ArrayList<>();
    var _ =
        rewritten(
            declaration,
            expr -> {
              found.add(expr);
              return expr;
            });
    return found;
  }

  /** Applies a change to each whole expression. Parts without a changed one are not copied. */
  @SuppressWarnings("unchecked") // a copy has the class of its original
  public static <T> T rewritten(T declaration, UnaryOperator<Expr> change) {
    return (T) part(declaration, change);
  }

  private static Object part(Object part, UnaryOperator<Expr> change) {
    return switch (part) {
      case Expr expr -> change.apply(expr);
      case Optional<?> optional -> {
        Object[] parts = parts(optional.stream().toArray(), change);
        yield parts == null ? optional : Optional.of(parts[0]);
      }
      case List<?> list -> {
        Object[] parts = parts(list.toArray(), change);
        yield parts == null ? list : Arrays.asList(parts);
      }
      default -> record(part, change);
    };
  }

  private static Object record(Object record, UnaryOperator<Expr> change) {
    List<RecordComponent> components = COMPONENTS.get(record.getClass());
    try {
      Object[] values = new Object[components.size()];
      for (int i = 0; i < values.length; i++) {
        values[i] = components.get(i).getAccessor().invoke(record);
      }
      Object[] parts = parts(values, change);
      if (parts == null) {
        return record;
      }
      Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
      return record.getClass().getConstructor(types).newInstance(parts);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("internal error: a record of the syntax tree cannot be copied", e);
    }
  }

  /** Replaces the elements of an array, and returns it. Returns null if none has changed. */
  @SuppressWarnings("ReferenceEquality") // an unchanged part is the same object
  private static Object @Nullable [] parts(Object[] parts, UnaryOperator<Expr> change) {
    boolean changed = false;
    for (int i = 0; i < parts.length; i++) {
      Object before = parts[i];
      if (before != null) {
        parts[i] = part(before, change);
        changed |= parts[i] != before;
      }
    }
    return changed ? parts : null;
  }
}
