package io.distric.catalog.item;

import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SecretCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the secrets that the items of a catalog use. */
public final class SecretUses {

  private SecretUses() {}

  /**
   * A use of a secret.
   *
   * @param item the item that names it, such as "connection payments"
   * @param taskType type of the task that needs it; empty if coordinators need it
   */
  public record Use(String secret, String item, String taskType) {}

  /** A feature that the workers for a task type must support. */
  public record Need(String taskType, WorkerFeature feature) {}

  /** A task or an undo task, with the options that it can read among its parameters. */
  private record Task(String id, String type, List<Expr.Entry> params, Options options) {

    List<String> secrets() {
      return SecretCalls.names(Stream.concat(params.stream(), options.more().stream()).toList());
    }
  }

  /** Returns the uses, without those in connections that no task has. */
  public static List<Use> of(Model model) {
    List<Use> uses = new ArrayList<>();
    for (Configured endpoint : model.endpoints()) {
      secrets(endpoint).forEach(it -> uses.add(new Use(it, "endpoint " + endpoint.name(), "")));
    }
    Map<String, List<String>> connections = new TreeMap<>();
    model.connections().forEach(it -> connections.put(it.name(), secrets(it)));
    for (Workflow workflow : model.workflows()) {
      for (Task task : workflow.allSteps().stream().flatMap(SecretUses::tasks).toList()) {
        task.secrets().forEach(it -> uses.add(new Use(it, "workflow " + workflow.id(), task.type)));
        for (String name : TaskConnection.names(task.type, task.params)) {
          connections
              .getOrDefault(name, List.of())
              .forEach(it -> uses.add(new Use(it, "connection " + name, task.type)));
        }
      }
    }
    return uses.stream().distinct().toList();
  }

  /** Returns the features that the tasks of a model need. */
  public static List<Need> needs(Model model) {
    List<Need> needs = new ArrayList<>();
    for (Workflow workflow : model.workflows()) {
      for (Task task : workflow.allSteps().stream().flatMap(SecretUses::tasks).toList()) {
        if (!task.secrets().isEmpty()) {
          needs.add(new Need(task.type, WorkerFeature.SECRETS));
        }
        if (TaskConnection.needsSupport(task.type, task.params)) {
          needs.add(new Need(task.type, WorkerFeature.CONNECTIONS));
        }
      }
    }
    return needs.stream().distinct().toList();
  }

  private static List<String> secrets(Configured item) {
    return item.settings().stream().flatMap(it -> SecretCalls.names(it.value()).stream()).toList();
  }

  private static Stream<Task> tasks(Step step) {
    return step instanceof Step.Task task
        ? Stream.concat(
            Stream.of(new Task(task.id(), task.type(), task.params(), task.options())),
            task.undo().stream()
                .map(undo -> new Task(undo.id(), undo.type(), undo.params(), undo.options())))
        : Stream.empty();
  }
}
