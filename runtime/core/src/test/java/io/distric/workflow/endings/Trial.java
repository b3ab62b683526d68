package io.distric.workflow.endings;

import io.distric.api.Status;
import io.distric.workflow.endings.Story.Cue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Plays stories of one workflow, and compares them with their {@link Twins}. */
final class Trial {

  private final Step main;
  private final Faults faults;
  private final List<Step> wrapped;
  private final Map<Step, Workflows> parsed = new HashMap<>();

  Trial(Step main, Faults faults) {
    this.main = main;
    this.faults = faults;
    this.wrapped = Twins.wrapped(main);
  }

  /** Plays a story with all its twins. */
  static Faults of(Story story) {
    Faults faults = new Faults();
    Trial trial = new Trial(story.main(), faults);
    Play play = trial.play(story);
    trial.compareInTime(story, play);
    for (int i = 0; i < trial.wrapped.size(); i++) {
      trial.compareWrapped(story, play, i);
    }
    return faults;
  }

  Play play(Story story) {
    Play play = Play.of(parsed.computeIfAbsent(story.main(), Workflows::new), story.cues(), true);
    faults.add(story, play.journal);
    return play;
  }

  void compareInTime(Story story, Play play) {
    List<Cue> steady = Twins.withoutRestarts(story.cues());
    if (play.journal.broken == null && play.node.hasRestarted) {
      Journal other = play(new Story(main, steady)).journal;
      if (!other.lines.equals(play.journal.lines)) {
        play.journal.broke(Law.RESTART_MATTERS, "without the restart:\n" + other);
        faults.add(story, play.journal);
      }
    }
    for (int seconds : List.of(1, 1100)) {
      Story twin = new Story(main, Twins.delayed(story, seconds));
      if (!twin.equals(story)) {
        compare(story, play, twin, Law.DELAY_MATTERS);
      }
    }
  }

  /** Compares a play with that of one wrapped workflow, which any number selects. */
  void compareWrapped(Story story, Play play, int number) {
    if (!wrapped.isEmpty()) {
      Step other = wrapped.get(Math.floorMod(number, wrapped.size()));
      compare(story, play, new Story(other, story.cues()), Law.WRAPPING_MATTERS);
    }
  }

  private void compare(Story story, Play play, Story twin, Law law) {
    boolean canDiffer = play.course.status != Status.COMPLETED || !play.course.undone.isEmpty();
    if (play.journal.broken != null || !canDiffer || !play.course.hasUndo) {
      return;
    }
    Play other = play(twin);
    if (play.course.contradicts(other.course)) {
      String undos = play.course.undone + " are undone, but " + other.course.undone + " in\n";
      play.journal.broke(law, undos + twin + other.journal);
      faults.add(story, play.journal);
    }
  }
}
