package io.distric.verticle.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OutgoingCallsTest {

  @ParameterizedTest
  @CsvSource({
    "jdk.httpclient.connectionPoolSize, true",
    "jdk.httpclient.keepalive.timeout.h2, true",
    "jdk.internal.httpclient.disableHostnameVerification, true",
    "jdk.httpclient.keepalive.timeout, false",
    "jdk.httpclient.allowRestrictedHeaders, false",
    "https.proxyHost, false"
  })
  void shouldNameThePropertiesWithoutEffect(String name, boolean ignored) {
    // when, then
    assertEquals(ignored, OutgoingCalls.ignoredProperties(Set.of(name)).contains(name));
  }
}
