package io.distric.workflow.pinned;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that logs up to engine level 8 have the results that release 2.2.0 computes. */
@Tag("all")
final class Level8Test {

  private static final int LEVEL = 8;

  @ParameterizedTest
  @CsvSource({
    "8, 1, 3682375792288589339",
    "8, 2, 3183043970769299441",
    "8, 3, -8864682146430391311"
  })
  void shouldDecideAsTheReleaseOfLevel8(int firstLevel, long seed, long hash) {
    // given
    ShopStory story = new ShopStory(seed, firstLevel);

    // when
    story.tell(firstLevel, 1000);
    story.tell(LEVEL, 1000);

    // then
    assertEquals(hash, story.fingerprint.value());
  }

  @Test
  void shouldUseEachCommandOfLevel8() {
    // given
    ShopStory story = new ShopStory(1, LEVEL);
    String commands =
        """
        AcceptMessage Advance AdvanceSource CancelInstance CompleteTask Configure
        DiscardDeadLetter Erase FailTask ForgetErased ForgetLogs LimitConnection LimitDeadLetters
        LimitTasks LoseWorkers MoveInstance PauseWork RaiseLevel ReleaseTask ResumeWork
        RetryInstance SendSignal SetValue
        """;

    // when
    story.tell(LEVEL, 1000);
    story.tell(LEVEL, 1000);

    // then
    assertEquals(Set.of(commands.split("\\s")), story.accepted);
  }
}
