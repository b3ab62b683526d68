package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.task.TaskTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Lists the SQL tasks that engine level 13 neither repeats nor undoes while they are in doubt, and
 * the workflows whose time zone can change.
 */
final class SqlChanges {

  private SqlChanges() {}

  static List<BehaviourChange> in(Model model) {
    List<BehaviourChange> changes = new ArrayList<>();
    for (Workflow workflow : model.workflows()) {
      BiConsumer<String, String> add =
          (change, remedy) ->
              changes.add(
                  new BehaviourChange(DeclarationKind.WORKFLOW, workflow.id(), change, remedy));
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Task task) {
          addOf(task, workflow.taskDefaults(), add);
        }
      }
      if (workflow.allSteps().stream().anyMatch(SqlChanges::usesSql)) {
        add.accept(
            "its SQL runs in UTC on each upgraded worker, also before the upgrade is finished",
            "NAME.timeZone in databases.properties, if the workers have another zone");
      }
    }
    return changes;
  }

  private static void addOf(Step.Task task, Options defaults, BiConsumer<String, String> add) {
    String lost = "task '%s' fails if its worker is lost";
    if (startsOnce(task.type(), task.options(), defaults)) {
      add.accept(lost.formatted(task.id()), "read_only: true, or else at_most_once: false");
    }
    task.undo()
        .filter(undo -> startsOnce(undo.type(), undo.options(), defaults))
        .ifPresent(undo -> add.accept(lost.formatted(undo.id()), "at_most_once: false"));
    if (task.undo().isPresent() && TaskTraits.commits(task.type(), task.options())) {
      add.accept(
          "task '" + task.id() + "' is not undone while its commit may be under way",
          "retry such a dead letter when the commit has ended");
    }
  }

  private static boolean usesSql(Step step) {
    return step instanceof Step.Task task
        && (TaskTraits.isSql(task.type())
            || task.undo().filter(undo -> TaskTraits.isSql(undo.type())).isPresent());
  }

  private static boolean startsOnce(String type, Options options, Options defaults) {
    Options.Retry retry = options.retry().or(defaults::retry).orElse(Options.Retry.of(1));
    return TaskTraits.commits(type, options)
        && !options.isSet(Options.AT_MOST_ONCE)
        && !options.allowsRepeatInDoubt(retry);
  }
}
