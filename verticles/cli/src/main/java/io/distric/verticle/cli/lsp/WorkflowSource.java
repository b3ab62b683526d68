package io.distric.verticle.cli.lsp;

import io.distric.command.Entry;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.chart.FlowChart;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.verticle.authoring.CatalogCheck;
import io.distric.verticle.cli.lsp.ViewRequests.ChartEntry;
import io.distric.verticle.cli.lsp.ViewRequests.Declaration;
import io.distric.verticle.cli.lsp.ViewRequests.GraphNode;
import io.distric.verticle.cli.lsp.ViewRequests.WorkflowGraph;
import io.distric.workflow.GraphStep;
import io.distric.workflow.WorkflowOutline;
import io.distric.workflow.plan.BadDefinitionException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A workflow in the editor, whose graph the engine plans as it does on a node. Immutable.
 *
 * @param symbol empty if the document has no workflow, or if a syntax error hides it
 */
record WorkflowSource(
    Map<String, ReadResult> catalog, String uri, TextLines lines, Optional<Symbol> symbol) {

  WorkflowGraph graph() {
    String name = symbol.map(Symbol::name).orElse("");
    Declaration declaration = new Declaration(uri, name, ProtocolTypes.range(lines, whole()));
    ReadResult file = catalog.getOrDefault(uri, new ReadResult(Model.EMPTY, List.of()));
    Optional<Workflow> workflow =
        file.model().workflows().stream().filter(it -> it.id().equals(name)).findFirst();
    Optional<String> error = firstError(file.diagnostics());
    if (error.isEmpty() && workflow.isPresent()) {
      error = firstError(diagnosticsInside());
    }
    if (error.isPresent() || workflow.isEmpty()) {
      return WorkflowGraph.empty(declaration, error.orElse(null));
    }
    try {
      return new WorkflowGraph(declaration, nodes(workflow.get()), chart(workflow.get()), null);
    } catch (BadDefinitionException unusable) {
      return WorkflowGraph.empty(declaration, "The workflow cannot run: " + unusable.getMessage());
    }
  }

  private TextRange whole() {
    return symbol.map(Symbol::whole).orElse(new TextRange(0, 0));
  }

  private List<Diagnostic> diagnosticsInside() {
    int first = lines.line(whole().start()) + 1;
    int last = lines.line(whole().end()) + 1;
    return CatalogCheck.of(catalog).getOrDefault(uri, List.of()).stream()
        .filter(found -> first <= found.span().line() && found.span().line() <= last)
        .toList();
  }

  private static Optional<String> firstError(List<Diagnostic> diagnostics) {
    return diagnostics.stream()
        .filter(found -> found.severity() == Severity.ERROR)
        .findFirst()
        .map(it -> "Correct line " + it.span().line() + " to update the graph: " + it.message());
  }

  private List<GraphNode> nodes(Workflow workflow) {
    Model model = Model.join(catalog.values().stream().map(ReadResult::model).toList());
    Workflow bound = new WorkflowConstants(model).bind(workflow);
    WorkflowOutline outline =
        WorkflowOutline.of(new Entry.Definition(workflow.id(), 1, new byte[0]), _ -> bound);
    Map<String, TextRange> places = new HashMap<>();
    workflow.allSteps().forEach(step -> places.put(step.id(), lines.place(step.span())));
    // The model has no positions of undo tasks.
    symbol.ifPresent(found -> addNames(found, places));
    List<GraphNode> nodes = new ArrayList<>();
    outline.steps().forEach(step -> nodes.add(node(step, null, places)));
    outline.bodies().forEach((id, body) -> body.forEach(step -> nodes.add(node(step, id, places))));
    return nodes;
  }

  private static List<ChartEntry> chart(Workflow workflow) {
    return FlowChart.of(workflow).stream()
        .map(
            it ->
                new ChartEntry(
                    it.kind().word(),
                    it.label(),
                    it.after(),
                    it.parent(),
                    it.within(),
                    it.detail(),
                    it.optional()))
        .toList();
  }

  private static void addNames(Symbol symbol, Map<String, TextRange> places) {
    if (symbol.kind() == Symbol.Kind.STEP) {
      places.putIfAbsent(symbol.name(), symbol.whole());
    }
    symbol.parts().forEach(part -> addNames(part, places));
  }

  private GraphNode node(GraphStep step, @Nullable String parent, Map<String, TextRange> places) {
    TextRange place =
        places.getOrDefault(step.id(), new TextRange(whole().start(), whole().start()));
    return new GraphNode(
        step.id(),
        step.type(),
        step.part(),
        step.after(),
        step.conditions(),
        step.undo(),
        parent,
        ProtocolTypes.range(lines, place));
  }
}
