package io.distric.verticle.login;

import io.distric.access.Client;
import io.distric.access.GrantedRole;
import io.distric.access.NamespaceInfo;
import io.distric.access.Role;
import io.distric.catalog.keys.AccessService;
import io.distric.config.NodeConfig;
import io.distric.config.OidcConfig;
import io.distric.verticle.http.Clients;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.Keys;
import io.distric.verticle.route.Call;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the parts of logins and single sign-on that a node's settings ask for. Thread-safe. */
public final class Authentication implements Keys, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Authentication.class);

  private final NodeConfig config;
  private final AccessService access;
  private final SignedCookies cookies;
  private final LoginCookies logins;
  private final @Nullable Provider provider;
  private final @Nullable AccessTokens tokens;
  private final @Nullable SsoRoutes sso;

  /**
   * Begins to ask the provider for its keys, if there is one. Does not wait for it.
   *
   * @param key the key that all coordinators share; null if clients need none
   */
  public Authentication(
      NodeConfig config, @Nullable String key, String clusterId, AccessService access)
      throws IOException {
    InstantSource clock = InstantSource.system();
    OidcConfig oidc = config.oidc();
    this.config = config;
    this.access = access;
    // Cookies contain roles, so they must become invalid when the roles of groups change.
    String secret =
        String.join(
            "\n",
            Objects.requireNonNullElse(key, ""),
            oidc.issuer(),
            oidc.clientSecret(),
            oidc.groupsClaim(),
            oidc.roles());
    if (!oidc.personClaim().equals("sub")) {
      // Otherwise, a person could have a login with each of two client names.
      secret += "\n" + oidc.personClaim();
    }
    cookies = new SignedCookies(secret, clusterId, clock);
    logins =
        new LoginCookies(
            cookies, access, KeyGate.holder(key), config.console().loginDuration(), clock);
    if (oidc.issuer().isEmpty()) {
      provider = null;
      tokens = null;
      sso = null;
      return;
    }
    oidc.grants().stream()
        .flatMap(grant -> Role.confusion(GrantedRole.of(grant.role()).role()).stream())
        .forEach(warning -> LOG.warn("oidc.roles: {}", warning));
    warnOfOpenSettings(oidc);
    ProviderHttp http = new ProviderHttp(oidc, config.proxy());
    provider = new Provider(oidc.issuer(), http, clock);
    tokens = oidc.audience().isEmpty() ? null : new AccessTokens(oidc, provider, access, clock);
    URI console = config.console().address().orElse(null);
    if (console == null || oidc.clientId().isEmpty()) {
      sso = null;
    } else {
      URI callback = console.resolve(SsoRoutes.CALLBACK);
      CodeFlow flow = new CodeFlow(oidc, callback, provider, http, clock);
      sso = new SsoRoutes(console, flow, cookies, logins, access);
    }
    provider.start();
  }

  private static void warnOfOpenSettings(OidcConfig oidc) {
    if (oidc.grants().stream().anyMatch(grant -> grant.group().equals("*"))) {
      LOG.warn(
          "oidc.roles gives roles to *, which is every person and program that {} lets in; name a"
              + " group instead, unless the provider restricts this application",
          oidc.issuer());
    }
    if (!oidc.audience().isEmpty() && oidc.tokenPersonClaim().isEmpty()) {
      LOG.warn(
          "Access tokens cannot approve proposals or answer separate waits, because"
              + " oidc.tokenPersonClaim is not set; see docs/operate/sso.md");
    }
  }

  @Override
  public @Nullable Client client(String key) {
    return tokens != null && AccessTokens.isToken(key) ? tokens.client(key) : access.client(key);
  }

  @Override
  public Optional<String> tokenFault(String key) {
    if (!AccessTokens.isToken(key)) {
      return Optional.empty();
    }
    return tokens == null
        ? Optional.of("this node accepts only keys, because oidc.audience is not set")
        : tokens.fault(key);
  }

  @Override
  public Map<String, NamespaceInfo> namespaces() {
    return access.state().namespaces();
  }

  /** Finds clients by their logins. */
  public Clients logins() {
    return config.console().enabled() && !config.http().insecure() ? logins : request -> null;
  }

  /** Returns a function that adds the routes for browsers to the router of an event loop. */
  public Consumer<Router> routes(KeyGate gate) {
    if (!config.console().enabled()) {
      return router -> {};
    }
    LoginRoutes routes = new LoginRoutes(gate, cookies, logins, access, config.oidc());
    return router -> {
      add(router, HttpMethod.GET, "/login", routes::show);
      add(router, HttpMethod.POST, "/login", routes::logIn);
      add(router, HttpMethod.POST, "/logout", routes::logOut);
      if (sso != null) {
        add(router, HttpMethod.GET, "/sso", sso::start);
        add(router, HttpMethod.GET, "/" + SsoRoutes.CALLBACK, sso::finish);
      }
    };
  }

  @Override
  public void close() {
    if (provider != null) {
      provider.close();
    }
  }

  private static void add(Router router, HttpMethod method, String path, Consumer<Call> handler) {
    router
        .route(method, path)
        // The last route of the API refuses all other paths.
        .order(-1)
        .handler(
            context -> {
              context.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
              context.response().putHeader("X-Content-Type-Options", "nosniff");
              handler.accept(Call.withoutKey(context));
            });
  }
}
