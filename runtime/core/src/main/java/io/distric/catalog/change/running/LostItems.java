package io.distric.catalog.change.running;

import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.text.ChosenServer;
import io.distric.dsl.expand.DecisionStep;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the items that the tasks of a workflow's version need, and that a change takes away. */
final class LostItems {

  private static final String MESSAGE_SEND = "message.send";
  private static final Set<String> TABLE_TASKS =
      Set.of(TaskDescriptions.TABLE_GET, TaskDescriptions.TABLE_PUT, TaskDescriptions.TABLE_DELETE);

  private final Model before;
  private final Model after;
  private final boolean replacesItems;
  private final List<LostHost> lostHosts = new ArrayList<>();

  private record LostHost(String workflow, String task, String origin) {}

  /** A task or an undo, with the parts of its result that the workflow reads. */
  private record Call(Workflow workflow, Step.Undo task, Reads reads) {

    /** Returns the texts that a parameter can have, as far as they are written. */
    Stream<String> texts(String parameter) {
      return param(parameter).stream().flatMap(this::texts);
    }

    Stream<String> texts(Expr value) {
      return TaskConnection.choices(value).stream()
          .flatMap(
              choice ->
                  switch (choice) {
                    case Expr.Literal(Value.Text(String text), _) -> Stream.of(text);
                    case Expr.Path path when path.segments().size() == 1 ->
                        TaskConnection.find(workflow.constants(), path.head()).stream()
                            .flatMap(this::texts);
                    default -> Stream.empty();
                  });
    }

    Optional<Expr> param(String name) {
      return TaskConnection.find(task.params(), name);
    }

    /** Whether a parameter is absent, or is written as an object without a field. */
    boolean lacks(String parameter, String field) {
      return param(parameter)
          .map(
              it ->
                  it instanceof Expr.MapOf map
                      && TaskConnection.find(map.entries(), field).isEmpty())
          .orElse(true);
    }

    Loss loss(String kind, String name, String fault) {
      return new Loss(
          "task '%s' needs the %s '%s', which %s".formatted(task.id(), kind, name, fault),
          "keep the old %s '%s'".formatted(kind, name));
    }
  }

  LostItems(Comparison change) {
    this.before = change.before();
    this.after = change.after();
    this.replacesItems =
        change.replaces(
            ItemKind.CONNECTION,
            ItemKind.TABLE,
            ItemKind.DECISION,
            ItemKind.MACRO,
            ItemKind.CONSTANT,
            ItemKind.LIST,
            ItemKind.SCHEMA);
    List<ChosenServer> old = ChosenServer.in(before);
    List<ChosenServer> next = old.isEmpty() ? List.of() : ChosenServer.in(after);
    old.forEach(server -> addLostHosts(server, next));
  }

  /** Without secrets, a host that rules replace by another one is an ordinary edit. */
  private void addLostHosts(ChosenServer old, List<ChosenServer> all) {
    Optional<ChosenServer> next =
        all.stream()
            .filter(it -> it.workflow().equals(old.workflow()) && it.task().equals(old.task()))
            .findFirst();
    for (String origin : old.written()) {
      if (next.map(it -> !old.secrets().isEmpty() && !it.written().contains(origin)).orElse(true)) {
        lostHosts.add(new LostHost(old.workflow(), old.task(), origin));
      }
    }
  }

  boolean arePossible() {
    return replacesItems || !lostHosts.isEmpty();
  }

  Stream<Loss> of(Workflow workflow) {
    List<Call> calls = new ArrayList<>();
    for (Step step : arePossible() ? workflow.allSteps() : List.<Step>of()) {
      if (step instanceof Step.Task it) {
        boolean hasFields =
            it.type().equals(TaskDescriptions.DECISION_EVALUATE) || TABLE_TASKS.contains(it.type());
        Reads none = new Reads(List.of());
        Step.Undo task = new Step.Undo(it.id(), it.type(), it.params(), it.options());
        calls.add(new Call(workflow, task, hasFields ? Reads.of(workflow, it) : none));
        it.undo().ifPresent(undo -> calls.add(new Call(workflow, undo, none)));
      }
    }
    return calls.stream().flatMap(call -> Stream.concat(items(call), hosts(call)));
  }

  private Stream<Loss> items(Call call) {
    String type = call.task.type();
    if (TABLE_TASKS.contains(type)) {
      return call.texts("table").flatMap(name -> table(call, name));
    }
    if (type.equals(TaskDescriptions.DECISION_EVALUATE)) {
      return call.texts("decision").flatMap(name -> decision(call, name));
    }
    if (type.equals(MESSAGE_SEND)) {
      return schema(call, before).stream().flatMap(old -> message(call, old));
    }
    return TaskConnection.of(type, call.task.params()).stream()
        .flatMap(call::texts)
        .filter(name -> hasConnection(before, name) && !hasConnection(after, name))
        .map(
            name ->
                new Loss(
                    "their tasks need the connection '%s', which is removed".formatted(name),
                    "keep this connection"));
  }

  private static boolean hasConnection(Model model, String name) {
    return model.connections().stream().anyMatch(it -> it.name().equals(name));
  }

  private Stream<Loss> hosts(Call call) {
    return lostHosts.stream()
        .filter(it -> it.workflow.equals(call.workflow.id()) && it.task.equals(call.task.id()))
        .map(
            it ->
                new Loss(
                    ("the catalog does not pass %s to task '%s', so this host gets no secrets and"
                            + " cannot be private")
                        .formatted(it.origin, it.task),
                    "keep the name of the task, and the rule that passes the host,"));
  }

  private Stream<Loss> table(Call call, String name) {
    Table old = liveTable(before, name).orElse(null);
    if (old == null) {
      return Stream.empty();
    }
    return liveTable(after, name)
        .map(next -> faults(call, old, next))
        .orElseGet(() -> Stream.of("is removed"))
        .map(fault -> call.loss("live table", name, fault));
  }

  static Optional<Table> liveTable(Model model, String name) {
    return model.tables().stream().filter(it -> it.live() && it.name().equals(name)).findFirst();
  }

  private static Stream<String> faults(Call call, Table old, Table next) {
    boolean searches = call.task.type().equals(TaskDescriptions.TABLE_GET);
    if (keyParts(old, searches) != keyParts(next, searches)) {
      return Stream.of("has other key columns");
    }
    if (!call.task.type().equals(TaskDescriptions.TABLE_PUT)) {
      return lostColumns(call, "row", old.columns(), next.columns());
    }
    return next.columns().stream()
        .filter(it -> !it.optional() && !next.keys().contains(it.name()))
        .map(Decision.Column::name)
        .filter(name -> old.column(name).filter(it -> !it.optional()).isEmpty())
        .filter(name -> call.lacks("row", name))
        .map("requires the column '%s'"::formatted);
  }

  private static int keyParts(Table table, boolean searches) {
    return searches && table.by() != KeyMatch.EXACT ? 1 : table.keys().size();
  }

  private static Stream<String> lostColumns(
      Call call, String field, List<Decision.Column> old, List<Decision.Column> next) {
    return old.stream()
        .map(Decision.Column::name)
        .filter(name -> next.stream().noneMatch(it -> it.name().equals(name)))
        .filter(name -> call.reads.includes(List.of(field, name)))
        .map("loses the column '%s'"::formatted);
  }

  private Stream<Loss> decision(Call call, String name) {
    Decision old = decision(before, name).orElse(null);
    if (old == null) {
      return Stream.empty();
    }
    return decision(after, name)
        .map(next -> faults(call, old, next))
        .orElseGet(() -> Stream.of("is removed"))
        .map(fault -> call.loss("decision", name, fault));
  }

  private static Optional<Decision> decision(Model model, String name) {
    return model.decisions().stream().filter(it -> it.name().equals(name)).findFirst();
  }

  private Stream<String> faults(Call call, Decision old, Decision next) {
    DecisionStep was = new DecisionStep(before.withRules(List.of()), old.name());
    DecisionStep is = new DecisionStep(after.withRules(List.of()), old.name());
    if (is.obstacle().isPresent()) {
      return is.obstacle().filter(_ -> was.obstacle().isEmpty()).stream();
    }
    Stream<String> inputs =
        is.inputs().orElse(List.of()).stream()
            .filter(name -> was.inputs().filter(read -> !read.contains(name)).isPresent())
            .filter(name -> call.lacks("inputs", name))
            .map("reads the further input '%s'"::formatted);
    return Stream.concat(inputs, lostColumns(call, DecisionStep.VALUE, old.then(), next.then()));
  }

  private Stream<Loss> message(Call call, Schema old) {
    return schema(call, after)
        .map(
            next ->
                required(next)
                    .filter(name -> required(old).noneMatch(name::equals))
                    .filter(name -> call.lacks("message", name))
                    .map("requires the field '%s'"::formatted))
        .orElseGet(() -> Stream.of("is removed, or matches other messages"))
        .map(fault -> call.loss("schema", old.name(), fault));
  }

  private static Stream<String> required(Schema schema) {
    return schema.fields().stream()
        .filter(field -> !field.optional() && field.fallback().isEmpty())
        .map(Schema.Field::name);
  }

  /** Returns the schema of a sent message, if its type or a written field shows it. */
  private static Optional<Schema> schema(Call call, Model model) {
    Optional<String> type = call.texts("type").findFirst();
    return model.schemas().stream()
        .filter(it -> type.map(it.name()::equals).orElseGet(() -> matches(call, it)))
        .findFirst();
  }

  private static boolean matches(Call call, Schema schema) {
    return call.param("message").orElse(null) instanceof Expr.MapOf message
        && schema.match().stream()
            .flatMap(match -> match.operands(Expr.BinaryOperator.OR).stream())
            .flatMap(match -> match.operands(Expr.BinaryOperator.AND).stream())
            .anyMatch(test -> holds(test, message, call));
  }

  private static boolean holds(Expr test, Expr.MapOf message, Call call) {
    if (!(test instanceof Expr.Binary(var operator, Expr.Path field, Expr right, _))
        || (operator != Expr.BinaryOperator.EQUAL && operator != Expr.BinaryOperator.IN)) {
      return false;
    }
    List<Expr> wanted = right instanceof Expr.ListOf list ? list.elements() : List.of(right);
    return TaskConnection.find(message.entries(), field.head()).stream()
        .flatMap(call::texts)
        .anyMatch(text -> wanted.stream().flatMap(call::texts).anyMatch(text::equals));
  }
}
