package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.secret.Mask;
import java.net.http.HttpHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the fields {@code location} and {@code links} of a request whose address has a secret. */
final class ResponseHeadersTest {
  private static final String URL = "https://hooks.test/k7Qw2xLp9ZrT4m/send";

  @ParameterizedTest
  @CsvSource({
    URL + ", status, missing",
    URL + ", send/7, ***/7",
    URL + ", /jobs/7, https://hooks.test/jobs/7",
    "k7Qw2xLp9ZrT4m, status, https://hooks.test/***/status"
  })
  void shouldRevealNoPartOfASecretPath(String secret, String location, String shown) {
    // given
    Mask mask = Mask.NONE.with(secret);
    HttpHeaders headers = HttpHeaders.of(Map.of("Location", List.of(location)), (_, _) -> true);
    Map<String, Object> result = new HashMap<>();

    // when
    ResponseHeaders.add(
        result, headers, Objects.requireNonNull(HttpAddress.parse(URL)), mask, LinkSeal.NONE);

    // then
    assertEquals(shown, mask.inData(result.getOrDefault("location", "missing").toString()));
  }

  @ParameterizedTest
  @CsvSource({
    URL + ", true, more?page=2, SEALED?page=2",
    URL + ", false, more?page=2, SEALED?page=2",
    URL + ", true, send/7, SEALED",
    URL + ", false, send/7, ***/7",
    URL + ", true, /jobs/7, https://hooks.test/jobs/7",
    "k7Qw2xLp9ZrT4m, true, more, SEALED",
    "k7Qw2xLp9ZrT4m, true, /a?page=2&key=k7Qw2xLp9ZrT4m, SEALED&page=2"
  })
  void shouldHideThePartOfASecretPathInALink(
      String secret, boolean wholes, String link, String shown) {
    // given
    LinkSeal seal = new LinkSeal(new TreeMap<>(Map.of("hook", secret)), "", wholes);
    Mask mask = Mask.NONE.with(secret);
    var headers =
        HttpHeaders.of(Map.of("Link", List.of("<" + link + ">; rel=next")), (_, _) -> true);
    Map<String, Object> result = new HashMap<>();

    // when
    ResponseHeaders.add(
        result, headers, Objects.requireNonNull(HttpAddress.parse(URL)), mask, seal);

    // then
    String links = mask.inData(String.valueOf(result.get("links")));
    assertEquals("{next=" + shown + "}", links.replaceFirst("[*]{3}sealed:hook:[\\w-]+", "SEALED"));
  }
}
