package io.distric.dsl.check.expression;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowCodec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The declarations of a model that expressions, rules and schedules can refer to, by name. */
public final class DeclaredNames {

  /** Types of the declarations that expressions read by their name. */
  private final Map<String, Kind> constants = new HashMap<>();

  private final Set<String> lists = new TreeSet<>();
  private final Map<String, List<String>> tables = new HashMap<>();
  private final Map<String, TableKey> tableKeys = new HashMap<>();
  private final Set<String> liveTables = new HashSet<>();
  private final Map<String, WindowDefinition> windows = new HashMap<>();
  private final Macros macros;
  private final Set<String> endpoints = new TreeSet<>();
  private final WorkflowConstants workflowConstants;
  private final Map<String, Schema> schemas = new TreeMap<>();
  private final Map<String, Workflow> workflows = new TreeMap<>();

  private final Map<String, Configured> connections = new TreeMap<>();
  private final Map<String, Expr> definitions = new HashMap<>();
  private final Map<String, Optional<String>> networks = new HashMap<>();
  private final Set<String> decisions = new HashSet<>();
  private final Set<String> models = new HashSet<>();
  private final Dialects dialects;
  private Set<String> scores = Set.of();

  public DeclaredNames(Model model, Dialects dialects) {
    this.dialects = dialects;
    for (Expr.Entry entry : model.constants()) {
      definitions.put(entry.key(), entry.value());
      networks.put(entry.key(), NetworkTexts.first(entry.value(), this::knownNetwork));
      constants.put(
          entry.key(),
          entry.value() instanceof Expr.Literal literal ? Kind.of(literal.value()) : Kind.ANY);
    }
    model.lists().forEach(e -> lists.add(e.key()));
    model.lists().forEach(e -> definitions.put(e.key(), e.value()));
    lists.forEach(name -> constants.put(name, Kind.LIST));
    model.tables().forEach(table -> tables.put(table.name(), columns(table)));
    for (DeclarationKind kind : DeclarationKind.in(DeclarationKind.Namespace.VALUES)) {
      if (!kind.isEntry()) {
        model.declarations(kind).forEach(it -> constants.put(it.name(), Kind.MAP));
      }
    }
    model.tables().forEach(table -> tableKeys.put(table.name(), TableKey.of(table)));
    model.tables().stream().filter(Table::live).forEach(table -> liveTables.add(table.name()));
    model.decisions().forEach(decision -> decisions.add(decision.name()));
    // The result of a DMN decision need not be a map.
    model.decisions().stream()
        .filter(decision -> decision.dmn().isPresent())
        .forEach(decision -> constants.put(decision.name(), Kind.ANY));
    model.models().forEach(trained -> models.add(trained.name()));
    model.connections().forEach(it -> connections.put(it.name(), it));
    model.windows().forEach(it -> windows.put(it.name(), WindowDefinition.of(it, model)));
    macros = new Macros(model.macros());
    model.endpoints().forEach(endpoint -> endpoints.add(endpoint.name()));
    workflowConstants = new WorkflowConstants(model);
    model.schemas().forEach(s -> schemas.put(s.name(), s));
    model.workflows().forEach(w -> workflows.put(w.id(), w));
  }

  Dialects dialects() {
    return dialects;
  }

  private static List<String> columns(Table table) {
    if (table.live()) {
      // Its rows can have any columns.
      return List.of();
    }
    Set<String> columns = new TreeSet<>(table.keys());
    table.columns().forEach(column -> columns.add(column.name()));
    if (table.rows() instanceof CompactRows compact) {
      columns.addAll(compact.columns());
    } else {
      table.rows().forEach(row -> row.entries().forEach(cell -> columns.add(cell.key())));
    }
    return List.copyOf(columns);
  }

  public boolean isLiveTable(String name) {
    return liveTables.contains(name);
  }

  /** The columns of a table; empty if there is no table with this name. */
  public Optional<List<String>> table(String name) {
    return Optional.ofNullable(tables.get(name));
  }

  public void setScores(Set<String> names) {
    scores = names;
  }

  public boolean isDecision(String name) {
    return decisions.contains(name);
  }

  public boolean isModel(String name) {
    return models.contains(name);
  }

  public boolean hasScores() {
    return !scores.isEmpty();
  }

  public boolean isScore(String name) {
    return scores.contains(name);
  }

  TableKey key(String table) {
    return tableKeys.getOrDefault(table, TableKey.NONE);
  }

  public boolean isWindow(String name) {
    return windows.containsKey(name);
  }

  public Optional<WindowDefinition> window(String name) {
    return Optional.ofNullable(windows.get(name));
  }

  public List<String> windowNames() {
    return windows.keySet().stream().sorted().toList();
  }

  /** The type of a window's value; any type if there is no such window or value. */
  public Kind windowValue(String window, String label) {
    WindowDefinition found = windows.get(window);
    if (found == null || !found.has(label)) {
      return Kind.ANY;
    }
    Aggregate aggregate = found.source(label).map(WindowDefinition.Input::aggregate).orElse(null);
    if (aggregate == null ? label.equals(WindowCodec.NOW) : aggregate.isOfTimes()) {
      return Kind.TIME;
    }
    return aggregate == Aggregate.PREVIOUS ? Kind.ANY : Kind.NUMBER;
  }

  public Macros macros() {
    return macros;
  }

  /** The paths in a rule that read the message, and not a let, score, constant, list or table. */
  public List<Expr.Path> messagePaths(Rule rule) {
    Set<String> lets = rule.lets().stream().map(Expr.Entry::key).collect(Collectors.toSet());
    return ReadPaths.of(rule).stream()
        .filter(path -> !lets.contains(path.head()) && !constants.containsKey(path.head()))
        .filter(path -> !isScore(path.head()))
        .toList();
  }

  public Optional<Kind> constant(String name) {
    return Optional.ofNullable(constants.get(name));
  }

  /** The constants and lists that a workflow reads; none if the macros have errors. */
  public List<Expr.Entry> constantsOf(Workflow workflow) {
    return macros.areSound() ? workflowConstants.of(workflow) : List.of();
  }

  public Set<String> constantNames() {
    return constants.keySet();
  }

  public Set<String> endpointNames() {
    return endpoints;
  }

  public Set<String> connectionNames() {
    return connections.keySet();
  }

  public List<Expr.Entry> connectionSettings(String name) {
    return Optional.ofNullable(connections.get(name)).stream()
        .flatMap(it -> it.settings().stream())
        .map(it -> new Expr.Entry(it.word().word(), it.value()))
        .toList();
  }

  /** The expression of a constant or list. */
  public Optional<Expr> definition(String name) {
    return Optional.ofNullable(definitions.get(name));
  }

  /** The first network in a constant or list. A list can be long, and is searched only once. */
  public Optional<String> network(String name) {
    return networks.computeIfAbsent(
        name, _ -> definition(name).flatMap(it -> NetworkTexts.first(it, this::knownNetwork)));
  }

  private Optional<String> knownNetwork(String constant) {
    return networks.getOrDefault(constant, Optional.empty());
  }

  Set<String> listNames() {
    return lists;
  }

  public Optional<Schema> schema(String name) {
    return Optional.ofNullable(schemas.get(name));
  }

  public Set<String> schemaNames() {
    return schemas.keySet();
  }

  public Optional<Workflow> workflow(String id) {
    return Optional.ofNullable(workflows.get(id));
  }

  public Set<String> workflowIds() {
    return workflows.keySet();
  }

  /** Returns a hint for the id of a workflow that does not exist. */
  public String workflowHint(String id) {
    return workflows.isEmpty()
        ? "declare the workflow, or correct its id"
        : Suggestion.hint(id, workflows.keySet());
  }
}
