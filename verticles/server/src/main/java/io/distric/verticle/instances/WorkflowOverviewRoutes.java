package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogReference;
import io.distric.codec.JsonText;
import io.distric.command.Entry;
import io.distric.partition.DefinitionReader;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.WorkflowOutline;
import io.distric.workflow.plan.BadDefinitionException;
import io.distric.workflow.state.views.InstanceCounts;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Routes that show workflows to operators: their counts, graphs and inputs. Thread-safe. */
record WorkflowOverviewRoutes(
    CatalogReference catalog, InstanceQueries queries, BlockingReads reads) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "listWorkflowSummaries", call -> reads.json(call, () -> summaries(call.workflows())));
    handlers.on("getWorkflowGraph", this::graph);
  }

  private JsonText summaries(NamePatterns allowed) {
    Map<String, WorkflowHeading> headings = new HashMap<>();
    WorkflowHeading.all(catalog.get()).forEach(heading -> headings.put(heading.id(), heading));
    // A workflow that was deleted can still have instances.
    SortedMap<String, InstanceCounts> counts = new TreeMap<>(queries.counts());
    headings.keySet().forEach(id -> counts.putIfAbsent(id, InstanceCounts.NONE));
    counts.keySet().removeIf(id -> !allowed.allows(id));
    JsonText out = new JsonText(1024).object().name("workflows").list();
    counts.forEach(
        (id, some) -> {
          out.object().name("workflow_id").text(id);
          WorkflowHeading heading = headings.get(id);
          if (heading != null) {
            out.name("title").text(heading.title());
            out.name("workflow_version").number(heading.version());
          }
          InstanceRoutes.write(out, some);
        });
    return out.endList().endObject();
  }

  private void graph(Call call) {
    String id = call.pathParam("id");
    reads.json(call, () -> graph(id));
  }

  private JsonText graph(String id) {
    Entry.Definition definition = catalog.get().workflows().get(id);
    if (definition == null) {
      throw new RefusedException(
          ProblemCode.ITEM_NOT_FOUND.problem("the catalog has no workflow '%s'".formatted(id)));
    }
    WorkflowOutline outline = outline(definition);
    JsonText out = new JsonText(1024).object();
    out.name("workflow_id").text(id).name("workflow_version").number(definition.version());
    GraphJson.write(out.name("steps"), outline.steps());
    GraphJson.writeChart(out, outline.chart());
    out.name("bodies").object();
    outline.bodies().forEach((step, body) -> GraphJson.write(out.name(step), body));
    out.endObject();
    out.name("inputs").raw(outline.inputs());
    return out.name("input_defaults").raw(outline.inputDefaults()).endObject();
  }

  private static WorkflowOutline outline(Entry.Definition definition) {
    try {
      return WorkflowOutline.of(definition, DefinitionReader::read);
    } catch (BadDefinitionException unusable) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "workflow '%s' has no graph, because it cannot run: %s"
                  .formatted(definition.workflow(), unusable.getMessage())));
    }
  }
}
