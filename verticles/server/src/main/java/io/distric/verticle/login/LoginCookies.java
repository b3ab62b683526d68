package io.distric.verticle.login;

import io.distric.access.Client;
import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.catalog.keys.AccessService;
import io.distric.verticle.http.Clients;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.login.SignedCookies.Kind;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Begins and recognizes logins. The cookie of a login has the id of a key, or a person with their
 * roles. It counts only together with the token of the login. Thread-safe.
 */
final class LoginCookies implements Clients {

  private static final String ID = "id";
  private static final String BEGAN_AT = "began_at";
  private static final String PERSON = "person";
  private static final String NAME = "name";
  private static final String ROLES = "roles";
  private static final String GROUPS_NOTE = "groups_note";

  /** Field with the id of an access key; empty for the key of the node. */
  private static final String KEY = "key";

  private final SignedCookies cookies;
  private final AccessService access;
  private final Client holder;
  private final Duration duration;
  private final InstantSource clock;
  private final long startedAt;

  /**
   * Creates the logins of a node.
   *
   * @param holder the client that has the key of the node
   * @param duration time after which a login ends
   */
  LoginCookies(
      SignedCookies cookies,
      AccessService access,
      Client holder,
      Duration duration,
      InstantSource clock) {
    this.cookies = cookies;
    this.access = access;
    this.holder = holder;
    this.duration = duration;
    this.clock = clock;
    this.startedAt = clock.millis();
  }

  /** Logs in with the key of the node. */
  Login beginAsHolder(HttpServerRequest request) {
    return begin(request, JsonObject.of(KEY, ""), holder, SignedCookies.isFromHttps(request));
  }

  /** Logs in with an access key. Returns null if the key is invalid. */
  @Nullable Login beginWithKey(HttpServerRequest request, String key, Client client) {
    Token token = access.state().tokens().get(Sha256.hex(key));
    return token == null
        ? null
        : begin(
            request, JsonObject.of(KEY, token.id()), client, SignedCookies.isFromHttps(request));
  }

  void beginAsPerson(HttpServerRequest request, Client person, boolean secure) {
    JsonObject content =
        JsonObject.of(
                PERSON, person.name(), NAME, person.displayName(), ROLES, person.grantedRoles())
            .put(GROUPS_NOTE, person.groupsNote());
    access.noteName(person);
    var _ = begin(request, content, person, secure);
  }

  private Login begin(
      HttpServerRequest request, JsonObject content, Client client, boolean secure) {
    content.put(ID, cookies.randomId()).put(BEGAN_AT, clock.millis());
    cookies.set(request, Kind.LOGIN, content, duration, secure);
    return login(content, client);
  }

  @Override
  public @Nullable Client identify(HttpServerRequest request) {
    return withToken(request).map(Login::client).orElse(null);
  }

  /** Returns the login of a request that has both its cookie and its token. */
  Optional<Login> withToken(HttpServerRequest request) {
    String token = KeyGate.loginToken(request);
    return find(request)
        .filter(login -> token != null && SignedCookies.equal(token, login.token()));
  }

  /**
   * Returns the login in the cookie of a request, unless it has ended. Its client is {@link
   * Client#UNCHECKED} if this node may not know all logouts.
   */
  Optional<Login> find(HttpServerRequest request) {
    JsonObject content = cookies.read(request, Kind.LOGIN).orElse(null);
    Client client = content == null ? null : client(content);
    if (content == null || client == null) {
      return Optional.empty();
    }
    Login login = login(content, client);
    if (access.state().logins().has(login.logout())) {
      return Optional.empty();
    }
    // With the key of the node, operators can look at a cluster that has lost its leader.
    boolean withoutLeader = client.equals(holder) && login.beganAt() >= startedAt;
    return Optional.of(
        withoutLeader || access.isCurrent() ? login : login(content, Client.UNCHECKED));
  }

  private @Nullable Client client(JsonObject content) {
    String key = content.getString(KEY);
    if (key != null) {
      return key.isEmpty() ? holder : access.clientWithKeyId(key);
    }
    List<String> roles = content.getJsonArray(ROLES).stream().map(Object::toString).toList();
    Client person =
        Client.person(
            content.getString(PERSON),
            content.getString(NAME),
            roles,
            content.getString(GROUPS_NOTE, ""));
    if (!access.state().logins().names().containsKey(person.name())) {
      access.noteName(person);
    }
    return person;
  }

  private Login login(JsonObject content, Client client) {
    String id = content.getString(ID);
    return new Login(
        id,
        KeyGate.LOGIN_PREFIX + cookies.derive("token", id),
        client,
        content.getLong(BEGAN_AT),
        content.getLong(SignedCookies.EXPIRES_AT));
  }
}
