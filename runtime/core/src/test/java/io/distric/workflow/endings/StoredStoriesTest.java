package io.distric.workflow.endings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the stories in {@code src/test/resources/endings}, each of which has shown a fault. */
final class StoredStoriesTest {

  private static final Path FOLDER = Path.of("src/test/resources/endings");

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.map(it -> it.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldBreakNoLaw(String name) throws IOException {
    // given
    Story story = Story.read(Files.readString(FOLDER.resolve(name)));

    // when
    Faults faults = Trial.of(story);

    // then
    faults.expectNone();
  }

  @ParameterizedTest
  @CsvSource({
    "race-for-a-refund.story, UNDONE_WRONGLY",
    "partner-code-cancelled.story, FAILED_ELEMENT_HIDDEN",
    "refusal-behind-a-doubt.story, DOUBT_FORGOTTEN"
  })
  void shouldBreakALawWithoutTheMark(String name, Law law) throws IOException {
    // given
    Story story = Story.read(Files.readString(FOLDER.resolve(name)));

    // when
    Journal journal = Play.of(new Workflows(story.main()), story.cues(), false).journal;

    // then
    assertEquals(law, journal.broken, journal::toString);
  }

  @Test
  void shouldChargeAgainInASuppliedChildThatWasUndoneInPart() throws IOException {
    // when
    Play play = play("supplied-child-undone-in-part.story");

    // then
    assertEquals(Status.COMPLETED, play.status);
    assertEquals(
        List.of(false, true),
        play.facts.effects.stream()
            .filter(it -> it.place.name.equals("charge"))
            .map(Effect::exists)
            .toList());
  }

  @Test
  void shouldLeaveAnEscalatedElementToAnOperatorAtTheDeadline() throws IOException {
    // when
    Course course = play("escalation-before-the-last-deadline.story").course;

    // then
    assertEquals(Status.FAILED, course.status);
    assertEquals("[book[0]]", course.undone.toString());
  }

  private static Play play(String name) throws IOException {
    Story story = Story.read(Files.readString(FOLDER.resolve(name)));
    return Play.of(new Workflows(story.main()), story.cues(), true);
  }
}
