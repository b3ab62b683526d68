package io.distric.workflow.endings;

import io.distric.workflow.endings.Step.Trait;
import io.distric.workflow.endings.Story.Cue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Removes from a story all that a fault does not need. */
final class Shrinking {

  private Shrinking() {}

  static Story of(Story story, Predicate<Story> fails) {
    Optional<Story> smaller = smaller(story).stream().filter(fails).findFirst();
    return smaller.isEmpty() ? story : of(smaller.get(), fails);
  }

  private static List<Story> smaller(Story story) {
    List<Story> all = new ArrayList<>();
    Set<String> subjects = new HashSet<>(Set.of(Story.WORLD, Story.OPERATOR));
    for (Place place : new Place(story.main()).all()) {
      subjects.addAll(List.of(place.name, WorkflowText.UNDO + place.name));
    }
    List<Cue> cues = story.cues().stream().filter(it -> subjects.contains(it.subject())).toList();
    for (int i = cues.size() - 1; i >= 0; i--) {
      all.add(new Story(story.main(), replace(cues, i, List.of())));
    }
    smaller(story.main()).stream()
        .filter(Step::isValid)
        .forEach(it -> all.add(new Story(it, cues)));
    if (cues.size() < story.cues().size()) {
      all.addFirst(new Story(story.main(), cues));
    }
    return all;
  }

  private static List<Step> smaller(Step step) {
    List<Step> all = new ArrayList<>();
    List<Step> steps = step.steps();
    for (int i = 0; i < steps.size(); i++) {
      Step inner = steps.get(i);
      all.add(step.with(replace(steps, i, List.of())));
      if (!inner.steps().isEmpty()) {
        all.add(step.with(replace(steps, i, inner.steps())));
      }
      if (inner.kind() == Step.Kind.PARALLEL) {
        for (Step branch : inner.steps()) {
          all.add(step.with(replace(steps, i, branch.steps())));
        }
      }
      for (Step other : smaller(inner)) {
        all.add(step.with(replace(steps, i, List.of(other))));
      }
    }
    for (Trait trait : step.traits().stream().sorted().toList()) {
      Set<Trait> fewer = new HashSet<>(step.traits());
      fewer.remove(trait);
      all.add(new Step(step.kind(), step.id(), step.number(), fewer, steps));
    }
    if (step.kind() == Step.Kind.WORKFLOW && step.number() > 0) {
      all.add(new Step(step.kind(), step.id(), 0, step.traits(), steps));
    }
    return all;
  }

  static <T> List<T> replace(List<T> list, int index, List<T> others) {
    List<T> changed = new ArrayList<>(list);
    changed.remove(index);
    changed.addAll(index, others);
    return changed;
  }
}
