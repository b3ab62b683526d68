package io.distric.qa.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the step of the build that finds the commit, in each kind of copy of the sources. */
@Tag("all")
final class BuildCommitTest {

  private static final Path ROOT = Path.of("../..").toAbsolutePath();

  @TempDir private Path dir;

  @BeforeEach
  void createRepository() throws Exception {
    run(
        """
        resources=verticles/src/main/resources/io/distric
        mkdir -p $resources
        echo '$Format:%H$' >$resources/commit.txt
        cp -R "$ROOT/pom.xml" "$ROOT/.gitattributes" "$ROOT/.mvn" .
        sed '/^  <dependencies>/,/^  <.dependencies>/d' "$ROOT/verticles/pom.xml" >verticles/pom.xml
        git init -q && git add .
        git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm test
        mkdir copy
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "git clone -q . copy, true",
    "git worktree add -q copy, true",
    "git archive HEAD | tar -xf - -C copy, true",
    "cp -R .mvn pom.xml verticles copy, false"
  })
  void shouldFindOnlyTheCommitOfTheSources(String copy, boolean known) throws Exception {
    // given
    run(copy);

    // when
    run("cd copy/verticles && mvn -B -q antrun:run@commit");

    // then
    assertEquals(
        known ? run("git rev-parse HEAD") : "unknown",
        Files.readString(dir.resolve("copy/verticles/target/classes/io/distric/commit.txt")));
  }

  private String run(String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(dir.toFile());
    // In a hook of git, these variables name the developer's repository.
    shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    shell.environment().put("ROOT", ROOT.toString());
    Process process = shell.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.strip();
  }
}
