package io.distric.verticle.cli.evaluate;

import io.distric.access.VisibleText;
import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.FlowText;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code explain --workflow}: each step with the conditions under which it runs. */
record WorkflowConditions(Workflow workflow, FlowText flow, LastingEffects points) {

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
    Flow flow = new Flow(workflow);
    return new WorkflowConditions(
        workflow, new FlowText(flow, Integer.MAX_VALUE), new LastingEffects(flow, model));
  }

  String json() {
    JsonArray steps = new JsonArray();
    for (Step step : workflow.allSteps()) {
      if (!(step instanceof Control)) {
        JsonObject entry =
            JsonObject.of(
                "id", step.id(), "conditions", new JsonArray(flow.conditionsWithOrder(step.id())));
        points.describe(step.id()).ifPresent(it -> entry.put("point_of_no_return", it));
        steps.add(entry);
      }
    }
    JsonObject all = JsonObject.of("workflow", workflow.id(), "steps", steps);
    workflow.otherInput().ifPresent(it -> all.put("other_input", it));
    return all.encode();
  }

  String text() {
    List<String> lines = lines(workflow.body());
    if (workflow.otherInput().filter("fail"::equals).isPresent()) {
      lines.addFirst(
          "a start with a used key and another input is a dead letter, and runs no step");
    }
    workflow.onFailure().ifPresent(it -> lines.addAll(block("on failure", it.steps())));
    return lines.stream().map(VisibleText::of).collect(Collectors.joining("\n"));
  }

  private List<String> lines(List<Step> steps) {
    List<String> lines = new ArrayList<>();
    for (Step step : steps) {
      switch (step) {
        case Control.If choice -> addBranches(choice, lines);
        case Control.Parallel fork -> lines.addAll(block("parallel", fork.branches()));
        case Control.Sequence chain -> lines.addAll(block("steps", chain.steps()));
        case Control.OnTimeout timed -> {
          addNamed(timed.pause(), lines);
          lines.addAll(block("on timeout", timed.steps()));
        }
        case Control.OnRefusal handled -> {
          addNamed(handled.task(), lines);
          lines.addAll(block("on refusal", handled.steps()));
        }
        case Control.Continue _ -> lines.add("continue");
        case Control.Commit _ -> lines.add("commit");
        default -> addNamed(step, lines);
      }
    }
    return lines;
  }

  private void addBranches(Control.If choice, List<String> lines) {
    String word = "if ";
    for (Control.Branch branch : choice.branches()) {
      lines.addAll(block(word + ExpressionPrinter.print(branch.condition()), branch.steps()));
      word = "else if ";
    }
    if (!choice.otherwise().isEmpty()) {
      lines.addAll(block("else", choice.otherwise()));
    }
  }

  private void addNamed(Step step, List<String> lines) {
    List<String> conditions = flow.conditionsWithOrder(step.id());
    lines.add(step.id() + (conditions.isEmpty() ? " always runs" : " runs"));
    conditions.forEach(it -> lines.add("  " + it));
    points.describe(step.id()).ifPresent(it -> lines.add("  point of no return: " + it));
    String indent = workflow.isOrdered() ? "  " : "";
    step.inside().forEach(inner -> lines(inner).forEach(it -> lines.add(indent + it)));
  }

  /** The steps of the graph form are one flat list. */
  private List<String> block(String head, List<Step> steps) {
    List<String> inner = lines(steps);
    return workflow.isOrdered()
        ? Stream.concat(Stream.of(head + ":"), inner.stream().map(it -> "  " + it)).toList()
        : inner;
  }
}
