package io.distric.task.http;

import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of an HTTP request.
 *
 * <p>{@link URI} finds no host in names such as {@code payment_api}, which container networks
 * allow. Requests to them go to the resolved IP address and name the host in the {@code Host}
 * header.
 *
 * @param uri scheme, host or authority, path and query; without fragment
 * @param host name or IP address, without port and brackets
 */
record HttpAddress(URI uri, String host) {

  /** Characters that a URL may contain as they are; all others are percent-encoded. */
  private static final String LEGAL = "-._~:/?#[]@!$&'()*+,;=%";

  private static final Pattern LONE_PERCENT = Pattern.compile("%(?![0-9A-Fa-f]{2})");
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** Parses an absolute HTTP or HTTPS URL. Returns null if it is invalid. */
  static @Nullable HttpAddress parse(@Nullable Object given) {
    if (!(given instanceof String text)) {
      return null;
    }
    try {
      URI uri = URI.create(encodeIllegal(text.strip()));
      String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
      String host = hostOf(uri);
      boolean http = scheme.equals("http") || scheme.equals("https");
      return http && host != null ? new HttpAddress(withoutFragment(uri), host) : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /**
   * Returns the address with additional query parameters, see {@link HttpValues#of}.
   *
   * @throws IllegalArgumentException if the parameters are invalid
   */
  HttpAddress withQuery(@Nullable Object parameters) {
    if (parameters == null) {
      return this;
    }
    StringJoiner query = new StringJoiner("&");
    if (uri.getRawQuery() != null) {
      query.add(uri.getRawQuery());
    }
    HttpValues.of("query", parameters)
        .forEach(
            (name, values) ->
                values.forEach(value -> query.add(encode(name) + "=" + encode(value))));
    String base = uri.toString().replaceFirst("\\?.*", "");
    return query.length() == 0 ? this : new HttpAddress(URI.create(base + "?" + query), host);
  }

  private static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns the target of a redirect, or null if it is not an HTTP or HTTPS URL. */
  @Nullable HttpAddress resolve(String location) {
    try {
      String target = encodeIllegal(location.strip());
      // URI.resolve drops the last segment of the path if the target has only a query.
      return parse(
          target.startsWith("?")
              ? uri.toString().replaceFirst("\\?.*", "") + target
              : uri.resolve(target).toString());
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Returns whether credentials for this address can also be sent to the other one. */
  boolean trusts(HttpAddress other) {
    boolean upgraded = !isSecure() && other.isSecure() && port() == 80 && other.port() == 443;
    boolean same = isSecure() == other.isSecure() && port() == other.port();
    return host.equalsIgnoreCase(other.host) && (same || upgraded);
  }

  /** Returns whether {@link URI} found no host. */
  boolean hasUnusualName() {
    return uri.getHost() == null;
  }

  /** Returns whether the host is an IP address, for which no name server is asked. */
  boolean isNumeric() {
    try {
      InetAddress.ofLiteral(host);
      return !hasUnusualName();
    } catch (IllegalArgumentException name) {
      return false;
    }
  }

  /** Returns the address with an IP address in place of the host name. */
  URI at(InetAddress resolved) {
    String ip = resolved.getHostAddress();
    String authority = (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port();
    String path = uri.getRawPath() == null ? "" : uri.getRawPath();
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    return URI.create(uri.getScheme() + "://" + authority + path + query);
  }

  boolean isSecure() {
    return "https".equalsIgnoreCase(uri.getScheme());
  }

  /** Returns the scheme, the host and the port. */
  String origin() {
    String name = host.contains(":") ? "[" + host + "]" : host;
    return (isSecure() ? "https://" : "http://") + name + ":" + port();
  }

  int port() {
    String authority = hostAndPort();
    int colon = authority.lastIndexOf(':');
    boolean given = colon > authority.lastIndexOf(']') && colon < authority.length() - 1;
    return given ? Integer.parseInt(authority.substring(colon + 1)) : isSecure() ? 443 : 80;
  }

  /** Returns the path and the query, as a request names them. */
  String target() {
    String path = uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    String query = uri.getRawQuery();
    return query == null ? path : path + "?" + query;
  }

  /** Returns the host and the port as they are written. */
  String hostAndPort() {
    String authority = uri.getRawAuthority();
    return authority.substring(authority.lastIndexOf('@') + 1);
  }

  /** Returns the address with its query, but without its user. */
  String withoutUser() {
    return this + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
  }

  /** Returns the address without its user and query, which can contain secrets. */
  @Override
  public String toString() {
    String path = uri.getRawPath() == null ? "" : uri.getRawPath();
    return uri.getScheme() + "://" + hostAndPort() + path;
  }

  /** Returns any text that was meant as a URL without its user and query. */
  static String withoutSecrets(String url) {
    HttpAddress valid = parse(url);
    if (valid != null) {
      return valid.toString();
    }
    // In an invalid URL, a password can contain any character.
    return url.contains("@")
        ? url.replaceFirst("(?s)^(\\w+://)?.*", "$1…")
        : url.replaceFirst("(?s)[?#].*", "");
  }

  /** Removes the user and the query of this address from a text that others have written. */
  String hideSecrets(@Nullable String text) {
    String hidden = String.valueOf(text);
    if (uri.getRawUserInfo() != null) {
      hidden = hidden.replace(uri.getRawUserInfo() + "@", "");
    }
    String query = uri.getRawQuery();
    if (query == null || query.isEmpty()) {
      return hidden;
    }
    return hidden
        .replace("?" + query, "")
        .replace("?" + query.replace("&", "&amp;"), "")
        .replace("?" + uri.getQuery(), "");
  }

  private static @Nullable String hostOf(URI uri) {
    if (uri.getHost() != null) {
      String host = uri.getHost();
      return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }
    String authority = uri.getRawAuthority();
    return authority != null && authority.matches("[A-Za-z0-9._-]+(:\\d{1,5})?")
        ? authority.replaceFirst(":\\d+$", "")
        : null;
  }

  private static URI withoutFragment(URI uri) {
    String text = uri.toString();
    int hash = text.indexOf('#');
    return hash < 0 ? uri : URI.create(text.substring(0, hash));
  }

  /** Percent-encodes characters that are not allowed in a URL. Existing escapes stay. */
  private static String encodeIllegal(String text) {
    StringBuilder encoded = new StringBuilder(text.length() + 16);
    // The path begins at the third slash. Brackets are allowed before and after it, but not in it.
    int slashes = text.startsWith("/") ? 2 : 0;
    for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (octet & 0xff);
      boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
      slashes = c == '?' || c == '#' ? Integer.MIN_VALUE : c == '/' ? slashes + 1 : slashes;
      boolean pathBracket = slashes > 2 && (c == '[' || c == ']');
      if (letter || LEGAL.indexOf(c) >= 0 && !pathBracket) {
        encoded.append(c);
      } else {
        encoded.append('%').append(HEX.toHexDigits(octet));
      }
    }
    return text.indexOf('%') < 0
        ? encoded.toString()
        : LONE_PERCENT.matcher(encoded).replaceAll("%25");
  }
}
