package io.distric.dsl.explore;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.explore.Exploration.Finding;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.TestRunner;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Confined to one thread. Groups harms by their causes, and makes one finding of each group. */
final class Findings {

  /** Number of experiments of one cause that are kept, in case the test of one does not fail. */
  private static final int CANDIDATES_MAX = 3;

  /** Maximum number of attempts to shorten one story. */
  private static final int SHORTENINGS_MAX = 60;

  private static final Comparator<Candidate> BEST_FIRST =
      Comparator.comparingInt((Candidate it) -> it.experiment.depth())
          .thenComparingInt(it -> it.harm.subject().rank())
          .thenComparingInt(Candidate::unknown)
          .thenComparingInt(it -> it.experiment.story().beats().size());

  private final Checks checks;
  private final TestRunner runner;
  private final Reach reach;
  private final Instant today;
  private final Set<Expectation.Accept> used = new HashSet<>();
  private final Set<String> names = new HashSet<>();
  private final Map<Harm.Cause, List<Candidate>> candidates = new LinkedHashMap<>();
  private final Map<Harm.Cause, Set<String>> subjects = new HashMap<>();

  /** A harm in an experiment, and the number of workflows that could not go on there. */
  private record Candidate(Experiment experiment, Harm harm, int unknown) {
    Candidate(Experiment experiment, Harm harm) {
      this(experiment, harm, experiment.played().playback().unknown().size());
    }
  }

  Findings(Checks checks, TestRunner runner, Reach reach, Instant today) {
    this.checks = checks;
    this.runner = runner;
    this.reach = reach;
    this.today = today;
    checks.application().model().tests().forEach(it -> names.add(it.name()));
  }

  /** Plays an experiment, and keeps its harms. */
  void judge(Experiment planned) {
    Experiment experiment = planned.asPlayed();
    for (Harm harm : checks.harms(experiment)) {
      List<Expectation.Accept> accepts = checks.application().accepts(harm);
      used.addAll(accepts);
      if (accepts.isEmpty()) {
        add(new Candidate(experiment, harm));
      }
    }
  }

  private void add(Candidate candidate) {
    Harm.Cause cause = candidate.harm.cause();
    subjects
        .computeIfAbsent(cause, _ -> new TreeSet<>())
        .add(candidate.harm.subject().names().getFirst());
    List<Candidate> best = candidates.computeIfAbsent(cause, _ -> new ArrayList<>());
    best.add(candidate);
    best.sort(BEST_FIRST);
    if (best.size() > CANDIDATES_MAX) {
      best.removeLast();
    }
  }

  List<String> accepted() {
    return checks
        .application()
        .accepts()
        .map(
            it ->
                "%s %s: %s%s"
                    .formatted(
                        it.check().word(),
                        it.subject(),
                        it.reason(),
                        used.contains(it) ? "" : " (unused in this search)"))
        .distinct()
        .sorted()
        .toList();
  }

  List<Finding> all() {
    // With 'once', there is no second instance that a kept signal could reach.
    Set<Harm.Cause> implied =
        candidates.values().stream()
            .map(it -> it.getFirst().harm)
            .filter(
                it ->
                    it.cause().check().equals(Check.REPEATED.word())
                        && it.expectations().getFirst() instanceof Expectation.Task)
            .map(it -> Repetitions.staleCause(it.cause().id()))
            .collect(Collectors.toSet());
    List<Finding> findings = new ArrayList<>();
    candidates.forEach(
        (cause, best) -> {
          if (!implied.contains(cause)) {
            best.stream()
                .flatMap(it -> finding(shortened(it)).stream())
                .findFirst()
                .ifPresentOrElse(
                    findings::add,
                    () ->
                        reach.noteLimit(
                            "no failing test was found for this suspicion: "
                                + story(best.getFirst())));
          }
        });
    findings.sort(
        Comparator.comparing((Finding it) -> it.place().part())
            .thenComparing(it -> it.place().id())
            .thenComparingInt(it -> it.place().span().line())
            .thenComparing(Finding::check));
    return findings;
  }

  /** Removes messages while the same harm stays: first many at once, then single ones. */
  private Candidate shortened(Candidate whole) {
    Candidate best = whole;
    int attempts = 0;
    for (int size = Integer.highestOneBit(whole.experiment.story().beats().size());
        size > 0;
        size /= 2) {
      // A message that only the disturbed story has is the disturbance itself.
      Story reference = best.experiment.reference();
      List<Integer> ids =
          best.experiment.story().beats().stream()
              .map(Story.Beat::id)
              .filter(id -> reference.indexOf(id) >= 0)
              .toList();
      for (int end = ids.size(); end > 0 && attempts++ < SHORTENINGS_MAX; end -= size) {
        Experiment shorter =
            best.experiment
                .without(Set.copyOf(ids.subList(Math.max(0, end - size), end)))
                .asPlayed();
        best =
            checks.harms(shorter).stream()
                .filter(
                    it ->
                        it.cause().equals(whole.harm.cause())
                            && it.sentence().equals(whole.harm.sentence()))
                .map(it -> new Candidate(shorter, it))
                .filter(
                    it -> it.unknown <= whole.unknown && shorter.isPossible() && keepsItsReason(it))
                .findFirst()
                .orElse(best);
      }
    }
    return best;
  }

  /**
   * A condition can also fail because a message is gone, and then the disturbance is not its
   * reason.
   */
  private static boolean keepsItsReason(Candidate candidate) {
    return !(candidate.harm.expectations().getFirst() instanceof Expectation.Always always
        && candidate.experiment.expected().playback().violations().containsKey(always));
  }

  /** Returns a finding if its test fails as an ordinary test. */
  private Optional<Finding> finding(Candidate candidate) {
    Harm harm = candidate.harm;
    Stage stage = candidate.experiment.stage();
    Set<String> all = new LinkedHashSet<>(List.of(harm.subject().names().getFirst()));
    all.addAll(subjects.getOrDefault(harm.cause(), Set.of()));
    String name = unusedName(harm.cause().check() + " " + harm.subject().names().getFirst());
    List<Test.Given> givens = candidate.experiment.played().story().givens();
    List<Test.Mock> mocks = mocks(candidate.experiment, harm);
    return stage.beginnings().stream()
        .map(
            at ->
                new Test(
                    name,
                    at,
                    stage.test().rows(),
                    givens,
                    mocks,
                    harm.expectations(),
                    Comments.NONE,
                    Span.NONE))
        .filter(
            test -> !runner.passes(test, today) && runner.passes(withoutExpectations(test), today))
        .findFirst()
        .map(
            test ->
                new Finding(
                    harm.cause().check(),
                    List.copyOf(all),
                    harm.subject().place(),
                    stage.test().name(),
                    story(candidate),
                    harm.cure(),
                    withExpectations(test, unusedAfterCure(candidate.experiment))));
  }

  /** The copy of a kept signal has no receiver once the next instance does not take it. */
  private static List<Expectation> unusedAfterCure(Experiment experiment) {
    if (!(experiment.change() instanceof Experiment.Change.Stale stale)) {
      return List.of();
    }
    return experiment.played().message(stale.copy()).stream()
        .flatMap(it -> it.signals().stream())
        .filter(it -> !it.drop() && it.keep().isPositive())
        .map(it -> OutcomeStory.unused(it.workflow(), it.name()))
        .toList();
  }

  private static Test withExpectations(Test test, List<Expectation> more) {
    return expecting(test, Stream.concat(test.expectations().stream(), more.stream()).toList());
  }

  /**
   * Such a test fails only for another reason, such as a refused request. Its waits need no mocks.
   */
  private static Test withoutExpectations(Test test) {
    Expectation none =
        new Expectation.Always(new Expr.Literal(Value.Bool.TRUE, Span.NONE), Span.NONE);
    return expecting(test, List.of(none));
  }

  private static Test expecting(Test test, List<Expectation> expectations) {
    return new Test(
        test.name(),
        test.at(),
        test.rows(),
        test.givens(),
        test.mocks(),
        expectations,
        Comments.NONE,
        Span.NONE);
  }

  private String unusedName(String wanted) {
    String name = wanted;
    for (int i = 2; !names.add(name); i++) {
      name = wanted + " " + i;
    }
    return name;
  }

  private static String story(Candidate candidate) {
    return Stream.concat(
            candidate.experiment.sentences().stream(), Stream.of(candidate.harm.sentence()))
        .collect(Collectors.joining(" "));
  }

  /** Returns the mocks that the story needs, and those that it will need after the cure. */
  private List<Test.Mock> mocks(Experiment experiment, Harm harm) {
    Played played = experiment.played();
    List<Played> ways = new ArrayList<>(List.of(played));
    if (!harm.cause().check().equals(Check.LEFTOVER.word())) {
      ways.add(experiment.expected());
    }
    if (experiment.change() instanceof Experiment.Change.Spoiled spoiled) {
      ways.add(experiment.stage().play(experiment.story().without(Set.of(spoiled.beat()))));
    }
    List<Test.Mock> mocks = new ArrayList<>(played.story().mocks());
    mocks.removeIf(
        mock ->
            ways.stream()
                .flatMap(it -> it.playback().usedMocks().stream())
                .noneMatch(mock::equals));
    Set<String> needed = new LinkedHashSet<>();
    for (Played way : ways) {
      way.story().mocks().stream()
          .filter(
              it -> !experiment.reference().mocks().contains(it) && it.details().call().isEmpty())
          .forEach(it -> needed.add(it.task()));
      way.effects().calls().stream()
          .filter(it -> it.source() == Call.Source.NONE)
          .forEach(it -> needed.add(it.task()));
    }
    checks.application().tasks().stream()
        .filter(
            it ->
                it.isUndo()
                    && played.calls(it.name()).isEmpty()
                    && played.standing(it.workflow().id() + "." + it.owner().id()) > 0
                    && played.instances(it.workflow().id(), Test.Ending.COMPLETED) == 0)
        .forEach(it -> needed.add(it.name()));
    mocks.stream()
        .filter(it -> it.details().call().isEmpty())
        .forEach(it -> needed.remove(it.task()));
    needed.forEach(
        task ->
            mocks.add(
                Story.mock(
                    task, reach.answer(task).orElse(new Value.Fields(new LinkedHashMap<>())))));
    return mocks;
  }
}
