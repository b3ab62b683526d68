package io.distric.config;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The web console that coordinators serve at {@code /}. Section {@code console}.
 *
 * @param enabled serve the console and its login
 * @param url address of the console as browsers see it, such as {@code
 *     https://ops.example.com/distric/}. Single sign-on needs it, and so does a node with {@code
 *     http.insecure} behind a proxy
 * @param loginDuration time after which a login ends; from 1s to 30d
 */
public record ConsoleConfig(
    @Default("true") boolean enabled,
    @Default("") String url,
    @Default("8h") Duration loginDuration) {

  private static final Pattern URL =
      Pattern.compile(
          "https?://([a-z0-9]([a-z0-9.-]*[a-z0-9])?|\\[[0-9a-f:.]+])(:\\d{1,5})?(/[\\w.~-]+)*/?");

  public ConsoleConfig {
    new Constraints()
        .require(
            url.isEmpty() || (URL.matcher(url).matches() && OidcConfig.host(url) != null),
            "url",
            "must be a URL such as https://ops.example.com/distric/, with the host in lower case"
                + " and without a query")
        .require(
            loginDuration.toSeconds() >= 1 && loginDuration.compareTo(Duration.ofDays(30)) <= 0,
            "loginDuration",
            "must be between 1s and 30d")
        .verify();
  }

  /** Returns {@code url} with a slash at its end, if it is set. */
  public Optional<URI> address() {
    return url.isEmpty()
        ? Optional.empty()
        : Optional.of(URI.create(url.endsWith("/") ? url : url + "/"));
  }
}
