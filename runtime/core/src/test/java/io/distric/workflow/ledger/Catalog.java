package io.distric.workflow.ledger;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.plan.WorkflowLanguage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/** Random workflows in several versions. Many stories share them, so that they are parsed once. */
final class Catalog implements WorkflowLanguage {

  static final String MAIN = "main";
  static final int VERSIONS = 3;

  final Set<Repairing> repairs;

  private final Map<String, Step> steps;
  private final Map<Long, List<Workflow>> parsed = new HashMap<>();

  Catalog(SplittableRandom random, Set<Repairing> repairs, int level) {
    this.repairs = repairs;
    this.steps = RandomSteps.of(random, repairs, level);
  }

  Step step(String id) {
    return Objects.requireNonNull(steps.get(id), id);
  }

  List<Step> steps() {
    return List.copyOf(steps.values());
  }

  String text(int version) {
    int fee = repairs.contains(Repairing.MOVE_TO_OTHER_CONSTANT) ? 100 * version : 100;
    return CatalogText.of(steps.values(), version, fee);
  }

  /** Returns the definitions of a version, that of the outermost workflow first. */
  List<Entry.Definition> definitions(int version) {
    return workflows(version).stream()
        .map(it -> new Entry.Definition(it.id(), version, EngineRig.bytes("{}")))
        .toList();
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return workflows(definition.version()).stream()
        .filter(it -> it.id().equals(definition.workflow()))
        .findFirst()
        .orElseThrow();
  }

  private List<Workflow> workflows(long version) {
    return parsed.computeIfAbsent(version, _ -> TestWorld.read(text((int) version)));
  }
}
