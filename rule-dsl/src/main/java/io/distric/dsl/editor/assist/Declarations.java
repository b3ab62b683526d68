package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Header;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.StructuredFile;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.print.FileFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the declarations of a workspace on demand. Those in YAML and JSON are printed in the rule
 * language first, so that all formats give the same proposals. Confined to one completion.
 */
final class Declarations {

  /** Maximum number of rules of one YAML file or stored catalog that are read for their actions. */
  private static final int PRINTED_RULES_MAX = 500;

  private final Workspace workspace;
  private final Map<String, Definition> declared = new LinkedHashMap<>();
  private final Map<Symbol.Kind, Map<String, Declared>> structured = new HashMap<>();
  private final Map<String, WorkflowOutline> outlines = new HashMap<>();

  Declarations(Workspace workspace) {
    this.workspace = workspace;
    for (Definition each : workspace.declared(Set.of(Symbol.Kind.WORKFLOW))) {
      declared.putIfAbsent(each.symbol().name(), each);
    }
  }

  Workspace workspace() {
    return workspace;
  }

  Stream<WorkflowOutline> workflows() {
    return declared.keySet().stream().map(this::workflow);
  }

  WorkflowOutline workflow(String id) {
    Definition found = declared.get(id);
    return found == null
        ? WorkflowOutline.UNKNOWN
        : outlines.computeIfAbsent(id, _ -> WorkflowOutline.of(found.symbol(), written(found)));
  }

  /** The words of a declaration. */
  Phrase written(Definition definition) {
    Document document = workspace.documents().get(definition.uri());
    if (document != null) {
      return PhraseReader.read(document, definition.symbol().whole());
    }
    Declared found =
        structured
            .computeIfAbsent(definition.symbol().kind(), this::byName)
            .get(definition.symbol().name());
    Document printed = printed(found == null ? Model.EMPTY : alone(found));
    return PhraseReader.read(printed, new TextRange(0, printed.text().length()));
  }

  private Map<String, Declared> byName(Symbol.Kind kind) {
    Map<String, Declared> all = new HashMap<>();
    for (StructuredFile file : workspace.others().values()) {
      file.model()
          .declarations(DeclarationKind.valueOf(kind.name()))
          .forEach(it -> all.putIfAbsent(it.name(), it));
    }
    return all;
  }

  /** A table can be large, and its first row shows its columns. */
  private static Model alone(Declared declared) {
    return switch (declared) {
      case Declared.Entry it -> Model.EMPTY.withConstants(List.of(it.entry()));
      case Declared.Item(_, _, _, Table it) -> {
        List<Expr.MapOf> rows = it.rows().isEmpty() ? List.of() : List.of(it.rows().getFirst());
        yield Model.EMPTY.withTables(List.of(it.inline(rows).withComments(Comments.NONE)));
      }
      case Declared.Item it -> Model.of(Header.NONE, List.of(), List.of(), List.of(it.item()));
    };
  }

  /** Whether a declaration is a window or a live table, which only rules and tests can read. */
  boolean isLive(Definition definition) {
    Symbol.Kind kind = definition.symbol().kind();
    return kind == Symbol.Kind.WINDOW
        || (kind == Symbol.Kind.TABLE && written(definition).after("key").from(1).has("live"));
  }

  /** The fields of a schema, or the results of a decision. */
  Shape fields(Symbol.Kind kind, String name) {
    return workspace.find(kind, name).map(it -> Shape.of(it.symbol())).orElse(Shape.UNKNOWN);
  }

  /** A workflow, and then the workflows that some of its steps start, directly or not. */
  List<WorkflowOutline> family(String id, Predicate<StepOutline> followed) {
    List<WorkflowOutline> found = new ArrayList<>(List.of(workflow(id)));
    Set<String> seen = new HashSet<>(Set.of(id));
    for (int i = 0; i < found.size(); i++) {
      for (StepOutline step : found.get(i).steps().toList()) {
        if (step.is("workflow") && followed.test(step) && seen.add(step.target())) {
          found.add(workflow(step.target()));
        }
      }
    }
    return found;
  }

  /** The waits that a signal to a workflow can reach. */
  Stream<StepOutline> waits(String id) {
    return family(id, step -> !step.isDetached()).stream()
        .flatMap(WorkflowOutline::steps)
        .filter(it -> !it.signals().isEmpty());
  }

  /** The actions of one kind in all rules. */
  Stream<Phrase> actions(Clause clause, Class<? extends Effect> type) {
    Stream<Document> others =
        workspace.others().values().stream().map(file -> rulesWith(file.model(), type));
    Set<String> keywords = Clause.keywords(Clause.Parent.RULE);
    return Stream.concat(workspace.documents().values().stream(), others)
        .filter(document -> document.text().contains(clause.keyword()))
        .flatMap(
            document ->
                document.symbols().stream()
                    .filter(it -> it.kind() == Symbol.Kind.RULE)
                    .map(it -> PhraseReader.read(document, it.whole())))
        .flatMap(rule -> rule.braces().clauses(keywords).stream())
        .filter(it -> it.at(0).is(clause.keyword()));
  }

  List<String> scores() {
    return actions(Clause.ADD, Effect.Add.class)
        .filter(it -> it.size() > 2)
        .map(it -> it.at(1).name())
        .toList();
  }

  private static Document rulesWith(Model model, Class<? extends Effect> type) {
    return printed(
        Model.EMPTY.withRules(
            model.rules().stream()
                .filter(rule -> rule.effects().stream().anyMatch(type::isInstance))
                .limit(PRINTED_RULES_MAX)
                .toList()));
  }

  private static Document printed(Model model) {
    return new Document(FileFormat.DSL.print(model));
  }
}
