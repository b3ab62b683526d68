package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The product decides by types, and not by the wording of messages. */
final class WordingTest {

  private static final Pattern PRODUCT =
      Pattern.compile("(?!qa/|examples/|site/|.*/(test|peers|conformance)/).*/src/.*");

  /** The ends of the paths of the files that may read texts. */
  private static final List<String> EXCEPTIONS =
      List.of(
          // The texts of stored formats.
          "/cause/ReleasedTexts.java",
          "/ends/ErrorParts.java",
          // A library, the JVM or the operating system gives only a text.
          "/JsonErrors.java",
          "/TabScanner.java",
          "/YamlErrors.java",
          "/YamlMistakes.java",
          "/XmlElement.java",
          "/worker/Credentials.java",
          "/worker/Link.java",
          "/HostedWorker.java",
          "/_link/certificate.py",
          "/_link/stream.py",
          "/connection/certificate.ts",
          "/connection/connection.ts",
          "/FolderStore.java",
          "/QueueThreads.java",
          "/CrashReport.java",
          "/PluginFolder.java",
          "/Databases.java",
          "/KafkaFaults.java",
          "/KafkaSettings.java",
          "/outgoing/Failures.java",
          "/VertxMail.java",
          "/Cli.java",
          "/OutOfMemory.java",
          "/StopWarningFilter.java",
          // These libraries start a node of any release, and stop waiting if its rules are wrong.
          "/testing/NodeProcess.java",
          "/distric/testing.py",
          // They compare, group or search messages of any wording.
          "/InstanceRecord.java",
          "/InnerStep.java",
          "/OpenLogs.java",
          "/BulkTally.java",
          "/DeadLetterSelection.java",
          "/ExplanationText.java",
          // They only shorten or join a text for display.
          "/DiagnosticCode.java",
          "/Bundle.java",
          // The text is a keyword, a code, the label of a button or a mark in a format.
          "/vscode/src/server.ts",
          "/worker/worker.ts",
          "/TemporalFunctions.java",
          "/dmn/Engines.java",
          "/LightGbmFile.java",
          "/AuditDetails.java",
          "/AuditRecord.java",
          "/Finishing.java",
          "/ApprovalHistory.java",
          "/ProjectTemplate.java",
          "/demo/Shop.java",
          "/EchoProcess.java",
          "/OpeningRecord.java",
          "/SweptFile.java",
          "/SecretFindings.java",
          // Writes and reads the hints of a public record.
          "/hint/FixHint.java");

  @Test
  void shouldReadWordingOnlyInTheListedFiles() throws IOException {
    // given
    Map<String, String> sources = new TreeMap<>();
    for (String suffix : List.of(".java", ".ts", ".tsx", ".py")) {
      sources.putAll(Repository.here().texts(suffix));
    }
    sources.keySet().removeIf(PRODUCT.asMatchPredicate().negate());

    // when
    List<Finding> found = WordingUses.in(sources);

    // then
    assertEquals(
        List.of(),
        found.stream().filter(it -> EXCEPTIONS.stream().noneMatch(it.path()::endsWith)).toList());
    assertEquals(
        List.of(),
        EXCEPTIONS.stream()
            .filter(end -> found.stream().noneMatch(it -> it.path().endsWith(end)))
            .toList(),
        "remove these exceptions");
  }

  @ParameterizedTest
  @CsvSource({
    "verticles/cli, verticle/cli/node/DevCommand, waits for its rules",
    "runtime/core, catalog/folder/CatalogFolder, was rejected"
  })
  void shouldKeepThePhrasesThatTestLibrariesLookFor(String module, String writer, String phrase)
      throws IOException {
    Path file =
        Repository.here().root().resolve(module + "/src/main/java/io/distric/" + writer + ".java");

    assertTrue(
        Files.readAllLines(file).stream().anyMatch(line -> line.matches(".*\".*" + phrase + ".*")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          1 | A.java | text.startsWith("nothing was accepted")
          1 | A.java | String.valueOf(e.getMessage()).contains("refused")
          1 | A.java | refused.detail().endsWith(end)
          1 | A.java | line.contains(Texts.FULL)
          1 | A.java | static final Problem OLD = old(); boolean b = reply.equals(OLD);
          1 | A.java | FORM.matcher(failure.message()).find()
          1 | a.ts   | error.message.includes('accept')
          1 | a.ts   | /full/.test(reason)
          1 | a.ts   | text === 'no room'
          1 | a.py   | if "no room" in text:
          0 | A.java | name.startsWith("tasks-") && problem.cause() == Cause.NO_LEADER
          0 | A.java | reason.equals(lastReason)
          0 | a.ts   | kind === 'log' ? 'a line' : ''
          """)
  void shouldFindDecisionsByWording(int expected, String file, String code) {
    Map<String, String> sources =
        Map.of(file, code, "Texts.java", "static final String FULL = \"is full\";");

    assertEquals(expected, WordingUses.in(sources).size());
  }
}
