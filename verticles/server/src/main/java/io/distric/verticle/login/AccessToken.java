package io.distric.verticle.login;

import io.distric.access.Client;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A token with a valid signature that a client has sent to the API. */
record AccessToken(JsonObject header, Claims claims) {

  /** Values of the claims {@code typ} of Keycloak and {@code token_use} of Amazon Cognito. */
  private static final Set<String> OTHER_USES = Set.of("id", "refresh", "offline", "logout");

  /** Throws unless the token is an access token for this API, and valid at a time. */
  void check(Instant now) throws SsoException {
    claims.check(claims.config().audience(), now);
    Optional<String> sign = signOfOtherType();
    if (sign.isPresent()) {
      throw new SsoException("the token is no access token, because it has " + sign.get());
    }
    if (isBound()) {
      throw new SsoException(
          "the token is bound to a key or certificate (claim 'cnf' or type 'DPoP'), whose proof"
              + " this node cannot check; ask the provider for a bearer token");
    }
    String required = claims.config().tokenScope();
    if (!required.isEmpty() && !required.equals("*") && !scopes().contains(required)) {
      throw new SsoException(
          "the token lacks the scope '%s' (oidc.tokenScope); it has %s"
              .formatted(required, scopes()));
    }
  }

  /**
   * Returns the person or the program that has the token.
   *
   * @param names known names by client names, because access tokens often have none
   */
  Client client(Map<String, String> names) {
    String claim = claims.config().tokenPersonClaim();
    if (claim.isEmpty()) {
      return claims.person(claims.subject(), false, names);
    }
    Optional<String> key = claims.text(claim);
    return claims.person(key.orElse(claims.subject()), key.isPresent() || isOfProgram(), names);
  }

  /** A token without a person has its application as the subject (RFC 9068, section 2.2). */
  private boolean isOfProgram() {
    return Stream.of("client_id", "cid")
        .flatMap(claim -> claims.text(claim).stream())
        .anyMatch(claims.subject()::equals);
  }

  /** Whether only the owner of a key may use the token (RFC 7800, 8705 and 9449). */
  private boolean isBound() {
    return claims.json().getValue("cnf") != null
        || claims.text("typ").orElse("").equalsIgnoreCase("DPoP");
  }

  /** Most providers do not mark access tokens, so only the signs of other types can be checked. */
  private Optional<String> signOfOtherType() {
    String type = String.valueOf(header.getValue("typ")).toLowerCase(Locale.ROOT);
    boolean marked = type.equals("at+jwt") || type.equals("application/at+jwt");
    if (!marked && type.endsWith("+jwt")) {
      return Optional.of("the type '" + type + "'");
    }
    for (String claim : List.of("typ", "token_use")) {
      String use = claims.text(claim).orElse("");
      if (OTHER_USES.contains(use.toLowerCase(Locale.ROOT))) {
        return Optional.of("the type '" + use + "'");
      }
    }
    if (marked) {
      return Optional.empty();
    }
    // Some providers copy the nonce of a login into its access token.
    boolean unscoped = scopes().isEmpty();
    if (unscoped && claims.texts("aud").contains(claims.config().clientId())) {
      return Optional.of("the console as an audience, and no scope");
    }
    return Stream.of("events", "at_hash", "c_hash", "nonce")
        .filter(claim -> unscoped || !claim.equals("nonce"))
        .filter(claims.json()::containsKey)
        .map(claim -> "the claim '" + claim + "'")
        .findFirst();
  }

  private List<String> scopes() {
    return Stream.of("scope", "scp")
        .flatMap(claim -> claims.texts(claim).stream())
        .flatMap(text -> Arrays.stream(text.split(" ", -1)))
        .filter(scope -> !scope.isEmpty())
        .toList();
  }
}
