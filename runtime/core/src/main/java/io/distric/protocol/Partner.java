package io.distric.protocol;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server that some tasks of a type call.
 *
 * @param name the name of a connection, or {@code //} and a host with its port, or {@code *} and
 *     the name of a secret with the address; empty: the tasks have no partner. Snapshots contain it
 */
public record Partner(String type, String name) {

  private static final String HOST = "//";
  private static final String SECRET = "*";
  private static final String SECRET_HOST = "secret:";

  /** Does not match if a secret, which is hidden, is a part of the host or the port. */
  private static final Pattern ORIGIN =
      Pattern.compile(
          "(?i)\\s*+(?:http|smtp)s?://(?:[^/?#@]*+@)?+"
              + "((?:[\\p{L}\\p{N}_.-]{1,253}|\\[[\\p{XDigit}:.]{2,45}])(?::\\d{1,5})?)(?:[/?#]|\\s*+$)");

  /** Returns the {@link #name} for a URL whose secrets are hidden. */
  public static String ofUrl(String url) {
    Matcher origin = ORIGIN.matcher(url);
    if (origin.lookingAt()) {
      return HOST + origin.group(1).toLowerCase(Locale.ROOT);
    }
    return url.contains(SecretCalls.HIDDEN) ? SECRET : "";
  }

  /** Returns the {@link #name} for the parameter with a URL, or null if it has to be computed. */
  public static @Nullable String ofWritten(Expr.Entry url) {
    Expr hidden = SecretCalls.replace(List.of(url), _ -> SecretCalls.HIDDEN).getFirst().value();
    List<Expr> parts = hidden instanceof Expr.Template it ? it.parts() : List.of(hidden);
    StringBuilder known = new StringBuilder();
    boolean isWhole = true;
    for (int i = 0; i < parts.size() && isWhole; i++) {
      if (parts.get(i) instanceof Expr.Literal(Value.Text(String text), _)) {
        known.append(text);
      } else {
        // No host has this character, so only a complete one is found.
        known.append('$');
        isWhole = false;
      }
    }
    String name = ofUrl(known.toString());
    if (name.equals(SECRET)) {
      return SECRET + SecretCalls.names(List.of(url)).stream().findFirst().orElse("");
    }
    return name.isEmpty() && !isWhole ? null : name;
  }

  /** Returns the name of the connection, or an empty text. */
  public String connection() {
    return name.startsWith(HOST) || name.startsWith(SECRET) ? "" : name;
  }

  /**
   * Returns the host with its port, or {@code secret:} and the name of the secret if it is known.
   * Empty if the host of a connection is unknown.
   *
   * @param ofConnection gives the {@link #name} for the URL of a connection, or an empty text
   */
  public String host(UnaryOperator<String> ofConnection) {
    String address = connection().isEmpty() ? name : ofConnection.apply(name);
    if (address.startsWith(SECRET)) {
      return SECRET_HOST + address.substring(SECRET.length());
    }
    return address.isEmpty() ? "" : address.substring(HOST.length());
  }

  /**
   * Returns a {@link #host} and a {@link #connection} for people, such as {@code the host
   * 'pay.example'}.
   */
  public static String describe(String host, String connection) {
    // A host can have the name "secret" and a port.
    boolean isSecret = host.startsWith(SECRET_HOST) && !host.matches(SECRET_HOST + "\\d+");
    if (!connection.isEmpty()) {
      String of = isSecret || host.isEmpty() ? "" : describe(host, "") + " of ";
      return of + "the connection '" + connection + "'";
    }
    if (!isSecret) {
      return "the host '" + host + "'";
    }
    return host.equals(SECRET_HOST)
        ? "a host with a secret address"
        : "the host in the secret '" + host.substring(SECRET_HOST.length()) + "'";
  }
}
