package io.distric.catalog.tasks;

import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.task.api.TaskSignature;
import io.distric.task.api.TaskSignature.Parameter;
import io.distric.task.api.TaskSignature.Result;
import io.distric.task.api.TaskSignature.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task type that workers offer, or have offered recently.
 *
 * @param builtIn whether the type comes with DistriC, and no type of users replaces it
 * @param workers number of connected workers that offer it
 * @param signature its parameters; null if they are unknown. If workers disagree, it accepts the
 *     parameters that at least one of them accepts
 * @param consistent whether all workers that have reported parameters agree on them
 */
public record KnownType(
    String type,
    boolean builtIn,
    int workers,
    @Nullable TaskSignature signature,
    boolean consistent) {

  /** Characters with which Markdown makes links, images and HTML. */
  private static final Pattern MARKUP = Pattern.compile("[\\\\\\[\\]<>]");

  /**
   * Combines the offers of workers.
   *
   * @param replaces whether an offer is for a type of users, which can replace a built-in one
   * @param reported the signatures of the workers that have one
   */
  public static KnownType of(
      String type, boolean replaces, int workers, List<TaskSignature> reported) {
    Optional<TaskDescription> builtIn =
        TaskDescriptions.of(type).filter(task -> !(replaces && task.origin().isHideable()));
    if (builtIn.isPresent()) {
      return new KnownType(type, true, workers, signatureOf(builtIn.get()), true);
    }
    long variants =
        reported.stream()
            .map(it -> List.of(Set.copyOf(it.parameters()), it.acceptsOthers()))
            .distinct()
            .count();
    return new KnownType(
        type,
        false,
        workers,
        reported.stream().reduce(KnownType::either).orElse(null),
        variants <= 1);
  }

  /** Returns a signature that accepts each parameter that one of two signatures accepts. */
  private static TaskSignature either(TaskSignature first, TaskSignature second) {
    if (first.equals(second)) {
      return first;
    }
    Map<String, Parameter> all = new LinkedHashMap<>();
    for (TaskSignature each : List.of(first, second)) {
      each.parameters().forEach(it -> all.merge(it.name(), it, KnownType::either));
    }
    for (TaskSignature each : List.of(first, second)) {
      Set<String> names =
          each.parameters().stream().map(Parameter::name).collect(Collectors.toSet());
      all.replaceAll(
          (name, it) -> names.contains(name) ? it : new Parameter(name, it.shape(), false));
    }
    String summary = first.summary().isEmpty() ? second.summary() : first.summary();
    return new TaskSignature(
        summary,
        List.copyOf(all.values()),
        first.acceptsOthers() || second.acceptsOthers(),
        either(first.results(), second.results()));
  }

  /** Returns the fields that one of two results can have. If one is unknown, it can have all. */
  private static List<Result> either(List<Result> first, List<Result> second) {
    if (first.isEmpty() || second.isEmpty()) {
      return List.of();
    }
    Map<String, Result> all = new LinkedHashMap<>();
    for (Result each : Stream.concat(first.stream(), second.stream()).toList()) {
      all.merge(each.name(), each, (a, b) -> a.equals(b) ? a : new Result(a.name(), Shape.ANY));
    }
    return List.copyOf(all.values());
  }

  private static Parameter either(Parameter first, Parameter second) {
    Shape shape = first.shape() == second.shape() ? first.shape() : Shape.ANY;
    return new Parameter(first.name(), shape, first.required() && second.required());
  }

  private static TaskSignature signatureOf(TaskDescription task) {
    List<Parameter> parameters =
        task.parameters().stream()
            .map(it -> new Parameter(it.name(), Shape.valueOf(it.shape().name()), it.isRequired()))
            .toList();
    List<Result> results =
        task.results().stream()
            .map(it -> new Result(it.name(), Shape.valueOf(it.shape().name())))
            .toList();
    return new TaskSignature(task.summary(), parameters, !task.others().isEmpty(), results);
  }

  /**
   * Describes a type of users for checks and editors. A type without a signature accepts all
   * parameters, unless a built-in task of release 2.0.0 has its name.
   */
  public Optional<TaskDescription> description() {
    if (builtIn
        || (signature == null
            && TaskDescriptions.of(type).isPresent()
            && !TaskDescriptions.isAddition(type))) {
      return Optional.empty();
    }
    TaskSignature known = signature == null ? TaskSignature.of("").acceptingOthers() : signature;
    return Optional.of(
        new TaskDescription(
            type,
            TaskDescription.Origin.WORKER,
            MARKUP.matcher(known.summary()).replaceAll("\\\\$0"),
            known.parameters().stream().map(KnownType::describe).toList(),
            List.of(),
            known.results().stream().map(KnownType::describe).toList(),
            known.acceptsOthers() ? "is passed to the task" : ""));
  }

  private static TaskDescription.Parameter describe(Parameter parameter) {
    return new TaskDescription.Parameter(
        parameter.name(),
        TaskDescription.Shape.valueOf(parameter.shape().name()),
        parameter.required() ? TaskDescription.Parameter.REQUIRED : "optional",
        words(parameter.shape()));
  }

  private static TaskDescription.Result describe(Result result) {
    return new TaskDescription.Result(
        result.name(), TaskDescription.Shape.valueOf(result.shape().name()), words(result.shape()));
  }

  private static String words(Shape shape) {
    return shape == Shape.ANY ? "any value" : "a " + shape.name().toLowerCase(Locale.ROOT);
  }
}
