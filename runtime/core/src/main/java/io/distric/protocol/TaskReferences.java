package io.distric.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The secrets and the connection that a worker has to resolve for an attempt.
 *
 * @param secrets the texts of the input that contain secrets
 * @param connection null if the task has none
 */
public record TaskReferences(List<SecretText> secrets, @Nullable Connection connection) {

  /** Of a task without secrets and connection. */
  public static final TaskReferences NONE = new TaskReferences(List.of(), null);

  public TaskReferences {
    secrets = List.copyOf(secrets);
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

  /** Whether there is nothing to resolve. */
  public boolean isEmpty() {
    return secrets.isEmpty() && connection == null;
  }
}
