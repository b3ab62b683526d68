package io.distric.protocol;

import io.distric.dsl.text.ServerText;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The facts with which a worker protects the secrets and the network of an attempt. Only instances
 * that have started at engine level 13 have them.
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
