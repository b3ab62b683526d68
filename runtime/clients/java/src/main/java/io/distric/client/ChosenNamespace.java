package io.distric.client;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The namespace that a client names, and the nodes that have confirmed it. A node of a release
 * without namespaces ignores the name, and would apply the requests to {@code default}.
 * Thread-safe.
 */
final class ChosenNamespace {

  static final String HEADER = "Namespace";

  /** The key decides. */
  static final ChosenNamespace NONE = new ChosenNamespace(null);

  private final @Nullable String name;
  private final Set<URI> confirmed = ConcurrentHashMap.newKeySet();

  private ChosenNamespace(@Nullable String name) {
    this.name = name;
  }

  static ChosenNamespace of(@Nullable String name) {
    if (name == null || name.isBlank()) {
      return NONE;
    }
    if (!name.strip().matches("[a-z][a-z0-9-]{0,39}")) {
      throw new InvalidRequestException(
          ("'%s' is not the name of a namespace; give up to 40 lower-case letters, digits and"
                  + " hyphens that begin with a letter")
              .formatted(name),
          null);
    }
    return new ChosenNamespace(name.strip());
  }

  @Nullable String name() {
    return name;
  }

  boolean needsConfirmation(URI node) {
    return name != null && !name.equals("default") && !confirmed.contains(node);
  }

  /** Remembers the node if its answer repeats the name, and otherwise throws the reason. */
  void confirm(URI node, HttpResponse<String> answer) {
    boolean repeated = answer.headers().allValues(HEADER).contains(name);
    // The roles of a key may allow other requests, but not this one.
    if (repeated && (answer.statusCode() < 300 || answer.statusCode() == 403)) {
      confirmed.add(node);
      return;
    }
    if (answer.statusCode() >= 300) {
      throw Transport.refusal(answer, answer.body(), null);
    }
    throw new InvalidRequestException(
        ("%s does not confirm the namespace '%s', so the request was not sent. Let the proxy"
                + " pass the header Namespace in both directions")
            .formatted(node, name),
        null);
  }
}
