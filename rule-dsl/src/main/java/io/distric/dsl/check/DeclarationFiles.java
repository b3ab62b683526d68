package io.distric.dsl.check;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Model;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores which file declares each item, to name the file in diagnostics. Confined to one thread
 * while files are added.
 */
public final class DeclarationFiles implements Sources {

  private final Map<Key, String> firstFile = new HashMap<>();
  private final Map<Key, String> secondFile = new HashMap<>();

  private record Key(DeclarationKind part, String name) {}

  public void add(String file, Model model) {
    for (Declared declaration : model.declarations()) {
      Key key = new Key(declaration.kind(), declaration.name());
      if (firstFile.putIfAbsent(key, file) != null) {
        secondFile.putIfAbsent(key, file);
      }
    }
  }

  @Override
  public Optional<String> file(DeclarationKind part, String id) {
    return Optional.ofNullable(firstFile.get(new Key(part, id)));
  }

  /**
   * Returns the file with the second declaration of an item. An item with a single declaration can
   * be a duplicate too: a constant and a list cannot have the same name.
   */
  @Override
  public Optional<String> again(DeclarationKind part, String id) {
    return Optional.ofNullable(secondFile.get(new Key(part, id))).or(() -> file(part, id));
  }
}
