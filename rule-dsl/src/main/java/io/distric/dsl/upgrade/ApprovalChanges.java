package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.lint.GuardedWorkflows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Lists the answers and the direct starts that engine level 13 refuses. */
final class ApprovalChanges {

  private ApprovalChanges() {}

  static List<BehaviourChange> in(Model model) {
    List<BehaviourChange> changes = new ArrayList<>();
    Map<String, String> closed = GuardedWorkflows.of(model);
    for (Workflow workflow : model.workflows()) {
      BiConsumer<String, String> add =
          (change, remedy) ->
              changes.add(
                  new BehaviourChange(DeclarationKind.WORKFLOW, workflow.id(), change, remedy));
      if (closed.containsKey(workflow.id())) {
        add.accept(
            "it refuses direct starts, which bypass " + closed.get(workflow.id()),
            "allow { start: [\"client\"] }");
      }
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Wait wait && wait.answer().isApproval()) {
          addOf("the approval '" + wait.id() + "'", wait.answer(), add);
        }
      }
    }
    return changes;
  }

  private static void addOf(String name, Step.Answer answer, BiConsumer<String, String> add) {
    if (!answer.separate() && !answer.admitsStarter()) {
      add.accept(
          name + " refuses the sender who started the instance",
          "with { separate: false } at this wait");
    }
    if (answer.approval().isEmpty()) {
      add.accept(
          name + " refuses an answer that is early or could mean several waits",
          "if its signal is an event, move the roles to allow { signal: […] }");
    }
    String fields =
        answer.payload().stream().map(Schema.Field::name).collect(Collectors.joining(", "));
    add.accept(
        name
            + (fields.isEmpty() ? " refuses each payload" : " refuses other fields than " + fields),
        "declare each field that senders add, as in payload: { \"note?\": \"string\" }");
  }
}
