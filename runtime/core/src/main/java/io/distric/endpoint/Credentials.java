package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.access.Sha256;
import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Endpoint.Scheme;
import io.distric.endpoint.EndpointRefusal.Reason;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;

/**
 * The token, or the user and password, in a header of a request. Only their hash is kept and
 * compared, so the time of a comparison reveals neither content nor length. Immutable.
 */
public final class Credentials implements Proof {

  private final Endpoint.Signature form;
  private final byte[] hash;

  private Credentials(Endpoint.Signature form, byte[] given) {
    this.form = form;
    this.hash = Sha256.digest().digest(given);
  }

  /**
   * Reads the header of a request.
   *
   * @throws EndpointRefusal if it is missing or has another form; it quotes nothing of the header
   */
  public static Credentials read(Endpoint endpoint, RequestHeaders headers) throws EndpointRefusal {
    Endpoint.Signature form = endpoint.signature();
    String value = headers.text(form.header());
    if (value == null) {
      throw malformed(form, "is missing or empty");
    }
    String start = start(form);
    if (!value.regionMatches(true, 0, start, 0, start.length())) {
      throw malformed(form, "has another form");
    }
    // HTTP servers read each byte of a header as one character.
    byte[] given = value.substring(start.length()).strip().getBytes(ISO_8859_1);
    try {
      return new Credentials(form, form.base64() ? Base64.getDecoder().decode(given) : given);
    } catch (IllegalArgumentException _) {
      throw malformed(form, "has no valid Base64");
    }
  }

  /** Returns the header {@code WWW-Authenticate} for a refusal; empty if it needs none. */
  public static Optional<String> challenge(Endpoint endpoint, Reason reason) {
    if (reason != Reason.NO_CREDENTIALS && reason != Reason.WRONG_CREDENTIALS) {
      return Optional.empty();
    }
    Scheme scheme = endpoint.signature().scheme();
    if (!isStandard(endpoint.signature())) {
      return Optional.empty();
    }
    String start = word(scheme) + " realm=\"" + endpoint.name() + "\"";
    if (scheme == Scheme.BASIC) {
      return Optional.of(start + ", charset=\"UTF-8\"");
    }
    return Optional.of(
        reason == Reason.NO_CREDENTIALS ? start : start + ", error=\"invalid_token\"");
  }

  @Override
  public boolean matches(byte[] key, byte[] body, int length) {
    MessageDigest expected = Sha256.digest();
    if (form.scheme() == Scheme.BASIC) {
      expected.update(form.prefix().getBytes(UTF_8));
    }
    return MessageDigest.isEqual(expected.digest(key), hash);
  }

  @Override
  public EndpointRefusal mismatch(int bodyBytes) {
    return refusal(
        Reason.WRONG_CREDENTIALS,
        form.scheme() == Scheme.BASIC
            ? "the user or the password is wrong; check that the sender has the user and the secret"
                + " of the endpoint"
            : "the token is wrong; check that the sender has the secret of the endpoint, and not an"
                + " access key");
  }

  /** Returns the text before the credentials. */
  private static String start(Endpoint.Signature form) {
    return form.scheme() == Scheme.BASIC ? "Basic " : form.prefix();
  }

  /** Returns whether the form is an authentication scheme of HTTP. */
  private static boolean isStandard(Endpoint.Signature form) {
    return form.header().equalsIgnoreCase("Authorization")
        && start(form).strip().equalsIgnoreCase(word(form.scheme()));
  }

  private static String word(Scheme scheme) {
    return scheme == Scheme.BASIC ? "Basic" : "Bearer";
  }

  private static EndpointRefusal malformed(Endpoint.Signature form, String fault) {
    return refusal(
        Reason.NO_CREDENTIALS,
        "the header %s %s; send %s%s"
            .formatted(
                form.header(),
                fault,
                start(form).isEmpty() ? "" : "'" + start(form).strip() + "' and ",
                form.base64() ? "USER:PASSWORD in Base64" : "the token"));
  }

  private static EndpointRefusal refusal(Reason reason, String detail) {
    return new EndpointRefusal(reason, ProblemCode.BAD_ENDPOINT_CREDENTIALS.problem(detail));
  }
}
