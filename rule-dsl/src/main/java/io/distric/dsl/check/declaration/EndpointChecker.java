package io.distric.dsl.check.declaration;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Endpoint.Place;
import io.distric.dsl.ast.Endpoint.Scheme;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.RoleNames;
import io.distric.dsl.ast.SecretName;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the settings of an endpoint. */
public record EndpointChecker(Configured endpoint, ItemDiagnostics diagnostics) {

  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,63}");
  private static final Pattern HEADER = Pattern.compile("[\\w!#$%&'*+.^`|~-]{1,128}");
  private static final List<String> OPTIONS = List.of("header", "prefix", "encoding");
  private static final List<String> TOKEN_OPTIONS = List.of("header", "prefix");
  private static final Set<String> CREDENTIALS =
      Set.of("authorization", "proxy-authorization", "cookie", "x-api-key");
  private static final Duration TOLERANCE_MAX = Duration.ofDays(7);
  private static final Duration REMEMBER_MAX = Duration.ofDays(Endpoint.ID_DAYS_MAX);
  private static final int SECRETS_MAX = 2;
  private static final String EXAMPLE =
      "write verify stripe(secret(\"name\")), or verify bearer(secret(\"name\"))";
  private static final Pattern USER = Pattern.compile("[^:\\p{Cntrl}]+");

  public void check() {
    if (!NAME.matcher(endpoint.name()).matches()) {
      error(
          endpoint.span(),
          "has a name that cannot be a part of a URL",
          "use up to 64 letters from a to z, digits, '_', '-' and '.'");
    }
    Optional<Scheme> scheme = checkVerify();
    endpoint.find(SettingWord.TOLERANCE).ifPresent(value -> checkTolerance(value, scheme));
    endpoint.find(SettingWord.EACH).ifPresent(this::checkEach);
    endpoint
        .find(SettingWord.ID)
        .ifPresentOrElse(this::checkId, () -> scheme.ifPresent(this::demandId));
    endpoint.find(SettingWord.REMEMBER).ifPresent(value -> checkRemember(value, scheme));
    endpoint.find(SettingWord.ENDPOINT_KEY).ifPresent(value -> checkPlaces("key", value));
    endpoint
        .find(SettingWord.ENDPOINT_HEADERS)
        .ifPresent(value -> EndpointSettings.elements(value).forEach(this::checkPassedHeader));
    endpoint
        .find(SettingWord.ROLES)
        .ifPresent(value -> EndpointSettings.elements(value).forEach(this::checkRole));
  }

  /** Warns if a test gives a whole request to an endpoint whose messages are its elements. */
  public static void checkGiven(
      Test.Given given, List<Configured> endpoints, ItemDiagnostics diagnostics) {
    for (Configured endpoint : endpoints) {
      Optional<List<Expr.Segment>> list =
          endpoint.find(SettingWord.EACH).flatMap(EndpointSettings::list);
      if (given.endpoint().equals(Optional.of(endpoint.name()))
          && list.filter(path -> hasList(given.message(), path)).isPresent()) {
        diagnostics.warning(
            DiagnosticCode.BAD_STORY,
            given.span(),
            "this looks like a whole request, but a message of endpoint '%s' is one element of its list"
                .formatted(endpoint.name()),
            "write one 'given' for each element, with only the fields of the element");
      }
    }
  }

  private static boolean hasList(Expr value, List<Expr.Segment> path) {
    if (path.isEmpty()) {
      return value instanceof Expr.ListOf;
    }
    return value instanceof Expr.MapOf map
        && path.getFirst() instanceof Expr.Segment.Name(var name)
        && map.entries().stream()
            .anyMatch(
                it -> it.key().equals(name) && hasList(it.value(), path.subList(1, path.size())));
  }

  private Optional<Scheme> checkVerify() {
    Optional<Expr> verify = endpoint.find(SettingWord.VERIFY);
    if (!(verify.orElse(null) instanceof Expr.Call call)) {
      error(
          verify.map(Expr::span).orElse(endpoint.span()),
          "needs 'verify' with a scheme, because it accepts only verified requests",
          EXAMPLE);
      return Optional.empty();
    }
    Optional<Scheme> scheme = Scheme.find(call.function());
    if (scheme.isEmpty()) {
      error(
          call.span(),
          "has the unknown scheme '" + call.function() + "'",
          Suggestion.hint(
              call.function(), Arrays.stream(Scheme.values()).map(Scheme::word).toList()));
      return scheme;
    }
    if (scheme.get() == Scheme.BASIC) {
      checkBasic(call);
    } else {
      checkSecrets(call, call.arguments(), "");
    }
    checkOptions(call, scheme.get());
    return scheme;
  }

  private void checkBasic(Expr.Call call) {
    Optional<String> user = EndpointSettings.user(call);
    if (user.isEmpty()) {
      error(
          call.span(),
          "must give basic the name of the user in quotes, and then the secret with the password",
          "write basic(\"user\", secret(\"name\"))");
      return;
    }
    List<Expr> arguments = call.arguments();
    if (!USER.matcher(user.get()).matches()) {
      error(
          arguments.getFirst().span(),
          "has a user that is empty, or contains a colon or a control character",
          "write only the name of the user, and put the password into the secret");
    }
    checkSecrets(call, arguments.subList(1, arguments.size()), "\"user\", ");
  }

  /** The hint for a wrong number of secrets has {@code before} in front of them. */
  private void checkSecrets(Expr.Call call, List<Expr> arguments, String before) {
    List<Expr> secrets = arguments.stream().filter(it -> !(it instanceof Expr.MapOf)).toList();
    if (secrets.isEmpty() || secrets.size() > SECRETS_MAX) {
      error(
          call.span(),
          "needs one secret, or two during a change, but has " + secrets.size(),
          "write %s(%ssecret(\"new\"), secret(\"old\"))".formatted(call.function(), before));
    }
    for (Expr secret : secrets) {
      Optional<String> name = EndpointSettings.argument("secret", secret);
      if (name.isEmpty()) {
        error(
            secret.span(),
            "must refer to its secret by name",
            "write secret(\"name\"), and give the value to the coordinators");
      } else if (!SecretName.isValid(name.get())) {
        error(secret.span(), "has an invalid name of a secret", "a name has " + SecretName.FORM);
      }
    }
  }

  private void checkOptions(Expr.Call call, Scheme scheme) {
    List<Expr.Entry> options = EndpointSettings.options(call);
    if (scheme == Scheme.BEARER) {
      options.forEach(option -> checkOption(option, TOKEN_OPTIONS));
      return;
    }
    if (scheme != Scheme.HMAC_SHA256) {
      if (!options.isEmpty()) {
        error(
            call.span(),
            "gives options to " + scheme.word() + ", which has none",
            scheme.sendsSecret()
                ? "remove them; it reads the header Authorization"
                : "use hmac_sha256");
      }
      return;
    }
    options.forEach(option -> checkOption(option, OPTIONS));
    if (options.stream().noneMatch(option -> option.key().equals("header"))) {
      error(
          call.span(),
          "must name the header with the signature",
          "write hmac_sha256(secret(\"name\"), header: \"X-Signature\")");
    }
  }

  private void checkOption(Expr.Entry option, List<String> known) {
    Span span = option.value().span();
    Optional<String> text = EndpointSettings.text(option.value());
    if (!known.contains(option.key())) {
      error(
          span,
          "has the unknown option '" + option.key() + "'",
          Suggestion.hint(option.key(), known));
    } else if (text.isEmpty()) {
      error(span, "needs a text in quotes for '" + option.key() + "'", "");
    } else if (option.key().equals("header")) {
      checkHeader(text.get(), span);
    } else if (option.key().equals("encoding") && !Set.of("hex", "base64").contains(text.get())) {
      error(span, "has the unknown encoding '" + text.get() + "'", "write \"hex\" or \"base64\"");
    }
  }

  private void checkTolerance(Expr value, Optional<Scheme> scheme) {
    if (scheme.isPresent() && !scheme.get().signsTime()) {
      error(
          value.span(),
          "has a tolerance, but " + scheme.get().word() + " signs no time",
          "remove the tolerance");
    } else if (EndpointSettings.duration(value)
        .filter(length -> length.toSeconds() >= 1 && length.compareTo(TOLERANCE_MAX) <= 0)
        .isEmpty()) {
      error(value.span(), "needs a tolerance from 1s to 7d", "write tolerance 5m");
    }
  }

  private void checkRemember(Expr value, Optional<Scheme> scheme) {
    if (EndpointSettings.duration(value)
        .filter(length -> length.toDays() >= 1 && length.compareTo(REMEMBER_MAX) <= 0)
        .isEmpty()) {
      error(value.span(), "can remember ids from 1d to 30d", "write remember 3d");
    } else if (EndpointSettings.hasNoId(endpoint)
        || (scheme.filter(it -> EndpointSettings.standardId(it).isEmpty()).isPresent()
            && endpoint.find(SettingWord.ID).isEmpty())) {
      error(
          value.span(),
          "has no id that it could remember",
          "add id with a field or a header, such as id event_id");
    }
  }

  private void checkEach(Expr value) {
    if (EndpointSettings.list(value).isEmpty()) {
      error(
          value.span(),
          "must name one list after 'each'",
          "write a field, as in each data.events, or each body() if the body is the list");
    }
  }

  /** A signature stays valid, so without an id anybody can repeat a recorded request. */
  private void demandId(Scheme scheme) {
    if (!scheme.sendsSecret()
        && EndpointSettings.standardId(scheme).isEmpty()
        && diagnostics.errors() == 0
        && endpoint.find(SettingWord.REMEMBER).isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.BAD_ENDPOINT,
          endpoint.span(),
          "endpoint '%s' has no id, so a repeated request runs the rules again"
              .formatted(endpoint.name()),
          "name the field that is unique for each event, as in id event_id; or write id false if"
              + " there is none");
    }
  }

  private void checkId(Expr value) {
    if (EndpointSettings.hasNoId(endpoint)) {
      return;
    }
    List<Expr> parts = EndpointSettings.elements(value);
    if (parts.isEmpty()) {
      error(value.span(), "has an id without parts", "write id [fingerprint, status]");
    }
    parts.forEach(part -> checkPlaces("id", part));
  }

  private void checkPlaces(String setting, Expr value) {
    for (Expr operand : value.operands(Expr.BinaryOperator.COALESCE)) {
      Optional<Place> place = EndpointSettings.place(operand);
      if (place.isEmpty()) {
        error(
            operand.span(),
            "must take its " + setting + " from one field or header",
            "write data.id or header(\"X-Id\"); join alternatives with ??"
                + (setting.equals("id") ? ", and list the parts of an id as [a, b]" : ""));
      } else if (place.get() instanceof Place.Header(var name)) {
        checkStoredHeader(name, operand.span());
      }
    }
  }

  private void checkRole(Expr value) {
    String role = EndpointSettings.text(value).orElse(null);
    if (role == null) {
      error(value.span(), "needs roles in quotes", "write roles [\"billing\"]");
    } else if (!RoleNames.isValid(role)) {
      error(value.span(), "has the invalid role '" + role + "'", RoleNames.FORM);
    } else if (RoleNames.BUILT_IN.contains(role)) {
      error(
          value.span(),
          "cannot have the built-in role '" + role + "'",
          "name a role of your own, such as \"billing\"");
    }
  }

  private void checkPassedHeader(Expr value) {
    EndpointSettings.text(value)
        .ifPresentOrElse(
            name -> checkStoredHeader(name, value.span()),
            () ->
                error(
                    value.span(),
                    "needs names of headers in quotes",
                    "write headers [\"X-Event\"]"));
  }

  private void checkStoredHeader(String name, Span span) {
    checkHeader(name, span);
    if (CREDENTIALS.contains(name.toLowerCase(Locale.ROOT)) || hasToken(name)) {
      error(
          span,
          "would store the header " + name + ", which contains credentials",
          "use another header");
    }
  }

  private boolean hasToken(String header) {
    return EndpointSettings.tokenOptions(endpoint).stream()
        .filter(option -> option.key().equals("header"))
        .flatMap(option -> EndpointSettings.text(option.value()).stream())
        .anyMatch(header::equalsIgnoreCase);
  }

  private void checkHeader(String name, Span span) {
    if (!HEADER.matcher(name).matches()) {
      error(span, "has '" + name + "' as the name of a header", "write a name such as \"X-Id\"");
    }
  }

  private void error(Span span, String fault, String hint) {
    diagnostics.error(
        DiagnosticCode.BAD_ENDPOINT, span, "endpoint '" + endpoint.name() + "' " + fault, hint);
  }
}
