package io.distric.dsl.read.language;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.read.expression.SyntaxErrors;
import io.distric.dsl.read.expression.SyntaxErrors.Sentence;
import io.distric.dsl.read.expression.TokenTypes;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.Optional;
import java.util.Set;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.IntervalSet;

/** Error messages for clauses in which a keyword, name or sign is missing. */
final class ClauseErrors implements SyntaxErrors.Phrases {

  static final String CARRY_HINT = "write carry NAME: FIRST then NEXT";

  /** A missing name after these keywords gets the same message as any other missing name. */
  private static final Set<DeclarationKind> WITH_GENERAL_MESSAGE =
      Set.of(
          DeclarationKind.CONSTANT,
          DeclarationKind.LIST,
          DeclarationKind.WORKFLOW,
          DeclarationKind.TEST);

  @Override
  public Optional<Sentence> of(Parser parser, Token found, IntervalSet expected) {
    // Inside expressions, the general messages are better.
    if (isBroken(found.getType()) || SyntaxErrors.expectsValue(expected)) {
      return Optional.empty();
    }
    Optional<Sentence> ordered = OrderedErrors.of(parser, found, expected);
    if (ordered.isPresent() || OrderedErrors.isBlockOfIf(parser.getContext())) {
      return ordered;
    }
    String but =
        ", but " + (found.getType() == Token.EOF ? "the clause ends" : "found " + shown(found));
    if (parser.getContext() instanceof DistricParser.CarryContext carry
        && carry.expr().size() == 1) {
      return sentence("expected 'then'" + but, CARRY_HINT);
    }
    if (found.getType() == DistricLexer.MINUS && TokenTypes.isName(before(parser))) {
      return sentence(
          "a name with '-' needs quotes",
          "write an id in double quotes, as in \"rule-001\", and a field in backticks, as in"
              + " `card-no`");
    }
    if (TokenTypes.beginsDeclaration(found.getType()) && expected.contains(DistricLexer.NAME)) {
      return sentence(
          shown(found) + " is a keyword, so it cannot be an id without quotes",
          "write the id in quotes, as in \"rule-001\"");
    }
    Optional<Sentence> unnamed = unnamed(parser, expected);
    if (unnamed.isPresent() && !TokenTypes.isWord(found.getType())) {
      return unnamed;
    }
    if (Keys.ANY_OPTIONS.contains(found.getText()) && expected.contains(DistricLexer.WITH)) {
      return sentence(
          "the option " + shown(found) + " must be inside with { … }",
          "write with { %s: … }".formatted(found.getText()));
    }
    return missingToken(expected, but);
  }

  private static Optional<Sentence> missingToken(IntervalSet expected, String but) {
    if (expected.contains(DistricLexer.ASSIGN)) {
      return sentence("expected =" + but, "write NAME = VALUE");
    }
    if (expected.contains(DistricLexer.ARROW)) {
      return sentence("expected ->" + but, "write an edge as in first -> second");
    }
    if (expected.contains(DistricLexer.ANSWER)) {
      return sentence("expected =>" + but, "write mock TASK => { … }");
    }
    boolean inExpression =
        expected.contains(DistricLexer.QUESTION) && expected.contains(DistricLexer.OR);
    if (expected.contains(DistricLexer.COLON) && !inExpression) {
      return sentence("expected ':'" + but, "write a colon after the name");
    }
    if (expected.contains(DistricLexer.NAME)) {
      return sentence(
          "expected a name" + but,
          "a name can contain letters, digits and _; other names need quotes");
    }
    // For example after the id of a declaration, which a title can follow before the brace.
    if (expected.contains(DistricLexer.OPEN_TEXT) && expected.contains(DistricLexer.LEFT_BRACE)) {
      return sentence("expected '{'" + but, "write the content in { }");
    }
    if (expected.contains(DistricLexer.LEFT_BRACE) && !expected.contains(DistricLexer.OR)) {
      return sentence("expected '{'" + but, "write { … }");
    }
    if (expected.contains(DistricLexer.OPEN_TEXT)) {
      return sentence("expected a text" + but, "write it in double quotes");
    }
    return Optional.empty();
  }

  /** Whether the token is invalid, so that the message of the lexer is better. */
  private static boolean isBroken(int type) {
    return switch (type) {
      case DistricLexer.UNCLOSED_TEXT,
          DistricLexer.UNCLOSED_RAW_TEXT,
          DistricLexer.UNCLOSED_NAME,
          DistricLexer.UNKNOWN ->
          true;
      default -> false;
    };
  }

  /** A message for a keyword without the name that must follow it. */
  private static Optional<Sentence> unnamed(Parser parser, IntervalSet expected) {
    Token word = parser.getTokenStream().LT(-1);
    boolean needsName =
        expected.contains(DistricLexer.NAME) || expected.contains(DistricLexer.OPEN_TEXT);
    if (word == null || !needsName) {
      return Optional.empty();
    }
    return switch (word.getType()) {
      case DistricLexer.RUN ->
          sentence("'run' needs the id of a workflow", "write run WORKFLOW { … }");
      case DistricLexer.EMIT ->
          sentence("'emit' needs a topic", "write emit \"payments.flagged\" { … }");
      case DistricLexer.SIGNAL ->
          sentence(
              "'signal' needs a workflow and a name",
              "write signal order.shipped with { key: order_id }");
      case DistricLexer.CANCEL ->
          sentence(
              "'cancel' needs the id of a workflow", "write cancel order with { key: order_id }");
      case DistricLexer.ADD -> sentence("'add' needs the name of a score", "write add risk 50");
      case DistricLexer.UNCOUNT ->
          sentence("'uncount' needs the name of a window", "write uncount daily");
      case DistricLexer.AFTER ->
          sentence("'after' needs the id of a step", "write after first, second");
      default ->
          TokenTypes.declaration(word.getType())
              .filter(kind -> !WITH_GENERAL_MESSAGE.contains(kind))
              .flatMap(
                  kind ->
                      sentence(
                          "this " + word.getText() + " has no id",
                          "write an id after '" + word.getText() + "', such as payments"));
    };
  }

  private static int before(Parser parser) {
    Token before = parser.getTokenStream().LT(-1);
    return before == null ? Token.EOF : before.getType();
  }

  private static String shown(Token token) {
    return token.getType() == DistricLexer.OPEN_TEXT ? "a text" : "'" + token.getText() + "'";
  }

  private static Optional<Sentence> sentence(String message, String hint) {
    return Optional.of(new Sentence(DiagnosticCode.CLAUSE_SYNTAX, message, hint));
  }
}
