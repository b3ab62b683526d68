package io.distric.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The secrets and the connection that a worker has to resolve for an attempt.
 *
 * @param secrets the texts of the input that contain secrets
 * @param connection null if the task has none
 * @param guard null if the task has no secrets and no server, or its instance is too old for one
 */
public record TaskReferences(
    List<SecretText> secrets, @Nullable Connection connection, @Nullable TaskGuard guard) {

  /** Of a task without secrets and connection. */
  public static final TaskReferences NONE = new TaskReferences(List.of(), null);

  public TaskReferences {
    secrets = List.copyOf(secrets);
  }

  /** Creates references without a guard. */
  public TaskReferences(List<SecretText> secrets, @Nullable Connection connection) {
    this(secrets, connection, null);
  }

  /**
   * A connection of the catalog. The engine knows only its name; the leader adds the settings.
   *
   * @param settings a JSON object, see {@code docs/reference/worker-protocol.md}; no bytes if the
   *     catalog has no such connection
   * @param secrets the texts of the settings that contain secrets
   */
  public record Connection(String name, byte[] settings, List<SecretText> secrets) {

    private static final byte[] UNKNOWN = {};

    public Connection {
      secrets = List.copyOf(secrets);
    }

    /** Creates a connection without settings. */
    public Connection(String name) {
      this(name, UNKNOWN, List.of());
    }
  }

  /** Returns what remains when the values are in the input, and their server has been accepted. */
  public TaskReferences resolved() {
    return guard == null ? NONE : new TaskReferences(List.of(), null, guard.accepted());
  }

  /** Whether there is nothing to resolve. */
  public boolean isEmpty() {
    return secrets.isEmpty() && connection == null;
  }
}
