package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that train the start-up caches, whose errors the launcher does not show. */
@Tag("all")
final class CommandTrainingIT {

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"train", "train-commands"})
  void shouldRunOnItsOwnNodesWhateverTheVariablesName(String training) throws Exception {
    // given: variables with which each call would fail
    Path log = dir.resolve("log");
    List<String> command = JavaCommand.forNode();
    command.addAll(List.of("-jar", System.getProperty("distric.jar"), training));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("DISTRIC_URL", "no URL");
    builder.environment().put("DISTRIC_KEY", "wrong");
    builder.environment().put("DISTRIC_NAMESPACE", "missing");
    builder.environment().put("DISTRIC_AUTHORITIES", dir.resolve("missing.pem").toString());

    // when
    Process process = builder.redirectOutput(log.toFile()).start();

    // then
    try {
      assertTrue(process.waitFor(3, TimeUnit.MINUTES));
      assertEquals(0, process.exitValue(), Files.readString(log));
      assertFalse(Files.readString(log).contains(": error R"), Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
  }
}
