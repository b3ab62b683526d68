package io.distric.verticle.vertx;

import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.impl.jose.JWK;
import io.vertx.ext.auth.impl.jose.JWT;
import java.security.SignatureException;
import java.util.Optional;

/** Checks the signatures of JSON Web Tokens with one public key. Thread-safe. */
public final class TokenVerifier {

  private final JWT tokens;

  /**
   * Reads a JSON Web Key.
   *
   * @throws RuntimeException if the key cannot be used with its algorithm
   */
  public TokenVerifier(JsonObject key) {
    tokens = new JWT().addJWK(new JWK(key));
  }

  /** Returns the header of a well-formed token. Does not check the signature. */
  public static Optional<JsonObject> header(String token) {
    try {
      return Optional.ofNullable(JWT.parse(token).getJsonObject("header"));
    } catch (RuntimeException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the claims of a token that this key has signed. */
  public Optional<JsonObject> claims(String token) {
    try {
      return Optional.of(tokens.decode(token));
    } catch (SignatureException | RuntimeException wrong) {
      return Optional.empty();
    }
  }
}
