package io.distric.task.http;

import io.distric.access.Sha256;
import io.distric.dsl.ast.Endpoint.Scheme;
import io.distric.endpoint.SignedRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Signs the request of {@code notify.webhook} as its option {@code sign} says. */
final class HttpSignature {

  private HttpSignature() {}

  /**
   * Returns the headers of the signature.
   *
   * @param sign the option, as {@link io.distric.dsl.expand.TaskSettings} passes it
   * @param id id of the message, the same in all attempts
   * @param body JSON in UTF-8
   * @throws IllegalArgumentException if the secret does not fit the scheme
   */
  static Map<String, List<String>> headers(Map<?, ?> sign, String id, Instant now, byte[] body) {
    if (!(sign.get("secret") instanceof String secret)) {
      throw new IllegalArgumentException("the option 'sign' has no secret");
    }
    Scheme scheme = Scheme.find(String.valueOf(sign.get("scheme"))).orElseThrow();
    byte[] key =
        SignedRequest.key(scheme, secret)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the secret for standard_webhooks must be whsec_ and a key in Base64"));
    String time = Long.toString(now.getEpochSecond());
    String preamble =
        switch (scheme) {
          case STRIPE -> time + ".";
          case STANDARD_WEBHOOKS -> id + "." + time + ".";
          case GITHUB, HMAC_SHA256 -> "";
          case SVIX, SLACK, SHOPIFY, BEARER, BASIC -> throw onlyVerifies(scheme);
        };
    byte[] hash = Sha256.sign(key, preamble + new String(body, StandardCharsets.UTF_8));
    String signature =
        sign.get("prefix")
            + (Boolean.TRUE.equals(sign.get("base64"))
                ? Base64.getEncoder().encodeToString(hash)
                : HexFormat.of().formatHex(hash));
    String header = String.valueOf(sign.get("header"));
    return switch (scheme) {
      case STRIPE -> Map.of(header, List.of("t=" + time + "," + signature));
      case STANDARD_WEBHOOKS ->
          Map.of(
              header,
              List.of(signature),
              "webhook-id",
              List.of(id),
              "webhook-timestamp",
              List.of(time));
      case GITHUB -> Map.of(header, List.of(signature), "X-GitHub-Delivery", List.of(id));
      case HMAC_SHA256 -> Map.of(header, List.of(signature));
      case SVIX, SLACK, SHOPIFY, BEARER, BASIC -> throw onlyVerifies(scheme);
    };
  }

  private static IllegalArgumentException onlyVerifies(Scheme scheme) {
    return new IllegalArgumentException("the option 'sign' cannot use " + scheme.word());
  }
}
