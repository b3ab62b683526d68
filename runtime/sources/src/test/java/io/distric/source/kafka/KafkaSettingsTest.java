package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.KafkaConfig;
import io.distric.source.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests settings with which the clients cannot be created, so that they need no broker. */
final class KafkaSettingsTest {

  @TempDir private Path dir;

  /** Only the admin client has the setting {@code retries}. */
  @ParameterizedTest
  @ValueSource(strings = {"fetch.max.wait.ms", "retries"})
  void shouldNotShowValuesOfTheSettings(String name) throws Exception {
    // given
    KafkaConfig config = config(name + "=secret\n");

    // when
    IOException refusal = assertThrows(IOException.class, () -> KafkaSettings.of(config));

    // then
    assertEquals(
        "kafka.propertiesFile '" + config.propertiesFile() + "' has an invalid value for " + name,
        refusal.getMessage());
    assertNull(refusal.getCause());
  }

  @Test
  void shouldNameTheCauseIfAClientCannotBeCreated() throws Exception {
    // when
    String text =
        fault(
            """
            security.protocol=SSL
            ssl.truststore.password=secret
            ssl.truststore.location=no-such-file
            """);

    // then
    assertTrue(text.contains("NoSuchFileException: no-such-file"), text);
  }

  @Test
  void shouldNotQuoteABrokenLogin() throws Exception {
    // when
    String text =
        fault(
            """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required secret;
            """);

    // then
    assertTrue(text.contains("IllegalArgumentException"), text);
    assertFalse(text.contains("secret"), text);
  }

  @Test
  void shouldNameThePropertyThatAllowsATokenUrl() throws Exception {
    // when
    String text =
        fault(
            """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=OAUTHBEARER
            sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
            sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
            sasl.oauthbearer.client.credentials.client.id=distric
            sasl.oauthbearer.client.credentials.client.secret=secret
            sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:%d/token
            """
                .formatted(FreePort.find()));

    // then
    assertTrue(
        text.contains("system property org.apache.kafka.sasl.oauthbearer.allowed.urls"), text);
  }

  private String fault(String properties) throws IOException {
    KafkaConfig config = config(properties);
    KafkaSettings settings = KafkaSettings.of(config);
    return KafkaFaults.explain(assertThrows(KafkaException.class, settings::admin), config);
  }

  private KafkaConfig config(String properties) throws IOException {
    Path file = Files.writeString(dir.resolve("file"), properties);
    return ConfigLoader.with(
            Map.of(
                "kafka.servers",
                "127.0.0.1:" + FreePort.find(),
                "kafka.topics",
                "orders",
                "kafka.propertiesFile",
                file.toString()))
        .kafka();
  }
}
