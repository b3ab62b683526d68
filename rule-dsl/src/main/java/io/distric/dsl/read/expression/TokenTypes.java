package io.distric.dsl.read.expression;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.grammar.DistricLexer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the groups of a token type. Some of them depend on the order in the grammar. */
public final class TokenTypes {

  /** The declaration that each type of token begins, by the number of the type. */
  private static final List<Optional<DeclarationKind>> DECLARATIONS =
      IntStream.rangeClosed(0, DistricLexer.VOCABULARY.getMaxTokenType())
          .mapToObj(
              type ->
                  DeclarationKind.ofKeyword(
                      literal(type == DistricLexer.MESSAGE ? DistricLexer.SCHEMA : type)))
          .toList();

  private TokenTypes() {}

  /** The text of a keyword or sign; empty for tokens without a fixed text. */
  public static String literal(int type) {
    String literal = DistricLexer.VOCABULARY.getLiteralName(type);
    return literal == null ? "" : literal.substring(1, literal.length() - 1);
  }

  /** The kind of declaration whose keyword the token is. */
  public static Optional<DeclarationKind> declaration(int type) {
    return type < 0 ? Optional.empty() : DECLARATIONS.get(type);
  }

  /** 1 for an opening bracket, -1 for a closing one, 0 for other tokens. */
  public static int nesting(int type) {
    return switch (type) {
      case DistricLexer.LEFT_PARENTHESIS,
          DistricLexer.LEFT_BRACKET,
          DistricLexer.LEFT_BRACE,
          DistricLexer.OPEN_PART ->
          1;
      case DistricLexer.RIGHT_PARENTHESIS, DistricLexer.RIGHT_BRACKET, DistricLexer.RIGHT_BRACE ->
          -1;
      default -> 0;
    };
  }

  /** Whether a declaration begins with the token, such as {@code rule}. */
  public static boolean beginsDeclaration(int type) {
    return type >= DistricLexer.PACKAGE && type <= DistricLexer.TEST;
  }

  /** Whether the token is a keyword of a clause, such as {@code when}. */
  public static boolean isClauseWord(int type) {
    return type >= DistricLexer.VERSION && type <= DistricLexer.FAULT;
  }

  /** Whether the token is a name without quotes. Some keywords are also valid as such a name. */
  public static boolean isWord(int type) {
    return type == DistricLexer.NAME
        || (type >= DistricLexer.ENDPOINT && type <= DistricLexer.FAIL);
  }

  /** Whether the token is the keyword of a declaration, and also valid as a name. */
  public static boolean mayBeginDeclaration(int type) {
    return type == DistricLexer.MESSAGE
        || declaration(type).filter(DeclarationKind::isAlsoName).isPresent();
  }

  /** Whether the token can be a name or the beginning of one. */
  public static boolean isName(int type) {
    return switch (type) {
      case DistricLexer.QUOTED_NAME,
          DistricLexer.OPEN_TEXT,
          DistricLexer.RAW_TEXT,
          DistricLexer.UNCLOSED_NAME,
          DistricLexer.UNCLOSED_RAW_TEXT ->
          true;
      default -> isWord(type) || isClauseWord(type) || beginsDeclaration(type);
    };
  }

  /** Whether the token can follow the name of a declaration, or the quote before the name. */
  public static boolean followsName(int type) {
    return switch (type) {
      case DistricLexer.LEFT_BRACE,
          DistricLexer.OPEN_TEXT,
          DistricLexer.RAW_TEXT,
          DistricLexer.ASSIGN,
          DistricLexer.LEFT_PARENTHESIS,
          DistricLexer.FROM,
          DistricLexer.KEY,
          DistricLexer.MATCH,
          DistricLexer.CHARACTERS ->
          true;
      default -> false;
    };
  }

  /**
   * Whether a clause or a declaration can end with the token. Operators such as {@code matches} can
   * also be names of fields.
   */
  public static boolean canEndClause(int type) {
    return switch (type) {
      case DistricLexer.RIGHT_PARENTHESIS,
          DistricLexer.RIGHT_BRACKET,
          DistricLexer.RIGHT_BRACE,
          DistricLexer.CLOSE_TEXT,
          DistricLexer.UNCLOSED_TEXT,
          DistricLexer.UNCLOSED_RAW_TEXT,
          DistricLexer.BETWEEN,
          DistricLexer.MATCHES,
          DistricLexer.CONTAINS,
          DistricLexer.STARTS_WITH,
          DistricLexer.ENDS_WITH,
          DistricLexer.MISSING,
          DistricLexer.PRESENT,
          DistricLexer.UNKNOWN ->
          true;
      case DistricLexer.OPEN_TEXT -> false;
      default -> isOperand(type) || isClauseWord(type) || beginsDeclaration(type);
    };
  }

  /** Whether the token is a keyword of expressions, such as {@code and} or {@code true}. */
  public static boolean isOperatorWord(int type) {
    return type >= DistricLexer.AND && type <= DistricLexer.PRESENT;
  }

  /** Whether the token is an operator, which makes the syntax tree deeper. */
  public static boolean isOperator(int type) {
    return switch (type) {
      case DistricLexer.AND,
          DistricLexer.OR,
          DistricLexer.NOT,
          DistricLexer.COALESCE,
          DistricLexer.QUESTION,
          DistricLexer.PLUS,
          DistricLexer.MINUS,
          DistricLexer.STAR,
          DistricLexer.SLASH,
          DistricLexer.POWER,
          DistricLexer.REMAINDER ->
          true;
      default -> false;
    };
  }

  /** Whether the token is a name or a constant, or the beginning of one. */
  public static boolean isOperand(int type) {
    return switch (type) {
      case DistricLexer.QUOTED_NAME,
          DistricLexer.NUMBER,
          DistricLexer.MALFORMED_NUMBER,
          DistricLexer.DURATION,
          DistricLexer.SIZE,
          DistricLexer.PERCENT,
          DistricLexer.DATE,
          DistricLexer.RAW_TEXT,
          DistricLexer.OPEN_TEXT,
          DistricLexer.TRUE,
          DistricLexer.FALSE,
          DistricLexer.NULL ->
          true;
      default -> isWord(type);
    };
  }
}
