package io.distric.dsl.editor.names;

import java.util.Set;

/**
 * A name, key or text in a syntax tree. The number and order of the words of a file do not depend
 * on their meanings, so that the words of two versions of the file can be compared.
 *
 * @param meanings all that the word can refer to
 * @param line the line of the word, or of the clause around it
 */
record Word(String text, Set<Name> meanings, Role role, int line) {

  /** What a word does. */
  enum Role {
    DECLARATION,
    USE,
    /** A text in quotes. */
    TEXT,
    /** The code of an MVEL expression. */
    CODE
  }
}
