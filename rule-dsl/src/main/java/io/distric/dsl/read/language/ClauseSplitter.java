package io.distric.dsl.read.language;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.read.expression.TokenTypes;
import io.distric.dsl.read.mapping.Keys;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/**
 * Splits the body of a declaration with syntax errors into clauses, so that the errors of each can
 * be reported.
 */
final class ClauseSplitter {

  private final List<Token> tokens;
  private final Kind kind;
  private final int openingBrace;
  private final int closingBrace;
  private final int firstClauseColumn;

  ClauseSplitter(List<Token> tokens) {
    this.tokens = tokens;
    this.kind = Kind.of(tokens.getFirst().getType());
    this.openingBrace = kind == Kind.WITHOUT_BODY ? -1 : opening(tokens);
    this.closingBrace = openingBrace < 0 ? -1 : closing(tokens, openingBrace);
    this.firstClauseColumn =
        openingBrace >= 0 && openingBrace + 1 < tokens.size()
            ? tokens.get(openingBrace + 1).getCharPositionInLine()
            : Integer.MAX_VALUE;
  }

  Kind kind() {
    return kind;
  }

  /** Whether the closing brace of the body is missing. */
  boolean isUnclosed() {
    return openingBrace >= 0 && closingBrace < 0;
  }

  Token brace() {
    return tokens.get(openingBrace);
  }

  /** Returns the declaration with only some of its clauses; empty if it has no complete body. */
  Optional<List<Token>> withClauses(List<List<Token>> clauses) {
    if (openingBrace < 0 || closingBrace < 0) {
      return Optional.empty();
    }
    List<Token> all = new ArrayList<>(tokens.subList(0, openingBrace + 1));
    clauses.forEach(all::addAll);
    all.addAll(tokens.subList(closingBrace, tokens.size()));
    return Optional.of(all);
  }

  /** The first unexpected token after the end of the body. */
  Optional<Token> outside() {
    return closingBrace >= 0 && closingBrace + 1 < tokens.size()
        ? Optional.of(tokens.get(closingBrace + 1))
        : Optional.empty();
  }

  /** The clauses of the body; none if there is no body. */
  List<List<Token>> clauses() {
    List<List<Token>> clauses = new ArrayList<>();
    if (openingBrace < 0) {
      return clauses;
    }
    int end = closingBrace < 0 ? tokens.size() : closingBrace;
    int depth = 0;
    List<Token> clause = new ArrayList<>();
    for (int i = openingBrace + 1; i < end; i++) {
      Token token = tokens.get(i);
      if (!clause.isEmpty()
          && !continuesMessage(clause, token)
          && (begins(i, depth) || endsSteps(clause, depth))) {
        clauses.add(clause);
        clause = new ArrayList<>();
        depth = 0;
      }
      clause.add(token);
      depth = Math.max(0, depth + TokenTypes.nesting(token.getType()));
    }
    if (!clause.isEmpty()) {
      clauses.add(clause);
    }
    return clauses;
  }

  /** Whether a clause is a complete block {@code steps}, which nothing can continue. */
  private boolean endsSteps(List<Token> clause, int depth) {
    return depth == 0 && isSteps(clause) && clause.getLast().getType() == DistricLexer.RIGHT_BRACE;
  }

  boolean isSteps(List<Token> clause) {
    return kind == Kind.WORKFLOW && clause.getFirst().getType() == DistricLexer.STEPS;
  }

  /** Whether a token is the next keyword in {@code repeat 5 after 1m given { … }}. */
  private boolean continuesMessage(List<Token> clause, Token token) {
    int first = clause.getFirst().getType();
    return kind == Kind.TEST
        && (token.getType() == DistricLexer.GIVEN || token.getType() == DistricLexer.AFTER)
        && (first == DistricLexer.REPEAT || first == DistricLexer.AFTER)
        && clause.stream().noneMatch(it -> it.getType() == DistricLexer.GIVEN);
  }

  /** Whether a clause begins with a token. The depth is the number of brackets around it. */
  private boolean begins(int index, int depth) {
    Token token = tokens.get(index);
    Token before = tokens.get(index - 1);
    boolean ownLine = token.getLine() > before.getLine();
    boolean word = kind.begins(token);
    if (depth > 0) {
      // If a closing brace is missing, the indent shows where a clause begins.
      return isUnclosed() && ownLine && word && token.getCharPositionInLine() <= firstClauseColumn;
    }
    int next = index + 1 < tokens.size() ? tokens.get(index + 1).getType() : Token.EOF;
    boolean operand = TokenTypes.isName(next) || TokenTypes.isOperand(next);
    // "rows" is a clause of tables, so authors may also try it in a decision.
    boolean rows = kind == Kind.DECISION && ownLine && token.getType() == DistricLexer.ROWS;
    if (rows || isUnknownClause(index, next)) {
      return true;
    }
    if (kind == Kind.WORKFLOW && word && next == DistricLexer.LEFT_BRACE && followsClause(index)) {
      return true;
    }
    if (ownLine && (word || (operand && TokenTypes.isWord(token.getType())))) {
      return !kind.continuesClause(token.getType()) && !kind.expectsMoreAfter(before.getType());
    }
    // A line can contain several clauses. All of them except stop need a value after the keyword.
    boolean whole =
        operand
            || (token.getType() == DistricLexer.REPLY && next == DistricLexer.LEFT_BRACE)
            || (token.getType() == DistricLexer.INPUTS && next == DistricLexer.LEFT_BRACE)
            || token.getType() == DistricLexer.STOP;
    return word
        && whole
        && token.getType() != DistricLexer.STEPS
        && TokenTypes.canEndClause(before.getType())
        && !kind.begins(before);
  }

  /** Whether a keyword with a block follows another block, or {@code steps} follows a value. */
  private boolean followsClause(int index) {
    int before = tokens.get(index - 1).getType();
    return before == DistricLexer.RIGHT_BRACE
        || (tokens.get(index).getType() == DistricLexer.STEPS && TokenTypes.isOperand(before));
  }

  /**
   * Splits a block of ordered steps before each step that begins a line. Each part has the head and
   * the closing brace of the block, so that it can be parsed alone.
   */
  static List<List<Token>> singleSteps(List<Token> clause) {
    int open = opening(clause);
    int close = clause.size() - 1;
    int headLength = clause.getFirst().getType() == DistricLexer.STEPS ? 1 : 2;
    if (open != headLength || closing(clause, open) != close) {
      return List.of(clause);
    }
    List<List<Token>> parts = new ArrayList<>();
    int depth = 0;
    for (int i = open + 1; i <= close; i++) {
      if (parts.isEmpty() || (depth == 0 && beginsStep(clause.get(i - 1), clause.get(i)))) {
        parts.add(new ArrayList<>(clause.subList(0, open + 1)));
      }
      parts.getLast().add(clause.get(i));
      depth += TokenTypes.nesting(clause.get(i).getType());
    }
    for (List<Token> part : parts.subList(0, parts.size() - 1)) {
      // An error at this brace then points to the end of its step.
      CommonToken brace = new CommonToken(part.getLast());
      brace.setType(DistricLexer.RIGHT_BRACE);
      brace.setText("}");
      part.add(brace);
    }
    return parts;
  }

  private static boolean beginsStep(Token before, Token token) {
    return token.getLine() > before.getLine()
        && OrderedErrors.STEPS.contains(TokenTypes.literal(token.getType()))
        && TokenTypes.canEndClause(before.getType())
        && before.getType() != DistricLexer.ELSE;
  }

  /**
   * Whether a name with a block follows a complete expression, as in {@code when a answer { … }}.
   */
  private boolean isUnknownClause(int index, int next) {
    int before = tokens.get(index - 1).getType();
    boolean complete =
        TokenTypes.canEndClause(before)
            && !TokenTypes.isClauseWord(before)
            && !TokenTypes.beginsDeclaration(before);
    boolean operator = before >= DistricLexer.BETWEEN && before <= DistricLexer.ENDS_WITH;
    return kind == Kind.RULE
        && complete
        && !operator
        && tokens.get(index).getType() == DistricLexer.NAME
        && next == DistricLexer.LEFT_BRACE
        && !Keys.ANY_OPTIONS.contains(tokens.get(index).getText());
  }

  /** Index of the first opening brace; -1 if there is none. */
  private static int opening(List<Token> tokens) {
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.get(i).getType() == DistricLexer.LEFT_BRACE)
        .findFirst()
        .orElse(-1);
  }

  private static int closing(List<Token> tokens, int openingBrace) {
    int depth = 0;
    for (int i = openingBrace; i < tokens.size(); i++) {
      depth += TokenTypes.nesting(tokens.get(i).getType());
      if (depth <= 0) {
        return i;
      }
    }
    return -1;
  }

  /**
   * The declarations whose bodies consist of clauses. They have the names of {@link
   * DeclarationKind}.
   */
  enum Kind {
    RULE(DistricParser::oneRuleClause, Clause.keywords(Clause.Parent.RULE)),
    CHAIN(DistricParser::oneChainClause, Clause.keywords(Clause.Parent.CHAIN)),
    WORKFLOW(
        DistricParser::oneWorkflowClause,
        Keys.joined(Clause.keywords(Clause.Parent.WORKFLOW), Clause.keywords(Clause.Parent.STEPS))),
    TEST(DistricParser::oneTestClause, Clause.keywords(Clause.Parent.TEST)),
    SCHEMA(DistricParser::oneField, Set.of()),
    ENDPOINT(Configured.Kind.ENDPOINT),
    CONNECTION(Configured.Kind.CONNECTION),
    WINDOW(Configured.Kind.WINDOW),
    DECISION(
        DistricParser::oneDecisionClause,
        Keys.of("when", "then", "hit", "row", "sheet", "use", "engine", "inputs", "content")),
    WITHOUT_BODY(DistricParser::oneDeclaration, Set.of());

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a method
    private final Function<DistricParser, ? extends ParserRuleContext> entry;

    @SuppressWarnings("ImmutableEnumChecker") // never changed
    private final Set<String> words;

    Kind(Function<DistricParser, ? extends ParserRuleContext> entry, Set<String> words) {
      this.entry = entry;
      this.words = words;
    }

    Kind(Configured.Kind kind) {
      this(DistricParser::oneSetting, new LinkedHashSet<>(SettingWord.words(kind)));
    }

    static Kind of(int type) {
      String name = TokenTypes.declaration(type).map(DeclarationKind::name).orElse("");
      return Stream.of(values())
          .filter(it -> it.name().equals(name))
          .findFirst()
          .orElse(WITHOUT_BODY);
    }

    Function<DistricParser, ? extends ParserRuleContext> entry() {
      return entry;
    }

    String withArticle() {
      return this == WITHOUT_BODY ? "a declaration" : DeclarationKind.valueOf(name()).withArticle();
    }

    Set<String> words() {
      return words;
    }

    /** Whether a clause can begin with a token. */
    boolean begins(Token token) {
      int type = token.getType();
      return switch (this) {
        case RULE, WORKFLOW, TEST -> words.contains(TokenTypes.literal(type));
        case ENDPOINT, CONNECTION, WINDOW, DECISION ->
            TokenTypes.isName(type) && words.contains(token.getText());
        case CHAIN, SCHEMA -> TokenTypes.isName(type) || TokenTypes.isOperatorWord(type);
        case WITHOUT_BODY -> false;
      };
    }

    /** Whether a token continues the clause of the previous line. */
    boolean continuesClause(int type) {
      return switch (type) {
        case DistricLexer.WITH, DistricLexer.UNDO, DistricLexer.IF -> true;
        case DistricLexer.AFTER -> this != TEST;
        default -> false;
      };
    }

    /**
     * Whether a clause is incomplete after a token, so that the next line belongs to it too. In a
     * schema, a comma can end a field.
     */
    boolean expectsMoreAfter(int type) {
      return switch (type) {
        case DistricLexer.COMMA,
            DistricLexer.ARROW,
            DistricLexer.COLON,
            DistricLexer.ASSIGN,
            DistricLexer.ANSWER,
            DistricLexer.DOT ->
            this != SCHEMA || type != DistricLexer.COMMA;
        default -> false;
      };
    }
  }
}
