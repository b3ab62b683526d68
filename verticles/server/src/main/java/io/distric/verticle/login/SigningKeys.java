package io.distric.verticle.login;

import io.distric.verticle.vertx.TokenVerifier;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The public keys with which a provider signs tokens. Immutable. */
final class SigningKeys {

  private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);

  /**
   * The accepted algorithms by the curve or type of a key. HMAC and {@code none} are missing,
   * because anybody could sign with a public key as the secret, or with no key.
   */
  private static final Map<String, List<String>> ALGORITHMS =
      Map.of(
          "RSA", List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512"),
          "P-256", List.of("ES256"),
          "P-384", List.of("ES384"),
          "P-521", List.of("ES512"));

  private static final List<String> PUBLIC_FIELDS = List.of("kty", "n", "e", "crv", "x", "y");
  private static final int KEYS_MAX = 100;

  private final List<Key> keys = new ArrayList<>();

  private record Key(@Nullable Object id, String algorithm, TokenVerifier verifier) {}

  /** Reads a JSON Web Key Set. Leaves out keys for other purposes and algorithms. */
  SigningKeys(JsonObject set) throws SsoException {
    if (set.getValue("keys") instanceof JsonArray all) {
      all.stream()
          .limit(KEYS_MAX)
          .filter(JsonObject.class::isInstance)
          .map(JsonObject.class::cast)
          .filter(key -> "sig".equals(key.getValue("use", "sig")))
          .forEach(this::add);
    }
    if (keys.isEmpty()) {
      throw new SsoException("the provider publishes no RSA or EC key for signatures");
    }
  }

  /**
   * Returns the claims of a token with a valid signature. Returns no value if these keys lack the
   * one that the token names.
   */
  Optional<JsonObject> verify(String token) throws SsoException {
    JsonObject header = header(token);
    Object algorithm = header.getValue("alg", "");
    if (ALGORITHMS.values().stream()
        .flatMap(List::stream)
        .noneMatch(each -> each.equals(algorithm))) {
      throw new SsoException("the token is not signed with RSA or ECDSA");
    }
    Object id = header.getValue("kid");
    boolean known = false;
    for (Key key : keys) {
      if (id == null || id.equals(key.id)) {
        known = true;
        Optional<JsonObject> claims =
            key.algorithm.equals(algorithm) ? key.verifier.claims(token) : Optional.empty();
        if (claims.isPresent()) {
          return claims;
        }
      }
    }
    if (known && id != null) {
      throw new SsoException("the signature of the token is wrong");
    }
    return Optional.empty();
  }

  /** Returns the header of a token. Does not check the signature. */
  static JsonObject header(String token) throws SsoException {
    return TokenVerifier.header(token)
        .orElseThrow(() -> new SsoException("the token is not a signed JSON Web Token"));
  }

  private void add(JsonObject key) {
    String kind = String.valueOf(key.getValue("crv", key.getValue("kty")));
    for (String algorithm : ALGORITHMS.getOrDefault(kind, List.of())) {
      if (algorithm.equals(key.getValue("alg", algorithm))) {
        JsonObject usable = JsonObject.of("alg", algorithm, "use", "sig");
        PUBLIC_FIELDS.stream()
            .filter(key::containsKey)
            .forEach(field -> usable.put(field, key.getValue(field)));
        try {
          keys.add(new Key(key.getValue("kid"), algorithm, new TokenVerifier(usable)));
        } catch (RuntimeException e) {
          LOG.debug("A key of the provider cannot be used for {}", algorithm, e);
        }
      }
    }
  }
}
