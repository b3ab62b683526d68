package io.distric.workflow.ledger;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.effects.RecordLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Random workflows in several versions. Many stories share them, so that they are parsed once. */
final class Catalog implements Plot {

  static final String MAIN = "main";
  static final int VERSIONS = 3;

  final Set<Repairing> repairs;

  /**
   * Limits with which the record only counts the effects of short loops; null: the standard ones.
   */
  final @Nullable RecordLimits limits;

  /** Whether the outermost workflow has a key with {@code other_input: "fail"}. */
  boolean failsOtherInput;

  /** Whether instances have the mark of an upgraded catalog, and thus its endings. */
  boolean isMarked;

  /** Number of the rounds of a loop that no lookup ends. */
  private final int rounds;

  private final Map<String, Step> steps;
  private final Map<Long, List<Workflow>> parsed = new HashMap<>();

  Catalog(SplittableRandom random, Set<Repairing> repairs, int level) {
    this(RandomSteps.of(random, repairs, level), repairs, null, 2);
  }

  private Catalog(
      Map<String, Step> steps, Set<Repairing> repairs, @Nullable RecordLimits limits, int rounds) {
    this.steps = steps;
    this.repairs = repairs;
    this.limits = limits;
    this.rounds = rounds;
  }

  /** Returns workflows with a loop, whose record has the details of few rounds and elements. */
  static Catalog counted(SplittableRandom random, Set<Repairing> repairs, int level) {
    Map<String, Step> steps = RandomSteps.of(random, repairs, level);
    while (steps.values().stream()
        .noneMatch(it -> it.kind == Step.Kind.FOREACH || it.kind == Step.Kind.REPEAT)) {
      steps = RandomSteps.of(random, repairs, level);
    }
    RecordLimits limits =
        new RecordLimits(1, random.nextBoolean() ? 0 : 3, RecordLimits.STANDARD.keyBytesMax());
    return new Catalog(steps, repairs, limits, 2 + random.nextInt(2));
  }

  /** Gives the outermost workflow, and most of its children, the form with {@code steps}. */
  Catalog ordered(SplittableRandom random) {
    WrittenOrder.arrange(step(MAIN), true, random);
    return this;
  }

  /** Gives most loops over a list {@code keep_going}. A move can add, change or remove it. */
  Catalog keepingGoing(SplittableRandom random) {
    for (Step step : steps.values()) {
      if (step.kind == Step.Kind.FOREACH && random.nextInt(5) > 0) {
        step.optional = false;
        step.keepGoing = List.of(random.nextInt(1, 4), random.nextInt(4), random.nextInt(4));
      }
    }
    return this;
  }

  /** Gives some tasks in {@code steps} a block {@code on refusal}. */
  Catalog withFallbacks(SplittableRandom random) {
    Fallbacks.add(step(MAIN), steps, repairs.contains(Repairing.MOVE_TO_NEW_STEP), random);
    return this;
  }

  @Override
  public Journal tell(Partition partition, SplittableRandom random, int firstLevel, int lastLevel) {
    return new Story(this, partition, random, firstLevel, lastLevel).run();
  }

  Step step(String id) {
    return Objects.requireNonNull(steps.get(id), id);
  }

  List<Step> steps() {
    return List.copyOf(steps.values());
  }

  @Override
  public String text(int version) {
    int fee = repairs.contains(Repairing.MOVE_TO_OTHER_CONSTANT) ? 100 * version : 100;
    String text = CatalogText.of(steps.values(), version, fee, rounds);
    String head = "workflow " + MAIN + " {\n";
    String key = "  key input.id with { once: 30d, other_input: \"fail\" }\n";
    return failsOtherInput ? text.replace(head, head + key) : text;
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
