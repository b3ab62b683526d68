package io.distric.access;

import java.util.List;
import java.util.Set;

/**
 * An access key of a client, without its secret. Clients can have several keys, so that a key can
 * be replaced without an interruption.
 *
 * @param id identifies the key in lists; it is also part of the key
 * @param roles what the client may do with this key
 * @param hash {@link Sha256} of the key
 * @param createdAt time of its creation in milliseconds since the epoch
 * @param createdBy name of the client that created it
 * @param expiresAt time from which it is invalid, in milliseconds since the epoch; 0: never
 * @param usedAt approximate time of its last use in milliseconds since the epoch; 0: never
 * @param namedRoles see {@link Client#namedRoles}
 * @param scope limits what its roles allow
 * @param namespaceId id of the namespace in which it is valid; empty for {@code default}
 */
public record Token(
    String id,
    String client,
    Set<Role> roles,
    String hash,
    long createdAt,
    String createdBy,
    long expiresAt,
    long usedAt,
    Set<String> namedRoles,
    KeyScope scope,
    String namespaceId) {

  public Token {
    roles = Set.copyOf(roles);
    namedRoles = Set.copyOf(namedRoles);
  }

  /** Returns its built-in and named roles as users write them. */
  public List<String> roleWords() {
    return Role.words(roles, namedRoles);
  }

  /** Returns whether the key is invalid because of its age. */
  public boolean expired(long now) {
    return expiresAt != 0 && now >= expiresAt;
  }

  /** Returns the same key for a namespace that has got another id. */
  Token in(String namespace) {
    return new Token(
        id,
        client,
        roles,
        hash,
        createdAt,
        createdBy,
        expiresAt,
        usedAt,
        namedRoles,
        scope,
        namespace);
  }

  Token used(long when) {
    return new Token(
        id,
        client,
        roles,
        hash,
        createdAt,
        createdBy,
        expiresAt,
        when,
        namedRoles,
        scope,
        namespaceId);
  }
}
