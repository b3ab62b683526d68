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
  @CsvSource({"12, 1, -3281337155891513371", "11, 5, -3981951871305156198"})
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
    "12, 2, -3654328949223496790",
    "12, 3, -2120121504400888119",
    "12, 4, -6469052915458713682",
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
