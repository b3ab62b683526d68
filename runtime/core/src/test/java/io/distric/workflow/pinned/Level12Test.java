package io.distric.workflow.pinned;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that logs up to engine level 12 have the results that release 2.2.0 has computed. */
@Tag("slow")
final class Level12Test {

  private static final int LEVEL = 12;

  @ParameterizedTest
  @CsvSource({"12, 1, -1610494067410385326", "11, 5, -3981951871305156198"})
  void shouldDecideAsTheReleaseOfLevel12(int firstLevel, long seed, long hash) {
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
    "12, 2, -2754272133845621139",
    "12, 3, -6578463584303316259",
    "12, 4, 7954907072807533485",
    "11, 6, 654241565186623992",
    "10, 7, 7668259466526347266"
  })
  @Tag("all")
  void shouldAlsoDoSoInFurtherStories(int firstLevel, long seed, long hash) {
    shouldDecideAsTheReleaseOfLevel12(firstLevel, seed, hash);
  }

  @Test
  void shouldReachTheFormsOfLevel12() {
    // given
    ShopStory story = new ShopStory(1, LEVEL);
    String steps = "debit remind load invoice close pay unreserve hotel note";
    String errors = "input_differs already_running";

    // when
    story.tell(LEVEL, 1000);
    story.tell(LEVEL, 1000);

    // then
    assertEquals(
        List.of(), Stream.of(steps.split(" ")).filter(it -> !story.assigned.contains(it)).toList());
    assertEquals(
        List.of(), Stream.of(errors.split(" ")).filter(it -> !story.errors.contains(it)).toList());
  }
}
