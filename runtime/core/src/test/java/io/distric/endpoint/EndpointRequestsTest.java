package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Sha256;
import io.distric.config.SecretsConfig;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.secret.Secrets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EndpointRequestsTest {

  private static final Instant NOW = Instant.ofEpochSecond(1000);
  private static final String STRIPE = "verify stripe(secret(\"a\"), secret(\"b\"))";
  private static final String SOME = "ab".repeat(32);
  private static final RequestHeaders FORM =
      Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8")::get;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stripe            | t=699,v1=SOME  | 301 s in the past
          stripe            | t=1301,v1=SOME | 301 s in the future
          stripe            | v1=SOME        | must have the time
          stripe            | t=1000,v0=SOME | no signature that begins with 'v1='
          stripe            | t=1000,v1=     | must be 32 bytes
          github            | SOME           | begins with 'sha256='
          github            | sha256=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA= | its encoding is base64
          standard_webhooks | v1,SOME        | its encoding is hex
          """)
  void shouldSayWhichCheckFailed(String scheme, String header, String reason) {
    // given
    Endpoint endpoint = endpoint("verify " + scheme + "(secret(\"a\"))");

    // when
    EndpointRefusal refusal =
        assertThrows(
            EndpointRefusal.class,
            () -> SignedRequest.read(endpoint, _ -> header.replace("SOME", SOME), NOW));

    // then
    assertEquals(401, refusal.problem().status());
    assertTrue(refusal.problem().detail().contains(reason), refusal.problem().detail());
  }

  @Test
  void shouldAcceptOneOfSeveralSignaturesWithTheRemainingSecret() throws Exception {
    // given
    Endpoint endpoint = endpoint(STRIPE);
    String signature = HexFormat.of().formatHex(Sha256.sign("key".getBytes(UTF_8), "700.{}"));
    SignedRequest request =
        SignedRequest.read(endpoint, _ -> "t=700,v1=" + SOME + ", v1=" + signature, NOW);

    // when
    EndpointKeys keys = keys(endpoint, Map.of("DISTRIC_SECRET_B", "key"));

    // then
    keys.verify(request, "{}rest".getBytes(UTF_8), 2);
    assertThrows(EndpointRefusal.class, () -> keys.verify(request, "{}rest".getBytes(UTF_8), 3));
    assertTrue(keys.faults().getFirst().contains("'a' is missing"), keys.faults().toString());
  }

  @ParameterizedTest
  @CsvSource({"''", "whsec_", "whsec_not base64"})
  void shouldVerifyNothingWithAnUnusableSecret(String value) throws Exception {
    // given
    Endpoint endpoint = endpoint("verify standard_webhooks(secret(\"a\"))");
    SignedRequest request = SignedRequest.read(endpoint(STRIPE), _ -> "t=1000,v1=" + SOME, NOW);

    // when
    EndpointKeys keys = keys(endpoint, Map.of("DISTRIC_SECRET_A", value));

    // then
    EndpointRefusal refusal =
        assertThrows(EndpointRefusal.class, () -> keys.verify(request, new byte[0], 0));
    assertEquals(EndpointRefusal.Reason.NO_SECRET, refusal.reason());
    assertFalse(keys.faults().getFirst().contains("not base64"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stripe | a=1&b=x+%2B%c3%a4&c&a=%&d=%4 | {"a":["1","%"],"b":"x +ä","c":"","d":"%4"}
          stripe | {"note":"&type=paid&"}       | {"note":"&type=paid&"}
          github | payload=%7B%22a%22%3A1%7D    | {"a":1}
          """)
  void shouldReadForms(String scheme, String body, String json) throws Exception {
    EndpointMessage message = read("verify " + scheme + "(secret(\"a\"))", FORM, body);

    assertEquals(json, new String(message.json(), UTF_8));
  }

  @Test
  void shouldTakeIdAndKeyFromTheFirstPlaceWithAValue() throws Exception {
    // given
    String settings = STRIPE + " id header(\"X-Id\") ?? items[0].id key a ?? header(\"X-Key\")";

    // when
    EndpointMessage message =
        read(settings, Map.of("X-Key", "k")::get, "{\"items\": [{\"id\": 1200}], \"a\": null}");
    EndpointMessage bare = read(settings, Map.of("X-Id", "i")::get, "{}");

    // then
    assertEquals("1200", message.id());
    assertEquals("k", message.key());
    assertEquals("i", bare.id());
    assertNull(bare.key());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a=1        | needs a text or number in the field ref
          ref=LONG   | has 129 characters
          ref=%ff    | byte 4 of the form is not UTF-8
          [{"ref":1}] | takes no lists
          {"ref":    | neither valid JSON nor a form
          """)
  void shouldRefuseBodiesWithoutAValidMessage(String body, String reason) {
    EndpointRefusal refusal =
        assertThrows(
            EndpointRefusal.class,
            () -> read(STRIPE + " id ref", FORM, body.replace("LONG", "x".repeat(129))));

    assertTrue(refusal.problem().detail().contains(reason), refusal.problem().detail());
  }

  private static EndpointKeys keys(Endpoint endpoint, Map<String, String> variables) {
    return EndpointKeys.read(endpoint, new Secrets(new SecretsConfig("", ""), variables, List.of()))
        .join();
  }

  private static EndpointMessage read(String settings, RequestHeaders headers, String body)
      throws EndpointRefusal {
    byte[] bytes = body.getBytes(UTF_8);
    return EndpointMessage.read(endpoint(settings), headers, bytes, bytes.length);
  }

  private static Endpoint endpoint(String settings) {
    SourceText source = new SourceText("a.distric", "endpoint e { " + settings + " }");
    return EndpointSettings.of(new SourceReader().read(source).model().endpoints().getFirst());
  }
}
