package io.distric.verticle.login;

import io.distric.access.Client;
import io.distric.access.People;
import io.distric.access.Role;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.codec.JsonText;
import io.distric.config.OidcConfig;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.login.SignedCookies.Kind;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.JsonBody;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Handles {@code /login} and {@code /logout}. Thread-safe. */
final class LoginRoutes {

  private static final int BODY_BYTES_MAX = 1 << 10;
  private static final int INFLIGHT_MAX = 16;
  private static final int NO_CONTENT = 204;

  private final KeyGate gate;
  private final SignedCookies cookies;
  private final LoginCookies logins;
  private final AccessService access;
  private final OidcConfig oidc;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  LoginRoutes(
      KeyGate gate,
      SignedCookies cookies,
      LoginCookies logins,
      AccessService access,
      OidcConfig oidc) {
    this.gate = gate;
    this.cookies = cookies;
    this.logins = logins;
    this.access = access;
    this.oidc = oidc;
  }

  /** Tells the page whether it is logged in, and how it can log in. */
  void show(Call call) {
    HttpServerRequest request = call.request();
    JsonText out = new JsonText(512).object();
    Optional<Login> login = gate.asksForKey() ? logins.find(request) : Optional.empty();
    Client other = gate.identify(null, null, request.connection()::sslSession);
    if (login.isPresent()) {
      requireConsoleRole(login.get().client());
      write(out, login.get());
    } else if (other != null) {
      out.name("logged_in").bool(true).name("name").text(other.displayName());
      out.name("method").text(gate.asksForKey() ? "certificate" : "none");
    } else {
      out.name("logged_in").bool(false);
    }
    cookies
        .read(request, Kind.ERROR)
        .ifPresent(
            error -> {
              out.name("error").text(error.getString(SsoRoutes.ERROR));
              cookies.remove(request, Kind.ERROR);
            });
    HttpResponses.json(request, 200, withMethods(out));
  }

  void logIn(Call call) {
    // Forms of other sites cannot send this type, so they cannot log a browser in with their key.
    String type = String.valueOf(call.request().getHeader(HttpHeaders.CONTENT_TYPE));
    if (!type.toLowerCase(Locale.ROOT).startsWith("application/json")) {
      throw new RefusedException(
          ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(
              "a login needs the header Content-Type: application/json"));
    }
    if (!gate.asksForKey()) {
      throw RefusedException.badParameter("this node has no key, so it needs no login", "key");
    }
    JsonBody.read(
        call,
        BODY_BYTES_MAX,
        Set.of("key"),
        threads,
        body -> {
          Login login = begin(call.request(), body.text("key").strip());
          return withMethods(write(new JsonText(512).object(), login));
        });
  }

  private Login begin(HttpServerRequest request, String key) {
    if (gate.isOwnKey(key)) {
      return logins.beginAsHolder(request);
    }
    Client client = access.client(key);
    Login login = null;
    if (client != null) {
      requireConsoleRole(client);
      login = logins.beginWithKey(request, key, client);
    }
    if (login == null) {
      throw new RefusedException(
          ProblemCode.UNAUTHORIZED.problem(
              "the key is unknown, revoked or expired; use the key in the data folder, or one"
                  + " from distric token create"));
    }
    return login;
  }

  /** A login is not bound to a namespace, so a role in any of them is enough. */
  private static void requireConsoleRole(Client client) {
    if (!client.hasAnywhere(Role.CLIENTS)) {
      RefusedException.ifPresent(client.refusal(Role.CLIENTS));
    }
  }

  void logOut(Call call) {
    HttpServerRequest request = call.request();
    if (logins.find(request).isEmpty()) {
      var _ = call.response().setStatusCode(NO_CONTENT).end();
      return;
    }
    Login login =
        logins
            .withToken(request)
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.UNAUTHORIZED.problem(
                            "a logout needs the token of the login; reload the page")));
    if (login.client().isUnchecked()) {
      RefusedException.ifPresent(login.client().refusal(Role.CLIENTS));
    }
    threads.run(
        call,
        () -> access.logOut(login.logout()),
        problem -> {
          if (problem.isPresent()) {
            HttpResponses.problem(request, problem.get());
          } else if (!call.response().closed()) {
            cookies.remove(request, Kind.LOGIN);
            var _ = call.response().setStatusCode(NO_CONTENT).end();
          }
        });
  }

  private static JsonText write(JsonText out, Login login) {
    out.name("logged_in").bool(true).name("name").text(login.client().displayName());
    out.name("method").text(People.isPerson(login.client().name()) ? "sso" : "key");
    return out.name("token").text(login.token()).name("expires_at").time(login.expiresAt());
  }

  /** Ends an answer with the ways to log in. */
  private JsonText withMethods(JsonText out) {
    if (oidc.clientId().isEmpty()) {
      return out.name("methods").texts(gate.asksForKey() ? List.of("key") : List.of()).endObject();
    }
    out.name("methods").texts(List.of("key", "sso"));
    return out.name("sso_name").text(oidc.name()).endObject();
  }
}
