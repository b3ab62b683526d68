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

  /**
   * Returns the partner for people, such as {@code the host 'pay.example'}.
   *
   * @param ofConnection gives the {@link #name} for the URL of a connection, or an empty text
   */
  public String describe(UnaryOperator<String> ofConnection) {
    if (name.startsWith(HOST) || name.startsWith(SECRET)) {
      return describe(name);
    }
    String host = ofConnection.apply(name);
    return (host.startsWith(HOST) ? describe(host) + " of " : "") + "the connection '" + name + "'";
  }

  private static String describe(String name) {
    if (name.startsWith(HOST)) {
      return "the host '" + name.substring(HOST.length()) + "'";
    }
    return name.equals(SECRET)
        ? "a host with a secret address"
        : "the host in the secret '" + name.substring(SECRET.length()) + "'";
  }
}
