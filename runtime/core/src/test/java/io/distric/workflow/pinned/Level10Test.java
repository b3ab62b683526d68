package io.distric.workflow.pinned;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that logs up to engine level 10 have the results that release 2.2.0 computes. */
@Tag("slow")
final class Level10Test {

  private static final int LEVEL = 10;

  @ParameterizedTest
  @CsvSource({"10, 1, -6482111709643493420", "9, 5, -5785406198525242144"})
  void shouldDecideAsTheReleaseOfLevel10(int firstLevel, long seed, long hash) {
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
    "10, 2, 484806279471162510",
    "10, 3, -1277530723162178307",
    "10, 4, -8271060450089671984",
    "9, 6, 492354555827677709",
    "8, 7, 429902351457124546"
  })
  @Tag("all")
  void shouldAlsoDoSoInFurtherStories(int firstLevel, long seed, long hash) {
    shouldDecideAsTheReleaseOfLevel10(firstLevel, seed, hash);
  }
}
