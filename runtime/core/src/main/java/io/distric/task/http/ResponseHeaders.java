package io.distric.task.http;

import io.distric.secret.Mask;
import java.net.http.HttpHeaders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the headers of a response to the fields {@code headers}, {@code location} and {@code
 * links}.
 */
final class ResponseHeaders {

  /** Every instance stores the headers. Those that do not fit are left out. */
  private static final int CHARS_MAX = 16 << 10;

  /** Cookies are credentials, and viewers read results. The others describe the connection. */
  private static final Set<String> OMITTED =
      Set.of("set-cookie", "connection", "keep-alive", "transfer-encoding");

  /** An address in angle brackets, and its parameters up to the next comma outside of quotes. */
  private static final Pattern LINK = Pattern.compile("<([^<>]*+)>((?:[^,\"]++|\"[^\"]*+\")*+)");

  private static final Pattern RELATION =
      Pattern.compile("(?i);\\s*+rel\\s*+=\\s*+(?:\"([^\"]*+)\"|([^\\s;]++))");

  private static final Pattern OWN_PATH = Pattern.compile("(?i)/|https?://");

  private ResponseHeaders() {}

  /**
   * Adds the fields to a result.
   *
   * @param address of the request; links can be relative to it
   */
  static void add(
      Map<String, Object> result,
      HttpHeaders headers,
      HttpAddress address,
      Mask mask,
      LinkSeal seal) {
    Map<String, String> kept = new TreeMap<>();
    int room = CHARS_MAX;
    for (Map.Entry<String, List<String>> header : headers.map().entrySet()) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      String value = String.join(", ", header.getValue());
      int size = name.length() + value.length();
      if (size <= room && !name.startsWith(":") && !OMITTED.contains(name)) {
        kept.put(name, value);
        room -= size;
      }
    }
    result.put("headers", kept);
    String location = kept.getOrDefault("location", "");
    HttpAddress target = location.isBlank() ? null : address.resolve(location);
    if (target != null && !revealsSecret(location, target, mask)) {
      result.put("location", target.withoutUser());
    }
    String link = kept.get("link");
    if (link != null) {
      result.put("links", links(link, address, mask, seal));
    }
  }

  /** A relative address keeps a part of the request's path, and results hide only whole secrets. */
  private static boolean revealsSecret(String location, HttpAddress target, Mask mask) {
    if (mask.isEmpty() || OWN_PATH.matcher(location).lookingAt()) {
      return false;
    }
    String path = mask.inData(target.withoutUser()).replaceFirst("^\\w+://[^/?]*", "");
    return !mask.inMessage(path).equals(path);
  }

  private static Map<String, String> links(
      String header, HttpAddress address, Mask mask, LinkSeal seal) {
    Map<String, String> links = new LinkedHashMap<>();
    int room = CHARS_MAX;
    Matcher link = LINK.matcher(header);
    while (link.find()) {
      Matcher relation = RELATION.matcher(link.group(2));
      HttpAddress target = address.resolve(link.group(1));
      if (target == null || !relation.find()) {
        continue;
      }
      String url = target.withoutUser();
      if (seal.appliesTo(address, target)) {
        url = sealed(target, !OWN_PATH.matcher(link.group(1)).lookingAt(), mask, seal);
      }
      String names = relation.group(1) == null ? relation.group(2) : relation.group(1);
      for (String name : names.strip().toLowerCase(Locale.ROOT).split("\\s+", -1)) {
        room -= url.length();
        if (room >= 0) {
          links.putIfAbsent(name, url);
        }
      }
    }
    return links;
  }

  /**
   * Seals a link that would show a secret, or lose it to the mask. Query parameters without a
   * secret stay readable.
   *
   * @param isRelative whether the link takes a part of its path from the request
   */
  private static String sealed(HttpAddress link, boolean isRelative, Mask mask, LinkSeal seal) {
    String url = link.withoutUser();
    String shown = mask.inData(url);
    String path = shown.replaceFirst("^\\w+://[^/?]*", "").replaceFirst("[?].*", "");
    boolean showsPart = isRelative && !mask.inMessage(path).equals(path);
    if (!showsPart && (shown.equals(url) || !seal.coversWholeSecrets())) {
      return url;
    }
    Set<String> visible = Set.copyOf(List.of(mask.inMessage(url).split("[?&]", -1)));
    String query = link.uri().getRawQuery();
    StringBuilder hidden = new StringBuilder();
    StringBuilder open = new StringBuilder();
    for (String parameter : query == null ? new String[0] : query.split("&", -1)) {
      (visible.contains(parameter) ? open : hidden).append('&').append(parameter);
    }
    StringBuilder first = hidden.isEmpty() ? open : hidden;
    if (query != null) {
      first.setCharAt(0, '?');
    }
    return seal.seal(link.toString() + hidden) + open;
  }
}
