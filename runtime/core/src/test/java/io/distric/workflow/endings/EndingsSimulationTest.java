package io.distric.workflow.endings;

import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plays random stories. {@code -Ddistric.stories=COUNT} sets how many. */
final class EndingsSimulationTest {

  @Test
  void shouldBreakNoLaw() {
    // given
    int count = Integer.getInteger("distric.stories", Cases.of(400, 5000));
    Faults faults = new Faults();

    // when
    RandomStories.batches(Seed.random())
        .limit(count / RandomStories.BATCH)
        .forEach(it -> play(it, faults));

    // then
    faults.expectNone();
  }

  private static void play(List<Story> batch, Faults faults) {
    Trial trial = new Trial(batch.getFirst().main(), faults);
    int wrapping = batch.getFirst().toString().hashCode();
    for (Story story : batch) {
      Play play = trial.play(story);
      trial.compareInTime(story, play);
      trial.compareWrapped(story, play, wrapping);
    }
  }
}
