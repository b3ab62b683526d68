package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.OidcConfig.Grant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OidcConfigTest {

  private static final Map<String, String> VALID =
      Map.of(
          "console.url", "https://ops.example/distric",
          "oidc.issuer", "https://id.example/realms/shop",
          "oidc.clientId", "console",
          "oidc.roles", "admin=/Platform Team, finance = cn=money");

  @Test
  void shouldReadRolesAndTheSecretFromAFile(@TempDir Path dir) throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("secret"), "s3cret\n");

    // when
    NodeConfig config =
        ConfigLoader.load(null, Map.of("DISTRIC_OIDC_CLIENT_SECRET_FILE", file.toString()), VALID)
            .config();

    // then
    assertEquals("s3cret", config.oidc().clientSecret());
    assertEquals(
        List.of(new Grant("admin", "/Platform Team"), new Grant("finance", "cn=money")),
        config.oidc().grants());
    assertEquals(
        "https://ops.example/distric/", config.console().address().orElseThrow().toString());
  }

  @ParameterizedTest
  @CsvSource({
    "oidc.issuer, http://id.example, https",
    "oidc.issuer, '', must name the provider",
    "oidc.clientId, '', has no effect",
    "oidc.audience, console, ID tokens",
    "oidc.tokenScope, distric, without oidc.audience",
    "oidc.tokenScope, read write, one scope",
    "oidc.tokenPersonClaim, uid, without oidc.audience",
    "oidc.personClaim, '', personClaim",
    "oidc.roles, Admin=platform, ROLE=GROUP",
    "oidc.roles, Pay/admin=platform, ROLE=GROUP",
    "oidc.roles, pay/eu/admin=platform, ROLE=GROUP",
    "oidc.roles, '', ROLE=GROUP",
    "console.url, '', needs console.url",
    "console.url, ops.example, must be a URL",
    "console.loginDuration, 31d, between 1s and 30d",
    "http.insecure, true, has no effect with http.insecure"
  })
  void shouldRefuseSettingsThatCannotWork(String key, String value, String advice) {
    // given
    Map<String, String> settings = new HashMap<>(VALID);
    settings.put(key, value);

    // when
    String error =
        assertThrows(ConfigException.class, () -> ConfigLoader.load(null, Map.of(), settings))
            .getMessage();

    // then
    assertTrue(error.contains(advice), error);
  }
}
