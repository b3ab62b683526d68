package io.distric.dsl.editor;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.read.Lexeme;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines the meaning of names, texts and signs from the block around them, for example whether
 * {@code when} is a keyword or a field. {@link OpenBlock#clause} explains words such as {@code
 * named}. Belongs to one {@link DocumentScanner}.
 */
record WordInterpreter(DocumentScanner scan) {

  /** The kinds of declarations by their keywords. */
  private static final Map<String, Symbol.Kind> DECLARATIONS =
      DeclarationKind.ALL.stream()
          .collect(Collectors.toMap(DeclarationKind::keyword, Symbol.Kind::of));

  /** Declarations whose name is followed by an expression. */
  private static final Set<Symbol.Kind> WITH_EXPRESSION =
      Set.of(Symbol.Kind.CONSTANT, Symbol.Kind.LIST, Symbol.Kind.MACRO);

  /** Clauses of rules and tests that begin with a value. */
  private static final Set<String> WITH_VALUE =
      Set.of(
          "when",
          "except",
          "priority",
          "remove",
          "set",
          "expect",
          "always",
          "accept",
          "add",
          "uncount",
          "signal",
          "cancel",
          "id",
          "key",
          "time",
          "where");

  void name(Lexeme lexeme) {
    OpenBlock block = scan.block();
    if (block.hasKeys() && block.conditionals == 0 && isKey()) {
      key(block, lexeme);
      return;
    }
    switch (block.kind) {
      case FILE -> inFile(block, lexeme);
      case RULE -> inRule(block, lexeme);
      case CHAIN -> inChain(block, lexeme);
      case STEPS -> new StepWords(scan, this::operand).read(block, lexeme);
      case SWITCH -> inSwitch(block, lexeme);
      case TEST -> inTest(block, lexeme);
      case SETTINGS -> inSettings(block, lexeme);
      case FIELDS, ANGLES -> {
        if (block.isType()) {
          block.fieldOrNode().appendToType(lexeme.text());
        } else {
          operand(lexeme);
        }
      }
      case ENUMERATION -> scan.endPath();
      case MACRO_PARAMETERS -> block.node.part(Symbol.Kind.PARAMETER, lexeme);
      case OPTIONS, PARAMS, MAP, PARENTHESES, BRACKETS, PART -> operand(lexeme);
    }
  }

  private boolean isKey() {
    Lexeme next = scan.ahead(1);
    return next.is(":") || (next.is("?") && scan.ahead(2).is(":"));
  }

  private void key(OpenBlock block, Lexeme lexeme) {
    block.begin(lexeme.name());
    if (block.kind == OpenBlock.Kind.FIELDS) {
      boolean input = block.subject.equals("input");
      Symbol.Kind kind = input ? Symbol.Kind.INPUT : Symbol.Kind.FIELD;
      block.beginField(kind, lexeme);
    } else if (block.kind == OpenBlock.Kind.MAP && block.subject.startsWith("configuration")) {
      block.beginField(Symbol.Kind.FIELD, lexeme);
    } else if (block.kind == OpenBlock.Kind.PARAMS && !block.subject.isEmpty()) {
      Lexeme workflow = new Lexeme(Lexeme.Kind.WORD, block.subject, 0, 0);
      scan.reference(Reference.Kind.PARAMETER, workflow).add(lexeme);
      scan.endPath();
    }
  }

  private void inFile(OpenBlock block, Lexeme lexeme) {
    String word = scan.beginsMessage(lexeme) ? "schema" : lexeme.text();
    SymbolBuilder node = scan.declaration();
    // If the last declaration has no name yet, this word is its name, even if it is a keyword.
    boolean named = node == null || node.isNamed() || block.clause.isEmpty();
    boolean keyword = lexeme.kind() == Lexeme.Kind.WORD;
    Symbol.Kind kind = DECLARATIONS.get(word);
    if (keyword && named && kind != null && startsHere(block) && !isFieldModel(lexeme)) {
      block.begin(word);
      scan.declare(kind, lexeme.start());
    } else if (keyword && word.equals("package")) {
      block.begin(word);
    } else if (block.clause.equals("package")) {
      scan.endPath();
    } else if (node != null && !node.isNamed()) {
      node.name(lexeme);
    } else if (node != null) {
      afterName(block, node, lexeme);
    }
  }

  /** Many messages have a field {@code model}, as in {@code table cars key model}. */
  private boolean isFieldModel(Lexeme lexeme) {
    Lexeme before = scan.before();
    if (!lexeme.is("model") || before == null || scan.ahead(2).is("from")) {
      return false;
    }
    Lexeme next = scan.ahead(1);
    boolean isOperand =
        next.kind() == Lexeme.Kind.SIGN ? !next.is(" ") : Vocabulary.isOperator(next.text());
    return isOperand || (!before.is("}") && !scan.isFirstOfLine(lexeme));
  }

  /** Whether a declaration can begin here. It cannot begin in the middle of an expression. */
  private boolean startsHere(OpenBlock block) {
    return switch (block.clause) {
      case "const", "list", "macro" -> {
        Lexeme before = scan.before();
        yield before == null
            || !(before.is("=") || before.kind() == Lexeme.Kind.SIGN && expectsMore(before.text()));
      }
      case "run" -> false;
      default -> true;
    };
  }

  /** Whether a value or name must follow a sign: all signs except closing brackets. */
  private static boolean expectsMore(String sign) {
    return !sign.equals(")") && !sign.equals("]") && !sign.equals("}");
  }

  private void afterName(OpenBlock block, SymbolBuilder node, Lexeme lexeme) {
    if (WITH_EXPRESSION.contains(node.kind())) {
      operand(lexeme);
    } else if (node.kind() == Symbol.Kind.SCHEMA) {
      afterSchemaName(block, lexeme);
    } else if (node.kind() == Symbol.Kind.SCHEDULE) {
      afterScheduleName(block, lexeme);
    } else {
      scan.endPath();
    }
  }

  private void afterSchemaName(OpenBlock block, Lexeme lexeme) {
    if (lexeme.is("match") || lexeme.is("key") || beginsSubject(block, lexeme)) {
      block.clause = lexeme.text();
    } else {
      operand(lexeme);
    }
  }

  /** In the condition, and as the key or the subject, the word is the name of a field. */
  private boolean beginsSubject(OpenBlock block, Lexeme lexeme) {
    Lexeme before = scan.before();
    return lexeme.is("subject")
        && before != null
        && (block.clause.equals("schema")
            || (!before.is(block.clause) && CursorContext.endsOperand(before)));
  }

  private void afterScheduleName(OpenBlock block, Lexeme lexeme) {
    if (block.clause.equals("run")) {
      block.target = lexeme.name();
      scan.reference(Reference.Kind.WORKFLOW, lexeme);
      block.clause = "schedule";
    } else {
      block.clause = lexeme.text();
    }
  }

  private void inRule(OpenBlock block, Lexeme lexeme) {
    String word = lexeme.text();
    boolean clause = isClause(block, lexeme) && Vocabulary.has(Vocabulary.RULE, word);
    // 'with' continues the clause 'run', and does not begin another one.
    if (clause && !word.equals("with")) {
      block.begin(word);
      block.step = word;
    } else if (clause) {
      block.clause = word;
    } else if (block.clause.equals("on")) {
      scan.reference(Reference.Kind.SCHEMA, lexeme);
    } else if (block.clause.equals("run") || Vocabulary.selectsInstances(block.clause)) {
      block.target = lexeme.name();
      scan.reference(Reference.Kind.WORKFLOW, lexeme);
    } else if (block.clause.equals("let") && block.target.isEmpty()) {
      block.target = lexeme.name();
      block.node.part(Symbol.Kind.LET, lexeme);
    } else {
      operand(lexeme);
    }
  }

  private void inSettings(OpenBlock block, Lexeme lexeme) {
    boolean called = scan.ahead(1).is("(") && !scan.isFirstOfLine(lexeme);
    if (block.conditionals == 0 && scan.ahead(1).is(":")) {
      block.node.part(Symbol.Kind.FIELD, lexeme).title(block.clause);
    } else if (!called
        && isClause(block, lexeme)
        && Vocabulary.has(Vocabulary.settings(block.subject), lexeme.text())) {
      block.begin(lexeme.text());
    } else if (block.subject.equals("decision")) {
      // Cells and policies contain no names.
      scan.endPath();
    } else if (block.clause.equals("on")) {
      scan.reference(Reference.Kind.SCHEMA, lexeme);
    } else {
      operand(lexeme);
    }
  }

  /** Whether a word begins a clause. After an operator it is the name of a field instead. */
  private boolean isClause(OpenBlock block, Lexeme lexeme) {
    Lexeme before = scan.before();
    if (lexeme.kind() != Lexeme.Kind.WORD || before == null || scan.isFirstOfLine(lexeme)) {
      return lexeme.kind() == Lexeme.Kind.WORD;
    }
    boolean begun = before.is(block.clause) && WITH_VALUE.contains(block.clause);
    boolean infix = before.kind() == Lexeme.Kind.SIGN && expectsMore(before.text());
    boolean operator = before.kind() == Lexeme.Kind.WORD && Vocabulary.isOperator(before.text());
    return !(begun || operator || infix && !before.is("{") && !before.is(","));
  }

  private void inChain(OpenBlock block, Lexeme lexeme) {
    if (lexeme.is("mode") || lexeme.is("if")) {
      block.begin(lexeme.text());
    } else if (block.clause.equals("mode") || block.clause.equals("if")) {
      block.begin("");
    } else {
      scan.reference(Reference.Kind.RULE, lexeme);
    }
  }

  private void inSwitch(OpenBlock block, Lexeme lexeme) {
    if (lexeme.is("case") || lexeme.is("else")) {
      block.begin(lexeme.text());
    } else {
      operand(lexeme);
    }
  }

  private void inTest(OpenBlock block, Lexeme lexeme) {
    if (isClause(block, lexeme) && Vocabulary.has(Vocabulary.TEST, lexeme.text())) {
      block.begin(lexeme.text());
      block.step = "";
    } else if (!new TestWords(scan, block).read(lexeme)) {
      operand(lexeme);
    }
  }

  private void operand(Lexeme lexeme) {
    String word = lexeme.text();
    OpenBlock block = scan.block();
    boolean argument =
        block.kind == OpenBlock.Kind.PARENTHESES
            && block.conditionals == 0
            && scan.ahead(1).is(":");
    boolean keyword =
        lexeme.kind() == Lexeme.Kind.WORD
            && (Vocabulary.isOperator(word) || Vocabulary.isValueWord(word));
    if (!keyword && !argument) {
      scan.reference(Reference.Kind.PATH, lexeme);
    }
  }

  /** Interprets a text in quotes. The given word has the content and the position of the text. */
  void text(Lexeme text) {
    String content = text.text();
    OpenBlock block = scan.block();
    SymbolBuilder node = scan.declaration();
    if (block.kind == OpenBlock.Kind.FILE && node != null) {
      if (!node.isNamed()) {
        node.name(text);
      } else {
        node.title(content);
      }
    } else if (block.kind == OpenBlock.Kind.CHAIN || isRuleId(block)) {
      scan.reference(Reference.Kind.RULE, text);
    } else if (block.kind == OpenBlock.Kind.TEST && block.clause.equals("from")) {
      block.clause = "given";
      scan.reference(Reference.Kind.ENDPOINT, text);
    } else if (block.kind == OpenBlock.Kind.PARENTHESES && block.subject.equals("from_endpoint")) {
      scan.reference(Reference.Kind.ENDPOINT, text);
    } else if (isConnection(block)) {
      scan.reference(Reference.Kind.CONNECTION, text);
    } else if (isWorkflow(block)) {
      block.target = content;
      scan.reference(Reference.Kind.WORKFLOW, text);
    } else if (block.kind == OpenBlock.Kind.STEPS && block.clause.equals("name")) {
      StepWords.declareStep(block, text);
    } else if (block.hasKeys() && scan.ahead(1).is(":")) {
      block.begin(content);
    } else if (block.kind == OpenBlock.Kind.ENUMERATION) {
      block.fieldOrNode().appendToType('"' + content + '"');
    }
    scan.endPath();
  }

  /** A text in the condition of {@code ? :}, or the next key, is no connection. */
  private boolean isConnection(OpenBlock block) {
    Lexeme next = scan.ahead(1);
    boolean last =
        next.is(":")
            ? block.conditionals > 0
            : !next.is("?") && !Vocabulary.isOperator(next.text());
    return last && OpenBlock.isConnectionName(block.kind, block.subject, block.clause);
  }

  private static boolean isWorkflow(OpenBlock block) {
    boolean child = block.clause.equals("type") && block.step.equals("workflow");
    boolean ruleOrTest = block.kind == OpenBlock.Kind.RULE || block.kind == OpenBlock.Kind.TEST;
    return ruleOrTest && block.clause.equals("run") || block.kind == OpenBlock.Kind.STEPS && child;
  }

  private static boolean isRuleId(OpenBlock block) {
    return block.kind == OpenBlock.Kind.TEST && block.clause.equals("match");
  }

  void sign(Lexeme sign) {
    OpenBlock block = scan.block();
    switch (sign.text()) {
      // In a schema, "name?:" is an optional field, and not a conditional expression.
      case "?" ->
          block.conditionals +=
              block.kind == OpenBlock.Kind.FIELDS && scan.ahead(1).is(":") ? 0 : 1;
      case ":" -> colon(block);
      case "," -> {
        if (block.kind == OpenBlock.Kind.ENUMERATION) {
          block.node.appendToType(",");
        } else if (block.hasKeys()) {
          block.begin("");
        }
      }
      case "=" -> block.clause = block.kind == OpenBlock.Kind.FIELDS ? "=" : block.clause;
      case "<", ">" -> {
        if (block.isType()) {
          block.fieldOrNode().appendToType(sign.text());
        }
      }
      default -> {}
    }
  }

  private void colon(OpenBlock block) {
    if (block.conditionals > 0) {
      block.conditionals--;
    } else if (block.kind == OpenBlock.Kind.STEPS && block.clause.equals("named")) {
      block.clause =
          switch (block.step) {
            case "task", "workflow" -> "type";
            case "foreach" -> "element";
            default -> "value";
          };
    }
  }

  /** Updates the clause of the outer block after an inner block was closed. */
  void closed(OpenBlock popped, Lexeme sign) {
    OpenBlock block = scan.block();
    if (popped.kind == OpenBlock.Kind.FIELDS
        && (block.kind == OpenBlock.Kind.FIELDS || block.kind == OpenBlock.Kind.ANGLES)) {
      block.fieldOrNode().extendTo(sign.end());
    }
    if (block.kind == OpenBlock.Kind.FILE && popped.closer().equals("}")) {
      SymbolBuilder node = scan.declaration();
      // The block can be parameters of a schedule, a map in a schema or the columns of a table;
      // more can follow it.
      boolean more =
          node != null
              && (node.kind() == Symbol.Kind.SCHEDULE
                  || node.kind() == Symbol.Kind.SCHEMA
                  || node.kind() == Symbol.Kind.TABLE);
      block.clause = more ? block.clause : "";
    } else if (block.kind == OpenBlock.Kind.STEPS && popped.closer().equals("}")) {
      block.clause = popped.kind == OpenBlock.Kind.OPTIONS ? "body" : "done";
    } else if (block.kind == OpenBlock.Kind.TEST && popped.closer().equals("}")) {
      block.clause = "";
    }
  }
}
