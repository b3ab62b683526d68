package io.distric.dsl.read.language;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.read.expression.SyntaxErrors;
import io.distric.dsl.read.expression.SyntaxErrors.Sentence;
import io.distric.dsl.read.expression.TokenTypes;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.antlr.v4.runtime.tree.ParseTree;

/** Syntax errors of workflows with {@code steps}. Most of them come from mixing the two forms. */
final class OrderedErrors {

  /** The words that begin a step. */
  static final Set<String> STEPS =
      Keys.joined(Clause.keywords(Clause.Parent.STEPS), Clause.keywords(Clause.Parent.ORDERED));

  /** Says where the blocks that begin with {@code on} belong. */
  static final String HANDLERS =
      "write on timeout { … } at the end of a wait, or on refusal { … } at the end of a task";

  private static final Sentence REFUSED_UNDO =
      sentence(
          "an undo cannot have 'on refusal': if it is refused, the instance is a dead letter",
          "to handle a refusal of the task itself, write the block behind undo { … }");

  private static final Sentence REFUSAL_IN_GRAPH =
      sentence(
          "only a task inside the block 'steps' can have 'on refusal'",
          "write steps { task … on refusal { … } }");

  private static final Sentence AFTER =
      sentence(
          "a workflow with 'steps' has no 'after': its steps run in written order",
          "remove 'after'; put steps that run at the same time into parallel { … }");

  private static final Sentence TRAILING_IF =
      sentence(
          "in a workflow with 'steps', an 'if' needs a block",
          "write the condition before its steps: if CONDITION { task … }");

  private static final Sentence EARLY_FAILURE =
      sentence(
          "'on failure' must follow the block 'steps'",
          "move it behind the closing brace of 'steps'");

  private static final Sentence IF_IN_GRAPH =
      sentence(
          "only a workflow with 'steps' can have an 'if' with a block",
          "put the steps of the workflow into steps { … }");

  private OrderedErrors() {}

  /** Returns the message for an unexpected token; empty if a general message fits. */
  static Optional<Sentence> of(Parser parser, Token found, IntervalSet expected) {
    ParserRuleContext rule = parser.getContext();
    if (!isOrdered(rule)) {
      return isIfWithBlock(parser, found) ? Optional.of(IF_IN_GRAPH) : inGraph(found, expected);
    }
    boolean isHandler =
        rule instanceof DistricParser.OnTimeoutContext
            || rule instanceof DistricParser.OnRefusalContext;
    if (isHandler && found.getType() == DistricLexer.FAILURE) {
      return Optional.of(EARLY_FAILURE);
    }
    if (rule instanceof DistricParser.UndoContext && found.getType() == DistricLexer.ON) {
      return Optional.of(REFUSED_UNDO);
    }
    if (expected.contains(DistricLexer.NAME)) {
      return Optional.empty();
    }
    boolean needsBlock = expected.contains(DistricLexer.LEFT_BRACE);
    if (needsBlock && isBlockOfIf(rule)) {
      // Any other word continues the condition, for which the general messages are better.
      return Optional.of(TRAILING_IF).filter(_ -> endsStep(found));
    }
    if (expected.contains(DistricLexer.PARALLEL) && TokenTypes.isName(found.getType())) {
      return graphPart(found).or(() -> noStep(found, parser.getTokenStream()));
    }
    return needsBlock ? graphPart(found) : Optional.empty();
  }

  static void reportEarlyFailure(Token word, SyntaxErrors errors) {
    errors.report(EARLY_FAILURE.code(), word, EARLY_FAILURE.message(), EARLY_FAILURE.hint());
  }

  static void reportOutside(Token word, SyntaxErrors errors) {
    errors.report(
        DiagnosticCode.CONFLICTING_KEYS,
        word,
        "this '" + word.getText() + "' is outside of the block 'steps'",
        "move it into steps { … }, to the place where it should run");
  }

  private static boolean isOrdered(ParserRuleContext rule) {
    return Stream.iterate(rule, Objects::nonNull, ParserRuleContext::getParent)
        .anyMatch(
            it ->
                it instanceof DistricParser.SequenceContext
                    || it instanceof DistricParser.OrderedFailureContext);
  }

  /** Whether an {@code if} begins a block of a graph, or a brace follows a step's condition. */
  private static boolean isIfWithBlock(Parser parser, Token found) {
    ParserRuleContext rule = parser.getContext();
    if (found.getType() == DistricLexer.IF) {
      return rule instanceof DistricParser.BlockContext
          || rule instanceof DistricParser.GraphFailureContext;
    }
    return found.getType() == DistricLexer.LEFT_BRACE
        && Stream.<ParseTree>iterate(
                rule, it -> it.getChildCount() > 0, it -> it.getChild(it.getChildCount() - 1))
            .anyMatch(it -> it instanceof DistricParser.StepPartContext part && part.IF() != null);
  }

  private static Optional<Sentence> inGraph(Token found, IntervalSet expected) {
    boolean followsOn = expected.size() == 1 && expected.contains(DistricLexer.FAILURE);
    if (followsOn && found.getText().equals("refusal")) {
      return Optional.of(REFUSAL_IN_GRAPH);
    }
    return followsOn && found.getText().equals("timeout")
        ? Optional.of(
            sentence(
                "only a wait inside the block 'steps' can have 'on timeout'",
                "write steps { wait … on timeout { … } }"))
        : Optional.empty();
  }

  /** Whether the parser is between a condition and its block. */
  static boolean isBlockOfIf(ParserRuleContext rule) {
    return rule instanceof DistricParser.OrderedBlockContext
        && rule.getChildCount() == 0
        && rule.getParent().getToken(DistricLexer.IF, 0) != null;
  }

  private static boolean endsStep(Token found) {
    return found.getType() == DistricLexer.RIGHT_BRACE
        || found.getType() == DistricLexer.COLON
        || STEPS.contains(found.getText())
        || Clause.keywords(Clause.Parent.STEP).contains(found.getText())
        || Clause.keywords(Clause.Parent.REPEAT).contains(found.getText());
  }

  private static Optional<Sentence> graphPart(Token word) {
    return switch (word.getType()) {
      case DistricLexer.AFTER -> Optional.of(AFTER);
      case DistricLexer.IF -> Optional.of(TRAILING_IF);
      default -> Optional.empty();
    };
  }

  private static Optional<Sentence> noStep(Token found, TokenStream tokens) {
    String word = found.getText();
    if (found.getType() == DistricLexer.ON && tokens.LA(2) == DistricLexer.FAILURE) {
      return Optional.of(EARLY_FAILURE);
    }
    Token before = tokens.LT(-1);
    boolean isBare =
        before.getType() == DistricLexer.COMMIT || before.getType() == DistricLexer.CONTINUE;
    if (isBare && before.getLine() == found.getLine()) {
      return Optional.of(
          sentence("'" + before.getText() + "' has no name", "write only the keyword"));
    }
    return found.getType() == DistricLexer.OPEN_TEXT
        ? Optional.empty()
        : Optional.of(
            new Sentence(
                DiagnosticCode.UNKNOWN_CLAUSE, "'" + word + "' is not a step", hint(word)));
  }

  private static String hint(String word) {
    return switch (word) {
      case "on", "on_timeout", "on_refusal" -> HANDLERS;
      case "undo" -> "a task has this order: with { … } undo { … } on refusal { … }";
      case "else", "elif", "elsif", "elseif" -> "write if a { … } else if b { … } else { … }";
      case "with", "while" -> "a wait has this order: with { … } while { … } on timeout { … }";
      case "compensate" -> "write it directly in on failure { … }";
      case "return", "stop" -> "write finish NAME: { … }";
      case String _ when Clause.keywords(Clause.Parent.WORKFLOW).contains(word) ->
          "move it out of this block, or add a missing } before it";
      case String _ when Keys.TASK_OPTIONS.contains(word) -> "write with { " + word + ": … }";
      default -> Suggestion.hint(word, STEPS);
    };
  }

  private static Sentence sentence(String message, String hint) {
    return new Sentence(DiagnosticCode.CLAUSE_SYNTAX, message, hint);
  }
}
