package io.distric.verticle.backup;

import io.distric.access.Sha256;
import io.distric.backup.store.ClusterBackups;
import io.distric.cause.ReleasedTexts;
import io.distric.command.Command.SetValue;
import io.distric.config.BackupConfig;
import io.distric.verticle.running.RunningNamespace;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of the scheduled backups, which all coordinators share.
 *
 * @param owner the cluster and the target to which it applies. A backup has this value too, and a
 *     cluster that is restored from it must not take the folder of its origin
 * @param folder of the cluster in the target
 * @param since when the last good backup began; before the first one, when they were turned on
 * @param saved whether there has been a good backup
 * @param ended when the last attempt ended
 * @param failures number of failed attempts in a row
 * @param failure why the last attempt failed, and what the last check found; empty if all is well
 */
public record BackupState(
    String owner,
    String folder,
    Instant since,
    boolean saved,
    Instant ended,
    int failures,
    String failure) {

  private static final String KEY = "backups";
  private static final Duration RETRY_FIRST = Duration.ofSeconds(10);
  private static final int DOUBLINGS_MAX = 16;
  private static final int FAILURE_CHARS_MAX = 2000;

  /** Returns the state; empty if the cluster has not used the target of this node yet. */
  public static Optional<BackupState> of(RunningNamespace home) {
    return stored(home).filter(it -> it.owner.equals(owner(home)));
  }

  /** Returns the state for a target that the cluster has not used last. */
  static BackupState first(RunningNamespace home, Instant now) {
    // A cluster that returns to an earlier target must find its backups, to delete the old ones.
    String folder =
        ownFolder(home).orElseGet(() -> ClusterBackups.newFolder(home.identity.clusterId()));
    return new BackupState(owner(home), folder, now, false, now, 0, "");
  }

  /** Returns the folder of this cluster, which is the same in each target. */
  static Optional<String> ownFolder(RunningNamespace home) {
    return stored(home)
        .filter(it -> it.owner.startsWith(home.identity.clusterId() + "\n"))
        .map(BackupState::folder);
  }

  private static String owner(RunningNamespace home) {
    return home.identity.clusterId() + "\n" + targetHash(home.config.backup());
  }

  static String targetHash(BackupConfig config) {
    return Sha256.hex(config.endpoint() + " " + config.target());
  }

  /** Returns the state for the target that was used last, also by the origin of a restore. */
  static Optional<BackupState> stored(RunningNamespace home) {
    return Optional.ofNullable(home.table.values().get(KEY))
        .map(bytes -> new JsonObject(new String(bytes, StandardCharsets.UTF_8)))
        .map(
            json ->
                new BackupState(
                    json.getString("owner"),
                    json.getString("folder"),
                    Instant.ofEpochMilli(json.getLong("since")),
                    json.getBoolean("saved"),
                    Instant.ofEpochMilli(json.getLong("ended")),
                    json.getInteger("failures"),
                    json.getString("failure")));
  }

  SetValue toCommand() {
    JsonObject json =
        new JsonObject()
            .put("owner", owner)
            .put("folder", folder)
            .put("since", since.toEpochMilli())
            .put("saved", saved)
            .put("ended", ended.toEpochMilli())
            .put("failures", failures)
            .put("failure", failure);
    return new SetValue(KEY, json.encode().getBytes(StandardCharsets.UTF_8), null);
  }

  /** Returns whether the next attempt should begin. */
  boolean isDue(Instant now, Duration every) {
    if (now.isBefore(ended)) {
      // The clock was set back, or that of the last leader is ahead.
      return Duration.between(now, ended).compareTo(every) > 0;
    }
    if (failures == 0) {
      return !saved || Duration.between(since, now).compareTo(every) >= 0;
    }
    Duration waited = Duration.between(ended, now);
    Duration retry = RETRY_FIRST.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS_MAX));
    return waited.compareTo(retry) >= 0 || waited.compareTo(every) >= 0;
  }

  BackupState succeeded(Instant began, Instant now) {
    return new BackupState(owner, folder, began, true, now, 0, "");
  }

  BackupState failed(String why, Instant now) {
    return new BackupState(owner, folder, since, saved, now, failures + 1, "").with(why);
  }

  /** Returns the report of the last check; empty if it found nothing. */
  String check() {
    return ReleasedTexts.backupCheck(failure);
  }

  /** Adds the report of a check to the result of an attempt, so that neither hides the other. */
  BackupState withCheck(String report) {
    if (failure.isEmpty() || report.isEmpty()) {
      return with(failure + report);
    }
    return with(
        failure.substring(0, Math.min(failure.length(), FAILURE_CHARS_MAX / 2)) + "; " + report);
  }

  /** Reports a failure without planning another attempt. */
  BackupState with(String why) {
    String text = why.substring(0, Math.min(why.length(), FAILURE_CHARS_MAX));
    return new BackupState(owner, folder, since, saved, ended, failures, text);
  }
}
