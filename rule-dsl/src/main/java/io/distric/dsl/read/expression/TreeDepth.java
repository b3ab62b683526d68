package io.distric.dsl.read.expression;

import io.distric.dsl.expand.ExpressionDepth;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.grammar.DistricLexer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.Token;

/**
 * Estimates from tokens how deep their syntax tree is, before the parser can overflow the stack. It
 * counts the nested types and the operators, also across brackets. Used once.
 */
public final class TreeDepth {

  private final Deque<Level> outer = new ArrayDeque<>();
  private Level level = new Level(0, 0);
  private int previous = Token.EOF;
  private int beforePrevious = Token.EOF;

  /** The content of a pair of brackets. */
  private static final class Level {
    final int operatorsAround;
    final int typesAround;

    /** Operators of the current element or clause. */
    int operators;

    /** Depth of the deepest brackets in the current element or clause. */
    int inner;

    /** Depth of the deepest element or clause so far. */
    int deepest;

    int types;

    Level(int operatorsAround, int typesAround) {
      this.operatorsAround = operatorsAround;
      this.typesAround = typesAround;
    }
  }

  /**
   * A limit that is exceeded.
   *
   * @param at first token beyond the limit
   */
  public record Excess(DiagnosticCode code, Token at, String message, String hint) {

    /** Reports it as an error. */
    public void report(SyntaxErrors errors) {
      errors.report(code, at, message, hint);
    }
  }

  private TreeDepth() {}

  /** Finds the first token at which types or operators are nested too deep. */
  public static Optional<Excess> excess(List<Token> tokens, ParserLimits limits) {
    // Each level has a token, so most declarations need no closer look.
    if (tokens.size() <= Math.min(limits.operatorsMax(), ExpressionDepth.MAX)) {
      return Optional.empty();
    }
    TreeDepth depth = new TreeDepth();
    int operatorsMax = Math.max(limits.operatorsMax(), ExpressionDepth.MAX);
    for (Token token : tokens) {
      if (token.getChannel() == Token.DEFAULT_CHANNEL) {
        depth.add(token.getType());
      }
      Level level = depth.level;
      if (level.typesAround + level.types >= limits.operatorsMax()) {
        return Optional.of(
            new Excess(
                DiagnosticCode.TOO_DEEP,
                token,
                "types are nested deeper than " + limits.operatorsMax(),
                "write any for the inner part"));
      }
      if (level.operatorsAround + level.operators + level.inner > operatorsMax) {
        return Optional.of(
            new Excess(
                DiagnosticCode.EXPRESSION_TOO_LARGE,
                token,
                "the expression has more than " + limits.operatorsMax() + " operators",
                "move parts of it to a let, or compare with a list: field in [...]"));
      }
    }
    return Optional.empty();
  }

  private void add(int type) {
    int nesting = TokenTypes.nesting(type);
    if (nesting > 0) {
      outer.push(level);
      level = new Level(level.operatorsAround + level.operators, level.typesAround + level.types);
    } else if (nesting < 0 && !outer.isEmpty()) {
      endElement();
      int inside = level.deepest;
      level = outer.pop();
      level.inner = Math.max(level.inner, inside);
    } else if (type == DistricLexer.COMMA || beginsClause(type)) {
      endElement();
    } else if (TokenTypes.isOperator(type)) {
      level.operators++;
    } else if (type == DistricLexer.COLON) {
      level.types = 0;
    } else if (type == DistricLexer.LESS && beforePrevious == DistricLexer.LESS) {
      // An expression cannot contain a < b <, so this is a type. The first one is not counted.
      level.types++;
    }
    beforePrevious = previous;
    previous = type;
  }

  /** Keywords can be fields too, but a field never follows a complete expression. */
  private boolean beginsClause(int type) {
    boolean operator = previous >= DistricLexer.BETWEEN && previous <= DistricLexer.ENDS_WITH;
    return TokenTypes.isClauseWord(type) && TokenTypes.canEndClause(previous) && !operator;
  }

  private void endElement() {
    level.deepest = Math.max(level.deepest, level.operators + level.inner);
    level.operators = 0;
    level.inner = 0;
  }
}
