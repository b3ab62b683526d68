package io.distric.dsl.check;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import java.util.Locale;
import java.util.Optional;

/** Tells which file declares which part of a model. */
@FunctionalInterface
public interface Sources {

  /**
   * The file that declares an item; empty if the item is already in the catalog. For such items
   * only errors are reported, because changes of other items can cause them.
   *
   * @param part the kind of item
   */
  Optional<String> file(Part part, String id);

  /** The file that declares the same item a second time. */
  default Optional<String> again(Part part, String id) {
    return file(part, id);
  }

  /** For a model whose items are all in one file. */
  static Sources of(String file) {
    return (_, _) -> Optional.of(file);
  }

  /** The kinds of items in a model: one constant for each {@link DeclarationKind}. */
  enum Part {
    SCHEMA,
    CONSTANT,
    LIST,
    TABLE,
    MACRO,
    RULE,
    CHAIN,
    WORKFLOW,
    SCHEDULE,
    TEST,
    ENDPOINT,
    CONNECTION,
    WINDOW,
    DECISION,
    MODEL;

    public static Part of(DeclarationKind kind) {
      return valueOf(kind.name());
    }

    public static Part of(Configured.Kind kind) {
      return of(kind.declaration());
    }

    /** The name of this kind of item in messages. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
