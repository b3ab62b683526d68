package io.distric.secret;

import io.distric.dsl.ast.SecretName;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The hosts to which {@code secrets.hosts} restricts secrets. Immutable. */
public final class SecretHosts {

  private static final Pattern WORD = Pattern.compile("\\S+");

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

  /**
   * Returns one of these secrets that must not be sent to a host.
   *
   * @param host name or IP address, without brackets
   */
  public Optional<String> refused(Collection<String> names, String host, int port) {
    String lower = host.toLowerCase(Locale.ROOT);
    String written = lower.contains(":") ? "[" + lower + "]" : lower;
    return names.stream().filter(name -> !allows(name, written, port)).findFirst();
  }

  private boolean allows(String name, String host, int port) {
    List<String> hosts = allowed.get(SecretName.variable(name));
    return hosts == null
        || hosts.stream().anyMatch(it -> matches(it, host) || matches(it, host + ":" + port));
  }

  private static boolean matches(String entry, String host) {
    return entry.startsWith("*.") ? host.endsWith(entry.substring(1)) : host.equals(entry);
  }
}
