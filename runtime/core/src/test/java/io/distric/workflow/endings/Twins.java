package io.distric.workflow.endings;

import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import io.distric.workflow.endings.Story.Cue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Changes of a story that must change no undo. These laws need no model. */
final class Twins {

  private Twins() {}

  /** Returns each workflow in which some steps are wrapped in a child or a loop of one element. */
  static List<Step> wrapped(Step main) {
    return wrapped(main, main, false).stream().filter(Step::isValid).toList();
  }

  private static List<Step> wrapped(Step step, Step workflow, boolean isInWhile) {
    List<Step> all = new ArrayList<>();
    List<Step> steps = step.steps();
    for (int from = 0; from < steps.size(); from++) {
      Step inner = steps.get(from);
      if (inner.kind() == Kind.ON_FAILURE) {
        break;
      }
      Step owner = inner.kind() == Kind.WORKFLOW ? inner : workflow;
      for (Step other : wrapped(inner, owner, isInWhile || inner.kind() == Kind.WHILE)) {
        all.add(step.with(Shrinking.replace(steps, from, List.of(other))));
      }
      for (int to = from + 1; to <= steps.size() && step.kind() != Kind.PARALLEL; to++) {
        for (Step wrapper : wrappers(steps.subList(from, to), workflow, isInWhile)) {
          List<Step> changed = new ArrayList<>(steps);
          changed.subList(from, to).clear();
          changed.add(from, wrapper);
          all.add(step.with(changed));
        }
      }
    }
    return all;
  }

  /** A {@code finish} ends only its child, and the end of a wait undoes a child. */
  private static List<Step> wrappers(List<Step> steps, Step workflow, boolean isInWhile) {
    if (steps.getLast().kind() == Kind.ON_FAILURE) {
      return List.of();
    }
    Step loop = new Step(Kind.FOREACH, "wrapper", 1, Set.of(), steps);
    Set<Trait> options = new HashSet<>(workflow.traits());
    options.remove(Trait.OPTIONAL);
    boolean undoes = !options.equals(Set.of(Trait.NO_AUTO_UNDO));
    return (isInWhile && undoes) || loop.all().anyMatch(it -> it.kind() == Kind.FINISH)
        ? List.of(loop)
        : List.of(loop, new Step(Kind.WORKFLOW, "wrapper", 0, options, steps));
  }

  /** Returns the cues with another delay for the tasks that only read. */
  static List<Cue> delayed(Story story, int seconds) {
    List<Cue> cues = new ArrayList<>(story.cues());
    for (Place task : new Place(story.main()).all()) {
      if (task.has(Trait.READ_ONLY) && !task.isIn(Twins::undoesUnlessEnded)) {
        cues.add(new Cue(task.name, 10, "ok"));
        cues.replaceAll(
            it ->
                it.subject().equals(task.name) && it.action().equals("ok")
                    ? new Cue(task.name, seconds, "ok")
                    : it);
      }
    }
    return cues;
  }

  /** Returns whether the rules ask if a step has ended: a round, or a child that undoes alone. */
  private static boolean undoesUnlessEnded(Place place) {
    return place.is(Kind.REPEAT)
        || place.is(Kind.WHILE)
        || (place.is(Kind.WORKFLOW)
            && place.outer != null
            && place.outer.isIn(it -> it.has(Trait.NO_AUTO_UNDO)));
  }

  static List<Cue> withoutRestarts(List<Cue> cues) {
    return cues.stream().filter(it -> !it.action().equals("restart_node")).toList();
  }
}
