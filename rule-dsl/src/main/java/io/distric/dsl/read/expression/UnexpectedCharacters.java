package io.distric.dsl.read.expression;

import static io.distric.dsl.read.expression.TypingMistakes.sentence;

import io.distric.dsl.read.expression.SyntaxErrors.Sentence;
import io.distric.grammar.DistricLexer;
import java.text.Normalizer;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;

/**
 * Suggests corrections for characters that the rule language does not use, based on the text around
 * them.
 */
final class UnexpectedCharacters {

  private UnexpectedCharacters() {}

  /** A message for an unexpected character; empty to use the general message. */
  static Optional<Sentence> at(TokenStream tokens, Token token) {
    String character = token.getText();
    Token before = token.getTokenIndex() > 0 ? tokens.get(token.getTokenIndex() - 1) : null;
    int next = token.getTokenIndex() + 1;
    Token after = next < tokens.size() ? tokens.get(next) : token;

    if (isMark(character.codePointAt(0)) && before != null && isNext(before, token)) {
      return ofMark(before.getText() + character, isNext(token, after) ? after.getText() : "");
    }
    boolean name = TokenTypes.isName(after.getType()) && isNext(token, after);
    return name && "@$".contains(character)
        ? sentence(
            "a name cannot begin with '" + character + "'",
            "put it in backticks: `" + character + after.getText() + "`")
        : Optional.empty();
  }

  /** A message for a combining accent or a sign of another script. */
  private static Optional<Sentence> ofMark(String written, String rest) {
    String composed = Normalizer.normalize(written, Normalizer.Form.NFC);
    String letter = written.substring(written.offsetByCodePoints(written.length(), -2));
    return composed.length() < written.length()
        ? sentence(
            "'" + letter + "' is written as two characters, a letter and its accent",
            "write it as one character: " + composed + rest)
        : sentence(
            "'" + letter + "' is only allowed in names in backticks", "put the name in backticks");
  }

  private static boolean isMark(int c) {
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
  }

  private static boolean isNext(Token first, Token second) {
    return second.getType() != Token.EOF && first.getStopIndex() + 1 == second.getStartIndex();
  }

  /** Whether the token is a word that compares two values. */
  static boolean isWordOperator(int type) {
    return switch (type) {
      case DistricLexer.CONTAINS,
          DistricLexer.STARTS_WITH,
          DistricLexer.ENDS_WITH,
          DistricLexer.MATCHES ->
          true;
      default -> false;
    };
  }
}
