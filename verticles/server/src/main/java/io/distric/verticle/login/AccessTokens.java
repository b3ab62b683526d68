package io.distric.verticle.login;

import io.distric.access.Client;
import io.distric.access.VisibleText;
import io.distric.catalog.keys.AccessService;
import io.distric.config.OidcConfig;
import io.distric.verticle.login.Provider.Published;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Identifies clients by the access tokens of the provider. Never blocks. Thread-safe. */
final class AccessTokens {

  private static final Logger LOG = LoggerFactory.getLogger(AccessTokens.class);
  private static final int CHECKED_MAX = 2_000;

  /** gRPC and TCP allow longer keys than HTTP. */
  private static final int CHARS_MAX = 8 << 10;

  private final OidcConfig config;
  private final Provider provider;
  private final AccessService access;
  private final InstantSource clock;

  /** Valid tokens, so that not each request needs the check of a signature. */
  private final Map<String, Checked> checked = new ConcurrentHashMap<>();

  /** A token that is valid while the provider's keys stay the same. */
  private record Checked(Client client, long expiresAtSecond, SigningKeys keys) {}

  AccessTokens(OidcConfig config, Provider provider, AccessService access, InstantSource clock) {
    this.config = config;
    this.provider = provider;
    this.access = access;
    this.clock = clock;
  }

  /** Returns whether a text looks like a JSON Web Token. Access keys never do. */
  static boolean isToken(String text) {
    return text.startsWith("ey") && text.indexOf('.') > 0;
  }

  /**
   * Returns the client that has a token, or null if the token is invalid. Returns {@link
   * Client#UNCHECKED_TOKEN} if this node must first ask the provider for its keys.
   */
  @Nullable Client client(String token) {
    try {
      return identify(token);
    } catch (SsoException e) {
      LOG.debug("An access token is refused: {}", VisibleText.of(e.reason()));
      return null;
    }
  }

  /** Returns why a token is invalid. */
  Optional<String> fault(String token) {
    try {
      var _ = identify(token);
      return Optional.empty();
    } catch (SsoException e) {
      return Optional.of(e.reason());
    }
  }

  private Client identify(String token) throws SsoException {
    if (config.lacksTokenScope() && access.isUpgraded()) {
      throw new SsoException(
          "this node accepts no access tokens, because oidc.tokenScope is not set; set it to the"
              + " scope of the API, or to * for each token with its audience");
    }
    if (token.length() > CHARS_MAX) {
      throw new SsoException(
          "the token has more than %d characters; let the provider send fewer groups"
              .formatted(CHARS_MAX));
    }
    Published published = provider.known();
    if (published == null) {
      var _ = provider.confirmKeys();
      return Client.UNCHECKED_TOKEN;
    }
    Checked known = checked.get(token);
    if (known != null && known.expiresAtSecond <= clock.instant().getEpochSecond()) {
      throw Claims.expired(known.expiresAtSecond);
    }
    return known != null && known.keys.equals(published.keys())
        ? known.client
        : check(token, published.keys());
  }

  private Client check(String token, SigningKeys keys) throws SsoException {
    Optional<JsonObject> signed = keys.verify(token);
    if (signed.isEmpty()) {
      if (provider.confirmKeys() && provider.has(keys)) {
        throw new SsoException("the provider does not publish the key of the token");
      }
      return Client.UNCHECKED_TOKEN;
    }
    Claims claims = new Claims(config, signed.get());
    AccessToken content = new AccessToken(SigningKeys.header(token), claims);
    content.check(clock.instant());
    Client client = content.client(access.state().logins().names());
    if (!client.namespaces().isEmpty()) {
      access.noteName(client);
    }
    if (checked.size() >= CHECKED_MAX) {
      checked.clear();
    }
    checked.put(token, new Checked(client, claims.expiresAtSecond(), keys));
    return client;
  }
}
