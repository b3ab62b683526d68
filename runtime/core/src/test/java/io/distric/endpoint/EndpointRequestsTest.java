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
import java.util.HashMap;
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
          stripe | a=1&b=x+%2B%c3%a4&c&a=%25&d== | {"a":["1","%"],"b":"x +ä","c":"","d":"="}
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
          ref=5%     | byte 4 of the form has a % without
          ref=%4x    | write it as %25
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

  @ParameterizedTest
  @CsvSource({"svix, svix-", "svix, webhook-", "standard_webhooks, svix-"})
  void shouldVerifyThePublishedExampleOfSvix(String scheme, String prefix) throws Exception {
    // given
    String settings = "verify " + scheme + "(secret(\"a\"))";
    String body = "{\"event_type\":\"ping\",\"data\":{\"success\":true}}";
    Map<String, String> headers =
        new HashMap<>(
            Map.of(
                prefix + "id", "msg_loFOjxBNrRLzqYUf",
                prefix + "timestamp", "1731705121",
                prefix + "signature", "v1,rAvfW3dJ/X/qxhsaXPOyyCGmRKsaKWcsNccKXlIktD0="));

    // when
    assertSigned(settings, "whsec_plJ3nmyCDGBKInavdOK15jsl", headers::get, 1731705121, body);
    String id = read(settings, headers::get, body).id();
    headers.put(scheme.equals("svix") ? "svix-id" : "webhook-id", "unsigned");

    // then
    assertEquals("msg_loFOjxBNrRLzqYUf", id);
    assertThrows(
        EndpointRefusal.class,
        () ->
            assertSigned(
                settings, "whsec_plJ3nmyCDGBKInavdOK15jsl", headers::get, 1731705121, body));
  }

  @Test
  void shouldVerifyThePublishedExampleOfSlack() throws Exception {
    // given
    String settings = "verify slack(secret(\"a\"))";
    String body =
        "token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow"
            + "&channel_id=G8PSS9T3V&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner"
            + "&command=%2Fwebhook-collect&text=&response_url=https%3A%2F%2Fhooks.slack.com"
            + "%2Fcommands%2FT1DC2JH3J%2F397700885554%2F96rGlfmibIGlgcZRskXaIFfN"
            + "&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c";
    RequestHeaders headers =
        Map.of(
                "X-Slack-Request-Timestamp", "1531420618",
                "X-Slack-Signature",
                    "v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503")
            ::get;

    // when
    assertSigned(settings, "8f742231b10e8888abcd99yyyzzz85a5", headers, 1531420618, body);
    EndpointMessage message = read(settings, FORM, body);

    // then
    assertEquals("398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c", message.id());
    assertEquals(new EndpointBody.Answer.Empty(), body(settings, FORM, body).answer());
    assertThrows(EndpointRefusal.class, () -> SignedRequest.read(endpoint(settings), headers, NOW));
  }

  @Test
  void shouldVerifyARequestOfShopify() throws Exception {
    // given: the signature is from openssl
    String settings = "verify shopify(secret(\"a\"))";
    RequestHeaders headers =
        Map.of(
                "X-Shopify-Hmac-Sha256", "yVxqfCx8dh6YTGjPZLS8qT8HJCkAqv27Mo07t1qw3LA=",
                "X-Shopify-Webhook-Id", "w1",
                "x-shopify-topic", "orders/paid")
            ::get;

    // when
    assertSigned(settings, "key", headers, 0, "{\"id\":1}");
    EndpointMessage message = read(settings, headers, "{\"id\":1}");

    // then
    assertEquals("w1", message.id());
    assertEquals(
        Map.of("x-shopify-topic", "orders/paid"),
        EndpointMessage.passedHeaders(endpoint(settings), headers));
  }

  @ParameterizedTest
  @CsvSource({"'', 4", "remember 36h, 2", "remember 30d, 30"})
  void shouldRememberIdsForWholeDays(String setting, int days) {
    assertEquals(days, endpoint(STRIPE + " " + setting).idDays());
  }

  /** Throws unless the body is valid, and asserts that a shorter one is not. */
  private static void assertSigned(
      String settings, String secret, RequestHeaders headers, long seconds, String body)
      throws EndpointRefusal {
    Endpoint endpoint = endpoint(settings);
    SignedRequest request = SignedRequest.read(endpoint, headers, Instant.ofEpochSecond(seconds));
    EndpointKeys keys = keys(endpoint, Map.of("DISTRIC_SECRET_A", secret));
    byte[] bytes = body.getBytes(UTF_8);
    keys.verify(request, bytes, bytes.length);
    assertThrows(EndpointRefusal.class, () -> keys.verify(request, bytes, bytes.length - 1));
  }

  private static EndpointKeys keys(Endpoint endpoint, Map<String, String> variables) {
    return EndpointKeys.read(endpoint, new Secrets(new SecretsConfig("", ""), variables, List.of()))
        .join();
  }

  private static EndpointMessage read(String settings, RequestHeaders headers, String body)
      throws EndpointRefusal {
    return EndpointMessage.of(endpoint(settings), headers, body(settings, headers, body));
  }

  private static EndpointBody body(String settings, RequestHeaders headers, String body)
      throws EndpointRefusal {
    byte[] bytes = body.getBytes(UTF_8);
    return EndpointBody.read(endpoint(settings), headers, bytes, bytes.length);
  }

  private static Endpoint endpoint(String settings) {
    SourceText source = new SourceText("a.distric", "endpoint e { " + settings + " }");
    return EndpointSettings.of(new SourceReader().read(source).model().endpoints().getFirst());
  }
}
