package io.distric.dsl.diff;

import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares two models by their meaning. Ignores comments, the order of keys and declarations, and
 * the notation of values. Can be called on any thread.
 */
public final class ModelDiff {

  private final List<Change> changes = new ArrayList<>();

  private ModelDiff() {}

  /** Returns the changes that turn the first model into the second. */
  public static List<Change> of(Model before, Model after) {
    ModelDiff diff = new ModelDiff();
    for (DeclarationKind kind : DeclarationKind.ALL) {
      diff.compare(kind.word(), before.declarations(kind), after.declarations(kind));
      if (kind == DeclarationKind.WINDOW) {
        diff.addEmptiedWindows(before, after);
      }
    }
    diff.changes.addAll(RuleOrder.moved(before.rules(), after.rules()));
    return List.copyOf(diff.changes);
  }

  private void compare(String kind, List<Declared> before, List<Declared> after) {
    Map<String, Declared> first = byName(before);
    Map<String, Declared> second = byName(after);
    for (Map.Entry<String, Declared> old : first.entrySet()) {
      Declared now = second.get(old.getKey());
      if (now == null) {
        changes.add(new Change(Change.How.REMOVED, kind, old.getKey(), List.of()));
        continue;
      }
      List<Change.Clause> differing =
          old.getValue().equals(now) ? List.of() : differences(old.getValue(), now);
      if (!differing.isEmpty()) {
        changes.add(new Change(Change.How.CHANGED, kind, old.getKey(), differing));
      }
    }
    for (String added : second.keySet()) {
      if (!first.containsKey(added)) {
        changes.add(new Change(Change.How.ADDED, kind, added, List.of()));
      }
    }
  }

  /** Adds the clause {@code state}. A changed macro can empty a window whose text is the same. */
  private void addEmptiedWindows(Model before, Model after) {
    for (WindowChanges.Emptied emptied : WindowChanges.emptied(before, after)) {
      if (emptied.changed().isEmpty()) {
        continue;
      }
      String kind = DeclarationKind.WINDOW.word();
      Predicate<Change> own = it -> it.kind().equals(kind) && it.id().equals(emptied.window());
      List<Change.Clause> clauses = new ArrayList<>();
      changes.stream().filter(own).forEach(it -> clauses.addAll(it.clauses()));
      clauses.add(new Change.Clause("state", "", emptied.sentence()));
      changes.removeIf(own);
      changes.add(new Change(Change.How.CHANGED, kind, emptied.window(), clauses));
    }
  }

  private static Map<String, Declared> byName(List<Declared> all) {
    Map<String, Declared> found = LinkedHashMap.newLinkedHashMap(all.size());
    all.forEach(one -> found.putIfAbsent(one.name(), one));
    return found;
  }

  private static List<Change.Clause> differences(Declared before, Declared after) {
    return before instanceof Declared.Item(_, _, _, Decision old)
            && after instanceof Declared.Item(_, _, _, Decision now)
        ? decision(old, now)
        : differing(clauses(before), clauses(after));
  }

  private static Map<String, String> clauses(Declared declared) {
    return switch (declared) {
      case Declared.Entry it -> Map.of("value", ExpressionPrinter.print(it.entry().value()));
      case Declared.Item(_, _, _, Rule rule) -> rule(rule);
      case Declared.Item(_, _, _, TrainedModel model) -> model(model);
      case Declared.Item it -> printed(it.item());
    };
  }

  private static List<Change.Clause> differing(
      Map<String, String> before, Map<String, String> after) {
    Set<String> names = new LinkedHashSet<>(before.keySet());
    names.addAll(after.keySet());
    List<Change.Clause> differing = new ArrayList<>();
    for (String name : names) {
      String old = before.getOrDefault(name, "");
      String now = after.getOrDefault(name, "");
      if (!old.equals(now)) {
        differing.add(new Change.Clause(name, old, now));
      }
    }
    return differing;
  }

  private static List<Change.Clause> decision(Decision before, Decision after) {
    List<Change.Clause> clauses = differing(head(before), head(after));
    clauses.addAll(DecisionClauses.rows(before, after));
    return clauses;
  }

  /** The same rows are the same decision, whether a file or the declaration contains them. */
  private static Map<String, String> head(Decision decision) {
    Map<String, String> clauses = printed(decision.withRows(List.of()));
    decision
        .dmn()
        .flatMap(DmnSource::content)
        .ifPresent(it -> clauses.put("content", DecisionClauses.summary(it)));
    if (!decision.rows().isEmpty()) {
      clauses.keySet().removeAll(Set.of("from", "sheet"));
    }
    return clauses;
  }

  private static Map<String, String> model(TrainedModel model) {
    Map<String, String> clauses =
        printed(model.withContent(ModelFile.of(List.of(), model.settings(), List.of())));
    model
        .content()
        .filter(ModelFile::isRead)
        .ifPresent(file -> clauses.put("content", file.fingerprint()));
    model
        .content()
        .filter(ModelFile::hasScores)
        .ifPresent(file -> clauses.put("verify_content", file.scoreFingerprint()));
    if (model.trees().filter(trees -> trees.inputs().isEmpty()).isPresent()) {
      // The file has no names, so its inputs count by position.
      clauses.put(
          "order", model.inputs().stream().map(Expr.Entry::key).collect(Collectors.joining(", ")));
    }
    return clauses;
  }

  private static Map<String, String> rule(Rule rule) {
    Map<String, String> clauses = printed(rule);
    // A condition can be printed in two forms, so its expression is compared instead.
    clauses.keySet().removeIf(name -> name.startsWith("let.") || name.startsWith("when"));
    clauses.remove("conditions");
    rule.lets()
        .forEach(let -> clauses.put("let." + let.key(), ExpressionPrinter.print(let.value())));
    rule.when().ifPresent(when -> clauses.put("when", ExpressionPrinter.print(when)));
    if (!rule.excepts().isEmpty()) {
      clauses.put(
          "except",
          rule.excepts().stream()
              .map(
                  e ->
                      (e.reason().isEmpty() ? "" : e.reason() + ": ")
                          + ExpressionPrinter.print(e.when()))
              .collect(Collectors.joining("; ")));
    }
    return clauses;
  }

  /**
   * Returns the text of each clause by its name. Elements with ids, such as the steps of workflows,
   * are clauses of their own.
   */
  private static Map<String, String> printed(Commented<?> declared) {
    Map<String, String> clauses = new LinkedHashMap<>();
    ModelPrinter.declaration(declared.withComments(Comments.NONE))
        .fields()
        .forEach(
            (name, value) -> {
              if (name.equals("steps")) {
                clauses.put(name, json(outline(value, clauses)));
              } else if (value instanceof Value.Items(var elements) && isNamed(elements)) {
                elements.forEach(element -> clauses.put(name + "." + name(element), json(element)));
              } else if (value instanceof Value.Items(var elements) && name.equals("actions")) {
                for (int i = 0; i < elements.size(); i++) {
                  clauses.put(name + "." + (i + 1), json(elements.get(i)));
                }
              } else if (value instanceof Value.Fields(var fields) && !fields.isEmpty()) {
                fields.forEach((key, field) -> clauses.put(name + "." + key, json(field)));
              } else {
                clauses.put(name, json(value));
              }
            });
    return clauses;
  }

  /**
   * Returns the order and the blocks of {@code steps}, with ids in place of the named steps. Adds a
   * clause for each of these steps.
   */
  private static Value outline(Value part, Map<String, String> clauses) {
    String id = name(part);
    if (!id.isEmpty()) {
      return clauses.putIfAbsent("steps." + id, json(part)) == null ? new Value.Text(id) : part;
    }
    if (part instanceof Value.Fields(var fields)) {
      LinkedHashMap<String, Value> block = new LinkedHashMap<>(fields);
      block.replaceAll((key, inner) -> key.equals("if") ? inner : outline(inner, clauses));
      return new Value.Fields(block);
    }
    return part instanceof Value.Items(var steps)
        ? new Value.Items(steps.stream().map(it -> outline(it, clauses)).toList())
        : part;
  }

  private static boolean isNamed(List<Value> elements) {
    List<String> names = elements.stream().map(ModelDiff::name).toList();
    return names.stream().noneMatch(String::isEmpty)
        && names.stream().distinct().count() == names.size();
  }

  private static String name(Value element) {
    return element instanceof Value.Fields(var fields)
            && fields.get("id") instanceof Value.Text(String id)
        ? id
        : "";
  }

  private static String json(Value value) {
    return value instanceof Value.Text(String text) ? text : Json.text(sorted(value));
  }

  /** Sorts all keys, because their order has no meaning. */
  private static Value sorted(Value value) {
    return switch (value) {
      case Value.Fields(var fields) -> {
        TreeMap<String, Value> ordered = new TreeMap<>();
        fields.forEach((key, field) -> ordered.put(key, sorted(field)));
        yield new Value.Fields(ordered);
      }
      case Value.Items(var elements) ->
          new Value.Items(elements.stream().map(ModelDiff::sorted).toList());
      case Value.Missing _, Value.Null _, Value.Bool _, Value.Num _, Value.Text _ -> value;
      case Value.Time _, Value.Length _ -> value;
    };
  }
}
