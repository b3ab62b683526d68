package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.launch.Main;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A file with all settings of the last release stays valid. */
final class ReleasedConfigurationTest {

  @Test
  void shouldAcceptEachSetting() {
    // given
    Path file = Release.last().file("reference.yaml");

    // when
    int exit = Main.run(new String[] {"config", "validate", "--config", file.toString()});

    // then
    assertEquals(0, exit);
  }
}
