package io.distric.replica;

import io.distric.storage.damage.Damage;
import java.nio.file.Path;

/**
 * Damage in the files of a replicated log.
 *
 * @param file the damaged file, or the folder that lacks one
 * @param loss describes the damage, in lower case and without a period
 * @param lastIndex the last entry that can be used; -1: none
 * @param requiredIndex the last entry that the log is known to have had
 */
public record LogDamage(
    String log, Path file, Outcome outcome, String loss, long lastIndex, long requiredIndex) {

  /** How a starting node handles the damage. */
  public enum Outcome {
    /** It repairs the files from others in the same folder. */
    REPAIRS,
    /** It does nothing, because an older release has already continued after the loss. */
    REPORTED,
    /** The log copies its entries from the leader, and cannot lead until then. */
    HEALS,
    /** The logs do not open. */
    REFUSES
  }

  /** Names the log, the file and the loss. */
  public String text() {
    return "replicated log '%s' is damaged in '%s': %s".formatted(log, file, loss);
  }

  /** Returns the entry for the list of known damage. */
  public Damage known() {
    boolean isProblem = outcome == Outcome.HEALS || outcome == Outcome.REFUSES;
    return new Damage(Damage.Kind.LOG, isProblem, text(), remedy());
  }

  /** Tells the operator what to do, without a final period. */
  public String remedy() {
    return switch (outcome) {
      case REPAIRS -> "The node repairs this when it opens the log. Check the disk";
      case REPORTED -> "An older release has continued without the entries. Check the disk";
      case HEALS ->
          "Start all coordinators: the log heals from a complete copy. If none has one, run"
              + " 'distric data accept-loss'";
      case REFUSES ->
          "Put the file back, or restore a backup. A member of a cluster can start with a new,"
              + " empty folder instead; keep the old one. To continue without the lost data, run"
              + " 'distric data accept-loss'";
    };
  }
}
