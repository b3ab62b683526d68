package io.distric.dsl.ast;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings of an endpoint, which receives the webhooks of another system, with their defaults.
 *
 * @param name last part of its path, {@code /hooks/NAME}
 * @param secrets names of the secrets; a request with any of them is valid
 * @param tolerance maximum difference between a signed time and the clock of the node
 * @param id places of the message id; the first one that has a value counts
 * @param requiresId whether a request without an id is refused
 * @param key places of the partition key; the first one that has a value counts
 * @param headers names of the headers that rules can read, in lower case
 * @param roles the roles that it has as the sender of its messages
 * @param idDays number of days for which its message ids are remembered at least; 0: as long as
 *     those of other clients
 */
public record Endpoint(
    String name,
    Signature signature,
    List<String> secrets,
    Duration tolerance,
    List<Place> id,
    boolean requiresId,
    List<Place> key,
    List<String> headers,
    List<String> roles,
    int idDays) {

  /** Maximum of {@link #idDays}. */
  public static final int ID_DAYS_MAX = 30;

  public Endpoint {
    secrets = List.copyOf(secrets);
    id = List.copyOf(id);
    key = List.copyOf(key);
    headers = List.copyOf(headers);
    roles = List.copyOf(roles);
  }

  /** A way to sign requests with HMAC-SHA256, or to send the secret itself. */
  public enum Scheme {
    STRIPE,
    GITHUB,
    STANDARD_WEBHOOKS,
    /** A signature of the body, in a header that the endpoint names. */
    HMAC_SHA256,
    /** {@link #STANDARD_WEBHOOKS} with other names of headers. */
    SVIX,
    SLACK,
    SHOPIFY,
    /** The secret is the token in a header, by default {@code Authorization}. */
    BEARER,
    /** The secret is the password in the header {@code Authorization}. */
    BASIC;

    /** Returns its name after {@code verify}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Finds a scheme by its name after {@code verify}. */
    public static Optional<Scheme> find(String word) {
      return Arrays.stream(values()).filter(scheme -> scheme.word().equals(word)).findFirst();
    }

    /** Returns whether the signature includes the time of the request. */
    public boolean signsTime() {
      return this == STRIPE || this == STANDARD_WEBHOOKS || this == SVIX || this == SLACK;
    }

    /** Returns whether only endpoints have this scheme, and not the option {@code sign}. */
    public boolean onlyVerifies() {
      return this == SVIX || this == SLACK || this == SHOPIFY || sendsSecret();
    }

    /** Returns whether requests contain the secret itself, and no signature. */
    public boolean sendsSecret() {
      return this == BEARER || this == BASIC;
    }
  }

  /**
   * The form of the signatures of an endpoint.
   *
   * @param header name of the header that contains them
   * @param prefix text before each signature or token; for {@link Scheme#BASIC} the user and a
   *     colon
   * @param base64 whether they are written in Base64; otherwise they are hexadecimal
   */
  public record Signature(Scheme scheme, String header, String prefix, boolean base64) {}

  /** A part of a request. */
  public sealed interface Place {

    /** A header. */
    record Header(String name) implements Place {}

    /** A field of the payload. */
    record Field(Expr.Path path) implements Place {}

    /**
     * Several values that together make an id.
     *
     * @param parts the places of each value; the first one that has a value counts
     */
    record Joined(List<List<Place>> parts) implements Place {

      public Joined {
        parts = parts.stream().map(List::copyOf).toList();
      }
    }
  }
}
