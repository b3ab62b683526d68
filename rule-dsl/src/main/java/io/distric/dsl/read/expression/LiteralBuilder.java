package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Converts syntax trees of constants and texts to expressions. */
record LiteralBuilder(ExpressionBuilder expressions, SyntaxErrors errors) {

  Expr literal(DistricParser.LiteralContext tree) {
    Token token = tree.getStart();
    Optional<Value> value = value(token);
    if (value.isEmpty()) {
      reportBadLiteral(token);
    }
    value.ifPresent(known -> errors.warnIfLooksLikeCode(known, token));
    return new Expr.Literal(value.orElse(Value.Null.NULL), expressions.span(tree));
  }

  /** Joins a minus sign and a number to one constant; empty if no number follows. */
  Optional<Expr> negative(DistricParser.SignedContext tree, Span span) {
    boolean bare =
        tree.postfix() != null
            && tree.POWER() == null
            && tree.postfix().suffix().isEmpty()
            && tree.postfix().primary() instanceof DistricParser.ConstantContext;
    if (!bare) {
      return Optional.empty();
    }
    Expr constant = expressions.primary(tree.postfix().primary());
    return switch (constant) {
      case Expr.Literal(Value.Num number, _) ->
          Optional.of(new Expr.Literal(new Value.Num(number.value().negate()), span));
      case Expr.Literal(Value.Length length, _) ->
          Optional.of(new Expr.Literal(new Value.Length(length.value().negated()), span));
      default -> Optional.empty();
    };
  }

  Expr text(DistricParser.TextContext tree) {
    return template(tree.textPart(), expressions.span(tree));
  }

  /** Builds a text that can contain expressions. Without them, it is a constant. */
  Expr template(List<DistricParser.TextPartContext> trees, Span span) {
    List<Expr> parts = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    for (DistricParser.TextPartContext tree : trees) {
      if (tree.expr() == null) {
        text.append(characters(tree.getStart()));
        continue;
      }
      Expr part = expressions.expr(tree.expr());
      if (part instanceof Expr.Literal(Value.Text(String constant), _)) {
        text.append(constant);
      } else {
        flush(text, parts, span);
        parts.add(part);
      }
    }
    if (!parts.isEmpty()) {
      flush(text, parts, span);
    }
    Expr whole =
        parts.isEmpty()
            ? new Expr.Literal(new Value.Text(text.toString()), span)
            : new Expr.Template(parts, span);
    reportUnpairedSurrogates(parts.isEmpty() ? List.of(whole) : parts, trees);
    return whole;
  }

  private void reportUnpairedSurrogates(
      List<Expr> parts, List<DistricParser.TextPartContext> trees) {
    for (Expr part : parts) {
      if (part instanceof Expr.Literal(Value.Text(String text), _)) {
        Surrogates.fault(text)
            .ifPresent(
                fault ->
                    errors.report(
                        DiagnosticCode.BAD_LITERAL,
                        trees.getFirst().getStart(),
                        trees.getLast().getStop(),
                        fault,
                        Surrogates.HINT));
      }
    }
  }

  /** Returns the key of a map entry. */
  String key(DistricParser.PairContext tree) {
    return tree.name() == null
        ? constantText(tree.text(), tree.RAW_TEXT())
        : PathBuilder.name(tree.name());
  }

  /** Returns a text that must not contain expressions. */
  String constantText(DistricParser.@Nullable TextContext text, @Nullable TerminalNode raw) {
    if (text == null) {
      return raw == null ? "" : rawText(raw.getSymbol());
    }
    if (text(text) instanceof Expr.Literal(Value.Text(String constant), _)) {
      return constant;
    }
    errors.report(
        DiagnosticCode.EXPRESSION_SYNTAX,
        text.getStart(),
        text.getStop(),
        "a name cannot contain an expression",
        "write the name without ${…}");
    return "";
  }

  private Optional<Value> value(Token token) {
    String text = token.getText();
    return switch (token.getType()) {
      case DistricLexer.NUMBER -> Literals.number(text);
      case DistricLexer.DURATION -> Literals.duration(text);
      case DistricLexer.SIZE -> Literals.size(text);
      case DistricLexer.PERCENT -> Literals.percent(text);
      case DistricLexer.DATE -> Literals.date(text).map(Value.Time::new);
      case DistricLexer.RAW_TEXT -> Optional.of(new Value.Text(rawText(token)));
      case DistricLexer.TRUE -> Optional.of(Value.Bool.TRUE);
      case DistricLexer.FALSE -> Optional.of(Value.Bool.FALSE);
      case DistricLexer.NULL -> Optional.of(Value.Null.NULL);
      default -> Optional.empty();
    };
  }

  private void reportBadLiteral(Token token) {
    String shown = "'" + token.getText() + "'";
    switch (token.getType()) {
      case DistricLexer.DATE ->
          errors.report(
              DiagnosticCode.BAD_LITERAL,
              token,
              shown + " is not a valid date",
              "write @2026-01-15 or @2026-01-15T12:00:00Z; a time needs Z or an offset such as"
                  + " +01:00");
      case DistricLexer.DURATION ->
          errors.report(
              DiagnosticCode.BAD_LITERAL,
              token,
              "the duration " + shown + " is too long",
              "write at most 3650000d");
      case DistricLexer.MALFORMED_NUMBER ->
          errors.report(
              DiagnosticCode.BAD_LITERAL,
              token,
              shown + " is not a number, duration or size",
              meant(token.getText()));
      default ->
          errors.report(
              DiagnosticCode.NUMBER_RANGE,
              token,
              "the number " + shown + " is beyond the limits",
              "numbers have at most 100 digits and 400 decimal places");
    }
  }

  /** A hint for a malformed number, such as {@code 5min}. */
  private static String meant(String text) {
    int digits = 0;
    while (digits < text.length() && !Character.isLetter(text.charAt(digits))) {
      digits++;
    }
    String quantity = ForeignWords.quantity(text.substring(0, digits), text.substring(digits));
    return quantity.isEmpty()
        ? "examples: 1_000.50, 30s, 5m, 1h30m, 64Ki; a name must begin with a letter"
        : "write " + quantity;
  }

  private String characters(Token token) {
    String text = token.getText();
    if (token.getType() != DistricLexer.ESCAPE) {
      return text;
    }
    return switch (text.charAt(1)) {
      case 'n' -> "\n";
      case 't' -> "\t";
      case 'r' -> "\r";
      case 'b' -> "\b";
      case 'f' -> "\f";
      case '"', '\\', '/' -> text.substring(1);
      // In a text without quotes, \${ is an escape for the characters ${.
      case '$' -> text.substring(1);
      case 'u' -> unicode(token, text);
      default -> unknownEscape(token, text);
    };
  }

  private String unicode(Token token, String text) {
    return text.length() == 6
        ? String.valueOf((char) Integer.parseInt(text, 2, 6, 16))
        : unknownEscape(token, text);
  }

  private String unknownEscape(Token token, String text) {
    errors.report(
        DiagnosticCode.BAD_LITERAL,
        token,
        "the escape '" + text + "' does not exist",
        escapeMeant(text));
    return "";
  }

  private static String escapeMeant(String text) {
    return switch (text) {
      case "\\'" -> "write ' without a backslash";
      case "\\u" -> "write \\\\u for a backslash, or four hexadecimal digits after \\u";
      default -> "write \\" + text + ", or put the text in single quotes, which have no escapes";
    };
  }

  private static String rawText(Token token) {
    String text = token.getText();
    return text.substring(1, text.length() - 1);
  }

  private static void flush(StringBuilder text, List<Expr> parts, Span span) {
    if (!text.isEmpty()) {
      parts.add(new Expr.Literal(new Value.Text(text.toString()), span));
      text.setLength(0);
    }
  }
}
