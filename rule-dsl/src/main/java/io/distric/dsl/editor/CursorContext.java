package io.distric.dsl.editor;

import io.distric.dsl.read.Lexeme;
import java.util.Optional;
import java.util.Set;

/**
 * The surroundings of the cursor, from which the completion finds its proposals.
 *
 * @param kind kind of the innermost {@link OpenBlock}
 * @param clause current clause, key or part of a step, as in {@link OpenBlock#clause}
 * @param subject further description of the block, as in {@link OpenBlock#subject}
 * @param before the previous word; empty at the beginning of the document
 * @param operand whether the previous word ends a value, so that an operator can follow
 * @param word position of the word at the cursor
 * @param prefix the letters of this word before the cursor
 * @param inTextOrComment whether the cursor is in a comment or a text
 * @param declaration the declaration around the cursor, with the parts above the cursor
 */
public record CursorContext(
    OpenBlock.Kind kind,
    String clause,
    String subject,
    String before,
    boolean operand,
    TextRange word,
    String prefix,
    boolean inTextOrComment,
    Optional<Symbol> declaration) {

  /** Words after which a value follows, and not an operator. */
  private static final Set<String> CLAUSE_STARTS =
      Set.of(
          "when",
          "except",
          "if",
          "until",
          "expect",
          "always",
          "case",
          "at",
          "priority",
          "tags",
          "in");

  static CursorContext of(DocumentScanner scan, TextRange word, String prefix, boolean comment) {
    OpenBlock block = scan.block();
    Lexeme before = scan.before();
    SymbolBuilder declared =
        block.kind == OpenBlock.Kind.FILE && block.clause.isEmpty() ? null : scan.declaration();
    return new CursorContext(
        block.kind,
        block.clause,
        block.subject,
        before == null ? "" : before.text(),
        before != null && endsOperand(before),
        word,
        prefix,
        comment || scan.inText(),
        Optional.ofNullable(declared).map(SymbolBuilder::symbol));
  }

  static boolean endsOperand(Lexeme before) {
    return switch (before.kind()) {
      case WORD -> !Vocabulary.isOperator(before.text()) && !CLAUSE_STARTS.contains(before.text());
      case QUOTED_NAME, QUANTITY, RAW_TEXT, CLOSE_TEXT -> true;
      case SIGN -> before.is(")") || before.is("]") || before.is("}");
      case OPEN_TEXT, CHARACTERS, OPEN_PART, COMMENT -> false;
    };
  }
}
