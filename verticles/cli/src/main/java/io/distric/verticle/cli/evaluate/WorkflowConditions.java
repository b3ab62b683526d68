package io.distric.verticle.cli.evaluate;

import io.distric.access.VisibleText;
import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.flow.Flow;
import io.distric.dsl.flow.FlowText;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The output of {@code explain --workflow}: each step with the conditions under which it runs. */
record WorkflowConditions(Workflow workflow, FlowText flow) {

  static WorkflowConditions of(Model model, String id) throws CliException {
    List<String> ids = model.workflows().stream().map(Workflow::id).toList();
    if (!ids.contains(id)) {
      String hint = ids.isEmpty() ? "the files contain no workflows" : Suggestion.hint(id, ids);
      throw CliException.of(
          ProblemCode.ITEM_NOT_FOUND,
          "there is no workflow '%s'; %s".formatted(id, hint),
          ExitCode.NOT_FOUND);
    }
    Workflow workflow = new WorkflowConstants(model).bind(model.workflows().get(ids.indexOf(id)));
    return new WorkflowConditions(workflow, new FlowText(new Flow(workflow), Integer.MAX_VALUE));
  }

  String json() {
    JsonArray steps = new JsonArray();
    for (Step step : workflow.allSteps()) {
      steps.add(
          JsonObject.of(
              "id", step.id(), "conditions", new JsonArray(flow.conditionsWithOrder(step.id()))));
    }
    return JsonObject.of("workflow", workflow.id(), "steps", steps).encode();
  }

  String text() {
    List<String> lines = new ArrayList<>();
    for (Step step : workflow.allSteps()) {
      List<String> conditions = flow.conditionsWithOrder(step.id());
      lines.add(step.id() + (conditions.isEmpty() ? " always runs" : " runs"));
      conditions.forEach(it -> lines.add("  " + it));
    }
    return lines.stream().map(VisibleText::of).collect(Collectors.joining("\n"));
  }
}
