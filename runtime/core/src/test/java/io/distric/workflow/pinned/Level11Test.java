package io.distric.workflow.pinned;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that logs up to engine level 11 have the results that release 2.2.0 computes. */
@Tag("slow")
final class Level11Test {

  private static final int LEVEL = 11;

  @ParameterizedTest
  @CsvSource({"11, 1, 4195754114197196192", "10, 5, -3243107787728066879"})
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
    "11, 2, -3233462957644245579",
    "11, 3, 2910952026546417388",
    "11, 4, -161048463219659024",
    "10, 6, 7629509196870554655",
    "9, 7, -686243018484871359"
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
