package io.distric.dsl.editor;

import io.distric.dsl.read.Lexeme;
import java.util.Set;

/** Determines the meaning of the names inside a clause of a test. */
record TestWords(DocumentScanner scan, OpenBlock block) {

  /** The clauses that options can follow. The clause is empty after its map. */
  private static final Set<String> WITH_OPTIONS =
      Set.of("given", "requested", "run", "signal", "cancel", "task", "ending", "answer", "");

  /** Interprets a name. Returns false if it is a part of an expression. */
  boolean read(Lexeme lexeme) {
    if (lexeme.is("with") && WITH_OPTIONS.contains(block.clause) && scan.ahead(1).is("{")) {
      block.clause = "with";
      return true;
    }
    switch (block.clause) {
      case "given" -> given(lexeme);
      case "expect" -> {
        return expected(lexeme);
      }
      case "from" -> reference(Reference.Kind.ENDPOINT, lexeme, "given");
      case "request" -> reference(Reference.Kind.CONNECTION, lexeme, "requested");
      case "workflow" -> reference(Reference.Kind.WORKFLOW, lexeme, "ending");
      case "match" -> scan.reference(Reference.Kind.RULE, lexeme);
      case "mock" -> {
        block.clause = "answer";
        if (!scan.ahead(1).is("(")) {
          scan.reference(Reference.Kind.TASK, lexeme);
        }
      }
      case "run", "signal", "cancel", "task" -> {
        block.target = lexeme.name();
        scan.reference(Reference.Kind.WORKFLOW, lexeme);
      }
      case "ending", "schedule", "accept" -> {}
      default -> {
        return false;
      }
    }
    return true;
  }

  private void reference(Reference.Kind kind, Lexeme lexeme, String nextClause) {
    block.clause = nextClause;
    scan.reference(kind, lexeme);
  }

  private void given(Lexeme lexeme) {
    boolean isLast = scan.ahead(1).is("{");
    if (!isLast && lexeme.is("workflow")) {
      // The name and the input are as in a rule.
      block.clause = "run";
    } else if (!isLast && (lexeme.is("from") || lexeme.is("schedule"))) {
      block.clause = lexeme.text();
    } else if ((lexeme.is("cancel") || lexeme.is("retry"))
        && !isLast
        && !scan.ahead(1).is("from")) {
      block.clause = "cancel";
    } else if (lexeme.is("signal") && !isLast && !scan.ahead(1).is("from")) {
      block.clause = lexeme.text();
    } else {
      block.target = lexeme.name();
      scan.reference(Reference.Kind.SCHEMA, lexeme);
    }
  }

  private boolean expected(Lexeme lexeme) {
    if (lexeme.is("no")) {
      scan.endPath();
      return true;
    }
    boolean isKeyword =
        lexeme.is("match")
            || lexeme.is("run")
            || lexeme.is("emit")
            || lexeme.is("workflow")
            || (lexeme.is("reply") && scan.ahead(1).is("{"))
            || ((lexeme.is("request") || lexeme.is("cancel")) && isName(scan.ahead(1)))
            || (lexeme.is("task")
                && (isName(scan.ahead(1)) || scan.ahead(1).is("}") || scan.ahead(1).is(" ")))
            || (lexeme.is("signal") && scan.ahead(2).is("."));
    if (isKeyword) {
      block.clause = lexeme.text();
      block.step = lexeme.text();
    }
    return isKeyword;
  }

  private static boolean isName(Lexeme lexeme) {
    return lexeme.kind() == Lexeme.Kind.WORD
        && !Vocabulary.isOperator(lexeme.text())
        && !Vocabulary.has(Vocabulary.TEST, lexeme.text());
  }
}
