package io.distric.dsl.editor;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.read.Lexeme;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Determines the meaning of the words in a workflow, and in its blocks of steps.
 *
 * @param operand takes the words of expressions
 */
record StepWords(DocumentScanner scan, Consumer<Lexeme> operand) {

  /** Clauses of workflows that consist of a block. */
  private static final Set<String> WITH_BLOCK =
      Set.of("input", "labels", "allow", "configuration", "defaults", "output", "state");

  /** A name or a value follows these keywords. */
  private static final Set<String> BEFORE_NAME = Set.of("if", "until", "after", "then", "key");

  void read(OpenBlock block, Lexeme lexeme) {
    String word = lexeme.text();
    boolean beforeBrace = scan.ahead(1).is("{");
    boolean keyword = lexeme.kind() == Lexeme.Kind.WORD && !block.clause.equals("name");
    if (keyword && (beginsStep(lexeme) || beginsCarry(block, lexeme))) {
      block.begin("name");
      block.step = word;
    } else if (keyword && beginsControl(block, word)) {
      block.begin(word);
      block.step = word;
    } else if (keyword && word.equals("then") && block.step.equals("carry")) {
      block.begin("value");
    } else if (keyword && beginsKey(block, lexeme)) {
      block.begin("value");
      block.step = word;
    } else if (keyword && beforeBrace && beginsBlock(block, word)) {
      block.begin(word);
    } else if (keyword && (word.equals("on") || word.equals("failure"))) {
      block.begin("on");
    } else if (keyword && word.equals("compensate")) {
      block.begin("");
    } else if (keyword && isAfterStep(word) && (beforeBrace || !word.equals("while"))) {
      block.clause = word;
    } else {
      inStep(block, lexeme);
    }
  }

  /** Whether a word begins a step without a name, or a further block of a step. */
  private boolean beginsControl(OpenBlock block, String word) {
    return switch (word) {
      case "steps", "parallel" -> scan.ahead(1).is("{") && !expectsName();
      case "else", "commit", "continue" -> !expectsName();
      case "timeout", "refusal" -> scan.ahead(-1).is("on");
      // In the graph form, an 'if' can stand before the body of a loop or a switch.
      case "if" -> block.clause.equals("done") || block.step.equals("carry");
      default -> false;
    };
  }

  private boolean expectsName() {
    Lexeme before = scan.ahead(-1);
    String text = before.text();
    return before.kind() == Lexeme.Kind.SIGN
        ? !Set.of("{", "}", ")", "]").contains(text)
        : !scan.ahead(-2).is(".") && (BEFORE_NAME.contains(text) || Vocabulary.isOperator(text));
  }

  /** A step, a constant or a task type can be called {@code fail}, for example. */
  private boolean beginsStep(Lexeme lexeme) {
    return Vocabulary.has(Vocabulary.STEPS, lexeme.text())
        && !scan.ahead(1).is(".")
        && (!Clause.ALSO_NAMES.contains(lexeme.text())
            || scan.ahead(2).is(":")
            || scan.isFirstOfLine(lexeme));
  }

  private boolean beginsCarry(OpenBlock block, Lexeme lexeme) {
    return lexeme.is("carry")
        && block.loop != null
        && !scan.ahead(1).is(".")
        && (scan.ahead(2).is(":") || scan.isFirstOfLine(lexeme));
  }

  /** A carried value is a field of its loop. */
  static void declareStep(OpenBlock block, Lexeme name) {
    block.stepSymbol =
        block.loop != null && block.step.equals("carry")
            ? block.loop.part(Symbol.Kind.FIELD, name)
            : block.node.part(Symbol.Kind.STEP, name);
    block.stepSymbol.title(block.step);
    block.clause = "named";
  }

  /** A step, a task type or a workflow can be called {@code allow} or {@code labels}. */
  private boolean beginsBlock(OpenBlock block, String word) {
    Lexeme before = scan.before();
    boolean isName = before != null && (before.is(".") || before.is(":") || before.is("after"));
    if (word.equals("reply")) {
      return block.loop != null
          && !isName
          && !(before != null && (before.is(",") || before.is("in")));
    }
    return WITH_BLOCK.contains(word)
        && (!Clause.ALSO_NAMES.contains(word) || (block.subject.equals("workflow") && !isName));
  }

  private boolean beginsKey(OpenBlock block, Lexeme lexeme) {
    Lexeme before = scan.before();
    return lexeme.is("key")
        && block.subject.equals("workflow")
        && (scan.isFirstOfLine(lexeme) || (before != null && (before.is("{") || before.is("}"))));
  }

  private static boolean isAfterStep(String word) {
    return word.equals("until") || Vocabulary.has(Vocabulary.AFTER_STEP, word);
  }

  private void inStep(OpenBlock block, Lexeme lexeme) {
    switch (block.clause) {
      case "name" -> declareStep(block, lexeme);
      case "type" -> {
        boolean child = block.step.equals("workflow");
        block.target = lexeme.name();
        scan.reference(child ? Reference.Kind.WORKFLOW : Reference.Kind.TASK, lexeme);
        block.clause = "params";
      }
      case "element" -> {
        block.node.part(Symbol.Kind.ELEMENT, lexeme);
        block.clause = "in";
      }
      case "after" -> scan.reference(Reference.Kind.STEP, lexeme);
      default -> operand.accept(lexeme);
    }
  }
}
