package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code distric train-commands}, whose errors the launcher does not show. */
@Tag("all")
final class CommandTrainingIT {

  @TempDir private Path dir;

  @Test
  void shouldRunAllCommandsOnItsOwnNodeWhateverTheVariablesName() throws Exception {
    // given: variables with which each call would fail
    Path log = dir.resolve("log");
    List<String> command = JavaCommand.forNode();
    command.addAll(List.of("-jar", System.getProperty("distric.jar"), "train-commands"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("DISTRIC_URL", "no URL");
    builder.environment().put("DISTRIC_KEY", "wrong");
    builder.environment().put("DISTRIC_NAMESPACE", "missing");
    builder.environment().put("DISTRIC_AUTHORITIES", dir.resolve("missing.pem").toString());

    // when
    Process training = builder.redirectOutput(log.toFile()).start();

    // then
    try {
      assertTrue(training.waitFor(3, TimeUnit.MINUTES));
      assertEquals(0, training.exitValue(), Files.readString(log));
    } finally {
      training.destroyForcibly();
    }
  }
}
