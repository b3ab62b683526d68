package io.distric.workflow.pinned;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that logs up to engine level 9 have the results that release 2.2.0 computes. */
@Tag("slow")
final class Level9Test {

  private static final int LEVEL = 9;

  @ParameterizedTest
  @CsvSource({"9, 1, -9110149170371550080", "8, 5, 4355818829035877779"})
  void shouldDecideAsTheReleaseOfLevel9(int firstLevel, long seed, long hash) {
    // given
    ShopStory story = new ShopStory(seed, firstLevel);

    // when
    story.tell(firstLevel, 1000);
    story.tell(LEVEL, 1000);

    // then
    assertEquals(hash, story.fingerprint.value());
  }

  @ParameterizedTest
  @CsvSource({
    "9, 2, -1232911677087595024",
    "9, 3, -4434130821095444884",
    "9, 4, -1305844966547754975",
    "8, 6, -4709581538663507130"
  })
  @Tag("all")
  void shouldAlsoDoSoInFurtherStories(int firstLevel, long seed, long hash) {
    shouldDecideAsTheReleaseOfLevel9(firstLevel, seed, hash);
  }

  @Test
  void shouldUseEachCommandOfLevel9() {
    // given
    ShopStory story = new ShopStory(1, LEVEL);
    String commands =
        """
        AcceptMessage Advance AdvanceSource CancelInstance CompleteTask Configure ConfirmEnd
        DiscardDeadLetter Erase FailTask ForgetErased ForgetLogs KeepLog LimitConnection LimitDeadLetters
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
