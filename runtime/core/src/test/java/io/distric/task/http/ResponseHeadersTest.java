package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.secret.Mask;
import java.net.http.HttpHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    ResponseHeaders.add(result, headers, Objects.requireNonNull(HttpAddress.parse(URL)), mask);

    // then
    assertEquals(shown, mask.inData(result.getOrDefault("location", "missing").toString()));
  }

  @ParameterizedTest
  @CsvSource({
    URL + ", more?page=2, https://hooks.test***more?page=2",
    URL + ", send/7, ***/7",
    URL + ", /jobs/7, https://hooks.test/jobs/7",
    "k7Qw2xLp9ZrT4m, more, https://hooks.test/***/more",
    "key-of-all-customers, ../all-customers, https://hooks.test/all-customers"
  })
  void shouldHideThePartOfASecretPathInALink(String secret, String link, String shown) {
    // given
    Mask mask = Mask.NONE.with(secret);
    var headers =
        HttpHeaders.of(Map.of("Link", List.of("<" + link + ">; rel=next")), (_, _) -> true);
    Map<String, Object> result = new HashMap<>();

    // when
    ResponseHeaders.add(result, headers, Objects.requireNonNull(HttpAddress.parse(URL)), mask);

    // then
    assertEquals(Map.of("next", shown), result.get("links"));
  }
}
