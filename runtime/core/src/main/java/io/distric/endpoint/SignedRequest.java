package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.endpoint.EndpointRefusal.Reason;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The signatures in the headers of a request, to compare them with its body. Immutable. */
public final class SignedRequest implements Proof {

  private static final String ALGORITHM = "HmacSHA256";
  private static final int SIGNATURE_BYTES = 32;
  private static final String KEY_PREFIX = "whsec_";
  private static final String SLACK_TIME = "X-Slack-Request-Timestamp";
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,15}");

  /** The signed text before the body. */
  private final String preamble;

  private final List<byte[]> signatures;

  private SignedRequest(String preamble, List<byte[]> signatures) {
    this.preamble = preamble;
    this.signatures = signatures;
  }

  /**
   * Reads the headers of a request.
   *
   * @throws EndpointRefusal if they have no signature, or a time outside of the tolerance
   */
  public static SignedRequest read(Endpoint endpoint, RequestHeaders headers, Instant now)
      throws EndpointRefusal {
    Endpoint.Signature form = endpoint.signature();
    return switch (form.scheme()) {
      case STRIPE -> {
        List<String> parts = List.of(required(headers, form.header()).split(","));
        String time = withPrefix("t=", parts).stream().findFirst().orElse("");
        List<byte[]> signatures = signatures(form, parts);
        checkTime(endpoint, time, "'t=' in the header " + form.header(), now);
        yield new SignedRequest(time + ".", signatures);
      }
      case STANDARD_WEBHOOKS, SVIX -> readStandard(endpoint, headers, now);
      case SLACK -> {
        List<byte[]> signatures = signatures(form, List.of(required(headers, form.header())));
        String time = required(headers, SLACK_TIME);
        checkTime(endpoint, time, "the header " + SLACK_TIME, now);
        yield new SignedRequest("v0:" + time + ":", signatures);
      }
      case GITHUB, SHOPIFY, HMAC_SHA256 ->
          new SignedRequest("", signatures(form, List.of(required(headers, form.header()))));
      case BEARER, BASIC -> throw new IllegalArgumentException(form.scheme() + " has no signature");
    };
  }

  private static SignedRequest readStandard(Endpoint endpoint, RequestHeaders headers, Instant now)
      throws EndpointRefusal {
    Endpoint.Signature usual = endpoint.signature();
    List<String> prefixes = EndpointSettings.headerPrefixes(usual.scheme());
    String prefix =
        prefixes.stream()
            .filter(it -> headers.text(it + "id") != null)
            .findFirst()
            .orElse(prefixes.getFirst());
    Endpoint.Signature form =
        new Endpoint.Signature(
            usual.scheme(), prefix + "signature", usual.prefix(), usual.base64());
    String value = required(headers, form.header());
    String id = required(headers, prefix + "id");
    String time = required(headers, prefix + "timestamp");
    List<byte[]> signatures = signatures(form, List.of(value.split(" ")));
    checkTime(endpoint, time, "the header " + prefix + "timestamp", now);
    return new SignedRequest(id + "." + time + ".", signatures);
  }

  /** Returns the key in a secret; empty if the secret does not have the form of the scheme. */
  public static Optional<byte[]> key(Endpoint.Scheme scheme, String secret) {
    // A header cannot carry white space around a token.
    String text = scheme == Endpoint.Scheme.BEARER ? secret.strip() : secret;
    Optional<byte[]> key =
        scheme == Endpoint.Scheme.STANDARD_WEBHOOKS || scheme == Endpoint.Scheme.SVIX
            ? decode(
                secret.substring(secret.startsWith(KEY_PREFIX) ? KEY_PREFIX.length() : 0), true)
            : Optional.of(text.getBytes(UTF_8));
    return key.filter(bytes -> bytes.length > 0);
  }

  @Override
  public boolean matches(byte[] key, byte[] body, int length) {
    Mac mac = mac(key);
    // HTTP servers read each byte of a header as one character.
    mac.update(preamble.getBytes(ISO_8859_1));
    mac.update(body, 0, length);
    byte[] expected = mac.doFinal();
    return signatures.stream().anyMatch(given -> MessageDigest.isEqual(expected, given));
  }

  @Override
  public EndpointRefusal mismatch(int bodyBytes) {
    return EndpointRefusal.ofSignature(
        Reason.WRONG_SIGNATURE,
        ("the signature does not match the body of %d bytes; check that the sender has the same"
                + " secret, and that no proxy changes the body")
            .formatted(bodyBytes));
  }

  private static Mac mac(byte[] key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("each JVM must have " + ALGORITHM, e);
    }
  }

  private static String required(RequestHeaders headers, String name) throws EndpointRefusal {
    String value = headers.text(name);
    if (value == null) {
      throw EndpointRefusal.ofSignature(
          Reason.NO_SIGNATURE, "the header " + name + " is missing or empty");
    }
    return value;
  }

  /** Returns the rest of the parts that begin with a prefix. */
  private static List<String> withPrefix(String prefix, List<String> parts) {
    return parts.stream()
        .map(String::strip)
        .filter(part -> part.startsWith(prefix))
        .map(part -> part.substring(prefix.length()))
        .toList();
  }

  private static List<byte[]> signatures(Endpoint.Signature form, List<String> parts)
      throws EndpointRefusal {
    List<String> texts = withPrefix(form.prefix(), parts);
    if (texts.isEmpty()) {
      throw EndpointRefusal.ofSignature(
          Reason.NO_SIGNATURE,
          "the header %s has no signature that begins with '%s'"
              .formatted(form.header(), form.prefix()));
    }
    List<byte[]> signatures = new ArrayList<>();
    texts.forEach(text -> signature(text, form.base64()).ifPresent(signatures::add));
    if (signatures.isEmpty()) {
      boolean other = signature(texts.getFirst(), !form.base64()).isPresent();
      throw EndpointRefusal.ofSignature(
          Reason.NO_SIGNATURE,
          "the signature in the header %s must be %d bytes in the encoding %s%s"
              .formatted(
                  form.header(),
                  SIGNATURE_BYTES,
                  encoding(form.base64()),
                  other
                      ? ", but its encoding is " + encoding(!form.base64())
                      : ", after the prefix '" + form.prefix() + "'"));
    }
    return signatures;
  }

  private static String encoding(boolean base64) {
    return base64 ? "base64" : "hex";
  }

  private static Optional<byte[]> signature(String text, boolean base64) {
    return decode(text, base64).filter(bytes -> bytes.length == SIGNATURE_BYTES);
  }

  /** Also reads the alphabet of Base64 for URLs. */
  private static Optional<byte[]> decode(String text, boolean base64) {
    try {
      return Optional.of(
          base64
              ? Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'))
              : HexFormat.of().parseHex(text));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static void checkTime(Endpoint endpoint, String time, String place, Instant now)
      throws EndpointRefusal {
    if (!SECONDS.matcher(time).matches()) {
      throw EndpointRefusal.ofSignature(
          Reason.WRONG_TIME, place + " must have the time in seconds since 1970");
    }
    long age = now.getEpochSecond() - Long.parseLong(time);
    long tolerance = endpoint.tolerance().toSeconds();
    if (Math.abs(age) > tolerance) {
      throw EndpointRefusal.ofSignature(
          Reason.WRONG_TIME,
          "the time of the signature is %d s in the %s, but the tolerance is %d s; check both clocks"
              .formatted(Math.abs(age), age > 0 ? "past" : "future", tolerance));
    }
  }
}
