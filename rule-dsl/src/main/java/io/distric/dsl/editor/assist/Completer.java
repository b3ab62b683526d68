package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Test;
import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.OpenBlock;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.value.Builtin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Code completion: proposes the words that can follow at the cursor. Numbers in the calls of {@link
 * ProposalList} are ranks: proposals with a lower rank come first. Confined to one thread.
 */
public final class Completer {

  private static final int PROPOSALS_MAX = 500;

  private final Workspace workspace;
  private final String uri;
  private final Document document;
  private final CursorContext context;
  private final ProposalList proposals;

  private Completer(
      Workspace workspace, String uri, Document document, Set<String> taskTypes, int offset) {
    this.workspace = workspace;
    this.uri = uri;
    this.document = document;
    this.context = document.contextAt(offset);
    this.proposals = new ProposalList(workspace, document, context, taskTypes);
  }

  /**
   * Returns the proposals for a cursor position, the best ones first.
   *
   * @param taskTypes known task types
   */
  public static Completion complete(
      Workspace workspace, String uri, int offset, Set<String> taskTypes) {
    Document document = workspace.documents().get(uri);
    if (document == null) {
      return new Completion(new TextRange(offset, offset), List.of());
    }
    Completer completer = new Completer(workspace, uri, document, taskTypes, offset);
    completer.propose();
    List<Proposal> best =
        completer.proposals.found().stream()
            .sorted(Comparator.comparingInt(Proposal::rank).thenComparing(Proposal::label))
            .limit(PROPOSALS_MAX)
            .toList();
    return new Completion(completer.context.word(), best);
  }

  /**
   * The result of a completion.
   *
   * @param replaced the word that a proposal replaces
   * @param proposals the proposals, the best ones first
   */
  public record Completion(TextRange replaced, List<Proposal> proposals) {
    public Completion {
      proposals = List.copyOf(proposals);
    }
  }

  private void propose() {
    if (EndpointProposals.add(workspace, context, proposals)
        || ConnectionProposals.add(workspace, context, proposals)) {
      return;
    }
    if (context.inTextOrComment()) {
      enumerationValues(true);
      return;
    }
    if (!context.prefix().isEmpty() && Character.isDigit(context.prefix().charAt(0))) {
      proposals.units();
      return;
    }
    if (!context.path().isEmpty()) {
      proposeAfterDot();
      return;
    }
    switch (context.kind()) {
      case FILE -> inFile();
      case RULE -> inRule();
      case CHAIN -> inChain();
      case STEPS -> inSteps();
      case SWITCH -> inSwitch();
      case TEST -> inTest();
      case SETTINGS -> inSettings();
      case FIELDS -> types();
      case ANGLES -> proposals.words(Vocabulary.TYPES, Kind.TYPE, 0);
      case OPTIONS -> {
        new TaskProposals(workspace, document, context, proposals).options();
        if (!OptionProposals.add(context, proposals)) {
          expression();
        }
      }
      case PARAMS -> inParams();
      case MAP -> inMap();
      case PARENTHESES, BRACKETS, PART -> expression();
      case MACRO_PARAMETERS, ENUMERATION -> {}
    }
  }

  private void inFile() {
    boolean begins = context.declaration().isEmpty() || inFirstColumn();
    if (begins) {
      proposals.words(Vocabulary.DECLARATIONS, Kind.KEYWORD, 0);
      return;
    }
    switch (context.clause()) {
      case "const", "list", "macro" -> {
        if (!context.before().equals(context.clause())) {
          expression();
          proposals.words(Vocabulary.DECLARATIONS, Kind.KEYWORD, 8);
        }
      }
      case "schema" -> {
        if (!context.before().equals("schema")) {
          proposals.keywords(0, "match", "subject");
        }
      }
      case "match" -> {
        if (context.operand()) {
          proposals.keywords(0, "subject");
        }
      }
      case "table" -> inTable();
      case "schedule" -> proposals.keywords(0, "zone", "run", "with");
      case "zone" -> proposals.keywords(0, "run");
      case "run" -> proposals.workflows();
      case "package" -> proposals.keywords(0, "version");
      default -> {}
    }
  }

  private void inTable() {
    if (context.before().equals("by")) {
      proposals.keywords(0, KeyMatch.WORDS.toArray(String[]::new));
    } else {
      proposals.keywords(0, "from", "key", "by", "live");
    }
  }

  private boolean inFirstColumn() {
    int start = context.word().start();
    return start == 0 || document.text().charAt(start - 1) == '\n';
  }

  private void inRule() {
    if (proposeName()) {
      return;
    }
    switch (context.clause()) {
      case "when", "except", "set", "remove", "priority", "enabled", "let", "add" -> expression();
      default -> {}
    }
    if (context.clause().isEmpty() || context.operand() || isFirstOfLine()) {
      proposals.words(Vocabulary.RULE, Kind.KEYWORD, context.clause().isEmpty() ? 0 : 5);
    }
  }

  /**
   * Proposes names directly after a keyword that a name follows. Returns false at other positions.
   */
  private boolean proposeName() {
    if (!context.before().equals(context.clause())) {
      return false;
    }
    switch (context.clause()) {
      case "on", "given" -> proposals.definitions(Set.of(Symbol.Kind.SCHEMA), Kind.SCHEMA, 0);
      case "run", "workflow", "signal", "cancel" -> proposals.workflows();
      case "uncount" -> proposals.definitions(Set.of(Symbol.Kind.WINDOW), Kind.CONSTANT, 0);
      case "mock" -> proposals.taskTypes();
      case "let" -> {
        // The author chooses this name.
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean isFirstOfLine() {
    int line = document.lines().line(context.word().start());
    int start = document.lines().offset(line, 0);
    return document.text().substring(start, context.word().start()).isBlank();
  }

  private void inSettings() {
    if (proposeName()) {
      return;
    }
    if (context.subject().equals("decision")) {
      inDecision();
      return;
    }
    if (!context.clause().isEmpty()) {
      expression();
    }
    if (context.clause().isEmpty() || context.operand() || isFirstOfLine()) {
      proposals.words(Vocabulary.settings(context.subject()), Kind.KEYWORD, 0);
    }
  }

  private void inDecision() {
    if (context.clause().isEmpty() || isFirstOfLine()) {
      proposals.words(Vocabulary.DECISION, Kind.KEYWORD, 0);
    } else if (context.clause().equals("hit")) {
      proposals.keywords(0, Decision.Hit.WORDS.toArray(String[]::new));
    } else if (context.clause().equals("engine")) {
      proposals.keywords(
          0, DmnEngine.words().stream().map(it -> '"' + it + '"').toArray(String[]::new));
    } else if (context.clause().equals("row")) {
      proposals.keywords(0, "any", "missing", "not");
    }
  }

  private void inChain() {
    switch (context.clause()) {
      case "mode" -> proposals.keywords(0, "first", "all");
      case "if" -> proposals.keywords(0, "unmatched", "matched");
      default -> {
        proposals.definitions(Set.of(Symbol.Kind.RULE), Kind.RULE, 0);
        proposals.words(Vocabulary.CHAIN, Kind.KEYWORD, 3);
      }
    }
  }

  private void inSteps() {
    boolean top = context.subject().equals("workflow");
    switch (context.clause()) {
      case "name", "named", "element" -> {
        return;
      }
      case "type" -> {
        if (context.step().equals("workflow")) {
          proposals.workflows();
        } else {
          proposals.taskTypes();
        }
        return;
      }
      case "on" -> proposals.keywords(0, "failure");
      case "after" -> {
        context
            .declaration()
            .ifPresent(d -> proposals.parts(d, Symbol.Kind.STEP, Kind.VARIABLE, 0));
        proposals.words(Vocabulary.AFTER_STEP, Kind.KEYWORD, 4);
      }
      case "if", "until", "value", "in" -> {
        expression();
        if (context.step().equals("wait")) {
          proposals.function(
              "signal", "signal(\"${1:approved}\")", "Waits for a signal of this name.");
        }
      }
      default -> {}
    }
    if (context.clause().isEmpty() || context.operand() || isFirstOfLine()) {
      proposals.words(Vocabulary.STEPS, Kind.KEYWORD, 1);
      proposals.words(Vocabulary.AFTER_STEP, Kind.KEYWORD, 2);
      if (top) {
        proposals.words(Vocabulary.WORKFLOW, Kind.KEYWORD, 1);
      } else {
        proposals.keywords(3, "compensate");
      }
      if (context.subject().equals("repeat")) {
        proposals.words(Vocabulary.IN_REPEAT, Kind.KEYWORD, 1);
      }
      if (context.step().equals("carry")) {
        proposals.keywords(0, "then");
      } else if (context.step().equals("repeat") || context.clause().equals("value")) {
        proposals.keywords(1, "until");
      }
    }
  }

  private void inSwitch() {
    if (context.clause().equals("case") && !context.operand()) {
      expression();
    } else {
      proposals.keywords(0, "case", "else");
    }
  }

  private void inTest() {
    if (context.clause().equals("given") && context.before().equals("given")) {
      proposals.keywords(1, "workflow", "schedule", "signal", "from");
    } else if (context.clause().equals("run") && context.before().equals("workflow")) {
      proposals.workflows();
    }
    if (proposeName()) {
      return;
    }
    switch (context.clause()) {
      case "task" -> proposals.workflows();
      case "schedule" -> proposals.definitions(Set.of(Symbol.Kind.SCHEDULE), Kind.CONSTANT, 0);
      case "match" -> proposals.definitions(Set.of(Symbol.Kind.RULE), Kind.RULE, 0);
      case "rows" -> proposals.definitions(Set.of(Symbol.Kind.TABLE), Kind.CONSTANT, 0);
      case "expect" -> {
        proposals.keywords(
            0,
            "match",
            "no",
            "run",
            "emit",
            "reply",
            "signal",
            "cancel",
            "request",
            "workflow",
            "task");
        expression();
      }
      case "ending" -> {
        proposals.keywords(0, Test.Ending.words().toArray(String[]::new));
        proposals.keywords(0, "with");
      }
      default -> {}
    }
    if (context.clause().isEmpty() || context.operand() || isFirstOfLine()) {
      proposals.words(Vocabulary.TEST, Kind.KEYWORD, 1);
    }
  }

  private void types() {
    boolean isExpected = context.before().equals(":") || context.before().equals("<");
    if (isExpected) {
      proposals.words(Vocabulary.TYPES, Kind.TYPE, 0);
    }
  }

  private void inParams() {
    if (!context.clause().isEmpty()) {
      enumerationValues(false);
      expression();
      return;
    }
    workspace
        .find(Symbol.Kind.WORKFLOW, context.subject())
        .ifPresent(workflow -> proposals.keysOf(workflow.symbol(), Symbol.Kind.INPUT));
  }

  private void inMap() {
    if (!context.clause().isEmpty()) {
      expression();
      return;
    }
    new TaskProposals(workspace, document, context, proposals).parameters();
    if (context.subject().startsWith("given ")) {
      List<String> names = List.of(context.subject().substring(6).split("\\."));
      Optional<Symbol> at =
          workspace.find(Symbol.Kind.SCHEMA, names.getFirst()).map(Definition::symbol);
      for (String name : names.subList(1, names.size())) {
        at = at.flatMap(symbol -> symbol.part(Symbol.Kind.FIELD, name));
      }
      at.ifPresent(symbol -> proposals.keysOf(symbol, Symbol.Kind.FIELD));
    }
  }

  /** Proposes names if a value is expected, and operators after a value. */
  private void expression() {
    if (context.before().equals("is")) {
      proposals.words(Vocabulary.AFTER_IS, Kind.CONSTANT, 0);
      return;
    }
    if (context.operand()) {
      proposals.words(Vocabulary.BETWEEN_OPERANDS, Kind.OPERATOR, 0);
      return;
    }
    enumerationValues(false);
    Optional<Symbol> owner = context.declaration();
    boolean workflow = owner.map(Symbol::kind).filter(k -> k == Symbol.Kind.WORKFLOW).isPresent();
    if (workflow) {
      proposals.workflowVariables();
    }
    owner.ifPresent(
        declaration -> {
          List.of(Symbol.Kind.LET, Symbol.Kind.PARAMETER, Symbol.Kind.ELEMENT, Symbol.Kind.STEP)
              .forEach(kind -> proposals.parts(declaration, kind, Kind.VARIABLE, 1));
          schema(declaration)
              .ifPresent(schema -> proposals.parts(schema, Symbol.Kind.FIELD, Kind.FIELD, 1));
        });
    context.elements().forEach(name -> proposals.add(name, Kind.VARIABLE, "element", "", name, 0));
    proposals.definitions(Workspace.VALUES, Kind.CONSTANT, 2);
    for (Definition macro : workspace.declared(Set.of(Symbol.Kind.MACRO))) {
      boolean parameters = !macro.symbol().parts().isEmpty();
      String name = macro.symbol().name();
      proposals.add(name, Kind.FUNCTION, "macro", "", parameters ? name + "($1)" : name, 2);
    }
    for (Builtin builtin : Builtin.values()) {
      String name = FunctionDocs.name(builtin);
      String arguments = builtin.needsLambda() ? "($1, item => $2)" : "($1)";
      String call = name + (builtin.argumentsMax() == 0 ? "()" : arguments);
      String doc = FunctionDocs.sentence(builtin);
      proposals.add(name, Kind.FUNCTION, FunctionDocs.signature(builtin), doc, call, 3);
    }
    ConnectionProposals.addSecret(context, proposals);
    proposals.words(Vocabulary.CONSTANTS, Kind.CONSTANT, 4);
    proposals.keywords(4, "not");
  }

  private Optional<Symbol> schema(Symbol declaration) {
    // The given symbol lacks the parts after the cursor, but its name is at the same position.
    return document.symbols().stream()
        .filter(s -> s.nameRange().equals(declaration.nameRange()))
        .flatMap(s -> document.schemaOf(s).stream())
        .flatMap(name -> workspace.find(Symbol.Kind.SCHEMA, name).stream())
        .map(Definition::symbol)
        .findFirst();
  }

  private void proposeAfterDot() {
    List<String> path = context.path();
    Optional<Symbol> owner = context.declaration();
    String head = path.getFirst();
    boolean workflow = owner.map(Symbol::kind).filter(k -> k == Symbol.Kind.WORKFLOW).isPresent();
    Optional<Symbol> read =
        workspace.walk(uri, owner, Optional.empty(), path).map(Definition::symbol);
    if (!workflow && read.isPresent() && ResultProposals.add(read.get(), proposals)) {
      return;
    }
    // Task types contain dots too, such as http.get.
    if (context.clause().equals("params") || context.kind() == OpenBlock.Kind.TEST) {
      proposals.taskTypes();
      return;
    }
    Symbol.Kind variable = workflow ? Workspace.WORKFLOW_VARIABLES.get(head) : null;
    if (path.size() == 1 && variable != null) {
      owner.ifPresent(o -> proposals.parts(o, variable, Kind.FIELD, 0));
    } else if (path.size() == 1 && workflow && head.equals("instance")) {
      proposals.add("id", Kind.FIELD, "", "The id of the instance.", "id", 0);
      proposals.add("started_by", Kind.FIELD, "", "The client that started it.", "started_by", 0);
    } else if (path.size() == 1 && (head.equals("message") || head.equals("msg"))) {
      owner
          .flatMap(this::schema)
          .ifPresent(s -> proposals.parts(s, Symbol.Kind.FIELD, Kind.FIELD, 0));
    } else if (path.size() == 1 && owner.flatMap(o -> o.part(Symbol.Kind.STEP, head)).isPresent()) {
      owner
          .flatMap(o -> o.part(Symbol.Kind.STEP, head))
          .ifPresent(step -> proposals.parts(step, Symbol.Kind.FIELD, Kind.FIELD, 0));
      proposals.add("result", Kind.FIELD, "", "The result of the step.", "result", 0);
      proposals.add(
          "error", Kind.FIELD, "", "The error of the step, if it has failed.", "error", 1);
    } else if (path.size() == 2 && owner.flatMap(o -> o.part(Symbol.Kind.STEP, head)).isPresent()) {
      Symbol step = owner.flatMap(o -> o.part(Symbol.Kind.STEP, head)).orElseThrow();
      new TaskProposals(workspace, document, context, proposals).fields(step, path.getLast());
    } else {
      Optional<String> schema = owner.flatMap(this::schema).map(Symbol::name);
      workspace
          .walk(uri, owner, schema, path)
          .ifPresent(d -> proposals.parts(d.symbol(), Symbol.Kind.FIELD, Kind.FIELD, 0));
    }
  }

  /** Proposes the possible values of the field that is compared. */
  private void enumerationValues(boolean inText) {
    Optional<Symbol> compared = ComparedField.with(workspace, uri, document, context, inText);
    compared.ifPresent(
        symbol ->
            ComparedField.values(symbol)
                .forEach(
                    v ->
                        proposals.add(
                            v, Kind.VALUE, symbol.name(), "", inText ? v : '"' + v + '"', 0)));
  }
}
