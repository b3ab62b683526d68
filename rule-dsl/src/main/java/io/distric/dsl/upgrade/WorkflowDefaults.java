package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.order.OutputValues;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.text.TaskText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what the safe defaults change in one workflow. Used once. */
final class WorkflowDefaults {

  private final Model model;
  private final Workflow workflow;
  private final List<BehaviourChange> changes = new ArrayList<>();

  private WorkflowDefaults(Model model, Workflow workflow) {
    this.model = model;
    this.workflow = workflow;
  }

  static List<BehaviourChange> in(Model model) {
    return model.workflows().stream()
        .flatMap(it -> new WorkflowDefaults(model, it).find().stream())
        .toList();
  }

  private List<BehaviourChange> find() {
    if (!workflow.isOrdered()) {
      findOptions();
      findAnswers();
    }
    if (GraphForm.beforeUpgrade(workflow).taskDefaults().hasStrictParameters()) {
      findOutputs();
    }
    if (workflow.taskDefaults().find(Locality.OPTION).isPresent()) {
      findChildren();
    }
    findRetries();
    return changes;
  }

  private void findRetries() {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task
          && (isRetriedCall(task.type(), task.options())
              || task.undo().filter(it -> isRetriedCall(it.type(), it.options())).isPresent())) {
        add(
            "status 429 and 503 use up no attempts of retry for five minutes",
            "accept it, or limit the time with a deadline");
        return;
      }
    }
  }

  private boolean isRetriedCall(String type, Options options) {
    return TaskText.isHttp(type)
        && !options.isSet(Options.AT_MOST_ONCE)
        && options
            .retry()
            .or(workflow.taskDefaults()::retry)
            .filter(it -> it.attempts() > 1)
            .isPresent();
  }

  private void findOptions() {
    if (!workflow.inputs().isEmpty()) {
      addOption(Options.STRICT_INPUT, "an instance with an invalid input fails at once");
    }
    if (WorkflowConstants.expressions(workflow).stream()
        .anyMatch(it -> !ReadPaths.of(it).isEmpty())) {
      addOption(Options.STRICT_VALUES, "a missing value or a wrong type fails its step");
    }
    if (workflow.taskDefaults().retry().isEmpty()
        && hasTask(workflow, it -> it.retry().isEmpty() && !it.isSet(Options.AT_MOST_ONCE))) {
      addOption(Options.AUTO_RETRY, "a task without retry is repeated after a temporary error");
    }
    if (hasTask(workflow, it -> it.find(Options.STRICT_EFFECTS).isEmpty())) {
      addOption(
          Options.STRICT_EFFECTS,
          "a server error leaves a possible effect, and broken JSON fails its task");
    }
  }

  private void addOption(String name, String change) {
    if (workflow.taskDefaults().find(name).isEmpty()) {
      add(change, "defaults { %s: false }".formatted(name));
    }
  }

  private void findAnswers() {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Wait wait
          && workflow.keyOptions().once().isEmpty()
          && wait.answer().isApproval()
          && wait.answer().approval().isEmpty()
          && wait.answer().where().isEmpty()) {
        add(
            "'%s' refuses an answer that names only the business key".formatted(wait.id()),
            "give the key once, compare an id in where, or send the answer to the instance");
      }
    }
  }

  private void findOutputs() {
    Stream<Expr.Entry> ofFinishes =
        workflow.allSteps().stream()
            .flatMap(it -> it instanceof Step.Finish end ? end.output().stream() : Stream.empty());
    for (Expr.Entry field : Stream.concat(workflow.output().stream(), ofFinishes).toList()) {
      if (new OutputValues(workflow).canLackValue(field)) {
        add(
            "the output fails if its field '%s' has no value".formatted(field.key()),
            "to allow null, write %s: (%s) ?? null"
                .formatted(field.key(), ExpressionPrinter.print(field.value())));
      }
    }
  }

  private void findChildren() {
    for (String id : WorkflowCalls.reachable(workflow, this::named)) {
      if (named(id)
          .filter(child -> child.taskDefaults().find(Locality.OPTION).isEmpty())
          .filter(child -> hasTask(child, it -> it.find(Locality.OPTION).isEmpty()))
          .isPresent()) {
        add(
            "the child workflow '%s' inherits the locality of the defaults".formatted(id),
            "move locality from defaults to the tasks, or give '%s' its own".formatted(id));
      }
    }
  }

  private Optional<Workflow> named(String id) {
    return model.workflows().stream().filter(it -> it.id().equals(id)).findFirst();
  }

  /** Tests the options of the tasks and undos. The core tasks call nothing. */
  private static boolean hasTask(Workflow workflow, Predicate<Options> test) {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task
          && ((!TaskDescriptions.isReserved(task.type()) && test.test(task.options()))
              || task.undo().filter(it -> test.test(it.options())).isPresent())) {
        return true;
      }
    }
    return false;
  }

  private void add(String change, String remedy) {
    changes.add(new BehaviourChange(DeclarationKind.WORKFLOW, workflow.id(), change, remedy));
  }
}
