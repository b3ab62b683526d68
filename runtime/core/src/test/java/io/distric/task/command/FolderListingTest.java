package io.distric.task.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class FolderListingTest {

  private static final String SCRIPT = "#! /bin/sh -e\n";

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({
    "host.cleanup.sh,host.cleanup",
    "host.cleanup,host.cleanup",
    "disk-usage.PY,disk-usage",
    "sh,sh"
  })
  void shouldNameATypeAsItsFile(String name, String type) throws IOException {
    // given
    Path file = Scripts.write(dir, name, SCRIPT);

    // then
    assertEquals(new FolderListing(Map.of(type, file), List.of(), List.of(), false), list());
  }

  static Stream<Arguments> unusable() {
    return Stream.of(
        Arguments.of("a.sh~", SCRIPT, "backup copy"),
        Arguments.of("#a.sh#", SCRIPT, "backup copy"),
        Arguments.of("a.sh.dpkg-old", SCRIPT, "backup copy"),
        Arguments.of("a (1).sh", SCRIPT, "no task type"),
        Arguments.of("a\nb", SCRIPT, "no task type"),
        Arguments.of("core.echo.sh", SCRIPT, "DistriC already has the task type 'core.echo'"),
        Arguments.of("a.sh", "", "names no interpreter"),
        Arguments.of("a.sh", "\n" + SCRIPT, "names no interpreter"),
        Arguments.of("a.sh", "#!/bin/sh\r\necho\r\n", "CRLF"),
        Arguments.of("a.sh", "\ufeff" + SCRIPT, "byte order mark"),
        Arguments.of("a.sh", "#!/no/bash\n", "interpreter '/no/bash'"));
  }

  @ParameterizedTest
  @MethodSource("unusable")
  void shouldSayWhyAFileIsNotOffered(String name, String text, String reason) throws IOException {
    // given
    Scripts.write(dir, name, text);

    // then
    assertOnlyProblem(reason, list());
  }

  @Test
  void shouldNameAFileThatIsNotExecutable() throws IOException {
    // given
    Files.writeString(dir.resolve("a.sh"), SCRIPT);

    // then
    assertOnlyProblem("chmod +x", list());
  }

  @Test
  void shouldOfferNeitherOfTwoFilesWithOneType() throws IOException {
    // given
    Scripts.write(dir, "a.sh", SCRIPT);
    Scripts.write(dir, "a.py", SCRIPT);

    // when
    FolderListing listing = list();

    // then
    assertEquals(Map.of(), listing.commands());
    assertTrue(listing.problems().getFirst().contains("[a.py, a.sh]"), listing::toString);
  }

  @Test
  void shouldFollowTheLinksOfAConfigMapAndToPrograms() throws IOException {
    // given
    Scripts.write(Files.createDirectory(dir.resolve("..2026")), "a.sh", SCRIPT);
    Files.createSymbolicLink(dir.resolve("..data"), Path.of("..2026"));
    Files.createSymbolicLink(dir.resolve("a.sh"), Path.of("..data/a.sh"));
    Files.createSymbolicLink(dir.resolve("b.sh"), Path.of("..data/b.sh"));
    Files.createSymbolicLink(dir.resolve("echo"), Path.of("/bin/cat"));

    // when
    FolderListing listing = list();

    // then
    assertEquals(Set.of("a", "echo"), listing.commands().keySet());
    assertEquals(List.of("..2026", "..data"), listing.skipped());
    assertTrue(listing.problems().getFirst().contains("b.sh is not offered"), listing::toString);
  }

  @Test
  void shouldSayWhyAFolderCannotBeUsed() throws IOException {
    // given
    for (int i = 0; i <= FolderListing.ENTRIES_MAX; i++) {
      Files.createFile(dir.resolve("f" + i));
    }

    // then
    assertOnlyProblem("more than 1000 entries", list());
    assertOnlyProblem("does not exist", FolderListing.of(dir.resolve("missing"), Map.of()));
    assertOnlyProblem("it is a file", FolderListing.of(dir.resolve("f0"), Map.of()));
  }

  private FolderListing list() {
    return FolderListing.of(dir, Map.of("core.echo", "DistriC"));
  }

  private static void assertOnlyProblem(String reason, FolderListing listing) {
    assertEquals(Map.of(), listing.commands());
    assertEquals(1, listing.problems().size(), listing::toString);
    assertTrue(listing.problems().getFirst().contains(reason), listing::toString);
  }
}
