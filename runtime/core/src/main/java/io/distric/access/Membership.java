package io.distric.access;

import io.distric.api.Problem;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces of a {@link Client}.
 *
 * @param namespace name of the namespace in which the roles of the client count
 * @param others its roles in other namespaces as users write them, sorted by the namespaces' names
 * @param refusal why the client may not make its request in this namespace at all; null if its
 *     roles decide
 */
public record Membership(
    String namespace, Map<String, List<String>> others, @Nullable Problem refusal) {

  /** The client has roles only in {@code default}. */
  public static final Membership DEFAULT = new Membership(NamespaceInfo.DEFAULT, Map.of(), null);

  public Membership {
    others = others.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(others));
  }

  /** The client has roles only in one namespace. */
  static Membership only(String namespace) {
    return namespace.equals(NamespaceInfo.DEFAULT)
        ? DEFAULT
        : new Membership(namespace, Map.of(), null);
  }
}
