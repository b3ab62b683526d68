package io.distric.dsl.text;

import io.distric.dsl.ast.Expr;
import java.util.List;
import java.util.stream.Stream;

/** An expression that gives a text, divided by where its characters come from. */
public sealed interface TextPart {

  /** The author's statement about a value. */
  enum Mark {
    NONE,
    /** It is a result of {@code escape_xml}. */
    ESCAPED,
    /** It is a result of {@code raw}. */
    RAW
  }

  /**
   * A literal, a constant or a secret.
   *
   * @param sample one of the texts that it can give
   */
  record Written(Expr expr, String sample) implements TextPart {}

  /**
   * A value.
   *
   * @param meant the expression, with the first element of its list for each name of an element
   */
  record Inserted(Expr expr, Expr meant, Mark mark) implements TextPart {}

  /** A template or a sum. */
  record Sequence(List<TextPart> parts) implements TextPart {}

  /** A conditional expression, or {@code ??}. */
  record Choice(Expr condition, TextPart then, TextPart otherwise) implements TextPart {}

  /**
   * A call of {@code join}.
   *
   * @param name the name of the element in {@code each}
   */
  record Joined(Expr list, String name, TextPart each, TextPart separator) implements TextPart {}

  /** The whole texts among which this part chooses, or else itself. */
  default List<TextPart> choices() {
    return this instanceof Choice(_, var then, var otherwise)
        ? Stream.concat(then.choices().stream(), otherwise.choices().stream()).toList()
        : List.of(this);
  }

  /** The written parts and the values, in their order. */
  default Stream<TextPart> leaves() {
    return switch (this) {
      case Written _, Inserted _ -> Stream.of(this);
      case Sequence(var parts) -> parts.stream().flatMap(TextPart::leaves);
      case Choice _ -> choices().stream().flatMap(TextPart::leaves);
      case Joined(_, _, var each, var separator) ->
          Stream.concat(each.leaves(), separator.leaves());
    };
  }

  /** The value that is the whole text, if there is one. */
  default Stream<Inserted> whole() {
    return switch (this) {
      case Inserted value -> Stream.of(value);
      case Sequence(var parts) when parts.size() == 1 -> parts.getFirst().whole();
      case Choice _ -> choices().stream().flatMap(TextPart::whole);
      case Written _, Sequence _, Joined _ -> Stream.empty();
    };
  }
}
