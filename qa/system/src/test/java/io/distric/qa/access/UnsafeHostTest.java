package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.launch.Main;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** systemd starts a node again after the exit code 1, but not after a wrong configuration. */
final class UnsafeHostTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"config validate", "coordinator", "dev"})
  void shouldReportKeysWithoutTlsAsAWrongConfiguration(String command) {
    String line = command + " --set http.host=0.0.0.0 --data " + dir;

    assertEquals(2, Main.run(line.split(" ")));
  }
}
