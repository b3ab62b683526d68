package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceFilter;
import io.distric.command.Labels;
import io.distric.command.Spellings;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.source.Suggestion;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names in a filter that the catalog does not know. Instances of older versions can still
 * have them, so ask only about a filter that matches nothing. Thread-safe.
 *
 * @param catalog returns the current workflows
 */
public record FilterNames(Supplier<List<Workflow>> catalog) {

  /** The condition with an unknown name, and a message with a suggestion. */
  public record Unknown(String parameter, String message) {}

  /**
   * Returns the first unknown name.
   *
   * @param step the failed step of dead letters, or null
   * @param allowed the workflows whose names the client may see
   */
  public Optional<Unknown> unknown(
      InstanceFilter filter, @Nullable String step, NamePatterns allowed) {
    String id = filter.workflow();
    if (id != null && !allowed.allows(id)) {
      return Optional.empty();
    }
    List<Workflow> all = catalog.get().stream().filter(it -> allowed.allows(it.id())).toList();
    List<Workflow> named = all.stream().filter(it -> id == null || it.id().equals(id)).toList();
    String owner = id == null ? "the catalog" : "workflow '" + id + "'";
    List<String> labels =
        named.stream().flatMap(it -> it.labels().stream()).map(Expr.Entry::key).toList();
    List<Step> steps = named.stream().flatMap(it -> GraphForm.of(it).allSteps().stream()).toList();
    String signal =
        InstanceFilter.APPROVAL.equals(filter.waitingFor()) ? null : filter.waitingFor();
    return check("workflow", "the catalog has no workflow", id, all.stream().map(Workflow::id))
        .or(
            () ->
                filter.labels().values().keySet().stream()
                    .flatMap(
                        name ->
                            check("label", owner + " has no label", name, labels.stream()).stream())
                    .findFirst())
        .or(
            () ->
                check(
                    "step", owner + " has no step", step, steps.stream().flatMap(FilterNames::ids)))
        .or(
            () ->
                check(
                    "waiting_for",
                    owner + " has no wait for the signal",
                    signal,
                    steps.stream().flatMap(FilterNames::signals)));
  }

  /**
   * Returns a filter with the standard spelling of each value that all its workflows declare as a
   * number.
   */
  public InstanceFilter withNumbers(InstanceFilter filter) {
    String key = filter.businessKey();
    if (key == null && filter.labels().isEmpty()) {
      return filter;
    }
    SortedMap<String, String> labels = new TreeMap<>(filter.labels().values());
    labels.replaceAll(
        (name, value) ->
            spelt(filter.workflow(), value, it -> TaskConnection.find(it.labels(), name)));
    return filter.with(
        key == null ? null : standardKey(filter.workflow(), key), new Labels(labels));
  }

  /** Returns the spelling of a key as in {@link #withNumbers}, for one workflow or for all. */
  String standardKey(@Nullable String workflow, String key) {
    return spelt(workflow, key, Workflow::key);
  }

  private String spelt(
      @Nullable String workflow, String value, Function<Workflow, Optional<Expr>> declared) {
    String number = Spellings.ofNumber(value);
    if (number.equals(value)) {
      return value;
    }
    List<Boolean> areNumbers =
        catalog.get().stream()
            .filter(it -> workflow == null || it.id().equals(workflow))
            .flatMap(it -> declared.apply(it).map(expr -> Spellings.isNumber(it, expr)).stream())
            .distinct()
            .toList();
    return areNumbers.equals(List.of(true)) ? number : value;
  }

  private static Optional<Unknown> check(
      String parameter, String lack, @Nullable String name, Stream<String> names) {
    List<String> known = names.distinct().toList();
    if (name == null || known.contains(name)) {
      return Optional.empty();
    }
    String hint = known.isEmpty() ? "" : "; " + Suggestion.hint(name, known);
    return Optional.of(new Unknown(parameter, "%s '%s'%s".formatted(lack, name, hint)));
  }

  private static Stream<String> ids(Step step) {
    if (step instanceof Step.Wait wait && wait.block().isPresent()) {
      return Stream.of(wait.id(), Step.Block.id(wait.id()));
    }
    if (Unnamed.is(step) && !Unnamed.IF.marks(step)) {
      // Of the steps without a name, only an if can be the failed step of a dead letter.
      return Stream.empty();
    }
    return step instanceof Step.Task task
        ? Stream.concat(Stream.of(task.id()), task.undo().map(Step.Undo::id).stream())
        : Stream.of(step.id());
  }

  private static Stream<String> signals(Step step) {
    return step instanceof Step.Wait wait ? wait.signals().stream() : Stream.empty();
  }
}
