package io.distric.protocol;

import io.distric.api.WorkerFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parts of HTTP tasks that a workflow uses. Each worker has them, but stored states sort their
 * ready tasks by them. Immutable.
 */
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
    LocationReads reads =
        new LocationReads(
            workflow.allSteps().stream()
                .filter(Step.Foreach.class::isInstance)
                .map(Step::id)
                .collect(Collectors.toUnmodifiableSet()),
            new HashSet<>());
    for (Expr expr : WorkflowConstants.expressions(workflow)) {
      // Only this list has the paths in MVEL texts.
      ReadPaths.of(expr).forEach(reads::visit);
      reads.visit(expr, Map.of());
    }
    return new HttpNeeds(Set.copyOf(reads.located));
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

  private static boolean sendsMultipart(String type, List<Expr.Entry> params) {
    return TaskConnection.isSupportedBy(type)
        && TaskConnection.find(params, "multipart").isPresent();
  }

  private static int positionOfLocation(Expr.Path path) {
    return Collections.indexOfSubList(path.segments(), FailIf.LOCATION);
  }

  /**
   * Follows results through an expression. Each method returns the steps whose result a value can
   * be. A result that is passed on whole does not count.
   *
   * @param loops the steps whose result has the results of the steps inside
   * @param located gets the steps whose location is read
   */
  private record LocationReads(Set<String> loops, Set<String> located) {

    Set<String> visit(Expr expr, Map<String, Set<String>> elements) {
      return switch (expr) {
        case Expr.Path path -> visit(path);
        case Expr.Element element -> elements.getOrDefault(element.name(), Set.of());
        case Expr.Member member -> field(visit(member.target(), elements), member.name());
        case Expr.At(Expr target, Expr.Literal(Value.Text(String name), _), _, _) ->
            field(visit(target, elements), name);
        default -> visitParts(expr, elements);
      };
    }

    Set<String> visit(Expr.Path path) {
      List<Expr.Segment> segments = path.segments();
      if (segments.size() < 2 || !segments.get(1).equals(FailIf.LOCATION.getFirst())) {
        return Set.of();
      }
      Set<String> steps = Set.of(path.head());
      for (Expr.Segment segment : segments.subList(2, segments.size())) {
        if (segment instanceof Expr.Segment.Name(String name)) {
          steps = field(steps, name);
        }
      }
      return steps;
    }

    private Set<String> visitParts(Expr expr, Map<String, Set<String>> elements) {
      Set<String> steps = new HashSet<>();
      for (Expr part : SubExpressions.of(expr)) {
        if (part instanceof Expr.Lambda lambda) {
          Map<String, Set<String>> inner = new HashMap<>(elements);
          inner.put(lambda.name(), Set.copyOf(steps));
          Set<String> ofBody = visit(lambda.body(), inner);
          if (expr instanceof Expr.Call call && call.function().equals("map")) {
            return ofBody;
          }
        } else {
          steps.addAll(visit(part, elements));
        }
      }
      return switch (expr) {
        case Expr.At _, Expr.Call _, Expr.ListOf _, Expr.Conditional _, Expr.Binary _ -> steps;
        default -> Set.of();
      };
    }

    private Set<String> field(Set<String> steps, String name) {
      if (name.equals("location")) {
        located.addAll(steps);
      }
      return Collections.disjoint(loops, steps) ? Set.of() : Set.of(name);
    }
  }
}
