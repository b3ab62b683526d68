package io.distric.protocol;

import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.task.FailIf;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The parts of HTTP tasks that a workflow uses, and that workers before 2.1.0 lack. Immutable. */
public final class HttpNeeds {
  /** The features for all these parts. */
  public static final List<WorkerFeature> FEATURES =
      List.of(WorkerFeature.MULTIPART, WorkerFeature.LOCATION);

  /** The ids of the steps whose {@code result.location} is read. */
  private final Set<String> located;

  private HttpNeeds(Set<String> located) {
    this.located = located;
  }

  /** Returns the needs of a workflow. */
  public static HttpNeeds of(Workflow workflow) {
    return new HttpNeeds(
        WorkflowConstants.expressions(workflow).stream()
            .flatMap(it -> ReadPaths.of(it).stream())
            .filter(path -> positionOfLocation(path) == 1)
            .map(Expr.Path::head)
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Returns the features that a worker needs for a task or undo of the workflow. */
  public List<WorkerFeature> of(String id, String type, List<Expr.Entry> params, Options options) {
    if (!concerns(type)) {
      return List.of();
    }
    List<WorkerFeature> needs = new ArrayList<>();
    if (sendsMultipart(type, params)) {
      needs.add(WorkerFeature.MULTIPART);
    }
    if (located.contains(id)
        || FailIf.of(options).stream()
            .flatMap(it -> ReadPaths.of(it.when()).stream())
            .anyMatch(path -> positionOfLocation(path) == 0)) {
      needs.add(WorkerFeature.LOCATION);
    }
    return needs;
  }

  /** Returns whether a task type has the name of an HTTP task. */
  public static boolean concerns(String type) {
    return TaskConnection.isSupportedBy(type) || type.equals("notify.webhook");
  }

  /** Returns whether a step or its undo passes {@code multipart} to a built-in task. */
  public static boolean sendsMultipart(Step step, Predicate<String> isBuiltIn) {
    return step instanceof Step.Task task
        && ((sendsMultipart(task.type(), task.params()) && isBuiltIn.test(task.type()))
            || task.undo()
                .filter(it -> sendsMultipart(it.type(), it.params()) && isBuiltIn.test(it.type()))
                .isPresent());
  }

  private static boolean sendsMultipart(String type, List<Expr.Entry> params) {
    return TaskConnection.isSupportedBy(type)
        && TaskConnection.find(params, "multipart").isPresent();
  }

  private static int positionOfLocation(Expr.Path path) {
    return Collections.indexOfSubList(path.segments(), FailIf.LOCATION);
  }
}
