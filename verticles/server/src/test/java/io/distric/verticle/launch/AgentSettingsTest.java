package io.distric.verticle.launch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigException;
import io.distric.config.ConfigLoader;
import io.distric.config.LoadedConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AgentSettingsTest {

  @Test
  void shouldNameTheSettingsOfAWorkerWithoutTheirValues() throws ConfigException {
    // given
    LoadedConfig loaded = ConfigLoader.load(null, Map.of(), Map.of("http.key", "7731".repeat(10)));

    // when
    String message =
        assertThrows(ConfigException.class, () -> AgentSettings.requireValid(loaded)).toString();

    // then
    assertTrue(message.matches("(?s).*http.key +does not apply.*node.id +is missing.*"), message);
    assertFalse(message.contains("7731"), message);
  }
}
