package io.distric.secret;

import io.distric.dsl.ast.SecretName;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The hosts to which {@code secrets.hosts} restricts secrets. Immutable. */
public final class SecretHosts {

  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final String HTTPS = "https://";
  private static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

  /**
   * By the name of the variable, because {@code pay-token} reads the same one as {@code PAY_TOKEN}.
   */
  private final Map<String, List<String>> allowed = new HashMap<>();

  SecretHosts(Map<String, String> lists) {
    lists.forEach(
        (name, hosts) ->
            allowed.put(
                SecretName.variable(name),
                WORD.matcher(hosts.toLowerCase(Locale.ROOT))
                    .results()
                    .map(MatchResult::group)
                    .toList()));
  }

  /** Returns one of these secrets that is restricted. */
  public Optional<String> restricted(Collection<String> names) {
    return names.stream().filter(it -> allowed.containsKey(SecretName.variable(it))).findFirst();
  }

  /** Returns one of these secrets that has no list of hosts. */
  public Optional<String> unlisted(Collection<String> names) {
    return names.stream().filter(it -> !allowed.containsKey(SecretName.variable(it))).findFirst();
  }

  /** Returns one of these secrets that no task can use. */
  public Optional<String> withheld(Collection<String> names) {
    return names.stream()
        .filter(it -> List.of().equals(allowed.get(SecretName.variable(it))))
        .findFirst();
  }

  /**
   * Returns one of these secrets that must not be sent to a host.
   *
   * @param secure whether the request uses HTTPS
   * @param host name or IP address, without brackets
   */
  public Optional<String> refused(Collection<String> names, boolean secure, String host, int port) {
    return names.stream().filter(name -> !allows(name, secure, host, port)).findFirst();
  }

  private boolean allows(String name, boolean secure, String host, int port) {
    List<String> hosts = allowed.get(SecretName.variable(name));
    return hosts == null || lists(hosts, secure, host, port);
  }

  /** Whether one of some entries, which are in lower case, names a host. */
  public static boolean lists(List<String> entries, boolean secure, String host, int port) {
    String lower = host.toLowerCase(Locale.ROOT);
    String written = lower.contains(":") ? "[" + lower + "]" : lower;
    return entries.stream()
        .filter(it -> secure || !it.startsWith(HTTPS))
        .map(it -> it.replace(HTTPS, ""))
        .anyMatch(it -> matches(it, written) || matches(it, written + ":" + port));
  }

  private static boolean matches(String entry, String host) {
    return entry.startsWith("*") ? host.endsWith(entry.substring(1)) : host.equals(entry);
  }

  /** Returns a sentence for each of these secrets that can leave the machine without TLS. */
  public Map<String, String> warnings(Collection<String> names) {
    Map<String, String> warnings = new TreeMap<>();
    for (String name : names) {
      List<String> plain =
          allowed.getOrDefault(SecretName.variable(name), List.of()).stream()
              .filter(it -> !it.startsWith(HTTPS) && !LOOPBACK.matcher(it).matches())
              .toList();
      if (!plain.isEmpty()) {
        warnings.put(
            name,
            "secrets.hosts allows HTTP without TLS for %s; to demand HTTPS, write %s%s"
                .formatted(String.join(" ", plain), HTTPS, String.join(" " + HTTPS, plain)));
      }
    }
    return warnings;
  }
}
