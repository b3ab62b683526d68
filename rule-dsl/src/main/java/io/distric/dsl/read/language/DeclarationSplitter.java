package io.distric.dsl.read.language;

import io.distric.dsl.read.expression.TokenTypes;
import io.distric.grammar.DistricLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * Splits a file into its declarations. They are parsed one by one, so that a file with 100,000
 * rules needs little memory, and an error in one rule does not hide errors in the next.
 */
final class DeclarationSplitter {

  private final DistricLexer lexer;
  private final List<Token> ahead = new ArrayList<>();
  private @Nullable Token previous;

  /** Whether there is a dot before {@link #previous}. After a dot, every word is a name. */
  private boolean behindDot;

  DeclarationSplitter(String text) {
    lexer = new DistricLexer(CharStreams.fromString(text));
    lexer.removeErrorListeners();
  }

  /**
   * The tokens of the next declaration, comments included; empty at the end of the source.
   *
   * @param early takes most elements of a long list, whose tokens are then left out
   */
  Optional<List<Token>> next(EarlyElements early) {
    List<Token> piece = new ArrayList<>();
    int depth = 0;
    boolean hasContent = false;
    while (true) {
      Token token = peek(0);
      if (token.getType() == Token.EOF || (hasContent && isStart(depth))) {
        break;
      }
      ahead.removeFirst();
      piece.add(token);
      if (token.getChannel() != Token.DEFAULT_CHANNEL) {
        continue;
      }
      hasContent = true;
      depth = Math.max(0, depth + TokenTypes.nesting(token.getType()));
      behindDot = previous != null && previous.getType() == DistricLexer.DOT;
      previous = token;
      early.follow(piece, depth);
    }
    return piece.isEmpty() ? Optional.empty() : Optional.of(piece);
  }

  /** Whether the next token starts a declaration. Comments belong to the declaration after them. */
  private boolean isStart(int depth) {
    int at = 0;
    Token before = previous;
    while (peek(at).getChannel() != Token.DEFAULT_CHANNEL) {
      boolean trailing = before != null && peek(at).getLine() == before.getLine();
      if (trailing) {
        return false;
      }
      at++;
    }
    Token first = peek(at);
    if (first.getType() == Token.EOF || before == null) {
      // Comments after the last declaration belong to the end of the source.
      return before != null && at > 0;
    }
    int second = peek(visible(at + 1)).getType();
    boolean ownLine = first.getLine() > before.getLine();
    // The name can be a keyword such as rule, but only if the declaration begins a line.
    boolean named = TokenTypes.isName(second) && (ownLine || !TokenTypes.beginsDeclaration(second));
    if (depth > 0) {
      // The common name "message" can end a clause, and the next clause can look like a name.
      boolean canBeName =
          first.getType() == DistricLexer.MESSAGE
              && (second != DistricLexer.NAME || before.getType() != DistricLexer.RIGHT_BRACE);
      // A declaration inside braces is only possible if a closing brace is missing.
      return ownLine
          && !canBeName
          && first.getCharPositionInLine() == 0
          && (TokenTypes.beginsDeclaration(first.getType())
              || TokenTypes.mayBeginDeclaration(first.getType()))
          && named
          && TokenTypes.followsName(peek(visible(visible(at + 1) + 1)).getType());
    }
    boolean complete = behindDot || TokenTypes.canEndClause(before.getType());
    boolean word =
        TokenTypes.beginsDeclaration(first.getType())
            || (ownLine && TokenTypes.isWord(first.getType()))
            || (TokenTypes.mayBeginDeclaration(first.getType())
                && before.getType() == DistricLexer.RIGHT_BRACE);
    boolean onlyVersion = first.getType() == DistricLexer.PACKAGE && second == DistricLexer.VERSION;
    return complete && ((word && named) || onlyVersion);
  }

  /** Index of the next token that is not a comment. */
  private int visible(int from) {
    int at = from;
    while (peek(at).getChannel() != Token.DEFAULT_CHANNEL) {
      at++;
    }
    return at;
  }

  private Token peek(int index) {
    while (ahead.size() <= index) {
      ahead.add(lexer.nextToken());
    }
    return ahead.get(index);
  }
}
