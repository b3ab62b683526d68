package io.distric.workflow.endings;

import io.distric.qa.random.Cases;
import io.distric.workflow.endings.Story.Cue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays all stories of a small form: each frame with each kind of task at {@code a} and {@code b},
 * each of their fates, and each order of their answers. Without {@code -Ddistric.all=true}, only
 * the first workflow of each frame is played.
 */
@Tag("slow")
final class SmallStoriesTest {

  private static final List<String> TASKS =
      List.of("undo", "", "empty_undo", "read_only", "optional", "optional undo");
  private static final List<List<String>> FATES =
      List.of(
          List.of("ok"),
          List.of("refused"),
          List.of("answer_lost"),
          List.of("worker_lost", "code_cancelled"));

  /** A wait ends, and a cancellation comes, between the two times. */
  private static final List<Integer> SECONDS = List.of(20, 200);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@a; @b; task last",
        "@a; commit; @b; task last",
        "@a; signal paid; @b; task last",
        "@a; signal paid; @b; if;  fail no",
        "parallel;  @a;  @b; task last",
        "parallel;  workflow one;   @a;  workflow two;   @b; task last",
        "parallel;  workflow one optional;   @a;   task end;  @b",
        "workflow one optional;  @a;  @b; task last",
        "workflow one compensate;  @a;  @b; task last",
        "foreach each 2 parallel;  @a; @b",
        "foreach each 2 keep_going;  @a; @b",
        "foreach each 2 optional;  @a; @b",
        "repeat rounds 2;  @a; @b",
        "while paid;  @a;  @b; task last",
        "while limit 100;  workflow one;   @a;   @b; task last"
      })
  void shouldBreakNoLaw(String frame) {
    // given
    Faults faults = new Faults();
    List<Step> workflows = workflows(frame);

    // when
    for (int i = 0; i < workflows.size(); i += Cases.of(36, 1)) {
      Step main = workflows.get(i);
      Trial trial = new Trial(main, faults);
      for (List<Cue> cues : allCues(main)) {
        var _ = trial.play(new Story(main, cues));
      }
    }

    // then
    faults.expectNone();
  }

  private static List<Step> workflows(String frame) {
    List<Step> all = new ArrayList<>();
    for (String a : TASKS) {
      for (String b : TASKS) {
        String steps =
            frame.replace("@a", ("task a " + a).strip()).replace("@b", ("task b " + b).strip());
        String outline = "workflow main; task first undo; " + steps;
        all.add(Step.read(List.of(outline.split(";", -1))));
      }
    }
    return all.stream().filter(Step::isValid).toList();
  }

  private static List<List<Cue>> allCues(Step main) {
    List<List<Cue>> all = List.of(List.of(), List.of(new Cue(Story.WORLD, 105, "cancel main")));
    for (Place place : new Place(main).all()) {
      List<List<Cue>> choices = choices(place);
      all = all.stream().flatMap(cues -> choices.stream().map(it -> join(cues, it))).toList();
    }
    return all;
  }

  private static List<List<Cue>> choices(Place place) {
    String name = place.name;
    List<List<Cue>> choices = new ArrayList<>();
    switch (name) {
      case "a", "a[1]", "b" -> {
        for (List<String> fates : FATES) {
          for (int seconds : SECONDS) {
            choices.add(fates.stream().map(it -> new Cue(name, seconds, it)).toList());
          }
        }
      }
      case "last", "end" ->
          choices.addAll(List.of(List.of(), List.of(new Cue(name, 50, "refused"))));
      default -> choices.add(List.of());
    }
    if (place.is(Step.Kind.WHILE) && place.step.number() == 0) {
      choices.add(List.of(new Cue(name, 100, "undo_signal")));
    }
    return choices;
  }

  private static List<Cue> join(List<Cue> first, List<Cue> second) {
    List<Cue> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }
}
