package io.distric.access;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The replicated data about logins. A login itself is only a signed cookie, so the cluster stores
 * the logouts. If there are too many, more logins end; an ended login never becomes valid again.
 * Immutable. The limits are constants, because all replicas must behave the same.
 *
 * @param logouts logins that have ended but not expired, the oldest logout first
 * @param endedUntil all logins that began until this time have ended
 * @param names names of {@link People} by their client names, the oldest first
 */
public record Logins(List<Logout> logouts, long endedUntil, Map<String, String> names) {

  /** Nobody has logged out, and no person is known. */
  public static final Logins NONE = new Logins(List.of(), 0, Map.of());

  /** Maximum number of people whose names are stored. */
  public static final int NAMES_MAX = 10_000;

  static final int LOGOUTS_MAX = 10_000;

  /** Prevents that one client ends the logins of all others by filling the list. */
  static final int LOGOUTS_OF_CLIENT_MAX = 32;

  /** Does the same for the keys of a namespace. Their logouts do not count for the whole list. */
  static final int LOGOUTS_OF_NAMESPACE_MAX = 500;

  /** No client name has a colon. */
  private static final String OF_NAMESPACE = "namespace:";

  /**
   * The end of a login. Times are milliseconds since the epoch.
   *
   * @param client name of the client that was logged in; for a key of another namespace than {@code
   *     default}, see {@link #of}
   * @param login id of the login; empty: all logins of the client that began until {@code beganAt}
   * @param expiresAt time from which the login is invalid anyway
   */
  public record Logout(String client, String login, long beganAt, long expiresAt) {

    /**
     * Returns the logout of a client. Keys of different namespaces can have the same client name,
     * so it is stored as {@code namespace:NAME/CLIENT}.
     */
    public static Logout of(Client client, String login, long beganAt, long expiresAt) {
      String prefix =
          client.namespace().equals(NamespaceInfo.DEFAULT)
              ? ""
              : OF_NAMESPACE + client.namespace() + "/";
      return new Logout(prefix + client.name(), login, beganAt, expiresAt);
    }

    /** Returns the prefix {@code namespace:NAME/} of the client; empty in {@code default}. */
    private String namespace() {
      return client.startsWith(OF_NAMESPACE) ? client.substring(0, client.indexOf('/') + 1) : "";
    }

    private boolean includes(Logout other) {
      boolean ofAll = client.endsWith("/") && client.equals(other.namespace());
      return (ofAll || client.equals(other.client))
          && (login.isEmpty() ? other.beganAt <= beganAt : login.equals(other.login));
    }

    private Logout joined(Logout other) {
      return new Logout(
          client, "", Math.max(beganAt, other.beganAt), Math.max(expiresAt, other.expiresAt));
    }
  }

  public Logins {
    logouts = List.copyOf(logouts);
    names = Collections.unmodifiableMap(new LinkedHashMap<>(names));
  }

  /** Returns whether a logout has happened. */
  public boolean has(Logout logout) {
    return logout.beganAt <= endedUntil || logouts.stream().anyMatch(it -> it.includes(logout));
  }

  /** Returns a client as the audit log shows it: a person with the name, if that is known. */
  public String who(String client) {
    String name = names.get(client);
    return name == null ? client : People.who(client, name);
  }

  /** Adds a logout, and removes those whose logins have expired. */
  Logins with(Logout logout, long now) {
    List<Logout> all = new ArrayList<>(logouts);
    all.removeIf(each -> each.expiresAt <= now);
    List<Logout> own = all.stream().filter(each -> each.client.equals(logout.client)).toList();
    if (own.size() < LOGOUTS_OF_CLIENT_MAX) {
      all.add(logout);
    } else {
      all.removeAll(own);
      all.add(own.stream().reduce(logout, Logout::joined));
    }
    String namespace = logout.namespace();
    List<Logout> beside = all.stream().filter(each -> each.namespace().equals(namespace)).toList();
    if (namespace.isEmpty() && beside.size() > LOGOUTS_MAX) {
      all.remove(beside.getFirst());
      return new Logins(all, Math.max(endedUntil, beside.getFirst().beganAt), names);
    }
    if (!namespace.isEmpty() && beside.size() > LOGOUTS_OF_NAMESPACE_MAX) {
      all.removeIf(each -> each.namespace().equals(namespace));
      all.add(beside.stream().reduce(new Logout(namespace, "", 0, 0), Logout::joined));
    }
    return new Logins(all, endedUntil, names);
  }

  Logins withName(String client, String name) {
    LinkedHashMap<String, String> all = new LinkedHashMap<>(names);
    all.putLast(client, name);
    if (all.size() > NAMES_MAX) {
      all.pollFirstEntry();
    }
    return new Logins(logouts, endedUntil, all);
  }
}
