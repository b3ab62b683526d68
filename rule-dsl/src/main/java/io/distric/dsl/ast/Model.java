package io.distric.dsl.ast;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All declarations of one or more sources, in the order of the sources. To create a model, start
 * with {@link #EMPTY}: {@code Model.EMPTY.withRules(rules)}.
 *
 * @param header name and version of the source
 * @param schemas fields of each type of message
 * @param constants named values
 * @param lists named lists
 * @param tables lookup tables
 * @param macros named expressions with parameters
 * @param rules conditions with actions
 * @param chains graphs of rules
 * @param workflows graphs of tasks, which rules and schedules start
 * @param schedules times at which workflows start
 * @param tests tests of rules and workflows
 * @param configured endpoints, connections and windows
 * @param decisions decision tables
 * @param models trained models
 */
public record Model(
    Header header,
    List<Schema> schemas,
    List<Expr.Entry> constants,
    List<Expr.Entry> lists,
    List<Table> tables,
    List<Macro> macros,
    List<Rule> rules,
    List<Chain> chains,
    List<Workflow> workflows,
    List<Schedule> schedules,
    List<Test> tests,
    List<Configured> configured,
    List<Decision> decisions,
    List<TrainedModel> models) {

  /** A model without declarations. */
  public static final Model EMPTY =
      new Model(
          Header.NONE,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of());

  public Model {
    schemas = List.copyOf(schemas);
    constants = List.copyOf(constants);
    lists = List.copyOf(lists);
    tables = List.copyOf(tables);
    macros = List.copyOf(macros);
    // RulesById is immutable too, and a copy would lose its fast comparison.
    rules = rules instanceof RulesById ? rules : List.copyOf(rules);
    chains = List.copyOf(chains);
    workflows = List.copyOf(workflows);
    schedules = List.copyOf(schedules);
    tests = List.copyOf(tests);
    decisions = List.copyOf(decisions);
    models = List.copyOf(models);
    configured = configured.stream().sorted(Comparator.comparing(Configured::kind)).toList();
  }

  /** Returns all declarations, in the order of {@link DeclarationKind}. */
  public List<Declared> declarations() {
    List<Declared> all = new ArrayList<>();
    DeclarationKind.ALL.forEach(kind -> all.addAll(declarations(kind)));
    return Collections.unmodifiableList(all);
  }

  /** Returns the declarations of one kind, in their order. */
  public List<Declared> declarations(DeclarationKind kind) {
    return switch (kind) {
      case SCHEMA -> items(kind, schemas, Schema::name, _ -> "");
      case CONSTANT -> entries(kind, constants);
      case LIST -> entries(kind, lists);
      case TABLE -> items(kind, tables, Table::name, _ -> "");
      case MACRO -> items(kind, macros, Macro::name, _ -> "");
      case ENDPOINT, CONNECTION, WINDOW ->
          items(kind, configured(Configured.Kind.of(kind)), Configured::name, Configured::title);
      case DECISION -> items(kind, decisions, Decision::name, Decision::title);
      case MODEL -> items(kind, models, TrainedModel::name, TrainedModel::title);
      case RULE -> items(kind, rules, Rule::id, Rule::title);
      case CHAIN -> items(kind, chains, Chain::id, Chain::title);
      case WORKFLOW -> items(kind, workflows, Workflow::id, Workflow::title);
      case SCHEDULE -> items(kind, schedules, Schedule::id, Schedule::title);
      case TEST -> items(kind, tests, Test::name, _ -> "");
    };
  }

  private static List<Declared> entries(DeclarationKind kind, List<Expr.Entry> entries) {
    return entries.stream().<Declared>map(entry -> new Declared.Entry(kind, entry)).toList();
  }

  private static <T extends Commented<T>> List<Declared> items(
      DeclarationKind kind, List<T> items, Function<T, String> name, Function<T, String> title) {
    return items.stream()
        .<Declared>map(item -> new Declared.Item(kind, name.apply(item), title.apply(item), item))
        .toList();
  }

  public List<Configured> configured(Configured.Kind kind) {
    return configured.stream().filter(it -> it.kind() == kind).toList();
  }

  public List<Configured> endpoints() {
    return configured(Configured.Kind.ENDPOINT);
  }

  public List<Configured> connections() {
    return configured(Configured.Kind.CONNECTION);
  }

  public List<Configured> windows() {
    return configured(Configured.Kind.WINDOW);
  }

  public Model withConfigured(List<Configured> others) {
    return changed(it -> it.configured = others);
  }

  public Model withDecisions(List<Decision> others) {
    return changed(it -> it.decisions = others);
  }

  public Model withModels(List<TrainedModel> others) {
    return changed(it -> it.models = others);
  }

  /** The decision tables, and then the trained models {@link TrainedModel#asDecision as such}. */
  public List<Decision> decisionsAndModels() {
    return Stream.concat(decisions.stream(), models.stream().map(TrainedModel::asDecision))
        .toList();
  }

  public Model withHeader(Header others) {
    return changed(it -> it.header = others);
  }

  public Model withSchemas(List<Schema> others) {
    return changed(it -> it.schemas = others);
  }

  /**
   * Sorts the schemas by their names, as a node does. A message gets the first schema whose
   * condition is true.
   */
  public Model withSchemasByName() {
    return withSchemas(schemas.stream().sorted(Comparator.comparing(Schema::name)).toList());
  }

  public Model withConstants(List<Expr.Entry> others) {
    return changed(it -> it.constants = others);
  }

  public Model withLists(List<Expr.Entry> others) {
    return changed(it -> it.lists = others);
  }

  public Model withTables(List<Table> others) {
    return changed(it -> it.tables = others);
  }

  public Model withMacros(List<Macro> others) {
    return changed(it -> it.macros = others);
  }

  public Model withRules(List<Rule> others) {
    return changed(it -> it.rules = others);
  }

  public Model withChains(List<Chain> others) {
    return changed(it -> it.chains = others);
  }

  public Model withWorkflows(List<Workflow> others) {
    return changed(it -> it.workflows = others);
  }

  public Model withSchedules(List<Schedule> others) {
    return changed(it -> it.schedules = others);
  }

  public Model withTests(List<Test> others) {
    return changed(it -> it.tests = others);
  }

  /**
   * Creates a model from declarations of all kinds, which keep their order.
   *
   * @param declared all declarations except constants and lists
   */
  public static Model of(
      Header header,
      List<Expr.Entry> constants,
      List<Expr.Entry> lists,
      List<? extends Commented<?>> declared) {
    return new Model(
        header,
        all(declared, Schema.class),
        constants,
        lists,
        all(declared, Table.class),
        all(declared, Macro.class),
        all(declared, Rule.class),
        all(declared, Chain.class),
        all(declared, Workflow.class),
        all(declared, Schedule.class),
        all(declared, Test.class),
        all(declared, Configured.class),
        all(declared, Decision.class),
        all(declared, TrainedModel.class));
  }

  private static <T> List<T> all(List<? extends Commented<?>> declared, Class<T> type) {
    return declared.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /**
   * Combines the declarations of several sources to one model, in their order, without the headers.
   */
  public static Model join(List<Model> models) {
    return EMPTY
        .withSchemas(all(models, Model::schemas))
        .withConstants(all(models, Model::constants))
        .withLists(all(models, Model::lists))
        .withTables(all(models, Model::tables))
        .withMacros(all(models, Model::macros))
        .withRules(all(models, Model::rules))
        .withChains(all(models, Model::chains))
        .withWorkflows(all(models, Model::workflows))
        .withSchedules(all(models, Model::schedules))
        .withTests(all(models, Model::tests))
        .withConfigured(all(models, Model::configured))
        .withDecisions(all(models, Model::decisions))
        .withModels(all(models, Model::models));
  }

  private static <T> List<T> all(List<Model> models, Function<Model, List<T>> part) {
    return models.stream().map(part).flatMap(Collection::stream).toList();
  }

  private Model changed(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return draft.model();
  }

  /** The components of a model while one of them is replaced. */
  private static final class Draft {
    private Header header;
    private List<Schema> schemas;
    private List<Expr.Entry> constants;
    private List<Expr.Entry> lists;
    private List<Table> tables;
    private List<Macro> macros;
    private List<Rule> rules;
    private List<Chain> chains;
    private List<Workflow> workflows;
    private List<Schedule> schedules;
    private List<Test> tests;
    private List<Configured> configured;
    private List<Decision> decisions;
    private List<TrainedModel> models;

    Draft(Model model) {
      header = model.header;
      schemas = model.schemas;
      constants = model.constants;
      lists = model.lists;
      tables = model.tables;
      macros = model.macros;
      rules = model.rules;
      chains = model.chains;
      workflows = model.workflows;
      schedules = model.schedules;
      tests = model.tests;
      configured = model.configured;
      decisions = model.decisions;
      models = model.models;
    }

    Model model() {
      return new Model(
          header,
          schemas,
          constants,
          lists,
          tables,
          macros,
          rules,
          chains,
          workflows,
          schedules,
          tests,
          configured,
          decisions,
          models);
    }
  }
}
