package io.distric.workflow.endings;

import io.distric.workflow.endings.Story.Cue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Plays stories of one workflow, each with its twins. */
final class Trial {

  private final Workflows workflows;
  private final boolean isMarked;
  private final List<Step> wrapped;
  private final Map<Step, Workflows> parsed = new HashMap<>();

  Trial(Step main, boolean isMarked) {
    this.workflows = new Workflows(main);
    this.isMarked = isMarked;
    this.wrapped = Twins.wrapped(main);
  }

  /** Plays a story with all its twins. */
  static Journal of(Story story, boolean isMarked) {
    Trial trial = new Trial(story.main(), isMarked);
    Play play = trial.play(story.cues());
    trial.compareWithAll(play, story.cues());
    return play.journal;
  }

  Play play(List<Cue> cues) {
    return Play.of(workflows, cues, isMarked);
  }

  void compareWithAll(Play play, List<Cue> cues) {
    compareInTime(play, cues);
    for (int i = 0; i < wrapped.size(); i++) {
      compareWrapped(play, cues, i);
    }
  }

  void compareInTime(Play play, List<Cue> cues) {
    List<Cue> steady = Twins.withoutRestarts(cues);
    if (play.journal.broken == null && !steady.equals(cues)) {
      Journal other = play(steady).journal;
      if (!other.lines.equals(play.journal.lines)) {
        play.journal.broke(Law.RESTART_MATTERS, "without the restart:\n" + other);
      }
    }
    for (int seconds : List.of(1, 1100)) {
      List<Cue> delayed = Twins.delayed(new Story(workflows.main, cues), seconds);
      if (play.journal.broken == null && !delayed.equals(cues)) {
        compare(play, play(delayed), Law.DELAY_MATTERS, "if reads take " + seconds + " s");
      }
    }
  }

  /** Compares a play with one of the wrapped workflows, which any number selects. */
  void compareWrapped(Play play, List<Cue> cues, int number) {
    if (play.journal.broken == null && !wrapped.isEmpty()) {
      Step twin = wrapped.get(Math.floorMod(number, wrapped.size()));
      Play other = Play.of(parsed.computeIfAbsent(twin, Workflows::new), cues, isMarked);
      compare(play, other, Law.WRAPPING_MATTERS, "with\n" + twin.outline());
    }
  }

  private static void compare(Play play, Play twin, Law law, String change) {
    Course mine = play.course;
    Course theirs = twin.course;
    if (twin.journal.broken != null) {
      play.journal.broke(twin.journal.broken, change + "\n" + twin.journal);
    } else if (mine.contradicts(theirs)) {
      String undos = mine.undone + " are undone, but " + theirs.undone + " ";
      play.journal.broke(law, undos + change + "\n" + twin.journal);
    }
  }
}
