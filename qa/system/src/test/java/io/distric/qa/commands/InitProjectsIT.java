package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates projects with {@code distric init --lang}, and runs the commands that it prints. */
@Timeout(value = 15, unit = TimeUnit.MINUTES) // may download tools and libraries
@Tag("all")
final class InitProjectsIT {

  private static final Path TOOLS = Path.of("../../config/tools").toAbsolutePath().normalize();

  @TempDir private Path dir;

  @BeforeEach
  void installCommand() throws IOException {
    String java =
        JavaCommand.forNode().stream().map(it -> "'" + it + "'").collect(Collectors.joining(" "));
    Path command = Files.createDirectory(dir.resolve("bin")).resolve("distric");
    Files.writeString(
        command,
        "#!/bin/sh\nexec %s -jar '%s' \"$@\"\n".formatted(java, System.getProperty("distric.jar")));
    Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void shouldCreateAProjectInCWhoseTestsPass() throws Exception {
    // given
    String tools =
        """
        CC=$('%1$s/find-cc')
        make=$('%1$s/find-make')
        export CC PATH="$PATH:$(dirname "$make")"
        """
            .formatted(TOOLS);

    // when
    String output = run(tools + nextCommands("c"));

    // then
    assertTrue(output.contains("the task as a function: passed"), output);
    assertTrue(output.contains("the workflow on a node: passed"), output);
  }

  @Test
  void shouldCreateAProjectWithAShellScriptWhoseTestsPass() throws Exception {
    // when
    String output = run(nextCommands("shell"));

    // then
    assertTrue(output.contains("2 tests, 0 failed"), output);
    assertTrue(output.contains("the workflow on a node: passed"), output);
  }

  @Test
  void shouldCreateAProjectInPythonWhoseTestsPass() throws Exception {
    // given: pip finds the dependencies among the packages of the build, and needs no index
    String tools =
        """
        python=$('%s/find-python')
        PYTHONPATH=$("$python" -c 'import sysconfig; print(sysconfig.get_path("purelib"))')
        export PYTHONPATH PATH="$(dirname "$python"):$PATH" PIP_NO_INDEX=1 PIP_NO_BUILD_ISOLATION=0
        pytest() { python -m pytest "$@"; }
        """
            .formatted(TOOLS);

    // when
    String output = run(tools + nextCommands("python"));

    // then
    assertTrue(output.matches("(?s).* [1-9] passed.*"), output);
  }

  @Test
  void shouldCreateAProjectInTypeScriptWhoseTestsPass() throws Exception {
    // when
    String output = run(nextCommands("typescript"));

    // then
    assertTrue(output.matches("(?s).* pass [1-9].*"), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "vertx"})
  void shouldCreateAMavenProjectWhoseTestsPass(String language) throws Exception {
    // given: the libraries stay out of the user's repository, where other builds would find them
    String tools =
        """
        mvn() { command mvn -B "-Dmaven.repo.local=$PWD/../maven" "$@"; }
        """;

    // when
    String output = run(tools + nextCommands(language));

    // then
    assertTrue(output.matches("(?s).*Tests run: [1-9], Failures: 0, Errors: 0.*"), output);
  }

  @Test
  void shouldCompileTheMavenProjectsOfEarlierReleases() throws Exception {
    // given: these projects name the libraries of the installation
    nextCommands("java");
    Path pom = dir.resolve("my shop/pom.xml");
    String installed = TOOLS.resolve("../../target/libraries/java").normalize().toUri().toString();
    String text = Files.readString(pom).replace("${project.baseUri}distric-library", installed);
    String dependency = "(distric-worker</artifactId>)\\s*<version>[^<]+";

    for (String version : List.of("2.0.0", "2.1.0", "2.2.0", "2.2.1-SNAPSHOT")) {
      Files.writeString(pom, text.replaceFirst(dependency, "$1<version>" + version));

      // when
      String output = run("mvn -B \"-Dmaven.repo.local=$PWD/maven\" -f 'my shop' compile");

      // then
      assertTrue(Files.isDirectory(dir.resolve("maven/io/distric/distric-worker/" + version)));
      assertTrue(output.contains("BUILD SUCCESS"), output);
    }
  }

  private String nextCommands(String language) throws IOException, InterruptedException {
    return run("distric init --lang " + language + " 'my shop'")
        .lines()
        .dropWhile(line -> !line.startsWith("next"))
        .skip(1)
        .collect(Collectors.joining("\n"));
  }

  private String run(String script) throws IOException, InterruptedException {
    Path output = dir.resolve("output");
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(dir.toFile());
    shell.environment().put("PATH", dir.resolve("bin") + ":" + System.getenv("PATH"));
    Process process = shell.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      int exit = process.waitFor();
      String printed = Files.readString(output);
      assertEquals(0, exit, script + "\n" + printed);
      return printed;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
