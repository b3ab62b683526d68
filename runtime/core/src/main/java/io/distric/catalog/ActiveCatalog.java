package io.distric.catalog;

import io.distric.catalog.item.ItemKey;
import io.distric.command.ChildWorkflows;
import io.distric.command.Entry;
import io.distric.config.IngestConfig;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.check.workflow.lint.GuardedWorkflows;
import io.distric.dsl.check.workflow.text.ChosenServer;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.meaning.Meaning;
import io.distric.message.ProtobufTypes;
import io.distric.protocol.PayloadDecoder;
import io.distric.protocol.TaskReferences.TaskGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The catalog version that this node uses. Immutable. Code that processes a batch reads it once for
 * the whole batch.
 *
 * @param version version number; 0 before the first version
 * @param upgraded whether the version has engine level 13. Below it, rules and new instances behave
 *     as in 2.2.0
 * @param model all declared items
 * @param workflows workflows by id, in the form that partitions receive
 * @param children for each workflow, the child workflows that it can start; workflows that start
 *     none have no entry
 * @param closed the workflows that an upgraded catalog does not start directly, with their guards
 * @param servers the origins that authors pass on to each task whose server a value chooses, by
 *     {@link TaskGuard#name}
 * @param schedules the schedules with their times
 * @param types types of Protobuf messages
 * @param meanings creates a lookup of the meanings that changed items would have
 * @param activatedAt time at which this node began to use it, in milliseconds since the epoch
 * @param replaced earlier versions that this node used, latest first
 */
public record ActiveCatalog(
    long version,
    boolean upgraded,
    Matcher matcher,
    Model model,
    Map<String, Entry.Definition> workflows,
    Map<String, ChildWorkflows> children,
    Map<String, String> closed,
    Map<String, List<String>> servers,
    ActiveSchedules schedules,
    ProtobufTypes types,
    Supplier<Function<ItemKey, Meaning>> meanings,
    long activatedAt,
    List<Replaced> replaced) {

  private static final int REPLACED_KEPT = 64;

  public ActiveCatalog {
    workflows = Map.copyOf(workflows);
    children = Map.copyOf(children);
    replaced = List.copyOf(replaced);
  }

  /**
   * Creates an upgraded catalog without child workflows, schedules and types of Protobuf messages.
   */
  public ActiveCatalog(
      long version,
      Matcher matcher,
      Model model,
      Map<String, Entry.Definition> workflows,
      long activatedAt,
      List<Replaced> replaced) {
    this(
        version,
        true,
        matcher,
        model,
        workflows,
        Map.of(),
        GuardedWorkflows.of(model),
        serversOf(model),
        ActiveSchedules.NONE,
        ProtobufTypes.NONE,
        () -> _ -> Meaning.CURRENT,
        activatedAt,
        replaced);
  }

  static Map<String, List<String>> serversOf(Model model) {
    return ChosenServer.in(model).stream()
        .collect(
            Collectors.toUnmodifiableMap(
                it -> TaskGuard.name(it.workflow(), it.task()),
                ChosenServer::written,
                (a, _) -> a));
  }

  /**
   * Returns false if the catalog has no rule. A disabled rule counts, because a person chose that.
   * A stored catalog that is not upgraded takes each message.
   */
  public boolean takesMessages() {
    return matcher.size() > 0 || !model.rules().isEmpty() || (version > 0 && !upgraded);
  }

  /** Returns the definition of a workflow, or null if the catalog does not have this version. */
  public Entry.@Nullable Definition definition(String workflow, long workflowVersion) {
    Entry.Definition current = workflows.get(workflow);
    return current == null || current.version() != workflowVersion ? null : current;
  }

  /**
   * Returns the definition of a workflow, and then those of the child workflows that it can start.
   * The list is empty if the catalog does not have the workflow.
   */
  public List<Entry.Definition> definitions(String workflow) {
    List<Entry.Definition> all = new ArrayList<>();
    if (workflows.containsKey(workflow)) {
      all.add(workflows.get(workflow));
      children
          .getOrDefault(workflow, ChildWorkflows.NONE)
          .versions()
          .keySet()
          .forEach(child -> all.add(workflows.get(child)));
    }
    return all;
  }

  /** Returns the names of the signals for which a workflow or one of its child workflows waits. */
  public Set<String> signals(String workflow) {
    Set<String> called =
        declared(workflow).map(it -> WorkflowCalls.reachable(it, this::declared)).orElse(Set.of());
    return model().workflows().stream()
        .filter(each -> each.id().equals(workflow) || called.contains(each.id()))
        .flatMap(each -> each.allSteps().stream())
        .flatMap(step -> step instanceof Step.Wait wait ? wait.signals().stream() : Stream.empty())
        .collect(Collectors.toUnmodifiableSet());
  }

  private Optional<Workflow> declared(String id) {
    return model.workflows().stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /** Creates a decoder for messages. Only one thread may use it. */
  public PayloadDecoder decoder(IngestConfig config) {
    Set<String> schemas =
        types.isEmpty()
            ? Set.of()
            : model.schemas().stream().map(Schema::name).collect(Collectors.toSet());
    boolean enforces = model.schemas().stream().anyMatch(Schema::isMessage);
    return new PayloadDecoder(types, schemas, enforces, config);
  }

  /** Returns the catalog with another matcher for the same rules. */
  ActiveCatalog with(Matcher other) {
    return with(other, upgraded);
  }

  /** Returns the catalog with a matcher that was compiled for another engine level. */
  public ActiveCatalog with(Matcher other, boolean otherUpgraded) {
    return new ActiveCatalog(
        version,
        otherUpgraded,
        other,
        model,
        workflows,
        children,
        closed,
        servers,
        schedules,
        types,
        meanings,
        activatedAt,
        replaced);
  }

  /**
   * Returns when this node stopped using a version, in milliseconds since the epoch. Empty if the
   * version is still in use or newer; 0 if the time is unknown.
   */
  public OptionalLong replacedAt(long catalogVersion) {
    if (catalogVersion >= version) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        replaced.stream()
            .filter(old -> old.version == catalogVersion)
            .mapToLong(Replaced::at)
            .findFirst()
            .orElse(0));
  }

  /** Returns the list of replaced versions for the next catalog. */
  List<Replaced> replacedBy(long successorActivatedAt) {
    List<Replaced> all = new ArrayList<>();
    all.add(new Replaced(version, successorActivatedAt));
    all.addAll(replaced.subList(0, Math.min(replaced.size(), REPLACED_KEPT - 1)));
    return all;
  }

  /**
   * A version that this node used earlier.
   *
   * @param version version number
   * @param at time of its replacement in milliseconds since the epoch
   */
  public record Replaced(long version, long at) {}
}
