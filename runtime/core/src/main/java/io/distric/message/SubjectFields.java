package io.distric.message;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields that identify the person whom a message is about. Immutable.
 *
 * @param bySchema the names along the path of each schema's subject
 */
public record SubjectFields(SortedMap<String, List<String>> bySchema) {

  /** A longer text identifies nobody, and each instance would store it. */
  public static final int LENGTH_MAX = 256;

  public static final SubjectFields NONE = new SubjectFields(new TreeMap<>());

  public SubjectFields {
    bySchema = Collections.unmodifiableSortedMap(new TreeMap<>(bySchema));
  }

  /** Returns the subjects that the schemas of a model name. */
  public static SubjectFields of(Model model) {
    SortedMap<String, List<String>> paths = new TreeMap<>();
    for (Schema schema : model.schemas()) {
      schema.subject().ifPresent(path -> paths.put(schema.name(), names(path)));
    }
    return new SubjectFields(paths);
  }

  /** Returns the names along the path of a field, up to the first list. */
  public static List<String> names(Expr.Path path) {
    return path.field().stream()
        .takeWhile(Expr.Segment.Name.class::isInstance)
        .map(segment -> ((Expr.Segment.Name) segment).name())
        .toList();
  }

  /**
   * Returns the first subject that the schemas of a message find, or null.
   *
   * @param stored the message after the changes of the rules, so that no removed value is stored
   */
  public @Nullable String in(List<String> schemas, byte[] stored) {
    for (String schema : schemas) {
      List<String> path = bySchema.get(schema);
      String subject = path == null ? null : at(path, LazyJson.trusted(stored));
      if (subject != null) {
        return subject;
      }
    }
    return null;
  }

  /** Returns a text or a number as text, as keys of windows and tables have it; else null. */
  public static @Nullable String at(List<String> path, Value message) {
    Value value = message;
    for (String name : path) {
      value = Paths.field(value, name);
    }
    return (value instanceof Value.Text || value instanceof Value.Num)
            && Functions.text(value) instanceof Value.Text(String text)
            && text.length() <= LENGTH_MAX
        ? text
        : null;
  }
}
