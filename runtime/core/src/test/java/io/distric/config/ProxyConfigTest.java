package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProxyConfigTest {

  private static final String URL = "http://proxy.test:3128";

  @ParameterizedTest
  @CsvSource({
    "shop.test,   SHOP.test.,      false",
    "*.shop.test, api.shop.test,   false",
    "shop.test,   myshop.test,     true",
    "shop.test,   shop.test.other, true",
    "10.0.0.0/9,  10.127.0.1,      false",
    "10.0.0.0/9,  10.128.0.1,      true",
    "10.0.0.0/9,  shop.test,       true",
    "fd00::/8,    fd12::1,         false",
    "::1,         0.0.0.1,         true",
  })
  void shouldCallOnlyTheExceptionsDirectly(String except, String host, boolean proxied) {
    assertEquals(proxied, new ProxyConfig(URL, "", "", except).isUsedFor(host));
  }

  @Test
  void shouldNameTheVariablesOfOtherProgramsOnlyWithoutAProxy() {
    // given
    String url = "http://127.0.0.1:3128";
    Map<String, String> environment = Map.of("https_proxy", url, "HTTP_PROXY", "");

    // then
    assertEquals(List.of("https_proxy"), ProxyConfig.NONE.ignoredVariables(environment));
    assertEquals(List.of(), new ProxyConfig(url, "", "", "").ignoredVariables(environment));
  }

  @Test
  void shouldCallThisMachineDirectlyByDefault() {
    // when
    ProxyConfig proxy = ConfigLoader.with(Map.of("proxy.url", URL)).proxy();

    // then
    assertTrue(proxy.isUsedFor("shop.test"));
    assertFalse(proxy.isUsedFor("localhost") || proxy.isUsedFor("127.0.0.1"));
    assertFalse(NodeConfig.defaults().proxy().isUsedFor("shop.test"));
  }

  @ParameterizedTest
  @CsvSource({
    "proxy.url,      https://proxy.test:3128",
    "proxy.url,      http://ann:SECRET@proxy.test:3128",
    "proxy.url,      http://proxy.test:99999",
    "proxy.user,     ann",
    "proxy.password, SECRET",
    "proxy.except,   shop.test:80",
    "proxy.except,   10.0.0.0/33",
    "proxy.except,   10.*",
  })
  void shouldRefuseASettingWithoutShowingThePassword(String key, String value) {
    // when
    String message =
        assertThrows(
                ConfigException.class, () -> ConfigLoader.load(null, Map.of(), Map.of(key, value)))
            .toString();

    // then
    assertTrue(message.contains(key), message);
    assertFalse(message.contains("SECRET"), message);
  }

  @Test
  void shouldHideTheLogin() {
    // given
    ProxyConfig proxy = new ProxyConfig(URL, "an", "SECRET", "");

    // then
    assertEquals("got Basic ***", proxy.hideLogin("got " + proxy.login()));
    assertFalse(proxy.toString().contains("SECRET"));
  }
}
