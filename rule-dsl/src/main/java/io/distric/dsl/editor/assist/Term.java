package io.distric.dsl.editor.assist;

import io.distric.dsl.read.Lexeme;
import java.util.stream.Stream;

/**
 * A word, a sign, a text in quotes, or a pair of brackets with its content.
 *
 * @param lexeme the word, the content of the text, or the opening bracket
 * @param inner the content of brackets, or the expressions in a text
 * @param hasCursor whether the cursor is at this term or inside it
 */
record Term(Lexeme lexeme, Phrase inner, boolean startsLine, boolean hasCursor) {

  /** Stands for the positions before and after a phrase. */
  static final Term NONE =
      new Term(new Lexeme(Lexeme.Kind.SIGN, "", 0, 0), Phrase.EMPTY, false, false);

  /** Whether the term is one of these words, signs or opening brackets. */
  boolean is(String... written) {
    return Stream.of(written).anyMatch(lexeme::is);
  }

  String name() {
    return lexeme.name();
  }

  boolean isText() {
    return lexeme.kind() == Lexeme.Kind.CHARACTERS;
  }

  /** Whether the term can be a name, with or without quotes. */
  boolean isName() {
    return lexeme.isName() || isText();
  }

  /** Whether the term is the word or the text that the author is typing. */
  boolean isCursor() {
    return hasCursor && !inner.hasCursor();
  }
}
