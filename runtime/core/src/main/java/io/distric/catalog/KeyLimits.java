package io.distric.catalog;

import io.distric.catalog.change.ChangePlan;
import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.message.PartitionFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Finds items that limit tasks by a key, or that limit, signal or cancel instances. Each partition
 * does so only for its own instances.
 */
final class KeyLimits {

  private static final Set<String> LIMITING_OPTIONS =
      Set.of(
          StartOptions.ON_RUNNING,
          StartOptions.PARALLEL,
          StartOptions.BATCH,
          StartOptions.COOLDOWN);

  private static final String OR_FIELD = ", or the same value in a field of coordinate.partitionBy";

  private KeyLimits() {}

  /** Returns the number of rules with a limit whose key does not select the partition. */
  static long count(Model model, PartitionFields fields) {
    SelectingKeys keys = new SelectingKeys(model, fields);
    Set<String> limited = withOnRunning(model);
    return model.rules().stream()
        .filter(it -> hasLimit(it, limited) && !keys.coverRuns(it))
        .count();
  }

  /** Returns the items with the option {@code concurrency}, each with its first position. */
  static Map<ItemKey, Span> concurrencyOptions(Model model) {
    Map<ItemKey, Span> found = new TreeMap<>();
    BiConsumer<ItemKey, List<Expr.Entry>> add =
        (key, options) ->
            options.stream()
                .filter(option -> option.key().equals(Options.CONCURRENCY))
                .forEach(option -> found.putIfAbsent(key, option.value().span()));
    model
        .workflows()
        .forEach(
            it ->
                add.accept(
                    new ItemKey(ItemKind.WORKFLOW, it.id()), SchedulingOptions.computed(it)));
    model
        .rules()
        .forEach(
            it -> add.accept(new ItemKey(ItemKind.RULE, it.id()), SchedulingOptions.computed(it)));
    model
        .schedules()
        .forEach(it -> add.accept(new ItemKey(ItemKind.SCHEDULE, it.id()), it.options().more()));
    return found;
  }

  /** Returns a warning for each such rule that a change creates or updates. */
  static List<Diagnostic> warnings(ChangePlan plan, int partitions, PartitionFields fields) {
    if (partitions == 1) {
      return List.of();
    }
    List<Diagnostic> warnings = new ArrayList<>();
    concurrencyOptions(plan.model())
        .forEach(
            (key, span) -> {
              if (plan.edits().containsKey(key)) {
                warnings.add(
                    CatalogFault.LIMIT_PER_PARTITION.at(
                        plan.files().getOrDefault(key, "catalog"),
                        span,
                        "%s has the option concurrency, but each of the %d partitions counts only its own tasks"
                            .formatted(key, partitions),
                        "send all messages of a key with the same header Message-Key"));
              }
            });
    SelectingKeys keys = new SelectingKeys(plan.model(), fields);
    Set<String> limited = withOnRunning(plan.model());
    Set<String> edited = new HashSet<>(limited);
    edited.removeIf(id -> !plan.edits().containsKey(new ItemKey(ItemKind.WORKFLOW, id)));
    warnings.addAll(ofOtherStarts(plan, partitions, fields));
    warnings.addAll(ofDirectStarts(plan, partitions, fields));
    for (Rule rule : plan.model().rules()) {
      ItemKey key = new ItemKey(ItemKind.RULE, rule.id());
      boolean isNew = plan.edits().containsKey(key) || runsAny(rule, edited);
      if (isNew && hasLimit(rule, limited) && !keys.coverRuns(rule)) {
        warnings.add(
            CatalogFault.LIMIT_PER_PARTITION.at(
                plan.files().getOrDefault(key, "catalog"),
                rule.span(),
                "%s limits the instances of a business key, but each of the %d partitions counts only its own"
                    .formatted(key, partitions),
                "send all messages of a business key with the same header Message-Key" + OR_FIELD));
      }
      boolean cancels = rule.effects().stream().anyMatch(Effect.Cancel.class::isInstance);
      if (plan.edits().containsKey(key)
          && (cancels || sendsSignal(rule))
          && !keys.coverSignals(rule)) {
        warnings.add(
            CatalogFault.SIGNAL_PER_PARTITION.at(
                plan.files().getOrDefault(key, "catalog"),
                rule.span(),
                "%s sends a %s, which finds an instance only in its message's partition, one of %d"
                    .formatted(key, cancels ? "cancellation" : "signal", partitions),
                "send this message and the one that starts the instance with the same header"
                    + " Message-Key"
                    + OR_FIELD));
      }
    }
    return warnings;
  }

  /** Returns the warnings for detached steps and schedules. */
  private static List<Diagnostic> ofOtherStarts(
      ChangePlan plan, int partitions, PartitionFields fields) {
    List<Diagnostic> warnings = new ArrayList<>();
    Set<String> limited = withOnRunning(plan.model());
    for (Workflow workflow : plan.model().workflows()) {
      warnings.addAll(ofDetachedStarts(workflow, plan, partitions));
      ItemKey key = new ItemKey(ItemKind.WORKFLOW, workflow.id());
      for (Step step : limited.isEmpty() ? List.<Step>of() : workflow.allSteps()) {
        if (step instanceof Step.Detached start
            && start.onRunning().isEmpty()
            && limited.contains(start.workflow())) {
          String hint =
              "start this workflow with the business key of the detached one as header Message-Key;"
                  + " otherwise the step can fail with wrong_partition";
          warnings.addAll(ofStart(plan, key, start.workflow(), step.span(), hint));
        }
      }
    }
    for (Schedule schedule : plan.model().schedules()) {
      if (fields.isEmpty() && limited.contains(schedule.workflow())) {
        ItemKey key = new ItemKey(ItemKind.SCHEDULE, schedule.id());
        String hint =
            "schedules run in the first partition, so start its keys in no other way; for a run by"
                + " hand, use 'distric schedule run'";
        warnings.addAll(ofStart(plan, key, schedule.workflow(), schedule.span(), hint));
      }
    }
    return warnings;
  }

  /**
   * Warns of each changed workflow with {@code on_running}, unless a rule or schedule that starts
   * it gets the warning. With partition fields, the business key of a direct start selects its
   * partition.
   */
  private static List<Diagnostic> ofDirectStarts(
      ChangePlan plan, int partitions, PartitionFields fields) {
    if (!fields.isEmpty()) {
      return List.of();
    }
    Set<String> direct = new HashSet<>(withOnRunning(plan.model()));
    plan.model().schedules().forEach(it -> direct.remove(it.workflow()));
    for (Rule rule : plan.model().rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Run run) {
          direct.remove(run.workflow());
        }
      }
    }
    List<Diagnostic> warnings = new ArrayList<>();
    for (Workflow workflow : plan.model().workflows()) {
      ItemKey key = new ItemKey(ItemKind.WORKFLOW, workflow.id());
      if (direct.contains(workflow.id()) && plan.edits().containsKey(key)) {
        warnings.add(
            CatalogFault.LIMIT_PER_PARTITION.at(
                plan.files().getOrDefault(key, "catalog"),
                workflow.span(),
                "%s has on_running, but two direct starts of a key both run if they reach two of the %d partitions"
                    .formatted(key, partitions),
                "send the business key of each start as header Message-Key, or with"
                    + " 'distric workflow run --message-key'"));
      }
    }
    return warnings;
  }

  /** Returns a warning if a change has the caller or the workflow that it starts. */
  private static List<Diagnostic> ofStart(
      ChangePlan plan, ItemKey caller, String workflow, Span span, String hint) {
    ItemKey started = new ItemKey(ItemKind.WORKFLOW, workflow);
    if (!plan.edits().containsKey(caller) && !plan.edits().containsKey(started)) {
      return List.of();
    }
    return List.of(
        CatalogFault.LIMIT_PER_PARTITION.at(
            plan.files().getOrDefault(caller, "catalog"),
            span,
            "%s starts %s, whose key limits its instances, but each partition knows only its own keys"
                .formatted(caller, started),
            hint));
  }

  private static List<Diagnostic> ofDetachedStarts(
      Workflow workflow, ChangePlan plan, int partitions) {
    ItemKey key = new ItemKey(ItemKind.WORKFLOW, workflow.id());
    if (!plan.edits().containsKey(key)) {
      return List.of();
    }
    return workflow.allSteps().stream()
        .filter(step -> step instanceof Step.Detached start && start.onRunning().isPresent())
        .map(
            step ->
                CatalogFault.LIMIT_PER_PARTITION.at(
                    plan.files().getOrDefault(key, "catalog"),
                    step.span(),
                    "'%s' in %s has on_running, but each of the %d partitions knows only its own instances"
                        .formatted(step.id(), key, partitions),
                    "send each message that starts either workflow with the business key of the"
                        + " detached one as header Message-Key; otherwise the step fails with"
                        + " wrong_partition"))
        .toList();
  }

  private static Set<String> withOnRunning(Model model) {
    return model.workflows().stream()
        .filter(it -> it.keyOptions().onRunning().isPresent())
        .map(Workflow::id)
        .collect(Collectors.toSet());
  }

  private static boolean runsAny(Rule rule, Set<String> workflows) {
    return !workflows.isEmpty()
        && rule.effects().stream()
            .anyMatch(it -> it instanceof Effect.Run run && workflows.contains(run.workflow()));
  }

  private static boolean hasLimit(Rule rule, Set<String> limited) {
    return runsAny(rule, limited)
        || rule.effects().stream()
            .anyMatch(
                effect ->
                    effect instanceof Effect.Run run
                        && run.options().more().stream()
                            .anyMatch(it -> LIMITING_OPTIONS.contains(it.key())));
  }

  private static boolean sendsSignal(Rule rule) {
    return Effect.parts(rule.effects()).stream().anyMatch(Effect.Signal.class::isInstance);
  }
}
