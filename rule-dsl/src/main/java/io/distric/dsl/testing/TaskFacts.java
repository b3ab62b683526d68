package io.distric.dsl.testing;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.task.TaskTraits;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The declaration of a task or an undo task.
 *
 * @param owner the task itself, or the one that it undoes
 */
public record TaskFacts(
    Workflow workflow,
    Step.Task owner,
    String id,
    String type,
    List<Expr.Entry> params,
    Options options) {

  /** Returns all tasks of a model, by their {@link #name}. */
  public static Map<String, TaskFacts> of(Model model) {
    List<TaskFacts> all = new ArrayList<>();
    for (Workflow workflow : model.workflows()) {
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Task task) {
          all.add(
              new TaskFacts(workflow, task, task.id(), task.type(), task.params(), task.options()));
          task.undo()
              .ifPresent(
                  it ->
                      all.add(
                          new TaskFacts(
                              workflow, task, it.id(), it.type(), it.params(), it.options())));
        }
      }
    }
    Map<String, TaskFacts> byName = new LinkedHashMap<>();
    all.forEach(task -> byName.put(task.name(), task));
    return byName;
  }

  /** Returns {@code WORKFLOW.TASK}. */
  public String name() {
    return workflow.id() + "." + id;
  }

  public boolean isUndo() {
    return !id.equals(owner.id());
  }

  /** Returns whether it is an undo task, or a task of {@code on failure}. */
  public boolean handlesFailure() {
    return isUndo()
        || workflow.onFailure().filter(it -> Step.all(it.steps()).contains(owner)).isPresent();
  }

  public boolean isHttp() {
    return TaskConnection.isSupportedBy(type) || type.equals("notify.webhook");
  }

  /** Returns whether a call sets a state, so that an equal call right after it changes nothing. */
  public boolean isIdempotent(Value sent) {
    return TaskTraits.effect(type) == TaskTraits.Effect.SETS
        || Set.of("put", "delete").contains(method(sent));
  }

  /** Returns the HTTP method of a call in lower case; empty for other tasks. */
  String method(Value sent) {
    if (type.equals("http.request")
        && sent instanceof Value.Fields(var fields)
        && fields.get("method") instanceof Value.Text(String method)) {
      return method.toLowerCase(Locale.ROOT);
    }
    return type.startsWith("http.") ? type.substring("http.".length()) : "";
  }
}
