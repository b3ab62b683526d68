package io.distric.workflow.endings;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The parsed versions of an outline. Stories share them, because parsing and planning take long.
 */
final class Workflows implements WorkflowLanguage {

  final Step main;

  private final Map<Long, List<Workflow>> versions = new HashMap<>();

  private final Map<String, WorkflowPlan> plans = new HashMap<>();

  Workflows(Step main) {
    this.main = main;
  }

  /** Returns the definitions of a version, that of the outermost workflow first. */
  List<Entry.Definition> definitions(long version) {
    return parsed(version).stream()
        .map(it -> new Entry.Definition(it.id(), version, EngineRig.bytes("{}")))
        .toList();
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return parsed(definition.version()).stream()
        .filter(it -> it.id().equals(definition.workflow()))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public WorkflowPlan plan(Entry.Definition definition, int level, Supplier<WorkflowPlan> build) {
    String key = definition.workflow() + " " + definition.version() + " " + level;
    return plans.computeIfAbsent(key, _ -> build.get());
  }

  private List<Workflow> parsed(long version) {
    return versions.computeIfAbsent(
        version, _ -> TestWorld.read(WorkflowText.of(main, (int) version)));
  }
}
