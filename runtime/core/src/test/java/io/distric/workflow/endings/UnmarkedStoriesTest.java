package io.distric.workflow.endings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import io.distric.workflow.endings.Story.Cue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays random stories without the mark of an upgraded catalog. Such instances keep the endings of
 * release 2.2.0, whose known faults the simulation must find.
 */
final class UnmarkedStoriesTest {

  private static final int SEARCHED_MAX = 1_000_000;

  @Test
  @Tag("all")
  @Tag("slow")
  void shouldFindThatARaceDecidesAboutARefund() {
    expectFound(
        "the race",
        main ->
            isInside(
                main, it -> it.kind() == Kind.PARALLEL || it.has(Trait.PARALLEL), Trait.READ_ONLY),
        (unmarked, story) ->
            unmarked
                .apply(Twins.delayed(story, 1))
                .course
                .contradicts(unmarked.apply(Twins.delayed(story, 1100)).course));
  }

  @Test
  @Tag("all")
  @Tag("slow")
  void shouldFindThatTheCodeOfAPartnerHidesAFailedElement() {
    expectFound(
        "the code",
        main ->
            main.all()
                .filter(it -> it.kind() == Kind.WHILE)
                .anyMatch(
                    wait -> isInside(wait, it -> it.kind() == Kind.WORKFLOW, Trait.KEEP_GOING)),
        (unmarked, story) -> {
          List<Cue> plain =
              Story.read(story.toString().replace("code_cancelled", "refused")).cues();
          return !plain.equals(story.cues())
              && unmarked.apply(story.cues()).course.broken == Law.FAILED_ELEMENT_HIDDEN
              && unmarked.apply(plain).course.status == Status.FAILED;
        });
  }

  @Test
  void shouldFindThatARefusalSettlesADoubt() {
    expectFound(
        "the doubt",
        main -> isInside(main, main::equals, Trait.UNDO),
        (unmarked, story) -> {
          Play play = unmarked.apply(story.cues());
          return play.course.broken == Law.DOUBT_FORGOTTEN
              && play.course.status == Status.COMPENSATED
              && play.facts.effects.stream().anyMatch(it -> it.isContested && it.exists());
        });
  }

  @Test
  void shouldEndOtherwiseOnlyWhereARuleSaysSo() {
    // given
    int count = Integer.getInteger("distric.stories", Cases.of(200, 2000));
    Map<String, Integer> differences = new TreeMap<>();
    List<Story> unexplained = new ArrayList<>();

    // when
    for (List<Story> batch :
        RandomStories.batches(Seed.random()).limit(count / RandomStories.BATCH).toList()) {
      Workflows workflows = new Workflows(batch.getFirst().main());
      for (Story story : batch) {
        String difference = difference(workflows, story.cues());
        differences.merge(difference, 1, Integer::sum);
        if (difference.isEmpty()) {
          unexplained.add(story);
        }
      }
    }

    // then
    differences.forEach((difference, stories) -> System.out.println(stories + " " + difference));
    assertEquals(
        List.of(),
        unexplained.stream()
            .sorted(Comparator.comparingInt(it -> it.toString().length()))
            .limit(Integer.getInteger("distric.shown", 1))
            .map(it -> Shrinking.of(it, UnmarkedStoriesTest::isUnexplained))
            .distinct()
            .map(UnmarkedStoriesTest::describe)
            .toList());
  }

  /** Names the rule that the unmarked instance breaks if it ends otherwise; empty if none. */
  private static String difference(Workflows workflows, List<Cue> cues) {
    Course marked = Play.of(workflows, cues, true).course;
    Course unmarked = Play.of(workflows, cues, false).course;
    if (marked.status == unmarked.status && marked.undone.equals(unmarked.undone)) {
      return "end alike";
    }
    Law law = unmarked.broken;
    if (law != null && law.rule > 0) {
      return "differ by rule " + law.rule + ", " + law;
    }
    if (!marked.happened.equals(unmarked.happened)) {
      return "differ by rule 2, which stops other steps";
    }
    return marked.hasSeveralEnds ? "differ by rule 2, where two ends meet" : "";
  }

  private static boolean isUnexplained(Story story) {
    return difference(new Workflows(story.main()), story.cues()).isEmpty();
  }

  private static String describe(Story story) {
    Workflows workflows = new Workflows(story.main());
    return "\n====\n%s\nmarked:\n%s\nunmarked:\n%s"
        .formatted(
            story,
            Play.of(workflows, story.cues(), true).journal,
            Play.of(workflows, story.cues(), false).journal);
  }

  /**
   * Searches the stories of a fixed seed, and prints how many it takes to show a fault.
   *
   * @param canShow selects the workflows that are worth playing
   */
  private static void expectFound(
      String fault, Predicate<Step> canShow, BiPredicate<Function<List<Cue>, Play>, Story> shows) {
    Iterator<List<Story>> batches =
        RandomStories.batches(new SplittableRandom(1), canShow).iterator();
    int searched = 0;
    boolean isFound = false;
    while (!isFound && searched < SEARCHED_MAX) {
      List<Story> batch = batches.next();
      searched += RandomStories.BATCH;
      if (!batch.isEmpty()) {
        Workflows workflows = new Workflows(batch.getFirst().main());
        isFound =
            batch.stream().anyMatch(it -> shows.test(cues -> Play.of(workflows, cues, false), it));
      }
    }
    assertTrue(isFound, "none of " + searched + " stories shows " + fault);
    System.out.println("one of the first " + searched + " stories shows " + fault);
  }

  private static boolean isInside(Step main, Predicate<Step> outer, Trait trait) {
    return main.all().filter(outer).flatMap(Step::all).anyMatch(it -> it.has(trait));
  }
}
