package io.distric.verticle.login;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.access.VisibleText;
import io.distric.catalog.keys.AccessService;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.login.CodeFlow.Attempt;
import io.distric.verticle.login.SignedCookies.Kind;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code /sso} and {@code /sso-callback}, which browsers open as pages. A signed cookie has
 * the state between them, so that they can reach different coordinators. Thread-safe.
 */
final class SsoRoutes {

  /** Last part of the address to which the provider sends browsers back. */
  static final String CALLBACK = "sso-callback";

  static final String ERROR = "error";

  private static final Logger LOG = LoggerFactory.getLogger(SsoRoutes.class);
  private static final String STATE = "state";
  private static final String RETURN = "return";
  private static final String PERSON = "person";

  /** Only a fragment is allowed, so that no link can lead from a login to another site. */
  private static final Pattern PLACE = Pattern.compile("(#[\\x21-\\x7e]{0,999})?");

  private static final Duration ATTEMPT_LIFETIME = Duration.ofMinutes(10);
  private static final Duration ERROR_LIFETIME = Duration.ofMinutes(1);
  private static final Duration KNOWN_LIFETIME = Duration.ofDays(90);
  private static final int ERROR_CHARS_MAX = 600;
  private static final int INFLIGHT_MAX = 32;
  private static final int SEE_OTHER = 303;

  private final URI console;
  private final CodeFlow flow;
  private final SignedCookies cookies;
  private final LoginCookies logins;
  private final AccessService access;
  private final FailedLogins failures;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  SsoRoutes(
      URI console,
      CodeFlow flow,
      SignedCookies cookies,
      LoginCookies logins,
      AccessService access) {
    this.console = console;
    this.flow = flow;
    this.cookies = cookies;
    this.logins = logins;
    this.access = access;
    this.failures = new FailedLogins(flow.clock());
  }

  /** Sends the browser to the provider. */
  void start(Call call) {
    HttpServerRequest request = call.request();
    String place = request.getParam(RETURN, "");
    if (!PLACE.matcher(place).matches()) {
      throw RefusedException.badParameter(
          "'return' must begin with # and have at most 1000 ASCII characters, without spaces",
          RETURN);
    }
    threads.run(call, () -> start(request, place), url -> redirect(call, url));
  }

  private String start(HttpServerRequest request, String place) {
    try {
      String state = cookies.randomId();
      String url = flow.authorizationUrl(attempt(state));
      JsonObject content = JsonObject.of(STATE, state, RETURN, place);
      cookies.set(request, Kind.ATTEMPT, content, ATTEMPT_LIFETIME, isSecure());
      return url;
    } catch (SsoException e) {
      return failed(request, e.reason(), place);
    }
  }

  /** Logs in the person who comes from the provider, and sends the browser to the console. */
  void finish(Call call) {
    HttpServerRequest request = call.request();
    String state = request.getParam(STATE, "");
    JsonObject started =
        cookies
            .read(request, Kind.ATTEMPT)
            .filter(content -> SignedCookies.equal(state, content.getString(STATE)))
            .orElse(null);
    if (started == null) {
      String why = "the login took more than ten minutes, or did not begin in this tab at ";
      redirect(call, failed(request, why + console + "; try again", ""));
      return;
    }
    cookies.remove(request, Kind.ATTEMPT);
    String place = started.getString(RETURN);
    threads.run(call, () -> finish(request, attempt(state), place), url -> redirect(call, url));
  }

  private String finish(HttpServerRequest request, Attempt attempt, String place) {
    try {
      Client person = person(request, attempt);
      logins.beginAsPerson(request, person, isSecure());
      JsonObject known = JsonObject.of(PERSON, person.name());
      cookies.set(request, Kind.KNOWN, known, KNOWN_LIFETIME, isSecure());
      return "./" + place;
    } catch (SsoException e) {
      LOG.info("A single sign-on has failed: {}", shown(e.reason()));
      return failed(request, e.reason(), place);
    }
  }

  private Client person(HttpServerRequest request, Attempt attempt) throws SsoException {
    String issuer = flow.config().issuer();
    if (!issuer.equals(request.getParam("iss", issuer))) {
      throw new SsoException("the answer is from another provider than " + issuer);
    }
    String code = request.getParam("code");
    if (code == null) {
      throw new SsoException(
          "the provider has refused the login with "
              + ProviderHttp.error(
                  request.getParam(ERROR, ""), request.getParam("error_description", "")));
    }
    FailedLogins.Sender sender = sender(request);
    failures.begin(sender);
    Client person = flow.redeem(code, attempt, access.state().logins().names());
    failures.succeeded(sender);
    if (!person.hasAnywhere(Role.CLIENTS)) {
      throw new SsoException(
          "%s is in no group that may use the console (oidc.roles); %s"
              .formatted(person.displayName(), person.groupsNote()));
    }
    return person;
  }

  private FailedLogins.Sender sender(HttpServerRequest request) {
    return cookies
        .read(request, Kind.KNOWN)
        .map(known -> new FailedLogins.Sender(known.getString(PERSON), true))
        .orElseGet(() -> new FailedLogins.Sender(String.valueOf(ClientAddress.of(request)), false));
  }

  /** The nonce and the verifier come from the state and a secret, so no cookie contains them. */
  private Attempt attempt(String state) {
    return new Attempt(state, cookies.derive("nonce", state), cookies.derive("verifier", state));
  }

  /** Keeps an error for the page, and returns the address of the page. */
  private String failed(HttpServerRequest request, String why, String place) {
    cookies.set(request, Kind.ERROR, JsonObject.of(ERROR, shown(why)), ERROR_LIFETIME, isSecure());
    return "./" + place;
  }

  private static String shown(String why) {
    String text = VisibleText.of(why);
    return text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX));
  }

  private boolean isSecure() {
    return "https".equals(console.getScheme());
  }

  private static void redirect(Call call, String url) {
    if (!call.response().closed()) {
      var _ = call.response().setStatusCode(SEE_OTHER).putHeader(HttpHeaders.LOCATION, url).end();
    }
  }
}
