package io.distric.task.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Isolation;
import io.distric.task.HiddenFiles;
import io.distric.task.api.TaskOutcome;
import io.distric.task.command.CommandRunner.NoExitException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests launchers that end before their limits hold. */
final class CommandSandboxTest {

  @ParameterizedTest
  @CsvSource({
    "1, command_unavailable, true, its sandbox has failed: no memory",
    "3, isolation_unavailable, false, Landlock"
  })
  void shouldNotTakeTheEndOfTheLauncherForAnExitCode(
      int exit, String code, boolean retryable, String reason) throws IOException {
    // given
    CommandSandbox sandbox =
        new CommandSandbox(
            Isolation.PROCESS, ConfigLoader.with(Map.of()).execute(), true, HiddenFiles.NONE);
    Process launcher =
        new ProcessBuilder("/bin/sh", "-c", "echo no memory >&2; exit " + exit).start();

    // when
    NoExitException failure =
        assertThrows(NoExitException.class, () -> sandbox.awaitLimits(Path.of("a.sh"), launcher));

    // then
    TaskOutcome.Failed failed = assertInstanceOf(TaskOutcome.Failed.class, failure.outcome());
    assertEquals(code, failed.code());
    assertEquals(retryable, failed.retryable());
    assertTrue(failed.message().contains(reason), failed.message());
  }
}
