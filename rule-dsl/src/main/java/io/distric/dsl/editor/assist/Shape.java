package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.Symbol;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The known structure of a value that is read or expected.
 *
 * @param fields the known fields; for a list, those of its elements. They are computed on demand,
 *     because the workflows of a draft can refer to each other in a cycle
 * @param texts the known texts that the value or its elements can be
 */
record Shape(Form form, Supplier<List<Field>> fields, Collection<String> texts) {

  static final Shape UNKNOWN = of(List::of);

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

  enum Form {
    VALUE,
    LIST,
    /** Only a literal is valid, and no other expression. */
    LITERAL
  }

  /** A field or a variable, with the texts and the rank of its {@link Proposal}. */
  record Field(String name, Shape shape, String detail, String doc, int rank) {

    Field(String name, Shape shape, String doc) {
      this(name, shape, "", doc, 0);
    }

    Field(String name, String doc) {
      this(name, UNKNOWN, doc);
    }

    static Field of(Symbol symbol) {
      return new Field(symbol.name(), Shape.of(symbol), symbol.detail(), "", 0);
    }

    Field ranked(int other) {
      return new Field(name, shape, detail, doc, other);
    }
  }

  static Shape of(Supplier<List<Field>> fields) {
    return new Shape(Form.VALUE, fields, List.of());
  }

  /** The shape of a declared field, or of a declaration with fields. */
  static Shape of(Symbol symbol) {
    String type = symbol.detail();
    return new Shape(
        type.startsWith("list<") || type.startsWith("map<") ? Form.LIST : Form.VALUE,
        ofParts(symbol, Symbol.Kind.FIELD).fields,
        type.contains("enum(")
            ? QUOTED.matcher(type).results().map(it -> it.group(1)).toList()
            : List.of());
  }

  static Shape ofParts(Symbol owner, Symbol.Kind kind) {
    return of(() -> owner.parts().stream().filter(it -> it.kind() == kind).map(Field::of).toList());
  }

  /** The shape of a map with these entries. */
  static Shape ofEntries(Phrase map) {
    return of(
        () ->
            map.entries().entrySet().stream()
                .map(it -> new Field(it.getKey(), ofLiteral(it.getValue()), ""))
                .toList());
  }

  /** The shape of an expression, as far as it consists of maps, lists and texts. */
  static Shape ofLiteral(Phrase value) {
    Term only = value.size() == 1 ? value.at(0) : Term.NONE;
    if (only.is("[")) {
      return union(only.inner().items().stream().map(Shape::ofLiteral)).as(Form.LIST);
    }
    if (only.isText()) {
      return only.inner().size() == 0 ? ofTexts(value.texts()) : UNKNOWN;
    }
    return only.is("{") ? ofEntries(only.inner()) : UNKNOWN;
  }

  static Shape ofNames(Collection<String> names) {
    return of(() -> names.stream().map(name -> new Field(name, "")).toList());
  }

  static Shape ofTexts(Collection<String> texts) {
    return new Shape(Form.VALUE, List::of, texts);
  }

  /** The shape of a value that has one of several shapes. */
  static Shape union(Stream<Shape> shapes) {
    List<Shape> all = shapes.toList();
    return new Shape(
        all.isEmpty() ? Form.VALUE : all.getFirst().form,
        () -> all.stream().flatMap(it -> it.fields.get().stream()).toList(),
        all.stream().flatMap(it -> it.texts.stream()).toList());
  }

  Shape field(String name) {
    return union(fields.get().stream().filter(it -> it.name.equals(name)).map(Field::shape));
  }

  Shape element() {
    return form == Form.LIST ? as(Form.VALUE) : this;
  }

  Shape as(Form other) {
    return new Shape(other, fields, texts);
  }
}
