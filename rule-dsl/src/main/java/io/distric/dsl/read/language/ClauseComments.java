package io.distric.dsl.read.language;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Written;
import io.distric.dsl.read.expression.TokenTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;

/**
 * Assigns the comments of a declaration to its clauses. A comment belongs to the next clause. A
 * comment inside a clause, or at the end of its line, belongs to that clause.
 */
final class ClauseComments {

  private final List<Token> tokens;
  private final List<Token> comments;
  private final List<ClauseRange> clauses = new ArrayList<>();
  private final Map<String, String> sourceTexts = new HashMap<>();

  ClauseComments(List<Token> tokens) {
    this.tokens = tokens;
    this.comments = tokens.stream().filter(t -> t.getChannel() != Token.DEFAULT_CHANNEL).toList();
  }

  /** Whether the declaration consists of comments only. */
  boolean isOnlyComments() {
    return comments.size() == tokens.size();
  }

  /** Adds a clause at a place of {@link Comments}. Enclosing clauses must be added first. */
  void clause(String place, ParserRuleContext tree) {
    clause(place, tree.getStart(), tree.getStop());
  }

  /** Adds a clause without a syntax tree of its own. */
  void clause(String place, Token start, Token stop) {
    if (Clause.KEYS_WITH_DEFAULT.contains(place)) {
      // An empty text marks a default value that the author has written. The formatter keeps it.
      sourceTexts.put(place, "");
    }
    if (!comments.isEmpty()) {
      clauses.add(new ClauseRange(place, start, stop));
    }
  }

  /** Assigns all comments to one place; empty if there are none. */
  Map<String, List<String>> all(String place) {
    List<String> lines = CommentText.join(comments);
    return lines.isEmpty() ? Map.of() : Map.of(place, lines);
  }

  /**
   * Returns the source text of a declaration or clause that contains comments. The formatter keeps
   * this text, because it could not move the comments to another position. The indent is removed.
   */
  Optional<String> sourceText(ParserRuleContext tree) {
    return sourceText(tree.getStart(), tree.getStop(), comments);
  }

  private Optional<String> sourceText(Token start, Token stop, List<Token> all) {
    boolean inside =
        all.stream()
            .anyMatch(
                c ->
                    c.getStartIndex() > start.getStartIndex()
                        && c.getStartIndex() < stop.getStopIndex());
    if (!inside) {
      return Optional.empty();
    }
    Token first = all.getFirst().getStartIndex() < start.getStartIndex() ? all.getFirst() : start;
    int end = Math.max(all.getLast().getStopIndex(), stop.getStopIndex());
    String text = start.getInputStream().getText(Interval.of(first.getStartIndex(), end));
    return Optional.of(CommentText.movedLeft(text, first.getCharPositionInLine()));
  }

  /** Assigns each comment to the innermost clause that it belongs to. */
  Comments byClause() {
    Map<String, List<Token>> byPlace = new TreeMap<>();
    for (Token comment : comments) {
      byPlace.computeIfAbsent(place(comment), _ -> new ArrayList<>()).add(comment);
    }
    Map<String, List<String>> lines = new TreeMap<>();
    byPlace.forEach((place, all) -> lines.put(place, CommentText.join(all)));
    for (ClauseRange clause : clauses) {
      List<Token> own = byPlace.getOrDefault(clause.place(), List.of());
      // If a clause contains others, only these keep their source text.
      if (clauses.stream().noneMatch(clause::isAround)) {
        sourceText(clause.start(), clause.stop(), own)
            .ifPresent(text -> sourceTexts.put(clause.place(), text));
      }
    }
    return Comments.of(lines).withWritten(new Written(sourceTexts));
  }

  private String place(Token comment) {
    // A table can have a comment for each of its rows, and the search below would take too long.
    if (clauses.size() == 1 && clauses.getFirst().place().equals(Comments.SELF)) {
      return Comments.SELF;
    }
    int index = tokens.indexOf(comment);
    Token before = visible(index, -1);
    Token after = visible(index, 1);
    boolean trailing = !before.equals(comment) && before.getLine() == comment.getLine();
    String place = Comments.SELF;
    // A comment belongs to the next token, except at the end of a line or before a closing bracket.
    Token anchor = trailing || TokenTypes.nesting(after.getType()) < 0 ? before : after;
    for (ClauseRange clause : clauses) {
      if (clause.holds(anchor)) {
        place = clause.place();
      }
    }
    return place;
  }

  /** The next token in a direction that is not a comment; the comment itself if there is none. */
  private Token visible(int from, int step) {
    int at = from + step;
    while (at >= 0 && at < tokens.size()) {
      if (tokens.get(at).getChannel() == Token.DEFAULT_CHANNEL) {
        return tokens.get(at);
      }
      at += step;
    }
    return tokens.get(from);
  }

  private record ClauseRange(String place, Token start, Token stop) {
    boolean isAround(ClauseRange other) {
      return !other.place().equals(place) && holds(other.start()) && holds(other.stop());
    }

    boolean holds(Token token) {
      return token.getStartIndex() >= start.getStartIndex()
          && token.getStopIndex() <= stop.getStopIndex();
    }
  }
}
