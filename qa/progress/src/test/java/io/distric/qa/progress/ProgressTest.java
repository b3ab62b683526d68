package io.distric.qa.progress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgressTest {

  private static final long START_MILLIS = 1_000_000;
  private static final String PASSED = "<testsuite><testcase name=\"a\"/></testsuite>\n";
  private static final String MIXED =
      """
      <testsuite tests="0">
        <testcase name="a"><system-out><![CDATA[<error > <testcase >]]></system-out></testcase>
        <testcase name="b"><failure message="no"/></testcase>
        <testcase name="c"><error type="Exception"/></testcase>
        <testcase name="d"><skipped/></testcase>
      </testsuite>
      """;

  @TempDir Path root;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private Progress progress;

  @BeforeEach
  void createModules() throws IOException {
    write("grammar/pom.xml", "");
    write("runtime/clients/java/pom.xml", "");
    progress = new Progress(new Reports(root, START_MILLIS), new PrintStream(printed, true, UTF_8));
  }

  @Test
  void shouldEndWithTheTestsOfThisBuild() throws IOException {
    // given
    write("grammar/target/surefire-reports/TEST-A.xml", PASSED);
    write("grammar/target/failsafe-reports/TEST-B.xml", PASSED);
    write("runtime/clients/java/target/surefire-reports/TEST-C.xml", MIXED);
    Path old = write("grammar/target/surefire-reports/TEST-Old.xml", MIXED);
    Files.setLastModifiedTime(old, FileTime.fromMillis(START_MILLIS - 1000));

    // when
    progress.showTotals();

    // then
    assertEquals(
        List.of(
            "[TESTS] grammar                      2 passed, 0 failed",
            "[TESTS] runtime/clients/java         1 passed, 2 failed, 1 skipped",
            "[TESTS] All tests that have ended; the result of the build is above.",
            "Tests: 3 passed, 2 failed, 1 skipped"),
        printed.toString(UTF_8).lines().toList());
  }

  @Test
  void shouldShowAModuleOnceWhenItsReportIsComplete() throws IOException {
    // given
    write("grammar/target/surefire-reports/TEST-A.xml", MIXED.substring(0, 150));
    progress.showChanges();
    write("grammar/target/surefire-reports/TEST-A.xml", PASSED);
    progress.showChanges();

    // when
    progress.showChanges();

    // then
    assertEquals(
        List.of("[TESTS] grammar: 1 passed, 0 failed so far"),
        printed.toString(UTF_8).lines().toList());
  }

  private Path write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
