package io.distric.workflow.pinned;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that logs up to engine level 11 have the results that release 2.1.0 has computed. */
@Tag("slow")
final class Level11Test {

  private static final int LEVEL = 11;

  @ParameterizedTest
  @CsvSource({"11, 1, 6640227956479493189", "10, 5, 1290535525254665407"})
  void shouldDecideAsTheReleaseOfLevel11(int firstLevel, long seed, long hash) {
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
    "11, 2, 6745381482142544003",
    "11, 3, 5398421895562096800",
    "11, 4, -5001130803780839387",
    "10, 6, -6364082957323563207",
    "9, 7, 5438363033224628533",
    "5, 8, -642258235223533951"
  })
  @Tag("all")
  void shouldAlsoDoSoInFurtherStories(int firstLevel, long seed, long hash) {
    shouldDecideAsTheReleaseOfLevel11(firstLevel, seed, hash);
  }

  @Test
  void shouldRunTheTasksInsideTheBlocksOfLevel11() {
    // given
    ShopStory story = new ShopStory(1, LEVEL);
    String steps = "look pick back refund remind pay note book flight hotel free send";

    // when
    story.tell(LEVEL, 1000);
    story.tell(LEVEL, 1000);

    // then
    assertEquals(
        List.of(), Stream.of(steps.split(" ")).filter(it -> !story.assigned.contains(it)).toList());
  }
}
