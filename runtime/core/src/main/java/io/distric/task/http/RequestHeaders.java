package io.distric.task.http;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The checked headers of one request. Confined to the thread that builds the request. */
final class RequestHeaders {

  /** Servers and firewalls have rules for this value, so it does not name the transport. */
  private static final String AGENT = "Java-http-client/" + System.getProperty("java.version");

  private static final Pattern NAME = Pattern.compile("[-\\w!#$%&'*+.^`|~]+");
  private static final Pattern VALUE = Pattern.compile("[ -~\\t\\x80-\\xff]*");
  private static final Set<String> RESTRICTED = restricted();

  private final Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /**
   * Sets a header, in place of one with the same name.
   *
   * @throws IllegalArgumentException if it is not allowed. The message can quote the value
   */
  void setHeader(String name, String value) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("invalid header name: \"" + name + '"');
    }
    if (RESTRICTED.contains(name)) {
      throw new IllegalArgumentException("restricted header name: \"" + name + '"');
    }
    if (!VALUE.matcher(value).matches()) {
      throw new IllegalArgumentException("invalid header value: \"" + value + '"');
    }
    values.put(name, value.strip());
  }

  /** Returns the headers. The map ignores the case of names. */
  Map<String, String> toMap() {
    values.putIfAbsent("User-Agent", AGENT);
    return values;
  }

  private static Set<String> restricted() {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(List.of("connection", "content-length", "expect", "upgrade"));
    String allowed = System.getProperty("jdk.httpclient.allowRestrictedHeaders", "");
    List.of(allowed.strip().split(",", -1)).forEach(names::remove);
    return names;
  }
}
