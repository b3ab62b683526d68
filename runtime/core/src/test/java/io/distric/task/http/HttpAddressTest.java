package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpAddressTest {

  @ParameterizedTest
  @CsvSource({
    "http://h/a b, http://h/a%20b",
    "http://h/Zoë?q=ü, http://h/Zo%C3%AB?q=%C3%BC",
    "http://h/a[1]/b?c[]=2, http://h/a%5B1%5D/b?c[]=2",
    "http://[::1]:80/a[1], http://[::1]:80/a%5B1%5D",
    "http://h/a%20b?x=1&y=2, http://h/a%20b?x=1&y=2",
    "http://h/100%, http://h/100%25",
    "' https://h:8443/x#part ', https://h:8443/x",
    "HTTP://h/x|y, HTTP://h/x%7Cy",
  })
  void shouldEncodeWhatAUrlCannotContain(String given, String expected) {
    // then
    assertEquals(expected, parse(given).uri().toString());
  }

  @Test
  void shouldEncodeQueryParameters() {
    // given
    Map<String, Object> parameters = new LinkedHashMap<>();
    parameters.put("name", "Anna & Bob=1#ü+%41");
    parameters.put("none", null);
    parameters.put("page", 2);

    // then
    String encoded = "name=Anna%20%26%20Bob%3D1%23%C3%BC%2B%2541&page=2";
    assertEquals(
        "http://h/a?" + encoded, parse("http://h/a").withQuery(parameters).uri().toString());
    assertEquals(
        "http://h/a?x=1&" + encoded,
        parse("http://h/a?x=1#p").withQuery(parameters).uri().toString());
    assertEquals("http://h/a?x", parse("http://h/a?x").withQuery(Map.of()).uri().toString());
  }

  @Test
  void shouldAcceptHostNamesOfContainerNetworks() throws UnknownHostException {
    // when
    HttpAddress named = parse("http://payment_api:8080/x");

    // then
    assertEquals("payment_api", named.host());
    assertTrue(named.hasUnusualName());
    assertFalse(parse("http://[::1]:80/x").hasUnusualName());
    assertEquals("::1", parse("http://[::1]:80/x").host());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ftp://h/x", "/x", "http:///x", "http://", "h:80", "http://a b/"})
  void shouldRefuseInvalidAddresses(String given) {
    // then
    assertNull(HttpAddress.parse(given));
  }

  @Test
  void shouldTrustOnlyTheSameOriginOrItsSecureForm() {
    // given
    HttpAddress plain = parse("http://h/a");

    // then
    assertTrue(plain.trusts(parse("http://H:80/b")));
    assertTrue(plain.trusts(parse("https://h/b")));
    assertFalse(plain.trusts(parse("http://h:81/b")));
    assertFalse(plain.trusts(parse("http://other/b")));
    assertFalse(parse("https://h/a").trusts(plain));
  }

  private static HttpAddress parse(String given) {
    return Objects.requireNonNull(HttpAddress.parse(given), given);
  }

  @Test
  void shouldNotTakeAPasswordForThePort() {
    // when
    HttpAddress address = Objects.requireNonNull(HttpAddress.parse("https://u:secret@h/a"));

    // then
    assertEquals("https://h:443", address.origin());
  }
}
