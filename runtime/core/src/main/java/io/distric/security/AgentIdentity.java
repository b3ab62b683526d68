package io.distric.security;

import io.distric.access.NamePatterns;
import io.distric.access.NamespaceInfo;
import io.distric.access.VisibleText;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The claims that the certificate of an agent allows. They are one URI among its alternative names:
 * {@code urn:distric:agent:web1?namespace=default&label.host=web1&type=host.*}.
 *
 * @param name its node id
 * @param labels sorted by name, with {@link #HOST} among them
 * @param types the task types that it may run
 */
public record AgentIdentity(
    String name, String namespace, Map<String, String> labels, NamePatterns types) {

  /** The label that each agent has. */
  public static final String HOST = "host";

  static final String PREFIX = "urn:distric:agent:";

  private static final String LABEL = "label.";
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");
  private static final Pattern LABEL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  private static final Pattern LABEL_VALUE = Pattern.compile("[^=,\\p{Cc}]+");

  /** With other characters, a type could imitate the queue of the tasks that require a label. */
  private static final Pattern TYPE = Pattern.compile("[\\p{L}\\p{N}_.-]+");

  /**
   * Checks the claims.
   *
   * @throws IllegalArgumentException if one is invalid; the message is for the operator
   */
  public AgentIdentity {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    require(NAME.matcher(name).matches(), "name", name, "give a host name in lower case");
    require(NamespaceInfo.isName(namespace), "namespace", namespace, NamespaceInfo.NAME_FORM);
    require(
        labels.containsKey(HOST) && types.isLimited(),
        "agent",
        name,
        "give it the label host and a task type");
    labels.forEach(
        (label, value) ->
            require(
                LABEL_NAME.matcher(label).matches()
                    && LABEL_VALUE.matcher(value).matches()
                    && value.equals(value.strip()),
                "label",
                label + "=" + value,
                "write it as role=web, with letters, digits and _ in the name, and no comma or = in"
                    + " the value"));
    for (String type : types.patterns()) {
      require(
          TYPE.matcher(type.replaceFirst("\\*$", "")).matches(),
          "task type",
          type,
          "give a whole name, or a beginning such as host.*");
    }
  }

  /** Returns the claims in a certificate; empty if it has none, several or invalid ones. */
  public static Optional<AgentIdentity> of(X509Certificate certificate) {
    return among(CertificateNames.of(certificate));
  }

  static Optional<AgentIdentity> among(List<String> names) {
    List<String> uris = names.stream().filter(AgentIdentity::isUri).toList();
    try {
      return uris.size() == 1 ? Optional.of(parse(uris.getFirst())) : Optional.empty();
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** Returns whether a name marks the certificate of an agent, even if its claims are invalid. */
  static boolean isUri(String name) {
    return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
  }

  /** An unknown field is invalid, because a newer release could restrict the agent with it. */
  private static AgentIdentity parse(String uri) {
    List<String> parts = List.of(uri.substring(PREFIX.length()).split("[?&]", -1));
    String namespace = NamespaceInfo.DEFAULT;
    Map<String, String> labels = new TreeMap<>(Map.of(HOST, parts.getFirst()));
    List<String> types = new ArrayList<>();
    for (String part : parts.subList(1, parts.size())) {
      int equals = part.indexOf('=');
      String field = part.substring(0, Math.max(0, equals));
      String value = URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8);
      switch (field) {
        case "namespace" -> namespace = value;
        case "type" -> types.add(value);
        default -> {
          require(field.startsWith(LABEL), "field", part, "remove it");
          labels.put(field.substring(LABEL.length()), value);
        }
      }
    }
    return new AgentIdentity(parts.getFirst(), namespace, labels, new NamePatterns(types));
  }

  /** Returns the value of the label {@link #HOST}. */
  public String host() {
    return labels.getOrDefault(HOST, name);
  }

  /** Returns the claims as a name for the certificate. */
  public String uri() {
    StringJoiner uri = new StringJoiner("&", PREFIX + name + "?", "");
    uri.add("namespace=" + namespace);
    labels.forEach((label, value) -> uri.add(LABEL + label + "=" + encoded(value)));
    types.patterns().forEach(type -> uri.add("type=" + encoded(type)));
    return uri.toString();
  }

  /** Returns whether the agent may run the tasks of a type. */
  public boolean allows(String type) {
    return types.allows(type) && TYPE.matcher(type).matches();
  }

  /** Returns why the agent may not have a name and labels. It need not repeat its own labels. */
  public Optional<String> refusal(String claimedName, Map<String, String> claimedLabels) {
    if (!claimedName.equals(name)) {
      return Optional.of(
          "the certificate is for the agent '%s', not for '%s'; correct node.id"
              .formatted(name, VisibleText.of(claimedName)));
    }
    return claimedLabels.entrySet().stream()
        .filter(label -> !label.getValue().equals(labels.get(label.getKey())))
        .findFirst()
        .map(
            label ->
                ("the certificate of the agent '%s' has the labels %s, but not '%s'; remove"
                        + " execute.labels and node.zone from its settings, or give it a new"
                        + " certificate")
                    .formatted(
                        name, labels, VisibleText.of(label.getKey() + "=" + label.getValue())));
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  private static void require(boolean valid, String part, String value, String advice) {
    if (!valid) {
      throw new IllegalArgumentException(
          "the %s '%s' is invalid; %s".formatted(part, VisibleText.of(value), advice));
    }
  }
}
