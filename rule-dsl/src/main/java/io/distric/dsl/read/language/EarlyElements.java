package io.distric.dsl.read.language;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Table;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.source.Span;
import io.distric.grammar.DistricLexer;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * Parses the elements of a long list or table in batches, while its tokens are still being read.
 * The tokens and the syntax tree of a million elements would need gigabytes. Used for one
 * declaration.
 */
final class EarlyElements {

  private static final int BATCH_TOKENS = 4_096;

  private final DeclarationParser parser;
  private final ClauseParts parts;
  private final List<Expr> elements = new ArrayList<>();
  private final CompactRows.Builder rows = new CompactRows.Builder();
  private int keyword = Token.EOF;
  private int previous = Token.EOF;

  /** The bracket that opens the list; null before it. */
  private @Nullable Token bracket;

  private boolean closed;

  /** Index of the first token of the current batch. */
  private int start;

  private boolean invalid;

  EarlyElements(DeclarationParser parser, ClauseParts parts) {
    this.parser = parser;
    this.parts = parts;
  }

  /**
   * Looks at the last token, which is not a comment, and removes a batch that ends with it.
   *
   * @param tokens tokens of the declaration so far
   * @param depth number of brackets that are open after the last token
   */
  void follow(List<Token> tokens, int depth) {
    int type = tokens.getLast().getType();
    keyword = keyword == Token.EOF ? type : keyword;
    if (bracket == null) {
      boolean value =
          keyword == DistricLexer.TABLE
              ? previous == DistricLexer.ROWS
              : keyword == DistricLexer.LIST && previous == DistricLexer.ASSIGN;
      bracket = value && depth == 1 && type == DistricLexer.LEFT_BRACKET ? tokens.getLast() : null;
      start = tokens.size();
      previous = type;
      return;
    }
    closed |= depth == 0;
    if (!closed
        && depth == 1
        && type == DistricLexer.COMMA
        && tokens.size() - start > BATCH_TOKENS) {
      List<Token> batch = tokens.subList(start, tokens.size());
      // The first invalid batch stays, so that its error is reported with the declaration.
      if (invalid || take(bracket, batch)) {
        batch.removeIf(token -> token.getChannel() == Token.DEFAULT_CHANNEL);
      } else {
        invalid = true;
      }
      start = tokens.size();
    }
  }

  /** Converts a batch. Returns false if it has an error. */
  private boolean take(Token opening, List<Token> batch) {
    CommonToken closing = new CommonToken(batch.getLast());
    closing.setType(DistricLexer.RIGHT_BRACKET);
    List<Token> tokens = new ArrayList<>(List.of(opening));
    tokens.addAll(batch);
    tokens.add(closing);
    parts.errors().beginPart();
    if (!(parser.expression(tokens).map(parts::expr).orElse(null) instanceof Expr.ListOf list)) {
      return false;
    }
    if (keyword == DistricLexer.LIST) {
      elements.addAll(list.elements());
      return true;
    }
    for (Expr element : list.elements()) {
      if (!(element instanceof Expr.MapOf row)) {
        return false;
      }
      rows.add(row);
    }
    return true;
  }

  /** Returns the value of a list declaration with the elements that were removed from it. */
  Expr completed(Expr value) {
    if (bracket == null || elements.isEmpty()) {
      return value;
    }
    // The list can be the first operand of a longer expression.
    if (value instanceof Expr.ListOf(List<Expr> last, Span span)) {
      elements.addAll(last);
      Expr whole = new Expr.ListOf(elements, span);
      elements.clear();
      return whole;
    }
    return ExpressionRewriter.parts(value, this::completed);
  }

  /** Returns a table with the rows that were removed from it. */
  Table completed(Table table) {
    if (rows.size() == 0) {
      return table;
    }
    table.rows().forEach(rows::add);
    return table.withRows(rows.build(table.keys()));
  }
}
