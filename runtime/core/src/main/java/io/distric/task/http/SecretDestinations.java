package io.distric.task.http;

import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.TaskReferences.TaskGuard;
import io.distric.secret.SecretHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an attempt may send its secrets, before their values are read. Confined to the
 * thread of the attempt.
 *
 * <p>A refusal must not be masked, because the mask would show whether a text of the author equals
 * a part of a secret. So no message of this class contains a value. The only values that it reads
 * are those of a URL whose host a secret supplies.
 */
public final class SecretDestinations {

  /** The beginning of a URL, up to the end of its host at least. */
  private static final Pattern WHOLE_HOST = Pattern.compile("(?s)[^/?#]*//[^/?#]*[/?#].*");

  private static final Pattern HOST =
      Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?");

  private final SecretHosts hosts;
  private final AttemptSecrets used;
  private final boolean hasSealedLink;

  /** Creates the check for an attempt that has read no secrets but those of a sealed link. */
  public SecretDestinations(SecretHosts hosts, AttemptSecrets used) {
    this.hosts = hosts;
    this.used = used;
    this.hasSealedLink = !used.names().isEmpty();
  }

  /**
   * Refuses a secret without a list of hosts if data has chosen the host.
   *
   * @param parameter the name of the parameter with the address
   */
  public void checkChoice(Assignment assignment, String parameter)
      throws UnresolvedException, InterruptedException {
    TaskGuard guard = assignment.references().guard();
    List<SecretText> texts = assignment.references().secrets();
    Optional<String> unlisted =
        hosts.unlisted(texts.stream().flatMap(it -> it.names().stream()).toList());
    if (guard != null
        && !hasSealedLink
        && unlisted.isPresent()
        && texts.stream().noneMatch(it -> it.pointer().equals("/" + parameter) && isSecretHost(it))
        && guard.isFromData(hidden(assignment.input()).get(parameter))) {
      throw forbidden(
          ("nothing was sent, because the host in '%s' comes from data, and so does not get the"
                  + " secret '%2$s'; to allow it, add %2$s=HOST to secrets.hosts, and so for each"
                  + " other host that gets this secret")
              .formatted(parameter, unlisted.get()));
    }
  }

  private static boolean isSecretHost(SecretText address) {
    List<SecretText.Part> parts = address.parts();
    return parts.getFirst().secret()
        && (parts.size() == 1 || parts.get(1).text().matches("(?s)[/?#].*"));
  }

  /**
   * Checks an attempt against {@code secrets.hosts}.
   *
   * @param http whether a built-in HTTP task runs it
   * @throws UnresolvedException if it must not run
   */
  public void check(Assignment assignment, boolean http)
      throws UnresolvedException, InterruptedException {
    List<SecretText> texts = assignment.references().secrets();
    TaskReferences.Connection connection = http ? assignment.references().connection() : null;
    List<String> names = new ArrayList<>(used.names());
    texts.forEach(text -> names.addAll(text.names()));
    if (connection != null) {
      connection.secrets().forEach(text -> names.addAll(text.names()));
    }
    Optional<String> restricted = hosts.restricted(names);
    if (restricted.isEmpty()) {
      return;
    }
    if (!http) {
      throw forbidden(
          "secrets.hosts restricts the secret '%s' to the built-in HTTP tasks, so %s cannot use it"
              .formatted(restricted.get(), assignment.type()));
    }
    Optional<String> withheld = hosts.withheld(names);
    if (withheld.isPresent()) {
      throw forbidden(refusal(withheld.get(), "any host"));
    }
    Map<String, Object> input = hidden(assignment.input());
    if (connection == null) {
      HttpAddress address = checkUrl(names, "/url", input.get("url"), texts, TaskError.BAD_INPUT);
      checkHeaders(names, address, input.get("headers"));
    } else {
      checkConnection(names, connection, input);
    }
  }

  private void checkConnection(
      List<String> names, TaskReferences.Connection connection, Map<String, Object> input)
      throws UnresolvedException, InterruptedException {
    ConnectionSettings.requireKnown(connection);
    ConnectionSettings settings =
        new ConnectionSettings(connection.name(), hidden(connection.settings()), List.of(), "");
    TaskError invalid = TaskError.BAD_CONNECTION;
    HttpAddress address =
        checkUrl(names, "/url", settings.text("url"), connection.secrets(), invalid);
    checkHeaders(names, address, input.get("headers"));
    checkHeaders(names, address, settings.values().get("headers"));
    checkHeaders(names, address, Map.of(settings.auth("name"), settings.auth("value")));
    List<String> forToken = ConnectionSettings.tokenSecrets(connection);
    if (settings.auth("type").equals("oauth2") && hosts.restricted(forToken).isPresent()) {
      var _ =
          checkUrl(
              forToken,
              "/auth/token_url",
              settings.auth("token_url"),
              connection.secrets(),
              invalid);
    }
  }

  /** Parses an object that has asterisks in place of its secrets. */
  private Map<String, Object> hidden(byte[] json) throws UnresolvedException, InterruptedException {
    return used.fill(json, List.of(), Set.of());
  }

  /** Returns an address with the origin of the URL at a pointer, if the secrets may go there. */
  private HttpAddress checkUrl(
      List<String> names,
      String pointer,
      @Nullable Object written,
      List<SecretText> texts,
      TaskError invalid)
      throws UnresolvedException, InterruptedException {
    Object url = written;
    boolean secretHost = hasSealedLink && pointer.equals("/url");
    for (SecretText text : texts) {
      if (text.pointer().equals(pointer)) {
        SecretText.Part first = text.parts().getFirst();
        boolean needsValues = first.secret() || !WHOLE_HOST.matcher(first.text()).matches();
        url = needsValues ? used.join(text, true) : first.text();
        secretHost |= needsValues;
      }
    }
    HttpAddress address = HttpAddress.parse(url);
    if (address == null) {
      throw new UnresolvedException(
          invalid,
          pointer.substring(pointer.lastIndexOf('/') + 1)
              + " must begin with http:// or https:// and contain a host");
    }
    Optional<String> refused =
        hosts.refused(names, address.isSecure(), address.host(), address.port());
    if (refused.isPresent()) {
      throw forbidden(
          refusal(refused.get(), secretHost ? "the host that a secret names" : address.origin()));
    }
    return address;
  }

  private void checkHeaders(List<String> names, HttpAddress address, @Nullable Object headers)
      throws UnresolvedException {
    if (!(headers instanceof Map<?, ?> map)) {
      return;
    }
    for (Map.Entry<?, ?> header : map.entrySet()) {
      String name = String.valueOf(header.getKey());
      for (String host : HostHeaders.hosts(name, header.getValue())) {
        Optional<String> refused = refusedAt(names, address, host);
        if (refused.isPresent()) {
          throw forbidden(refusal(refused.get(), "the host in the header '" + name + "'"));
        }
      }
    }
  }

  /** A host without a port has that of the request. No secret can go to an invalid host. */
  private Optional<String> refusedAt(List<String> names, HttpAddress address, String host) {
    Matcher parts = HOST.matcher(host);
    if (!parts.matches()) {
      return hosts.restricted(names);
    }
    String port = parts.group(2);
    return hosts.refused(
        names,
        address.isSecure(),
        parts.group(1).replaceAll("[\\[\\]]", ""),
        port == null ? address.port() : Integer.parseInt(port.substring(1)));
  }

  private static String refusal(String secret, String destination) {
    return "secrets.hosts does not allow the secret '%s' for %s; the request was not sent"
        .formatted(secret, destination);
  }

  private static UnresolvedException forbidden(String message) {
    return new UnresolvedException(TaskError.FORBIDDEN, message);
  }
}
