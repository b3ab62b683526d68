package io.distric.dsl.expand;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Endpoint.Place;
import io.distric.dsl.ast.Endpoint.Scheme;
import io.distric.dsl.ast.Endpoint.Signature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the declaration of an endpoint, and adds the defaults of its scheme. */
public final class EndpointSettings {

  private static final Duration TOLERANCE = Duration.ofMinutes(5);
  private static final String AUTHORIZATION = "Authorization";

  private EndpointSettings() {}

  /** Reads a declaration that has no errors. */
  public static Endpoint of(Configured declared) {
    Expr.Call verify = (Expr.Call) declared.find(SettingWord.VERIFY).orElseThrow();
    Scheme scheme = Scheme.find(verify.function()).orElseThrow();
    Optional<List<Place>> id = declared.find(SettingWord.ID).map(EndpointSettings::id);
    return new Endpoint(
        declared.name(),
        signature(scheme, verify),
        verify.arguments().stream().flatMap(it -> argument("secret", it).stream()).toList(),
        declared.find(SettingWord.TOLERANCE).flatMap(EndpointSettings::duration).orElse(TOLERANCE),
        id.orElseGet(() -> standardId(scheme)),
        id.isPresent() && !hasNoId(declared),
        declared.find(SettingWord.ENDPOINT_KEY).map(EndpointSettings::places).orElse(List.of()),
        declared
            .find(SettingWord.ENDPOINT_HEADERS)
            .map(EndpointSettings::headers)
            .orElseGet(() -> standardHeaders(scheme)),
        roles(declared),
        declared
            .find(SettingWord.REMEMBER)
            .flatMap(EndpointSettings::duration)
            .map(length -> (int) Math.ceilDiv(length.toMillis(), Duration.ofDays(1).toMillis()))
            .orElseGet(() -> standardIdDays(scheme)));
  }

  /**
   * Each is longer than the provider repeats a request, see {@code docs/reference/endpoints.md}.
   */
  private static int standardIdDays(Scheme scheme) {
    return switch (scheme) {
      case STRIPE, GITHUB, STANDARD_WEBHOOKS -> 4;
      case SVIX, SLACK, SHOPIFY -> 2;
      case HMAC_SHA256, BEARER, BASIC -> 0;
    };
  }

  private static List<String> standardHeaders(Scheme scheme) {
    return switch (scheme) {
      case GITHUB -> List.of("x-github-event");
      case SHOPIFY -> List.of("x-shopify-topic", "x-shopify-shop-domain");
      case STRIPE, STANDARD_WEBHOOKS, SVIX, SLACK, HMAC_SHA256, BEARER, BASIC -> List.of();
    };
  }

  /** Returns the roles of an endpoint, without those that are no texts in quotes. */
  public static List<String> roles(Configured declared) {
    return declared.find(SettingWord.ROLES).stream()
        .flatMap(value -> elements(value).stream())
        .flatMap(role -> text(role).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Gives an endpoint the roles that a model declares for it. Other senders stay as they are. */
  public static Sender withDeclaredRoles(Sender sender, Model model) {
    if (!sender.name().startsWith(Sender.ENDPOINT_PREFIX)) {
      return sender;
    }
    return model.endpoints().stream()
        .filter(endpoint -> sender.isEndpoint(endpoint.name()))
        .findFirst()
        .map(endpoint -> new Sender(sender.name(), roles(endpoint)))
        .orElse(sender);
  }

  /** Returns the form of the signatures for a valid call of a scheme. */
  public static Signature signature(Scheme scheme, Expr.Call verify) {
    return switch (scheme) {
      case STRIPE -> new Signature(scheme, "Stripe-Signature", "v1=", false);
      case GITHUB -> new Signature(scheme, "X-Hub-Signature-256", "sha256=", false);
      case STANDARD_WEBHOOKS -> new Signature(scheme, "webhook-signature", "v1,", true);
      case SVIX -> new Signature(scheme, "svix-signature", "v1,", true);
      case SLACK -> new Signature(scheme, "X-Slack-Signature", "v0=", false);
      case SHOPIFY -> new Signature(scheme, "X-Shopify-Hmac-Sha256", "", true);
      case HMAC_SHA256 ->
          new Signature(
              scheme,
              option(verify, "header").orElseThrow(),
              option(verify, "prefix").orElse(""),
              option(verify, "encoding").equals(Optional.of("base64")));
      case BEARER -> token(verify);
      case BASIC -> new Signature(scheme, AUTHORIZATION, user(verify).orElseThrow() + ":", true);
    };
  }

  private static Signature token(Expr.Call verify) {
    Optional<String> header = option(verify, "header");
    String prefix = option(verify, "prefix").orElse(header.isPresent() ? "" : "Bearer ");
    return new Signature(Scheme.BEARER, header.orElse(AUTHORIZATION), prefix, false);
  }

  /** Returns the options of an endpoint's {@code bearer}; none if it has another scheme. */
  public static List<Expr.Entry> tokenOptions(Configured declared) {
    return declared.find(SettingWord.VERIFY).orElse(null) instanceof Expr.Call call
            && call.function().equals(Scheme.BEARER.word())
        ? options(call)
        : List.of();
  }

  /** Returns the first argument of {@code basic}, if it is a text in quotes. */
  public static Optional<String> user(Expr.Call verify) {
    return verify.arguments().stream().findFirst().flatMap(EndpointSettings::text);
  }

  private static Optional<String> option(Expr.Call verify, String name) {
    return options(verify).stream()
        .filter(entry -> entry.key().equals(name))
        .findFirst()
        .flatMap(entry -> text(entry.value()));
  }

  /** Returns the arguments of a scheme that have names. */
  public static List<Expr.Entry> options(Expr.Call verify) {
    return verify.arguments().stream()
        .flatMap(
            it -> (it instanceof Expr.MapOf map ? map.entries() : List.<Expr.Entry>of()).stream())
        .toList();
  }

  /** Returns the places of the id of an endpoint that has no setting {@code id}. */
  public static List<Place> standardId(Scheme scheme) {
    return switch (scheme) {
      case STRIPE -> List.of(field("id"));
      case GITHUB -> List.of(new Place.Header("X-GitHub-Delivery"));
      case STANDARD_WEBHOOKS, SVIX ->
          headerPrefixes(scheme).stream().<Place>map(it -> new Place.Header(it + "id")).toList();
      case SLACK -> List.of(field("event_id"), field("trigger_id"));
      case SHOPIFY -> List.of(new Place.Header("X-Shopify-Webhook-Id"));
      case HMAC_SHA256, BEARER, BASIC -> List.of();
    };
  }

  /**
   * Returns the beginnings of the headers of {@code standard_webhooks} or {@code svix}. The first
   * one whose id a request has counts, both for the signature and for the message id.
   */
  public static List<String> headerPrefixes(Scheme scheme) {
    return scheme == Scheme.SVIX ? List.of("svix-", "webhook-") : List.of("webhook-", "svix-");
  }

  private static Place field(String name) {
    return new Place.Field(new Expr.Path(List.of(new Expr.Segment.Name(name)), Span.NONE));
  }

  /** Returns whether an endpoint says with {@code id false} that its messages have no ids. */
  public static boolean hasNoId(Configured declared) {
    return declared.find(SettingWord.ID).filter(EndpointSettings::isFalse).isPresent();
  }

  private static boolean isFalse(Expr expr) {
    return expr instanceof Expr.Literal(Value.Bool(boolean value), _) && !value;
  }

  private static List<Place> id(Expr expr) {
    if (isFalse(expr)) {
      return List.of();
    }
    List<List<Place>> parts = elements(expr).stream().map(EndpointSettings::places).toList();
    return parts.size() == 1 ? parts.getFirst() : List.of(new Place.Joined(parts));
  }

  private static List<Place> places(Expr expr) {
    return expr.operands(Expr.BinaryOperator.COALESCE).stream()
        .map(operand -> place(operand).orElseThrow())
        .toList();
  }

  /** Reads a path without {@code [*]}, or {@code header("Name")}. */
  public static Optional<Place> place(Expr expr) {
    if (expr instanceof Expr.Path path) {
      boolean single = !path.field().isEmpty() && !path.field().contains(Expr.Segment.Any.ANY);
      return single ? Optional.of(new Place.Field(path)) : Optional.empty();
    }
    return argument("header", expr).map(Place.Header::new);
  }

  /**
   * Reads the value of {@code each}: a path without {@code [*]}, or {@code body()}.
   *
   * @return the way from the body to the list, which has no segments for {@code body()}
   */
  public static Optional<List<Expr.Segment>> list(Expr each) {
    if (each instanceof Expr.Call call) {
      boolean body = call.function().equals("body") && call.arguments().isEmpty();
      return body ? Optional.of(List.of()) : Optional.empty();
    }
    return place(each).orElse(null) instanceof Place.Field(var path)
        ? Optional.of(path.field())
        : Optional.empty();
  }

  private static List<String> headers(Expr expr) {
    return elements(expr).stream()
        .map(name -> text(name).orElseThrow().toLowerCase(Locale.ROOT))
        .toList();
  }

  /** Returns the elements of a list, or else the expression itself. */
  public static List<Expr> elements(Expr expr) {
    return expr instanceof Expr.ListOf list ? list.elements() : List.of(expr);
  }

  /** Returns the text in a call of a function whose only argument is a text in quotes. */
  public static Optional<String> argument(String function, Expr expr) {
    return expr instanceof Expr.Call call
            && call.function().equals(function)
            && call.arguments().size() == 1
        ? text(call.arguments().getFirst())
        : Optional.empty();
  }

  /** Returns the value of a text in quotes. */
  public static Optional<String> text(Expr expr) {
    return expr instanceof Expr.Literal(Value.Text(var text), _)
        ? Optional.of(text)
        : Optional.empty();
  }

  /** Returns the value of a duration such as {@code 5m}. */
  public static Optional<Duration> duration(Expr expr) {
    return expr instanceof Expr.Literal(Value.Length(var length), _)
        ? Optional.of(length)
        : Optional.empty();
  }
}
