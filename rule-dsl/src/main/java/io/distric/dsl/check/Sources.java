package io.distric.dsl.check;

import io.distric.dsl.ast.DeclarationKind;
import java.util.Optional;

/** Tells which file declares which part of a model. */
@FunctionalInterface
public interface Sources {

  /**
   * The file that declares an item; empty if the item is already in the catalog. For such items
   * only errors are reported, because changes of other items can cause them.
   */
  Optional<String> file(DeclarationKind kind, String id);

  /** The file that declares the same item a second time. */
  default Optional<String> again(DeclarationKind kind, String id) {
    return file(kind, id);
  }

  /** For a model whose items are all in one file. */
  static Sources of(String file) {
    return (_, _) -> Optional.of(file);
  }
}
