package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.text.ServerText;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.text.WrittenValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Follows a value back to the expressions that compute it: through inputs,
 * signals, fields that rules set, carried values, outputs and {@code core.echo}.
 */
final class TextOrigins {
  /** Limits the search, because a loop can wrap its value again and again. */
  private static final int STEPS_MAX = 16;

  /** In a path, stands for any element or field. */
  private static final String ANY = "";

  /** The owner of the fields that rules set. */
  private static final String MESSAGE = "";

  /** The functions that keep the structure of a text. */
  private static final List<String> KEEPING = List.of("lower", "upper", "trim", "text");

  record Origin(TextSite site, Expr expr) {}

  /** An expression that gives a path its value. */
  private record Definition(List<String> path, Supplier<TextSite> site, Expr value) {}

  private final Model model;
  private final WorkflowConstants constants;
  private final Map<String, Workflow> workflows = new HashMap<>();

  /** The definitions by the workflow that reads them. */
  private @Nullable Map<String, List<Definition>> definitions;

  TextOrigins(Model model) {
    this.model = model;
    this.constants = new WorkflowConstants(model);
    model.workflows().forEach(it -> workflows.put(it.id(), it));
  }

  /** Returns the expressions other than itself that can compute a value. */
  List<Origin> of(TextSite site, Expr meant) {
    Search search = new Search(new HashSet<>(), new ArrayList<>(), new ArrayList<>());
    follow(site, meant, List.of(), 0, search);
    return search.found.stream().filter(it -> !it.expr.equals(meant)).toList();
  }

  /** Returns the beginnings of the addresses that authors have written for a value. */
  List<String> addresses(TextSite site, Expr meant, Set<List<?>> visited) {
    Search search = new Search(visited, new ArrayList<>(), new ArrayList<>());
    follow(site, meant, List.of(), 0, search);
    for (Origin origin : search.found) {
      if (!origin.expr.equals(meant) || !origin.site.equals(site)) {
        search.written.addAll(
            ServerText.of(
                    origin.site.reader(), origin.expr, it -> addresses(origin.site, it, visited))
                .beginnings());
      }
    }
    return search.written;
  }

  /**
   * The state of a search.
   *
   * @param written the texts of the constants at which it has ended
   */
  private record Search(Set<List<?>> visited, List<Origin> found, List<String> written) {}

  /** Searches the part of a value that a path names. */
  private void follow(TextSite site, Expr value, List<String> rest, int steps, Search search) {
    List<String> deeper = rest.stream().skip(1).toList();
    if (!(value instanceof Expr.MapOf || value instanceof Expr.ListOf)
        && site.reader().isWritten(value)) {
      search.written.addAll(site.reader().texts(value));
      return;
    }
    switch (value) {
      case Expr.Member(var target, var name, _) ->
          follow(site, target, joined(List.of(name), rest), steps, search);
      case Expr.At at -> follow(site, at.target(), joined(List.of(ANY), rest), steps, search);
      case Expr.Path path -> followPath(site, joined(names(path.field()), rest), steps, search);
      case Expr.MapOf(var entries, _) when !rest.isEmpty() ->
          entries.stream()
              .filter(it -> matches(it.key(), rest.getFirst()))
              .forEach(it -> follow(site, it.value(), deeper, steps, search));
      case Expr.ListOf(var elements, _) when !rest.isEmpty() ->
          elements.forEach(it -> follow(site, it, deeper, steps, search));
      case Expr.Call(var function, var arguments, _)
          when function.equals("map") && arguments.getLast() instanceof Expr.Lambda each -> {
        Expr body =
            TextReader.of(List.of())
                .withElement(each.name(), arguments.getFirst())
                .meant(each.body());
        follow(site, body, deeper, steps, search);
      }
      default -> {
        boolean passesOn =
            value instanceof Expr.Conditional
                || (value instanceof Expr.Binary it
                    && it.operator() == Expr.BinaryOperator.COALESCE)
                || (value instanceof Expr.Template text && text.parts().size() == 1)
                || (value instanceof Expr.Call call
                    && (!rest.isEmpty() || KEEPING.contains(call.function())));
        if (passesOn) {
          WrittenValues.sources(value).forEach(it -> follow(site, it, rest, steps, search));
        } else if (rest.isEmpty()) {
          search.found.add(new Origin(site, value));
        }
      }
    }
  }

  private void followPath(TextSite site, List<String> path, int steps, Search search) {
    boolean isRule = site.kind() == DeclarationKind.RULE;
    List<String> read = isRule ? joined(List.of("message"), path) : path;
    String owner = read.indexOf("message") == 0 ? MESSAGE : site.id();
    if (steps == STEPS_MAX || !search.visited.add(List.of(owner, read))) {
      return;
    }
    for (Definition definition : definitions().getOrDefault(owner, List.of())) {
      int length = definition.path.size();
      if (read.size() >= length && read.subList(0, length).equals(definition.path)) {
        TextSite other = definition.site.get();
        Expr value = other.reader().meant(definition.value);
        follow(other, value, read.subList(length, read.size()), steps + 1, search);
      }
    }
  }

  private static boolean matches(String key, String wanted) {
    return wanted.equals(ANY) || wanted.equals(key);
  }

  private static List<String> names(List<Expr.Segment> path) {
    return path.stream().map(it -> it instanceof Expr.Segment.Name(var name) ? name : ANY).toList();
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private Map<String, List<Definition>> definitions() {
    if (definitions == null) {
      definitions = new HashMap<>();
      Model expanded = Expansion.of(model.withLists(List.of()));
      List<Expr.Entry> values =
          Stream.concat(model.lists().stream(), expanded.constants().stream()).toList();
      expanded.rules().forEach(rule -> addRule(rule, values));
      for (Workflow workflow : model.workflows()) {
        workflow.allSteps().forEach(step -> addStep(workflow, step));
      }
    }
    return definitions;
  }

  private void addRule(Rule rule, List<Expr.Entry> values) {
    Supplier<TextSite> site = () -> site(rule, values);
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.SetField set) {
        add(MESSAGE, joined(List.of("message"), names(set.path().field())), site, set.value());
      } else if (effect instanceof Effect.Run run) {
        add(run.workflow(), List.of("input"), site, run.params());
      } else if (effect instanceof Effect.Signal signal) {
        Stream.ofNullable(workflows.get(signal.workflow()))
            .flatMap(workflow -> workflow.allSteps().stream())
            .filter(it -> it instanceof Step.Wait pause && pause.signals().contains(signal.name()))
            .forEach(it -> add(signal.workflow(), result(it), site, signal.payload()));
      }
    }
  }

  private TextSite site(Rule rule, List<Expr.Entry> values) {
    TextReader reader = TextReader.of(values);
    for (Expr.Entry let : rule.lets()) {
      reader = reader.withName(let.key(), let.value());
    }
    List<Schema.Field> fields =
        model.schemas().stream()
            .filter(it -> rule.on().equals(Optional.of(it.name())))
            .findFirst()
            .map(Schema::fields)
            .orElse(List.of());
    return new TextSite(DeclarationKind.RULE, rule.id(), reader, it -> FieldPaths.type(fields, it));
  }

  private void addStep(Workflow workflow, Step step) {
    Supplier<TextSite> site = () -> site(workflow, step.id());
    switch (step) {
      case Step.Task task when task.type().equals("core.echo") ->
          add(workflow.id(), result(step), site, task.params());
      case Step.Detached start -> add(start.workflow(), List.of("input"), site, start.params());
      case Step.Child child -> {
        add(child.workflow(), List.of("input"), site, child.params());
        Stream.ofNullable(workflows.get(child.workflow()))
            .forEach(it -> addOutputs(it, workflow, step));
      }
      case Step.Repeat loop -> {
        for (Step.Carry carry : loop.values()) {
          add(workflow.id(), List.of(loop.id(), carry.name()), site, carry.first());
          add(workflow.id(), List.of(loop.id(), carry.name()), site, carry.next());
        }
      }
      default -> {}
    }
  }

  private void addOutputs(Workflow child, Workflow parent, Step step) {
    add(parent.id(), result(step), () -> site(child, ""), child.output());
    for (Step inner : child.allSteps()) {
      if (inner instanceof Step.Finish end) {
        add(parent.id(), result(step), () -> site(child, end.id()), end.output());
      }
    }
  }

  private TextSite site(Workflow workflow, String step) {
    return TextSite.of(workflow.withConstants(constants.of(workflow)), step);
  }

  private static List<String> result(Step step) {
    return List.of(step.id(), "result");
  }

  private void add(
      String owner, List<String> map, Supplier<TextSite> site, List<Expr.Entry> fields) {
    fields.forEach(field -> add(owner, joined(map, List.of(field.key())), site, field.value()));
  }

  private void add(String owner, List<String> path, Supplier<TextSite> site, Expr value) {
    definitions()
        .computeIfAbsent(owner, _ -> new ArrayList<>())
        .add(new Definition(path, site, value));
  }
}
