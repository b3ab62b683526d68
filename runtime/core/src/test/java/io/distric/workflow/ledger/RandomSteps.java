package io.distric.workflow.ledger;

import io.distric.workflow.ledger.Step.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Generates a workflow with its child workflows, and the changes of their later versions. */
final class RandomSteps {

  private static final List<Kind> NESTED =
      List.of(Kind.FOREACH, Kind.REPEAT, Kind.BLOCK, Kind.BLOCK, Kind.WORKFLOW, Kind.WORKFLOW);

  private final SplittableRandom random;
  private final Set<Repairing> repairs;
  private final Map<String, Step> all = new LinkedHashMap<>();

  /** Whether blocks and child workflows alternate, so that both undo the same tasks. */
  private final boolean alternates;

  private RandomSteps(SplittableRandom random, Set<Repairing> repairs) {
    this.random = random;
    this.repairs = repairs;
    this.alternates = oneIn(6);
  }

  /** Returns all steps by their ids. The versions differ only as the repairs allow. */
  static Map<String, Step> of(SplittableRandom random, Set<Repairing> repairs, int level) {
    RandomSteps steps = new RandomSteps(random, repairs);
    Step main = new Step(Catalog.MAIN, Kind.WORKFLOW);
    steps.all.put(main.id, main);
    steps.fillWorkflow(main, steps.alternates ? 2 : 1 + random.nextInt(3));
    if (level >= 8 && steps.oneIn(2)) {
      steps.addBoundaries(main, main);
    }
    return steps.all;
  }

  /** Inserts ends and detached starts. This comes last, so that the other steps stay the same. */
  private void addBoundaries(Step outer, Step workflow) {
    for (Step step : List.copyOf(outer.steps)) {
      step.readsClock = step.kind == Kind.EFFECT && oneIn(3);
      if (!step.steps.isEmpty()) {
        addBoundaries(step, step.kind == Kind.WORKFLOW ? step : workflow);
      }
    }
    if (oneIn(2)) {
      insert(Kind.DETACHED, outer).values = values(List.of());
    }
    if (oneIn(3)) {
      Step end = insert(Kind.FINISH, outer);
      end.source = end.after.stream().filter(RandomSteps::isReadable).findAny().orElse(null);
      workflow.mayFinish = true;
    }
  }

  private Step insert(Kind kind, Step outer) {
    Step step = add(kind);
    Step before = outer.steps.get(random.nextInt(outer.steps.size()));
    if (!oneIn(5)) {
      if (oneIn(2)) {
        outer.steps.stream()
            .filter(it -> it.after.contains(before))
            .forEach(it -> it.after.add(step));
      }
      step.after.add(before);
    }
    step.existsSince = oneIn(4) ? laterOrFirst(Repairing.MOVE_TO_NEW_STEP) : 1;
    outer.steps.add(step);
    return step;
  }

  private void fillWorkflow(Step workflow, int depth) {
    fill(workflow, depth, List.of());
    workflow.compensatesSince = oneIn(2) ? 1 : change(Repairing.MOVE_TO_COMPENSATE, 2);
    for (int i = oneIn(2) ? 0 : 1 + random.nextInt(2); i > 0; i--) {
      Step alert = add(Kind.EFFECT);
      alert.inOnFailure = true;
      alert.values = oneIn(2) ? "" : "${error.task ?? 0} ${error.code}";
      alert.count = 1 + random.nextInt(2);
      alert.undoSince = oneIn(6) ? 1 : Step.NEVER;
      alert.after.addAll(workflow.onFailure);
      workflow.onFailure.add(alert);
    }
  }

  /** Adds the steps inside another one, which can read the results of some tasks around it. */
  private void fill(Step outer, int depth, List<Step> around) {
    int count = (outer.id.equals(Catalog.MAIN) ? 2 : 1) + random.nextInt(all.size() < 12 ? 3 : 1);
    for (int i = 0; i < count; i++) {
      Step step = add(kind(outer, depth));
      for (Step earlier : outer.steps.reversed()) {
        if (!step.follows(earlier) && !oneIn(4)) {
          step.after.add(earlier);
        }
      }
      List<Step> readable = new ArrayList<>(around);
      outer.steps.stream().filter(it -> step.follows(it) && isReadable(it)).forEach(readable::add);
      if (i > 0 && step.kind != Kind.BLOCK) {
        step.existsSince = oneIn(4) ? laterOrFirst(Repairing.MOVE_TO_NEW_STEP) : 1;
      }
      outer.steps.add(step);
      describe(step, depth - 1, readable);
      if (step.kind == Kind.BLOCK) {
        outer.steps.add(probe(step));
      }
    }
  }

  private Kind kind(Step outer, int depth) {
    if (alternates && depth > 0 && outer.steps.isEmpty()) {
      return outer.kind == Kind.BLOCK ? Kind.WORKFLOW : Kind.BLOCK;
    }
    if (depth > 0 && all.size() < 16 && random.nextInt(5) < 2) {
      return NESTED.get(random.nextInt(NESTED.size()));
    }
    return oneIn(5) ? Kind.LOOKUP : Kind.EFFECT;
  }

  private static boolean isReadable(Step step) {
    return step.existsSince == 1 && (step.kind == Kind.EFFECT || step.kind == Kind.LOOKUP);
  }

  private void describe(Step step, int depth, List<Step> readable) {
    step.optional = oneIn(alternates && step.kind == Kind.WORKFLOW ? 2 : 6);
    step.count = 1 + random.nextInt(2);
    step.values = values(readable);
    switch (step.kind) {
      case EFFECT -> describeEffect(step);
      case LOOKUP, PROBE, FINISH, DETACHED -> {}
      case FOREACH -> {
        step.source = readable.stream().filter(it -> it.kind == Kind.LOOKUP).findAny().orElse(null);
        fill(step, depth, readable);
      }
      case REPEAT -> {
        if (oneIn(2)) {
          step.source = add(Kind.LOOKUP);
          step.steps.add(step.source);
        }
        fill(step, depth, readable);
      }
      case BLOCK -> {
        step.endsWithSteps = oneIn(3);
        fill(step, depth, readable);
      }
      case WORKFLOW -> fillWorkflow(step, depth);
    }
  }

  private void describeEffect(Step task) {
    task.ownKey = oneIn(8);
    task.undoReadsResult = oneIn(2);
    task.undoSince = random.nextInt(5) < 3 ? 1 : change(Repairing.MOVE_TO_NEW_UNDO, 2);
    task.otherBodySince = change(Repairing.MOVE_TO_OTHER_BODY, 4);
    task.otherUndoSince = change(Repairing.MOVE_TO_OTHER_UNDO, 3);
  }

  private String values(List<Step> readable) {
    String values = (oneIn(3) ? "c${FEE}" : "") + (oneIn(3) ? "i${input.v}" : "");
    if (readable.isEmpty() || oneIn(2)) {
      return values;
    }
    return values + "r${" + readable.get(random.nextInt(readable.size())).id + ".result.n ?? 0}";
  }

  private Step probe(Step wait) {
    Step probe = add(Kind.PROBE);
    probe.source = wait;
    probe.values = "${" + wait.id + ".signal ?? 0}";
    probe.after.add(wait);
    return probe;
  }

  private Step add(Kind kind) {
    Step step = new Step(kind.name().toLowerCase(Locale.ROOT) + all.size(), kind);
    all.put(step.id, step);
    return step;
  }

  /** Returns the version of a change that one in some steps gets. */
  private int change(Repairing move, int steps) {
    return repairs.contains(move) && oneIn(steps) ? laterOrFirst(move) : Step.NEVER;
  }

  private int laterOrFirst(Repairing move) {
    return repairs.contains(move) ? 2 + random.nextInt(Catalog.VERSIONS - 1) : 1;
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }
}
