package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.names.Name.Kind;
import io.distric.dsl.expand.WindowDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the meanings of the words in the declarations of a file. */
record DeclarationWords(FileWords words, NameGraph graph, PossibleSchemas schemas) {

  /** The name of a client, such as {@code instance.started_by}. It can name an endpoint. */
  static final Name SENDER = Name.of(Kind.ID, "sender");

  /** Returns the words of a file, and adds its names and flows to a graph. */
  static FileWords of(Model file, NameGraph graph, PossibleSchemas schemas) {
    FileWords words = new FileWords(graph);
    file.declarations().forEach(new DeclarationWords(words, graph, schemas)::read);
    return words;
  }

  private void read(Declared declared) {
    words.at(declared.span());
    Name name = words.declare(Name.of(Kind.valueOf(declared.kind().name()), declared.name()));
    switch (declared) {
      case Declared.Entry constant -> scope(name, Set.of()).read(constant.entry().value());
      case Declared.Item item -> read(name, item.item());
    }
  }

  private void read(Name name, Commented<?> item) {
    ExpressionWords ofCallers = scope(name, graph.values(name.message()));
    switch (item) {
      case Schema schema -> schema(name, schema);
      case Table table -> {
        if (table.from().isEmpty()) {
          table.rows().forEach(scope(name, Set.of())::read);
        }
      }
      case Macro macro -> macro(name, macro, ofCallers);
      case Configured configured -> configured(name, configured);
      case Decision decision -> decision(name, decision, ofCallers);
      case TrainedModel model -> ofCallers.read(model.inputs());
      case Rule rule -> rule(name, rule);
      case Chain chain -> {
        for (Chain.Edge edge : chain.edges()) {
          words.use(Kind.RULE, edge.from());
          words.use(Kind.RULE, edge.to());
        }
      }
      case Workflow workflow ->
          new WorkflowWords(words, graph, schemas, name, scope(name, Set.of())).read(workflow);
      case Schedule schedule ->
          run(schedule.workflow(), schedule.params(), schedule.options(), ofCallers);
      case Test test -> new StoryWords(words, graph, schemas).read(name, test);
    }
  }

  private ExpressionWords scope(Name owner, Set<Name> message) {
    return new ExpressionWords(words, owner, message);
  }

  private void schema(Name name, Schema schema) {
    ExpressionWords scope = scope(name, Set.of(name));
    scope.declare(name, Kind.FIELD, schema.fields());
    schema.match().ifPresent(scope::read);
    schema.key().ifPresent(scope::field);
    schema.subject().ifPresent(scope::field);
  }

  private void macro(Name name, Macro macro, ExpressionWords scope) {
    for (int i = 0; i < macro.parameters().size(); i++) {
      Name parameter = words.declare(name.part(Kind.PARAMETER, macro.parameters().get(i)));
      graph.flow(graph.values(ExpressionWords.argument(name, i)), parameter);
      scope.addLocal(parameter);
    }
    graph.flow(scope.values(macro.body()), name);
  }

  private void configured(Name name, Configured configured) {
    Set<Name> message =
        message(
            configured.find(SettingWord.ON).flatMap(WindowDefinition::word),
            configured.find(SettingWord.WHERE));
    if (name.kind() == Kind.WINDOW) {
      graph.link(name, NameGraph.ANY_KEY, name);
      for (String builtIn : List.of("count", "count" + Vocabulary.BEFORE, "now")) {
        graph.link(name, builtIn, Name.UNKNOWN);
      }
    } else if (name.kind() == Kind.ENDPOINT) {
      graph.link(SENDER, "/hooks/" + name.text(), new NameGraph.Member(name, Name.UNKNOWN));
    }
    for (Configured.Setting setting : configured.settings()) {
      words.at(setting.span());
      if (name.kind() == Kind.WINDOW) {
        setting.label().ifPresent(label -> windowValue(name, label));
      }
      switch (setting.word()) {
        case ON -> {}
        case FAIL_IF -> {
          ExpressionWords scope = scope(name, Set.of());
          scope.withResult(Name.UNKNOWN, () -> scope.read(setting.value()));
        }
        // Their words, such as "day" and "none", are no fields.
        case OVER, VERIFY, AUTH -> scope(name, Set.of()).read(setting.value());
        case EACH -> {
          scope(name, message).read(setting.value());
          // Tests give these messages inside a body, at any depth.
          graph.flow(message, name.parameters());
          graph.flow(Set.of(name), name.parameters());
          graph.link(name, NameGraph.ANY_KEY, name.parameters());
        }
        default -> scope(name, message).read(setting.value());
      }
    }
  }

  private void windowValue(Name window, String label) {
    Name value = words.declareMember(window, Kind.FIELD, label);
    if (!graph.isDeclared(value.withText(label + Vocabulary.BEFORE))) {
      graph.link(window, label + Vocabulary.BEFORE, new NameGraph.Member(value, value));
    }
  }

  private Set<Name> message(Optional<String> on, Optional<Expr> condition) {
    return on.map(schema -> Set.of(words.use(Kind.SCHEMA, schema)))
        .orElseGet(() -> schemas.passing(condition));
  }

  private void decision(Name name, Decision decision, ExpressionWords scope) {
    decision.dmn().ifPresent(dmn -> scope.read(dmn.inputs()));
    decision.inputs().forEach(scope::read);
    for (Decision.Column column : decision.then()) {
      words.declareMember(name, Kind.FIELD, column.name());
      column.value().ifPresent(scope::read);
    }
    decision.when().stream()
        .filter(column -> column.value().isPresent() || column.name().equals(name.text()))
        .forEach(column -> scope.addLocal(name.part(Kind.VALUE, column.name())));
    for (Decision.Row row : decision.rows()) {
      row.when().forEach(cell -> cell.computed().forEach(test -> scope.read(test.value())));
      row.computed().forEach(result -> scope.read(result.value()));
    }
  }

  private void rule(Name name, Rule rule) {
    Set<Name> message = message(rule.on(), rule.when());
    ExpressionWords scope = scope(name, message);
    for (Expr.Entry let : rule.lets()) {
      Name variable = words.declare(name.part(Kind.LET, let.key()));
      graph.flow(scope.values(let.value()), variable);
      scope.addLocal(variable);
    }
    rule.when().ifPresent(scope::read);
    rule.excepts().forEach(except -> scope.read(except.when()));
    rule.effects().forEach(effect -> effect(effect, scope, message));
  }

  private void effect(Effect effect, ExpressionWords scope, Set<Name> message) {
    words.at(effect.span());
    switch (effect) {
      case Effect.SetField set -> scope.assign(set.value(), scope.field(set.path()));
      case Effect.RemoveField remove -> scope.field(remove.path());
      case Effect.Run run ->
          graph.flow(message, run(run.workflow(), run.params(), run.options(), scope).message());
      case Effect.Emit emit -> scope.read(emit.data());
      case Effect.Signal signal -> {
        words.use(words.use(Kind.WORKFLOW, signal.workflow()).part(Kind.SIGNAL, signal.name()));
        scope.read(signal.payload());
        signal.key().ifPresent(scope::read);
        scope.read(signal.labels());
        signal.computedKeep().ifPresent(scope::read);
      }
      case Effect.StartingSignal(var signal, var input) -> {
        effect(signal, scope, message);
        Name workflow = Name.of(Kind.WORKFLOW, signal.workflow());
        graph.flow(Set.of(workflow.input()), workflow.parameters());
        scope.assign(input, Set.of(workflow.input()));
        graph.flow(message, workflow.message());
      }
      case Effect.Cancel cancel -> {
        words.use(Kind.WORKFLOW, cancel.workflow());
        cancel.key().ifPresent(scope::read);
        scope.read(cancel.labels());
      }
      case Effect.Reply reply -> scope.read(reply.fields());
      case Effect.Add add -> {
        words.declare(Name.of(Kind.SCORE, add.score()));
        scope.read(add.points());
      }
      case Effect.Uncount uncount -> words.use(Kind.WINDOW, uncount.window());
      case Effect.Stop _ -> {}
    }
  }

  private Name run(String id, List<Expr.Entry> params, Options options, ExpressionWords scope) {
    Name workflow = words.use(Kind.WORKFLOW, id);
    Name filled = workflow.input();
    if (options.find("batch").isPresent()) {
      filled = filled.part(Kind.INPUT, StartOptions.ITEMS);
      words.forbid(filled, "starts a batch, whose input always has this name");
    }
    graph.flow(Set.of(filled), workflow.parameters());
    scope.assign(params, Set.of(filled));
    scope.read(options);
    return workflow;
  }
}
