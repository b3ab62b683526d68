package io.distric.dsl.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a message, about which {@code from_endpoint}, {@code from_role} and {@code
 * from_workflow} ask.
 *
 * @param name its client name
 * @param roles its built-in and named roles
 */
public record Sender(String name, List<String> roles) {

  /** Beginning of the client names of endpoints. */
  public static final String ENDPOINT_PREFIX = "/hooks/";

  /** Client name of the messages of the task {@code message.send}. */
  public static final String WORKFLOWS = "/workflows";

  /**
   * Marks a sender to whom a test gives no name. It is nobody in particular, so the guards that
   * need no option let it pass. Users cannot name this role.
   */
  public static final String UNNAMED = "?unnamed";

  /** A sender without a name and roles. */
  public static final Sender UNKNOWN = new Sender("", List.of());

  public Sender {
    roles = List.copyOf(roles);
  }

  /** Returns an endpoint without roles, or {@link #UNKNOWN} for null. */
  public static Sender ofEndpoint(@Nullable String endpoint) {
    return endpoint == null ? UNKNOWN : new Sender(ENDPOINT_PREFIX + endpoint, List.of());
  }

  /** Returns whether the sender is the endpoint with a name. */
  public boolean isEndpoint(String endpoint) {
    return name.length() == ENDPOINT_PREFIX.length() + endpoint.length()
        && name.startsWith(ENDPOINT_PREFIX)
        && name.endsWith(endpoint);
  }

  /** Returns whether the sender is the task {@code message.send}. */
  public boolean isWorkflow() {
    return name.equals(WORKFLOWS);
  }

  /** Returns whether the sender has exactly this role; {@code admin} includes no other role. */
  public boolean hasRole(String role) {
    return roles.contains(role);
  }
}
