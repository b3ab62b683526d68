package io.distric.dsl.read.expression;

import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricLexer;
import java.math.BigDecimal;
import java.util.Optional;
import org.antlr.v4.runtime.BaseErrorListener;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Recognizer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;

/**
 * Reports the first syntax error of an expression, or of each part of a declaration. The messages
 * are easier to understand than those of ANTLR.
 */
public final class SyntaxErrors extends BaseErrorListener {

  private final ExpressionParser.Embedded text;
  private final Diagnostics diagnostics;
  private final Phrases phrases;
  private boolean found;

  SyntaxErrors(ExpressionParser.Embedded text, Diagnostics diagnostics) {
    this(text, diagnostics, (_, _, _) -> Optional.empty());
  }

  /**
   * Reports the syntax errors of a declaration.
   *
   * @param phrases messages that take precedence over the general ones
   */
  public SyntaxErrors(ExpressionParser.Embedded text, Diagnostics diagnostics, Phrases phrases) {
    this.text = text;
    this.diagnostics = diagnostics;
    this.phrases = phrases;
  }

  /** Starts another part of the source. Only one error is reported for each part. */
  public void beginPart() {
    found = false;
  }

  public boolean found() {
    return found;
  }

  public void report(DiagnosticCode code, Token token, String message, String hint) {
    report(code, token, token, message, hint);
  }

  public void report(DiagnosticCode code, Token from, Token to, String message, String hint) {
    if (found) {
      return;
    }
    found = true;
    diagnostics.error(code, span(from, to), text.pointer().toString(), message, hint);
  }

  /** Warns of a number that may be a code, such as a telephone number with a leading zero. */
  void warnIfLooksLikeCode(Value value, Token token) {
    int start = token.getStartIndex();
    String before =
        start == 0 ? "" : token.getInputStream().getText(Interval.of(start - 1, start - 1));
    // 2026-01-31 is reported as a whole, not each of its parts.
    if (!before.equals("-") && !before.equals("/")) {
      CodesReadAsNumbers.warn(
          value, token.getText(), span(token, token), text.pointer(), diagnostics);
    }
  }

  /** {@code total + 19%} adds 0.19. */
  void warnOfShare(Token share) {
    String written = share.getText();
    String number = new BigDecimal(written.replace("%", "")).movePointLeft(2).toPlainString();
    diagnostics.warning(
        DiagnosticCode.SHARE_ADDED,
        span(share, share),
        text.pointer().toString(),
        written + " is the number " + number + " here, and not a share of the value before it",
        "for a share, multiply, as in total * (1 + %s); else write %s".formatted(written, number));
  }

  public Span span(Token from, Token to) {
    String last = to.getType() == Token.EOF ? "" : to.getText();
    int width = last.codePointCount(0, last.length());
    return text.placement()
        .span(
            from.getLine(),
            from.getCharPositionInLine(),
            to.getLine(),
            to.getCharPositionInLine() + width);
  }

  @Override
  public void syntaxError(
      Recognizer<?, ?> recognizer,
      @Nullable Object offending,
      int line,
      int column,
      String message,
      @Nullable RecognitionException cause) {
    if (found || !(recognizer instanceof Parser parser) || !(offending instanceof Token token)) {
      return;
    }
    Optional<Token> open = TypingMistakes.unclosedTextIn(parser, token);
    if (open.isPresent()) {
      report(
          DiagnosticCode.EXPRESSION_SYNTAX,
          open.get(),
          "the text is not closed",
          "close it, or add a quote that is missing before it");
      return;
    }
    Optional<Token> range = TypingMistakes.rangeOfPositions(parser, token);
    if (range.isPresent()) {
      report(
          DiagnosticCode.EXPRESSION_SYNTAX,
          range.get(),
          "brackets select one element, not a range",
          "write slice(list, from, to), or substring(text, from, to); 'to' is optional");
    } else if (!reportSpacedPercent(parser)) {
      reportToken(parser, token, cause);
    }
  }

  /** Reports {@code 20 %}, whose sign was read as an operator before the next word. */
  private boolean reportSpacedPercent(Parser parser) {
    for (int back = 1; back <= 2; back++) {
      Token sign = parser.getTokenStream().LT(-back);
      Token number = parser.getTokenStream().LT(-back - 1);
      if (number != null
          && number.getType() == DistricLexer.NUMBER
          && sign.getType() == DistricLexer.REMAINDER
          && parser.getTokenStream().LT(-1).getType() != DistricLexer.NUMBER) {
        report(
            DiagnosticCode.EXPRESSION_SYNTAX,
            sign,
            "'%' must follow the number without a space",
            "write " + number.getText() + "%");
        return true;
      }
    }
    return false;
  }

  private void reportToken(Parser parser, Token token, @Nullable RecognitionException cause) {
    Optional<Sentence> better =
        UnquotedLiterals.at(token).or(() -> phrases.of(parser, token, expected(parser, cause)));
    Sentence sentence = better.orElseGet(() -> sentence(parser, token, cause));
    report(sentence.code(), token, sentence.message(), sentence.hint());
  }

  private Sentence sentence(Parser parser, Token token, @Nullable RecognitionException cause) {
    if (text.text().isBlank()) {
      return new Sentence("the expression is empty", "write a condition such as amount > 1000");
    }
    String word = token.getText();
    return switch (token.getType()) {
      case DistricLexer.FOREIGN, DistricLexer.ASSIGN, DistricLexer.ANSWER, DistricLexer.ARROW ->
          foreign(word);
      case DistricLexer.UNCLOSED_TEXT ->
          new Sentence("the text is not closed", FixHint.CLOSE.of("\""));
      case DistricLexer.UNCLOSED_RAW_TEXT ->
          new Sentence("the text is not closed", FixHint.CLOSE.of("'"));
      case DistricLexer.UNCLOSED_NAME ->
          new Sentence("the name is not closed", FixHint.CLOSE.of("`"));
      case DistricLexer.UNKNOWN ->
          TypingMistakes.afterNumber(parser, token)
              .or(() -> UnexpectedCharacters.at(parser.getTokenStream(), token))
              .orElseGet(
                  () ->
                      new Sentence(
                          "unexpected character " + TypingMistakes.shown(word),
                          TypingMistakes.meant(word)));
      case Token.EOF -> atEnd(parser, cause);
      default -> inside(parser, token, cause);
    };
  }

  private static Sentence foreign(String word) {
    return switch (word) {
      case "=", "===" ->
          new Sentence("'" + word + "' is not a comparison operator", FixHint.OPERATOR.of("=="));
      case "&&" ->
          new Sentence("'&&' is not an operator of the rule language", FixHint.OPERATOR.of("and"));
      case "||" ->
          new Sentence("'||' is not an operator of the rule language", FixHint.OPERATOR.of("or"));
      case "!" ->
          new Sentence("'!' is not an operator of the rule language", FixHint.OPERATOR.of("not"));
      case "<>", "!==" ->
          new Sentence("'" + word + "' is not a comparison operator", FixHint.OPERATOR.of("!="));
      case "=<" -> new Sentence("'=<' is not a comparison operator", FixHint.OPERATOR.of("<="));
      case "=>" -> new Sentence("'=>' is not a comparison operator", FixHint.OPERATOR.of(">="));
      case "->" ->
          new Sentence(
              "'->' is only allowed between the rules of a chain", "write a comparison such as ==");
      // The only other operator is =~.
      default ->
          new Sentence(
              "'" + word + "' is not a comparison operator", FixHint.OPERATOR.of("matches"));
    };
  }

  private static Sentence atEnd(Parser parser, @Nullable RecognitionException cause) {
    IntervalSet expected = expected(parser, cause);
    if (expected.contains(DistricLexer.CLOSE_TEXT)) {
      return new Sentence("the text is not closed", FixHint.CLOSE.of("\""));
    }
    if (expectsValue(expected)) {
      return new Sentence(
          "a value is missing at the end of the expression", "add a field or a constant");
    }
    if (expected.contains(DistricLexer.RIGHT_PARENTHESIS)) {
      return new Sentence("a parenthesis is not closed", FixHint.CLOSE.of(")"));
    }
    if (expected.contains(DistricLexer.RIGHT_BRACKET)) {
      return new Sentence("a bracket is not closed", FixHint.CLOSE.of("]"));
    }
    if (expected.contains(DistricLexer.RIGHT_BRACE)) {
      return new Sentence("a brace is not closed", FixHint.CLOSE.of("}"));
    }
    boolean afterIs =
        expected.contains(DistricLexer.MISSING) && !expected.contains(DistricLexer.NAME);
    return new Sentence(
        "the expression is incomplete",
        afterIs
            ? "write 'is missing', 'is present' or 'is null'"
            : "add the missing part at the end");
  }

  private static Sentence inside(Parser parser, Token token, @Nullable RecognitionException cause) {
    Optional<Sentence> slip = TypingMistakes.at(parser, token);
    if (slip.isPresent()) {
      return slip.get();
    }
    IntervalSet expected = expected(parser, cause);
    String word = "'" + token.getText() + "'";
    if (expected.contains(DistricLexer.MISSING)
        && expected.contains(DistricLexer.PRESENT)
        && !expectsValue(expected)) {
      return new Sentence(
          word + " cannot follow 'is'", "write 'is missing', 'is present' or 'is null'");
    }
    if (token.getType() == DistricLexer.MINUS && !expected.contains(DistricLexer.MINUS)) {
      return new Sentence(
          "a path cannot contain '-'",
          "put a name with special characters in backticks: `card-no`");
    }
    if (!expectsValue(expected) && TokenTypes.isOperand(token.getType())) {
      return afterValue(parser, token);
    }
    if (expectsValue(expected)) {
      return new Sentence("expected a value, but found " + word, "write a field or a constant");
    }
    return switch (token.getType()) {
      case DistricLexer.RIGHT_PARENTHESIS ->
          new Sentence(
              "')' has no matching '('", FixHint.REMOVE.of(", or add the opening parenthesis"));
      case DistricLexer.RIGHT_BRACKET ->
          new Sentence(
              "']' has no matching '['", FixHint.REMOVE.of(", or add the opening bracket"));
      case DistricLexer.RIGHT_BRACE ->
          new Sentence("'}' has no matching '{'", FixHint.REMOVE.of(", or add the opening brace"));
      case DistricLexer.EQUAL,
          DistricLexer.NOT_EQUAL,
          DistricLexer.LESS,
          DistricLexer.LESS_OR_EQUAL,
          DistricLexer.GREATER,
          DistricLexer.GREATER_OR_EQUAL ->
          new Sentence(
              word + " cannot compare the result of another comparison",
              "join two comparisons with 'and', or write x in low..high");
      default -> new Sentence(word + " is not allowed here", "");
    };
  }

  /** The message for two values in a row. The second is often an operator of another language. */
  private static Sentence afterValue(Parser parser, Token token) {
    String word = token.getText();
    String meant = ForeignWords.operator(word);
    if (!meant.isEmpty()) {
      return new Sentence(
          "'" + word + "' is not an operator of the rule language", FixHint.OPERATOR.of(meant));
    }
    Token before = parser.getTokenStream().LT(-1);
    meant = before == null ? "" : ForeignWords.operator(before.getText());
    if (before != null && !meant.isEmpty()) {
      return new Sentence(
          "'" + before.getText() + "' is not an operator of the rule language",
          FixHint.OPERATOR.of(meant));
    }
    String shown = token.getType() == DistricLexer.OPEN_TEXT ? "a text" : "'" + word + "'";
    return new Sentence(
        "expected an operator, but found " + shown, "write an operator such as ==, and, or, in");
  }

  private static IntervalSet expected(Parser parser, @Nullable RecognitionException cause) {
    IntervalSet ofCause = cause == null ? null : cause.getExpectedTokens();
    return ofCause == null ? parser.getExpectedTokens() : ofCause;
  }

  /** Whether a value can follow. Where a number is possible, all other values are too. */
  public static boolean expectsValue(IntervalSet expected) {
    return expected.contains(DistricLexer.NUMBER);
  }

  /** A message, and a hint with the correct spelling. */
  public record Sentence(DiagnosticCode code, String message, String hint) {
    Sentence(String message, String hint) {
      this(DiagnosticCode.EXPRESSION_SYNTAX, message, hint);
    }
  }

  /** Error messages for syntax errors outside of expressions. */
  public interface Phrases {

    /** The message for an unexpected token; empty to use the general message. */
    Optional<Sentence> of(Parser parser, Token found, IntervalSet expected);
  }
}
