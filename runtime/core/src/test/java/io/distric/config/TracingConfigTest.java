package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TracingConfigTest {

  private static final String OTLP = "OTEL_EXPORTER_OTLP_";

  @ParameterizedTest
  @CsvSource({
    "ENDPOINT, '', http://a:4318, true",
    "ENDPOINT, https://A/otlp, https://a:443, true",
    "ENDPOINT, a:4317, http://a:4318, true",
    "TRACES_ENDPOINT, https://a/v1/traces, https://a, true",
    "ENDPOINT, https://a, https://b, false",
    "ENDPOINT, https://a, http://a, false",
    "ENDPOINT, http://a:4318, http://a:5318, false",
    "TRACES_ENDPOINT, https://a/v1/traces, https://b, false",
  })
  void shouldSendStandardHeadersOnlyToTheirCollector(
      String variable, String standard, String own, boolean sent) throws ConfigException {
    // given
    Map<String, String> environment = Map.of(OTLP + variable, standard, OTLP + "HEADERS", "key=1");

    // when
    TracingConfig tracing = load(environment, Map.of("tracing.endpoint", own));

    // then
    assertEquals(sent ? "key=1" : "", tracing.headers());
    assertEquals(!sent, tracing.ignoredVariables(environment).contains(OTLP + "HEADERS"));
    assertEquals(
        "key=2",
        load(environment, Map.of("tracing.endpoint", own, "tracing.headers", "key=2")).headers());
  }

  @Test
  void shouldNameTheVariablesWithoutEffect() throws ConfigException {
    // given
    Map<String, String> environment =
        Map.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT", "http://a:4318",
            "OTEL_SDK_DISABLED", "true",
            "OTEL_SERVICE_NAME", "overridden",
            "OTEL_TRACES_EXPORTER", "",
            "LANG", "C");

    // when
    TracingConfig tracing = load(environment, Map.of("tracing.service", "shop"));

    // then
    assertEquals("http://a:4318", tracing.endpoint());
    assertEquals(
        List.of("OTEL_SDK_DISABLED", "OTEL_SERVICE_NAME"), tracing.ignoredVariables(environment));
  }

  private static TracingConfig load(Map<String, String> environment, Map<String, String> flags)
      throws ConfigException {
    return ConfigLoader.load(null, environment, flags).config().tracing();
  }
}
