package io.distric.verticle.cli.hosts;

import io.distric.access.VisibleText;
import io.distric.security.AgentIdentity;
import io.distric.verticle.cli.session.CliException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a cluster.
 *
 * @param name host name in lower case, or IPv4 address; it needs no quotes in a shell or a path
 * @param agent the claims in the certificate of an agent; null for other kinds
 */
record Host(String name, Kind kind, @Nullable AgentIdentity agent) {

  /** Limit of the name, which can become the node id and the common name of a certificate. */
  static final int NAME_CHARS_MAX = 64;

  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern NAME =
      Pattern.compile("(%s\\.)*(?=[a-z])%s".formatted(LABEL, LABEL));
  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern ADDRESS =
      Pattern.compile("(?!0\\.)(%s\\.){3}%s".formatted(BYTE, BYTE));

  /** The program that a host runs. */
  enum Kind {
    COORDINATOR("coordinator", "distric.yaml"),
    WORKER("worker", "worker.yaml"),
    AGENT("agent", "agent.yaml"),
    LIBRARY("worker", "worker.env");

    private final String role;
    private final String settings;

    Kind(String role, String settings) {
      this.role = role;
      this.settings = settings;
    }

    String role() {
      return role;
    }

    /** Name of the file with its settings. */
    String settings() {
      return settings;
    }
  }

  /** Checks a name that the user has given. */
  static Host parse(String text, Kind kind) throws CliException {
    String name = normalized(text);
    if (name.length() > NAME_CHARS_MAX) {
      throw CliException.usage(
          "the host name '%s' has more than %d characters; give a shorter name or an IPv4 address"
              .formatted(VisibleText.of(text), NAME_CHARS_MAX));
    }
    if (!NAME.matcher(name).matches() && !ADDRESS.matcher(name).matches()) {
      String advice =
          name.contains(":")
              ? "leave out ports and schemes, and give a name for a host with an IPv6 address"
              : "a name has letters, digits, hyphens and dots, as in n1.example.com";
      throw CliException.usage(
          "the %s '%s' is not a host name or an IPv4 address; %s"
              .formatted(kind.role(), VisibleText.of(text), advice));
    }
    return new Host(name, kind, null);
  }

  /** Returns a name as folders and certificates have it: in lower case, without a final dot. */
  static String normalized(String text) {
    return text.strip().replaceFirst("\\.$", "").toLowerCase(Locale.ROOT);
  }

  boolean isAddress() {
    return ADDRESS.matcher(name).matches();
  }

  boolean isCoordinator() {
    return kind == Kind.COORDINATOR;
  }

  /** The name in its certificate by which other nodes know its role. */
  String uri() {
    return agent == null ? "urn:distric:" + kind.role() + ":" + name : agent.uri();
  }

  /**
   * Returns the first label of the name, or the whole name if another host has that label too. An
   * agent always has its whole name.
   */
  String nodeId(List<Host> all) {
    if (kind == Kind.AGENT) {
      return name;
    }
    boolean shared = all.stream().anyMatch(it -> !it.equals(this) && it.label().equals(label()));
    return shared ? name : label();
  }

  /** Refuses a second node on one machine: both would have the same ports and files. */
  void requireOther(Host other) throws CliException {
    if (name.equals(other.name) && kind == other.kind) {
      throw CliException.usage(
          "the cluster would have the %s '%s' twice; name each host once%s"
              .formatted(
                  kind.role(),
                  name,
                  isCoordinator()
                      ? ""
                      : ". To replace a host, revoke it and delete its folder first"));
    }
    if (name.equals(other.name)) {
      throw CliException.usage(
          "the host '%s' is already %s, and a host runs one node; name another host. %s"
              .formatted(
                  name,
                  (other.kind == Kind.AGENT ? "an " : "a ") + other.kind.role(),
                  !isCoordinator() && !other.isCoordinator()
                      ? "To change the kind of a worker, delete its folder first"
                      : "A coordinator also runs tasks if you set its execute.capacity"));
    }
    if (agent != null
        && other.agent != null
        && agent.host().equals(other.agent.host())
        && agent.namespace().equals(other.agent.namespace())) {
      throw CliException.usage(
          "'%s' and '%s' would both have the label host=%s, and share its tasks; leave out this label"
              .formatted(other.name, name, agent.host()));
    }
    if (isLabelOf(other) || other.isLabelOf(this)) {
      throw CliException.usage(
          "'%s' and '%s' can be the same host; give the full name of each host"
              .formatted(other.name, name));
    }
  }

  private boolean isLabelOf(Host other) {
    return other.name.startsWith(name) && name.equals(other.label());
  }

  private String label() {
    int dot = name.indexOf('.');
    return dot < 0 || isAddress() ? name : name.substring(0, dot);
  }
}
