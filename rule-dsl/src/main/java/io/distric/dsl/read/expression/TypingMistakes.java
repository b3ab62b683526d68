package io.distric.dsl.read.expression;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.read.expression.SyntaxErrors.Sentence;
import io.distric.dsl.source.Suggestion;
import io.distric.grammar.DistricLexer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.BufferedTokenStream;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.jspecify.annotations.Nullable;

/** Recognises typical typing mistakes by the tokens around the one at which the parser stopped. */
final class TypingMistakes {

  private static final List<String> CLAUSES =
      List.of("when", "except", "emit", "remove", "stop", "priority", "tags", "with", "after");

  private static final List<String> EXPECTED =
      List.of(
          "match", "no", "run", "emit", "signal", "cancel", "reply", "request", "workflow", "task");

  private TypingMistakes() {}

  static Optional<Sentence> at(Parser parser, Token token) {
    TokenStream tokens = whole(parser);
    Token before = tokens.LT(-1);
    String word = token.getText();
    Optional<Sentence> number = afterNumber(parser, token);
    if (number.isPresent()) {
      return number;
    }
    if (token.getType() == DistricLexer.DOT && following(tokens, token) == DistricLexer.NUMBER) {
      return sentence("a number must begin with a digit", "write 0." + textAfter(tokens, token));
    }
    if (word.equals("+") && following(tokens, token) == DistricLexer.NUMBER) {
      String digits = textAfter(tokens, token);
      return sentence(
          "a number cannot have a plus sign",
          "write %s, or \"+%s\" if it is a code".formatted(digits, digits));
    }
    if (word.equals("..") && before != null && TokenTypes.isName(before.getType())) {
      return sentence("'..' is not valid in a path", "write one dot, as in user.id");
    }
    if (before != null && word.equals(",") && innermost(tokens, token) == null) {
      return tokens.get(0).getType() == DistricLexer.LIST
          ? sentence(
              "a ',' is only allowed in a list",
              "write [ before the first element and ] after the last one")
          : sentence("',' cannot join conditions", "write 'and' or 'or'");
    }
    if (before != null && tokens.LT(-2) != null && tokens.LT(-2).getType() == DistricLexer.EXPECT) {
      if (before.getType() == DistricLexer.NO) {
        return sentence(
            "'" + word + "' cannot follow 'expect no'",
            "write match, run, emit, signal, cancel, request, workflow or task after it");
      }
      Optional<String> meant = Suggestion.nearest(before.getText(), EXPECTED);
      if (meant.filter(other -> !other.equals(before.getText())).isPresent()) {
        return sentence(
            "'" + before.getText() + "' is not a valid expectation", FixHint.MEANT.of(meant.get()));
      }
    }
    if (before(tokens, token) == DistricLexer.NOT
        && UnexpectedCharacters.isWordOperator(token.getType())) {
      return sentence("'not' must be before the whole comparison", "write not a " + word + " b");
    }
    if (word.equals("then")) {
      return sentence("the rule language has no 'then'", FixHint.REMOVE.of(""));
    }
    return bracket(tokens, token);
  }

  /** The message for a sign that belongs to the number before it. */
  static Optional<Sentence> afterNumber(Parser parser, Token token) {
    TokenStream tokens = whole(parser);
    Token before = tokens.LT(-1);
    return before != null && before.getType() == DistricLexer.NUMBER
        ? afterNumber(tokens, token, before)
        : Optional.empty();
  }

  private static Optional<Sentence> afterNumber(TokenStream tokens, Token token, Token before) {
    String word = token.getText();
    String quantity = ForeignWords.quantity(before.getText(), word);
    if (!quantity.isEmpty()) {
      String fault =
          quantity.endsWith(word)
              ? "must follow the number without a space"
              : "is not a unit of the language";
      return sentence("'" + word + "' " + fault, "write " + quantity);
    }
    boolean thousands =
        word.equals(",")
            && innermost(tokens, token) == null
            && following(tokens, token) == DistricLexer.NUMBER;
    return thousands
        ? sentence(
            "a number cannot contain ','",
            before.getText().contains(".")
                ? "write " + before.getText().replace(".", "") + "." + textAfter(tokens, token)
                : "write " + before.getText() + "_" + textAfter(tokens, token))
        : Optional.empty();
  }

  /** The message for a token that cannot be in its brackets, or for a misspelt clause. */
  private static Optional<Sentence> bracket(TokenStream tokens, Token token) {
    Token open = innermost(tokens, token);
    int type = token.getType();
    if (open == null) {
      Optional<String> clause =
          type == DistricLexer.NAME && token.getText().length() > 2
              ? Suggestion.nearest(token.getText(), CLAUSES)
              : Optional.empty();
      return clause.flatMap(
          c ->
              sentence(
                  "'" + token.getText() + "' is not an operator or a clause", FixHint.MEANT.of(c)));
    }
    if (type == DistricLexer.COMMA && open.getType() == DistricLexer.LEFT_PARENTHESIS) {
      return sentence("',' is not allowed in parentheses", "write a list in brackets: [a, b]");
    }
    boolean value =
        type == DistricLexer.OPEN_TEXT
            || type == DistricLexer.RAW_TEXT
            || type == DistricLexer.NUMBER;
    if (value && open.getType() == DistricLexer.LEFT_BRACKET) {
      return sentence("a comma is missing before this", "write [a, b]");
    }
    boolean keyed = following(tokens, token) == DistricLexer.COLON;
    if (keyed && before(tokens, token) != DistricLexer.COMMA && open.getText().equals("{")) {
      return sentence(
          "a comma is missing before '" + token.getText() + "'", "write { a: 1, b: 2 }");
    }
    if (TokenTypes.isClauseWord(type) || TokenTypes.beginsDeclaration(type)) {
      return sentence(
          "the '%s' in column %d is not closed before '%s'"
              .formatted(open.getText(), open.getCharPositionInLine() + 1, token.getText()),
          FixHint.CLOSE.of(closing(open)));
    }
    return Optional.empty();
  }

  /**
   * Finds the quote that is probably not closed. If a quote is missing, the rest of the line is
   * read as text and the text as code, so that the parser reports a later position.
   */
  static Optional<Token> unclosedTextIn(Parser parser, Token token) {
    TokenStream tokens = whole(parser);
    for (int at = token.getTokenIndex() + 1; at > 0 && at < tokens.size(); at++) {
      Token later = tokens.get(at);
      if (later.getLine() != token.getLine()) {
        return Optional.empty();
      }
      if (later.getType() == DistricLexer.UNCLOSED_TEXT
          || later.getType() == DistricLexer.UNCLOSED_RAW_TEXT) {
        return Optional.of(later);
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the colon of {@code list[1:]} in the rest of a line. The parser can stop before it, when
   * it looks ahead to choose a clause.
   */
  static Optional<Token> rangeOfPositions(Parser parser, Token token) {
    TokenStream tokens = whole(parser);
    Deque<Token> open = new ArrayDeque<>();
    for (int at = 0; at < tokens.size() && tokens.get(at).getLine() <= token.getLine(); at++) {
      Token next = tokens.get(at);
      int type = next.getType();
      Token around = open.peek();
      if (TokenTypes.nesting(type) > 0 || type == DistricLexer.QUESTION) {
        open.push(next);
      } else if (TokenTypes.nesting(type) < 0) {
        open.poll();
      } else if (type == DistricLexer.COLON && around != null) {
        if (around.getType() == DistricLexer.QUESTION) {
          open.pop();
        } else if (at >= token.getTokenIndex() && selects(tokens, around)) {
          return Optional.of(next);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a token is a bracket that directly follows a value. */
  private static boolean selects(TokenStream tokens, Token open) {
    int type = before(tokens, open);
    return open.getType() == DistricLexer.LEFT_BRACKET
        && (TokenTypes.isName(type) || TokenTypes.nesting(type) < 0)
        && tokens.get(open.getTokenIndex() - 1).getStopIndex() + 1 == open.getStartIndex();
  }

  /** Returns all tokens. The parser has only read those that it needed. */
  private static TokenStream whole(Parser parser) {
    TokenStream tokens = parser.getTokenStream();
    if (tokens instanceof BufferedTokenStream buffered) {
      buffered.fill();
    }
    return tokens;
  }

  /** The innermost opening bracket around a token, or null. */
  private static @Nullable Token innermost(TokenStream tokens, Token token) {
    Deque<Token> open = new ArrayDeque<>();
    for (int at = 0; at < token.getTokenIndex(); at++) {
      Token earlier = tokens.get(at);
      int nesting = TokenTypes.nesting(earlier.getType());
      if (nesting > 0) {
        open.push(earlier);
      } else if (nesting < 0) {
        open.poll();
      }
    }
    return open.peek();
  }

  private static int before(TokenStream tokens, Token token) {
    int at = token.getTokenIndex() - 1;
    return at < 0 ? Token.EOF : tokens.get(at).getType();
  }

  private static int following(TokenStream tokens, Token token) {
    int next = token.getTokenIndex() + 1;
    return next < tokens.size() ? tokens.get(next).getType() : Token.EOF;
  }

  private static String textAfter(TokenStream tokens, Token token) {
    return tokens.get(token.getTokenIndex() + 1).getText();
  }

  private static String closing(Token open) {
    return switch (open.getText()) {
      case "(" -> ")";
      case "[" -> "]";
      default -> "}";
    };
  }

  /** A character that can be seen, or the number of one that cannot. */
  static String shown(String character) {
    int c = character.codePointAt(0);
    boolean seen = c > ' ' && !Character.isWhitespace(c) && !Character.isSpaceChar(c);
    return seen && !Character.isISOControl(c) ? "'" + character + "'" : "U+%04X".formatted(c);
  }

  /** The replacement for a character of word processors or other languages. */
  static String meant(String character) {
    int c = character.codePointAt(0);
    if (Character.isSpaceChar(c)) {
      return "write an ordinary space";
    }
    return switch (character) {
      case "\u201C", "\u201D", "\u201E", "\u00AB", "\u00BB" -> "write a straight quote: \"";
      case "\u2018", "\u2019", "\u201A" -> "write a straight quote: '";
      case ";" -> FixHint.REMOVE.of("; clauses do not end with a semicolon");
      case "\u2212", "\u2013", "\u2014" -> "write an ordinary hyphen: -";
      case "\u2265" -> FixHint.OPERATOR.of(">=");
      case "\u2264" -> FixHint.OPERATOR.of("<=");
      case "\u2260" -> FixHint.OPERATOR.of("!=");
      default -> FixHint.REMOVE.of("");
    };
  }

  static Optional<Sentence> sentence(String message, String hint) {
    return Optional.of(new Sentence(message, hint));
  }
}
