package io.distric.dsl.editor;

import io.distric.dsl.read.Lexeme;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a {@link Reference} while its names are scanned. Confined to its {@link DocumentScanner}.
 */
final class ReferenceBuilder {

  private Reference.Kind kind;
  private final int owner;
  private final List<String> names = new ArrayList<>();
  private final List<TextRange> places = new ArrayList<>();

  ReferenceBuilder(Reference.Kind kind, int owner) {
    this.kind = kind;
    this.owner = owner;
  }

  void add(Lexeme name) {
    names.add(name.name());
    places.add(new TextRange(name.start(), name.end()));
  }

  /** Adds names that are not in the text. */
  void addImplied(List<String> implied) {
    names.addAll(implied);
    implied.forEach(_ -> places.add(Reference.IMPLIED));
  }

  void kind(Reference.Kind newKind) {
    kind = newKind;
  }

  Reference.Kind kind() {
    return kind;
  }

  List<String> names() {
    return names;
  }

  String dotted() {
    return String.join(".", names);
  }

  Reference reference() {
    return new Reference(kind, names, places, owner);
  }
}
