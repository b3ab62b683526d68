package io.distric.workflow.endings;

import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import io.distric.workflow.endings.Story.Cue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws a workflow, or the cues for one. Each feature first gets a random weight, which is often 0,
 * so that each small set of features has stories in which it is frequent. Used once.
 */
final class RandomStories {

  static final int BATCH = 20;

  private static final int DEPTH_MAX = 3;
  private static final List<Kind> LEAVES =
      List.of(
          Kind.TASK, Kind.FAIL, Kind.ESCALATE, Kind.FINISH, Kind.SIGNAL, Kind.APPROVAL, Kind.TIMER);
  private static final List<Kind> BLOCKS =
      List.of(Kind.WORKFLOW, Kind.IF, Kind.PARALLEL, Kind.FOREACH, Kind.REPEAT, Kind.WHILE);
  private static final List<String> REPAIRS =
      List.of("retry", "retry_from", "skip", "complete", "undo", "move", "restart_node");

  private final SplittableRandom random;
  private final Map<Object, Double> weights = new HashMap<>();
  private int ids;
  private int stepsLeft;

  private RandomStories(SplittableRandom random) {
    this.random = random;
  }

  /** Returns an endless stream of batches. The stories of a batch have the same workflow. */
  static Stream<List<Story>> batches(SplittableRandom random) {
    return batches(random, _ -> true);
  }

  /** Returns such a stream in which the batches of unwanted workflows are empty. */
  static Stream<List<Story>> batches(SplittableRandom random, Predicate<Step> isWanted) {
    return Stream.generate(
        () -> {
          Step main = new RandomStories(random.split()).workflow();
          return Stream.generate(
                  () -> new Story(main, new RandomStories(random.split()).cues(main)))
              .limit(isWanted.test(main) ? BATCH : 0)
              .toList();
        });
  }

  private Step workflow() {
    stepsLeft = random.nextInt(3, 14);
    Step main = workflow("main", 0);
    return main.isValid() ? main : workflow();
  }

  private Step workflow(String id, int depth) {
    Set<Trait> traits = some(0.4, Trait.COMPENSATE, Trait.NO_AUTO_UNDO);
    if (depth > 0) {
      traits.addAll(some(0.7, Trait.OPTIONAL));
    }
    List<Step> steps = steps(depth);
    if (happens(Kind.ON_FAILURE, 0.6)) {
      Step alert = new Step(Kind.TASK, id("alert"), 0, some(0.5, Trait.OPTIONAL), List.of());
      steps.add(Step.of(Kind.ON_FAILURE, List.of(alert)));
    }
    return new Step(Kind.WORKFLOW, id, happens("deadline", 0.4) ? seconds() : 0, traits, steps);
  }

  private List<Step> steps(int depth) {
    List<Step> steps = new ArrayList<>();
    int count = depth == 0 ? random.nextInt(1, 5) : random.nextInt(1, 4);
    do {
      steps.add(step(depth));
      if (steps.getLast().showsCommit() && happens(Kind.COMMIT, 0.2)) {
        steps.add(Step.of(Kind.COMMIT, List.of()));
      }
    } while (steps.size() < count && (stepsLeft > 0 || depth == 0));
    return steps;
  }

  private Step step(int depth) {
    stepsLeft--;
    boolean nests =
        depth < DEPTH_MAX
            && stepsLeft > 0
            && (random.nextInt(depth + 3) < 2 || (depth > 0 && happens("depth", 0.6)));
    Kind kind = nests ? pick(BLOCKS) : leaf();
    return switch (kind) {
      case WORKFLOW -> workflow(id("child"), depth + 1);
      case FAIL, ESCALATE, FINISH -> Step.of(Kind.IF, List.of(step(kind, 0, Set.of(), List.of())));
      case SIGNAL, APPROVAL -> step(kind, 0, some(0.5, Trait.OPTIONAL), List.of());
      case TIMER -> step(kind, seconds(), Set.of(), List.of());
      case IF -> Step.of(random.nextInt(4) == 0 ? Kind.UNLESS : Kind.IF, steps(depth + 1));
      case PARALLEL -> parallel(depth);
      case FOREACH -> {
        Set<Trait> traits = some(1, Trait.PARALLEL);
        traits.addAll(
            happens(Trait.KEEP_GOING, 1) ? Set.of(Trait.KEEP_GOING) : some(0.7, Trait.OPTIONAL));
        yield step(kind, random.nextInt(8) == 0 ? 3 : 2, traits, steps(depth + 1));
      }
      case REPEAT -> step(kind, 2, some(0.5, Trait.OPTIONAL), steps(depth + 1));
      case WHILE ->
          random.nextInt(3) == 0
              ? step(kind, seconds(), Set.of(), steps(depth + 1))
              : step(kind, 0, some(0.6, Trait.OPTIONAL, Trait.ENDS_WITH_STEPS), steps(depth + 1));
      default -> task(depth);
    };
  }

  private Kind leaf() {
    return random.nextInt(3) > 0 ? Kind.TASK : pick(LEAVES);
  }

  private Step step(Kind kind, int number, Set<Trait> traits, List<Step> steps) {
    return new Step(kind, id(Step.word(kind)), number, traits, steps);
  }

  private Step parallel(int depth) {
    List<Step> branches = new ArrayList<>();
    for (int i = random.nextInt(6) == 0 ? 3 : 2; i > 0; i--) {
      branches.add(Step.of(Kind.STEPS, steps(depth + 1)));
    }
    return Step.of(Kind.PARALLEL, branches);
  }

  private Step task(int depth) {
    Set<Trait> traits = some(0.5, Trait.OPTIONAL, Trait.OWN_KEY, Trait.RETRY);
    String effect =
        random.nextInt(5) < 2
            ? "undo"
            : pick(List.of("undo", "point", "empty_undo", "later_undo", "read_only", "mail"));
    Set.of(Trait.values()).stream().filter(it -> Step.word(it).equals(effect)).forEach(traits::add);
    List<Step> handler = List.of();
    if (!traits.contains(Trait.OPTIONAL) && depth < DEPTH_MAX && happens(Kind.ON_REFUSAL, 0.5)) {
      handler =
          List.of(Step.of(Kind.ON_REFUSAL, random.nextBoolean() ? List.of() : steps(DEPTH_MAX)));
    }
    return step(Kind.TASK, 0, traits, handler);
  }

  private List<Cue> cues(Step main) {
    List<Cue> cues = new ArrayList<>();
    List<Place> places = new Place(main).all();
    double faults =
        random.nextDouble(0.5, 3) / (places.stream().filter(it -> it.is(Kind.TASK)).count() + 1);
    for (Place place : places) {
      if (place.is(Kind.TASK)) {
        addAttempts(place.name, faults, cues);
        if ((place.has(Trait.UNDO) || place.has(Trait.LATER_UNDO)) && happens("undo fault", 0.5)) {
          addAttempts(WorkflowText.UNDO + place.name, 0.5, cues);
        }
      } else if (place.is(Kind.SIGNAL) || place.is(Kind.APPROVAL) || place.is(Kind.WHILE)) {
        boolean undoes = place.is(Kind.WHILE) && happens("undo_signal", 0.8);
        String action = undoes ? "undo_signal" : "signal";
        cues.add(new Cue(place.name, seconds(), happens("never", 0.4) ? "never" : action));
      } else if (place.is(Kind.WORKFLOW) && happens("cancel", place.outer == null ? 0.6 : 0.2)) {
        cues.add(new Cue(Story.WORLD, seconds(), "cancel " + place.name));
      }
    }
    for (String action : List.of("lose_worker", "move", "restart_node", "cancel_now")) {
      if (happens(action, action.equals("cancel_now") ? 0.05 : 0.25)) {
        cues.add(new Cue(Story.WORLD, seconds(), action));
      }
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      String repair = pick(REPAIRS);
      String from = main.steps().get(random.nextInt(main.steps().size())).id();
      if (!repair.equals("retry_from")) {
        cues.add(new Cue(Story.OPERATOR, 0, repair));
      } else if (!from.isEmpty()) {
        cues.add(new Cue(Story.OPERATOR, 0, repair + " " + from));
      }
    }
    return cues;
  }

  private void addAttempts(String subject, double faults, List<Cue> cues) {
    for (int i = 0; i < 4 && random.nextDouble() < (i == 0 ? faults : 0.5); i++) {
      cues.add(new Cue(subject, seconds() / 4, Step.word(pick(List.of(Fate.values())))));
    }
    if (random.nextBoolean()) {
      cues.add(new Cue(subject, seconds() / 4, "ok"));
    }
  }

  /** Returns a time below the time-outs, and more often a short one. */
  private int seconds() {
    return 4 + random.nextInt(1 << random.nextInt(5, 11));
  }

  private String id(String stem) {
    return stem + ++ids;
  }

  private Set<Trait> some(double chanceMax, Trait... traits) {
    Set<Trait> some = EnumSet.noneOf(Trait.class);
    for (Trait trait : traits) {
      if (happens(trait, chanceMax)) {
        some.add(trait);
      }
    }
    return some;
  }

  private boolean happens(Object feature, double chanceMax) {
    return random.nextDouble() < chanceMax * weight(feature);
  }

  private <T> T pick(List<T> features) {
    double rest = random.nextDouble() * features.stream().mapToDouble(this::weight).sum();
    for (T feature : features) {
      rest -= weight(feature);
      if (rest < 0) {
        return feature;
      }
    }
    return features.getFirst();
  }

  private double weight(Object feature) {
    return weights.computeIfAbsent(feature, _ -> random.nextInt(3) == 0 ? 0 : random.nextDouble());
  }
}
