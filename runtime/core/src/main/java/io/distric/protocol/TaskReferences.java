package io.distric.protocol;

import io.distric.dsl.text.ServerText;
import java.util.List;
import java.util.UUID;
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

  /**
   * The facts with which a worker protects the secrets and the network of an attempt. Only
   * instances that have started at engine level 13 have them.
   *
   * @param instance the workflow instance, to which sealed links are bound
   * @param chooser the {@link #name} of the task if a value chooses its server; else empty
   * @param written the origins that authors pass on as this value. The leader adds them
   * @param reads the parts of the result that the workflow needs unchanged
   */
  public record TaskGuard(UUID instance, String chooser, List<String> written, List<Read> reads) {

    /**
     * A part of a result.
     *
     * @param path its field names, without positions in lists
     * @param byStep false if only an output shows it
     */
    public record Read(List<String> path, boolean byStep) {}

    /** Names a task in all versions of its workflow. */
    public static String name(String workflow, String task) {
      return workflow + " " + task;
    }

    /** Returns a copy with the origins that authors have written. */
    public TaskGuard withWritten(List<String> origins) {
      return new TaskGuard(instance, chooser, origins, reads);
    }

    /** Returns a copy for an attempt whose server has been accepted. */
    public TaskGuard accepted() {
      return new TaskGuard(instance, "", List.of(), reads);
    }

    /** Whether the host in the address of the task comes from data. */
    public boolean isFromData(@Nullable Object address) {
      return !chooser.isEmpty() && !written.contains(ServerText.origin(String.valueOf(address)));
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
