package io.distric.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxy for HTTP tasks, webhooks, single sign-on and traces. Section {@code proxy}.
 *
 * @param url address of an HTTP proxy, such as {@code http://proxy.example.com:3128}; empty: the
 *     proxy of the JVM, if it has one
 * @param user user for basic authentication at the proxy; empty: no login
 * @param password password of this user. Prefer {@code DISTRIC_PROXY_PASSWORD_FILE}, which names a
 *     file
 * @param except hosts that are called directly, separated by commas. A name includes its
 *     subdomains. An IP address or a range matches only URLs with an IP address
 */
public record ProxyConfig(
    @Default("") String url,
    @Default("") String user,
    @Default("") String password,
    @Default("localhost,127.0.0.0/8,::1") String except) {

  /** The header for {@link #login}. */
  public static final String LOGIN_HEADER = "Proxy-Authorization";

  private static final Pattern URL =
      Pattern.compile("http://([\\w.-]+|\\[[\\p{XDigit}:.]+]):([1-9]\\d{0,4})/?");
  private static final Pattern NAME =
      Pattern.compile("(?:\\*?\\.)?((?:[\\w-]+\\.)*[a-zA-Z][\\w-]*)");
  private static final Pattern RANGE = Pattern.compile("([\\p{XDigit}:.]+)(?:/(\\d{1,3}))?");

  /** Leaves the choice of a proxy to the JVM. */
  public static final ProxyConfig NONE = new ProxyConfig("", "", "", "");

  public ProxyConfig {
    Matcher parts = URL.matcher(url);
    new Constraints()
        .require(
            url.isEmpty() || (parts.matches() && Integer.parseInt(parts.group(2)) <= 0xffff),
            "url",
            "must be http://HOST:PORT; a login belongs in proxy.user and proxy.password")
        .require(user.isEmpty() || !url.isEmpty(), "url", "must be set, because proxy.user is set")
        .require(!user.contains(":"), "user", "must not contain a colon")
        .require(
            password.isEmpty() || !user.isEmpty(),
            "user",
            "must be set, because proxy.password is set")
        .require(
            ValueParser.list(except).stream()
                .allMatch(it -> NAME.matcher(it).matches() || inRange(it, it.split("/", -1)[0])),
            "except",
            "must list names, IP addresses or ranges without ports, e.g. example.com,10.0.0.0/8")
        .verify();
  }

  /** Whether this section replaces the proxy settings of the JVM. */
  public boolean enabled() {
    return !url.isEmpty();
  }

  /** Whether requests to a host go through this proxy. Asks no name server. */
  public boolean isUsedFor(String host) {
    return enabled() && ValueParser.list(except).stream().noneMatch(it -> covers(it, host));
  }

  /** Returns the unresolved address of an enabled proxy. */
  public InetSocketAddress address() {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      throw new IllegalStateException("proxy.url is not set");
    }
    return InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  /** Returns the value of {@link #LOGIN_HEADER}; empty without a user. */
  public String login() {
    return user.isEmpty() ? "" : "Basic " + encodedLogin();
  }

  /** Removes the login from a text that repeats a request. */
  public String hideLogin(String text) {
    // A page can escape the padding.
    return user.isEmpty() ? text : text.replace(encodedLogin().replace("=", ""), "***");
  }

  /**
   * Returns the names of the variables that give other programs a proxy, if this section has none.
   */
  public List<String> ignoredVariables() {
    return ignoredVariables(System.getenv());
  }

  List<String> ignoredVariables(Map<String, String> environment) {
    return Stream.of("HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY")
        .flatMap(name -> Stream.of(name, name.toLowerCase(Locale.ROOT)))
        .filter(name -> !enabled() && !environment.getOrDefault(name, "").isEmpty())
        .toList();
  }

  @Override
  public String toString() {
    return "ProxyConfig[url=" + url + ", user=" + user + ", except=" + except + "]";
  }

  private String encodedLogin() {
    return Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  private static boolean covers(String exception, String host) {
    Matcher name = NAME.matcher(exception.toLowerCase(Locale.ROOT));
    String dotted = "." + host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    return name.matches() ? dotted.endsWith("." + name.group(1)) : inRange(exception, host);
  }

  private static boolean inRange(String range, String host) {
    Matcher parts = RANGE.matcher(range);
    if (!parts.matches()) {
      return false;
    }
    try {
      byte[] first = InetAddress.ofLiteral(parts.group(1)).getAddress();
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      int freeBits =
          parts.group(2) == null ? 0 : first.length * 8 - Integer.parseInt(parts.group(2));
      return first.length == address.length
          && new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength() <= freeBits;
    } catch (IllegalArgumentException noAddress) {
      return false;
    }
  }
}
