package io.distric.verticle.instances;

import io.distric.codec.JsonText;
import io.distric.dsl.chart.ChartNode;
import io.distric.workflow.GraphStep;
import java.util.List;

/** Writes the graph of an instance as JSON. */
final class GraphJson {

  private GraphJson() {}

  static JsonText of(List<GraphStep> steps, List<ChartNode> chart) {
    JsonText out = new JsonText(1024).object().name("steps");
    write(out, steps);
    writeChart(out, chart);
    return out.endObject();
  }

  /** Writes the field {@code chart}, unless the workflow has none. */
  static void writeChart(JsonText out, List<ChartNode> chart) {
    if (chart.isEmpty()) {
      return;
    }
    out.name("chart").list();
    for (ChartNode node : chart) {
      out.object().name("kind").text(node.kind().word()).name("label").text(node.label());
      out.name("after").list();
      for (int position : node.after()) {
        out.number(position);
      }
      out.endList();
      out.optional("parent", node.parent());
      Integer within = node.within();
      if (within != null) {
        out.name("within").number(within);
      }
      out.optional("detail", node.detail());
      if (node.optional()) {
        out.name("optional").bool(true);
      }
      out.endObject();
    }
    out.endList();
  }

  /** Writes a list of steps. */
  static void write(JsonText out, List<GraphStep> steps) {
    out.list();
    steps.forEach(step -> write(out, step));
    out.endList();
  }

  private static void write(JsonText out, GraphStep step) {
    out.object();
    out.name("task_definition_id").text(step.id());
    out.name("task_type").text(step.type());
    out.name("part").text(step.part());
    out.name("after").texts(step.after());
    if (!step.conditions().isEmpty()) {
      out.name("conditions").texts(step.conditions());
    }
    out.optional("undo", step.undo());
    GraphStep.Progress progress = step.progress();
    if (progress != null) {
      out.name("elements_completed").number(progress.completed());
      out.name("elements").number(progress.total());
    }
    if (step.input() != null) {
      out.name("input").raw(step.input());
    }
    out.endObject();
  }
}
