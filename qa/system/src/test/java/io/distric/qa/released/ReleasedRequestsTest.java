package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.EngineFeature;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that follow the manual of the last release get the answers of that release. */
final class ReleasedRequestsTest {

  @Test
  void shouldAnswerAsTheReleaseDid(@TempDir Path folder) throws Exception {
    // given
    Release release = Release.last();
    DeliberateDifferences deliberate =
        new DeliberateDifferences(
            Files.readString(Path.of("../released/differences.txt")),
            Files.readString(Path.of("../../CHANGELOG.md")),
            release.name());
    String corrections = Files.readString(Path.of("../released/corrections.txt"));

    // when
    List<String> differences = play(EngineFeature.LEVEL_MAX, corrections, deliberate, folder);

    // then
    assertEquals(
        "",
        String.join("\n", deliberate.unexplained(differences)),
        "restore these answers, or name their upgrade steps in qa/released/differences.txt");
    assertEquals(
        List.of(),
        deliberate.unused(differences),
        "these lines of qa/released/differences.txt match no difference");
  }

  @Test
  void shouldAnswerAsTheReleaseDidUntilTheUpgradeIsFinished(@TempDir Path folder) throws Exception {
    // given
    Release release = Release.last();
    DeliberateDifferences none =
        new DeliberateDifferences(
            "", Files.readString(Path.of("../../CHANGELOG.md")), release.name());

    // when
    List<String> differences = play(release.level(), "", none, folder);

    // then: only the warnings and the checklist are those of this release
    differences.removeIf(it -> it.contains(" | /answer/diagnostics"));
    differences.removeIf(it -> it.contains("/cluster/checklist | /answer/findings/"));
    assertEquals("", String.join("\n", differences));
  }

  private static List<String> play(
      int level, String corrections, DeliberateDifferences deliberate, Path folder)
      throws Exception {
    Path recording = Release.last().file("requests.ndjson.gz");
    try (InputStream input = new GZIPInputStream(Files.newInputStream(recording));
        Playback playback =
            new Playback(new String(input.readAllBytes(), UTF_8), corrections, level, folder)) {
      return playback.play(deliberate);
    }
  }
}
