package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ConnectionSettingsTest {

  @Test
  void shouldShowAnAddressOutsideTheConnectionWithoutLoginAndQuery() {
    ConnectionSettings shop =
        new ConnectionSettings("shop", Map.of("url", "https://a.example/v1"), List.of(), "");

    UnresolvedException refusal =
        assertThrows(
            UnresolvedException.class, () -> shop.url("https://u:p@b.example/jobs/7?key=k"));

    assertEquals(
        "path must begin with / or with the url of connection 'shop', but is"
            + " https://b.example/jobs/7; the request was not sent",
        refusal.getMessage());
  }
}
