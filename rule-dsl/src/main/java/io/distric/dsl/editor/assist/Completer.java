package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.editor.CursorContext;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.read.Lexeme;
import io.distric.dsl.read.mapping.ModelSettingsReader;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.window.WindowPeriod;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Code completion: proposes the words that can follow at the cursor. Numbers in the calls of {@link
 * ProposalList} are ranks: proposals with a lower rank come first. Confined to one thread.
 */
public final class Completer {

  private static final int PROPOSALS_MAX = 500;

  private final Workspace workspace;
  private final Declarations declarations;
  private final Document document;
  private final CursorContext context;
  private final ProposalList proposals;
  private final ValueProposals values;

  private Completer(Workspace workspace, Document document, Set<String> taskTypes, int offset) {
    this.workspace = workspace;
    this.declarations = new Declarations(workspace);
    this.document = document;
    this.context = document.contextAt(offset);
    this.proposals = new ProposalList(workspace, document, context, taskTypes);
    this.values = new ValueProposals(new NameScope(), proposals);
  }

  /**
   * Returns the proposals for a cursor position, the best ones first.
   *
   * @param taskTypes known task types
   */
  public static Completion complete(
      Workspace workspace, String uri, int offset, Set<String> taskTypes) {
    Document document = workspace.documents().get(uri);
    if (document == null || document.lexemes().stream().anyMatch(it -> isProse(it, offset))) {
      return new Completion(new TextRange(offset, offset), List.of());
    }
    Completer completer = new Completer(workspace, document, taskTypes, offset);
    completer.propose();
    List<Proposal> best =
        completer.proposals.found().stream()
            .sorted(Comparator.comparingInt(Proposal::rank).thenComparing(Proposal::label))
            .limit(PROPOSALS_MAX)
            .toList();
    return new Completion(completer.replaced(), best);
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

  private static boolean isProse(Lexeme lexeme, int offset) {
    return Document.isInComment(lexeme, offset)
        || (lexeme.kind() == Lexeme.Kind.RAW_TEXT
            && lexeme.start() < offset
            && offset < lexeme.end());
  }

  /** In a text, a proposal replaces all characters before the cursor. */
  private TextRange replaced() {
    if (!context.inTextOrComment()) {
      return context.word();
    }
    int end = context.word().end();
    int start =
        document.lexemes().stream()
            .filter(it -> it.kind() != Lexeme.Kind.CHARACTERS && it.end() <= end)
            .mapToInt(Lexeme::end)
            .max()
            .orElse(end);
    return new TextRange(start, end);
  }

  private void propose() {
    if (EndpointProposals.add(workspace, context, proposals)
        || ConnectionProposals.add(workspace, context, proposals)) {
      return;
    }
    if (!context.prefix().isEmpty() && Character.isDigit(context.prefix().charAt(0))) {
      proposals.units();
      return;
    }
    switch (context.kind()) {
      case FILE -> inFile();
      case CHAIN -> inChain();
      case FIELDS, ANGLES -> {
        if (context.clause().equals("=")) {
          context.declaration().ifPresent(this::inDeclaration);
        } else if (context.before().equals(":") || context.before().equals("<")) {
          proposals.words(Vocabulary.TYPES, Kind.TYPE, 0);
        }
      }
      case MACRO_PARAMETERS, ENUMERATION -> {}
      default -> context.declaration().ifPresent(this::inDeclaration);
    }
  }

  private void inFile() {
    if (context.clause().equals("package") && !isFirstOfLine()) {
      proposals.keywords(0, "version");
    } else if (context.declaration().isEmpty() || inFirstColumn()) {
      proposals.words(Vocabulary.DECLARATIONS, Kind.KEYWORD, 0);
    } else {
      inDeclaration(context.declaration().orElseThrow());
    }
  }

  /** Takes the declaration as far as it stands before the cursor. */
  private void inDeclaration(Symbol begun) {
    int start = begun.whole().start();
    int offset = context.word().end();
    List<Symbol> all = document.symbols();
    Symbol symbol = all.stream().filter(it -> it.whole().start() == start).findAny().orElse(begun);
    int end =
        all.stream()
            .mapToInt(it -> it.whole().start())
            .filter(it -> it > offset)
            .min()
            .orElse(document.text().length());
    Phrase rest = PhraseReader.read(document, new TextRange(start, end), offset).from(2);
    if (!rest.hasCursor()) {
      return;
    }
    addNames(symbol);
    RuleProposals rules = new RuleProposals(declarations, values, proposals);
    switch (symbol.kind()) {
      case WORKFLOW ->
          new WorkflowProposals(declarations, WorkflowOutline.of(symbol, rest), values).add();
      case RULE -> rules.inRule(rest.braces());
      case SCHEDULE -> rules.inSchedule(rest);
      case TEST -> new StoryProposals(declarations, values).in(rest.braces());
      case ENDPOINT, CONNECTION, WINDOW ->
          inSettings(Configured.Kind.valueOf(symbol.kind().name()), rest.braces());
      case DECISION -> inDecision(rest);
      case MODEL -> inModel(rest);
      case SCHEMA -> inSchema(symbol, rest);
      case TABLE -> inTable(rest);
      default -> values.in(rest.after("="));
    }
  }

  /** Adds the names for expressions. In a workflow, they depend on the clause. */
  private void addNames(Symbol owner) {
    NameScope scope = values.scope();
    switch (owner.kind()) {
      case WORKFLOW -> {}
      case ENDPOINT, CONNECTION, CONSTANT, LIST, TABLE -> {
        scope.addFunctions(it -> it.argumentsMax() > 0 && !it.readsSender());
        scope.addConstants(declarations);
      }
      default -> addMessageNames(owner, scope);
    }
  }

  private void addMessageNames(Symbol owner, NameScope scope) {
    scope.addFunctions(it -> it != Builtin.CLOCK);
    for (Definition macro : workspace.declared(Set.of(Symbol.Kind.MACRO))) {
      String name = macro.symbol().name();
      String call = name + (macro.symbol().parts().isEmpty() ? "()" : "($1)");
      if (!macro.symbol().equals(owner)) {
        scope.add(new Proposal(name, Kind.FUNCTION, "macro", "", call, 2));
      }
    }
    Shape message =
        owner.kind() == Symbol.Kind.SCHEDULE
            ? Shape.ofNames(ScheduledRule.FIELDS)
            : declarations.fields(Symbol.Kind.SCHEMA, document.schemaOf(owner).orElse(""));
    message.fields().get().forEach(it -> scope.add(it.ranked(1), Kind.FIELD));
    scope.addHidden("message", message);
    scope.addHidden("msg", message);
    boolean isBeforeRules =
        Set.of(Symbol.Kind.WINDOW, Symbol.Kind.SCHEDULE, Symbol.Kind.SCHEMA).contains(owner.kind());
    Set<Symbol.Kind> kinds =
        isBeforeRules && owner.kind() != Symbol.Kind.SCHEDULE
            ? Set.of(Symbol.Kind.CONSTANT, Symbol.Kind.LIST, Symbol.Kind.TABLE)
            : Workspace.VALUES;
    workspace.declared(kinds).stream()
        .filter(it -> !it.symbol().equals(owner))
        .filter(it -> !(isBeforeRules && declarations.isLive(it)))
        .forEach(it -> scope.addDeclared(declarations, it));
    if (!isBeforeRules) {
      declarations
          .scores()
          .forEach(it -> scope.add(new Field(it, "A score.").ranked(2), Kind.VARIABLE));
    }
    for (Field parameter : Shape.ofParts(owner, Symbol.Kind.PARAMETER).fields().get()) {
      scope.add(parameter.ranked(1), Kind.VARIABLE);
    }
  }

  private void inSchema(Symbol schema, Phrase rest) {
    if (rest.to(rest.cursor() + 1).has("{")) {
      return;
    }
    List<String> words = List.of("match", "key", "subject");
    Phrase clause = Phrase.withCursor(rest.clauses(words));
    Phrase value = clause.from(1);
    if (clause.at(0).is("match") || value.follows(".")) {
      values.in(value);
    } else if (value.cursor() == 0) {
      values.fields(Shape.of(schema));
    }
    if (clause.cursor() == 0 || value.followsValue()) {
      words
          .subList(words.indexOf(clause.keyword()) + 1, words.size())
          .forEach(it -> proposals.keywords(0, it));
    }
  }

  private void inTable(Phrase rest) {
    Phrase keys = rest.after("key");
    if (rest.after("rows").hasCursor()) {
      values.in(rest.after("rows"), NameScope.columns(rest));
    } else if (rest.follows("by")) {
      proposals.keywords(0, KeyMatch.WORDS.toArray(String[]::new));
    } else if (!keys.hasCursor() && !rest.follows("from")) {
      proposals.missing(rest, "from", "key");
    } else if (keys.followsValue() && !keys.follows("live")) {
      if (!keys.follows("{")) {
        proposals.missing(rest, "by");
      }
      if (!rest.at(0).is("from")) {
        proposals.missing(rest, "rows", "live");
      }
    }
  }

  private void inModel(Phrase rest) {
    if (rest.current().is("{")) {
      Set<String> keys = rest.follows("with") ? ModelSettingsReader.OPTIONS : Set.of();
      values.inMap(rest.current().inner(), Shape.ofNames(keys));
    } else if (rest.follows("{")) {
      proposals.missing(rest, "with");
    } else if (!rest.follows("from")) {
      proposals.missing(rest, rest.has("from") ? "verify" : "from");
    }
  }

  private void inSettings(Configured.Kind kind, Phrase body) {
    List<Phrase> clauses = body.clauses(SettingWord.words(kind));
    Phrase clause = Phrase.withCursor(clauses);
    SettingWord setting = SettingWord.find(kind, clause.keyword()).orElse(null);
    boolean isLabelled = setting != null && setting.form() == SettingWord.Form.LABELLED;
    Phrase value = isLabelled ? clause.after(":") : clause.from(1);
    if (setting == SettingWord.FAIL_IF) {
      ConnectionProposals.addResult(values.scope(), ConnectionProposals.response());
    } else if (kind != Configured.Kind.WINDOW) {
      values.scope().add(ConnectionProposals.secret());
    }
    if (setting == SettingWord.ON) {
      proposals.declared(value, Symbol.Kind.SCHEMA, Kind.SCHEMA);
    } else if (setting == SettingWord.OVER && value.cursor() == 0) {
      Stream.of(WindowPeriod.Unit.values()).forEach(it -> proposals.keywords(0, it.word()));
      proposals.declared(Symbol.Kind.CONSTANT, Kind.CONSTANT);
    } else if (setting == SettingWord.WHERE
        || setting == SettingWord.FAIL_IF
        || !value.followsValue()) {
      values.in(value);
    }
    if (clause.at(0).isCursor() || value.followsValue()) {
      for (SettingWord next : SettingWord.of(kind)) {
        if (next.form() == SettingWord.Form.LABELLED
            || Phrase.withKeyword(clauses, next.word()).size() == 0) {
          proposals.add(next.word(), Kind.KEYWORD, "", next.help(), next.word(), 0);
        }
      }
    }
  }

  private void inDecision(Phrase rest) {
    if (rest.current().isCursor()) {
      proposals.missing(rest, "from");
    } else if (!rest.braces().current().isCursor()) {
      values.in(rest.braces());
    } else if (context.clause().isEmpty() || isFirstOfLine()) {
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
        proposals.declared(Symbol.Kind.RULE, Kind.RULE);
        proposals.words(Vocabulary.CHAIN, Kind.KEYWORD, 3);
      }
    }
  }

  private boolean inFirstColumn() {
    int start = context.word().start();
    return start == 0 || document.text().charAt(start - 1) == '\n';
  }

  private boolean isFirstOfLine() {
    int line = document.lines().line(context.word().start());
    int start = document.lines().offset(line, 0);
    return document.text().substring(start, context.word().start()).isBlank();
  }
}
