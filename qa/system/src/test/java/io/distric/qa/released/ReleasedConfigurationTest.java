package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.launch.Main;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file with all settings of a release stays valid. */
final class ReleasedConfigurationTest {

  @ParameterizedTest
  @ValueSource(strings = {"f94d094a", "d3f4183e", "a4f23fec", "c7aca5c92", "23f26993e"})
  void shouldAcceptEachSetting(String release) {
    // given
    Path file = Path.of("../released", release, "reference.yaml");

    // when
    int exit = Main.run(new String[] {"config", "validate", "--config", file.toString()});

    // then
    assertEquals(0, exit);
  }
}
