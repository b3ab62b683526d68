package io.distric.verticle.cli.backup;

import io.distric.backup.store.BackupList;
import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.StoredBackup;
import io.distric.config.ConfigException;
import io.distric.config.ConfigLoader;
import io.distric.verticle.cli.client.PastMessages;
import io.distric.verticle.cli.session.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Opens a target, and chooses backups in it. */
final class TargetOptions {

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description = "For a target: its key; default: backup.keyFile.")
  private @Nullable Path keyFile;

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description =
          "For a target: only backups from before a time, such as 2026-01-15T12:00:00Z, or 2h for"
              + " two hours ago.")
  private @Nullable String before;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "For a target: only backups of a cluster, by the beginning of its name.")
  private String cluster = "";

  @Option(names = "--id", paramLabel = "ID", description = "For a target: only this backup.")
  private String id = "";

  @Option(
      names = "--config",
      paramLabel = "FILE",
      defaultValue = "${env:DISTRIC_CONFIG}",
      description = "For a target: configuration file with the section backup.")
  private @Nullable Path config;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "For a target: set a configuration key, such as backup.region=eu-west-1.")
  private Map<String, String> set = new LinkedHashMap<>();

  /** Returns whether a command has one of the options that a file does not have. */
  boolean areGiven() {
    return keyFile != null || before != null || !(cluster + id).isEmpty() || !set.isEmpty();
  }

  /** Returns whether an argument is a URL or a folder. */
  static boolean isTarget(String place) {
    return place.contains("://") || Files.isDirectory(Path.of(place));
  }

  BackupTarget open(String target) throws CliException, IOException, ConfigException {
    if (!isTarget(target)) {
      throw CliException.usage(
          Files.exists(Path.of(target))
              ? "'%s' is a file, but the command or its options need a target: a folder or s3://BUCKET/PREFIX"
                  .formatted(target)
              : "the folder '%s' does not exist; check its path, and that it is mounted"
                  .formatted(target));
    }
    Map<String, String> flags = new LinkedHashMap<>(set);
    if (keyFile != null) {
      flags.put("backup.keyFile", keyFile.toString());
    }
    if (ConfigLoader.loadProcess(config, flags).config().backup().keyFile().isBlank()) {
      throw CliException.usage(
          "the backups in '%s' are encrypted; name their key with --key-file".formatted(target));
    }
    flags.put("backup.target", target);
    return BackupTarget.open(ConfigLoader.loadProcess(config, flags).config().backup());
  }

  /** Returns the backups that the options allow. */
  BackupList list(BackupTarget target) throws CliException, IOException {
    Instant end = end();
    BackupList all = BackupList.of(target);
    if (all.names().isEmpty()) {
      throw new IOException(
          "'%s' has no backups; give the same value as in backup.target".formatted(target));
    }
    BackupList found =
        all.only(
                name ->
                    name.cluster().startsWith(cluster) && (id.isEmpty() || name.id().equals(id)))
            .before(end, Instant.now());
    if (found.names().isEmpty()) {
      throw noMatch(target);
    }
    return found;
  }

  /** Returns the newest backup that the options allow. */
  StoredBackup choose(BackupTarget target) throws CliException, IOException {
    return list(target).newestBefore(end()).orElseThrow(() -> noMatch(target));
  }

  private Instant end() throws CliException {
    return before == null ? Instant.MAX : PastMessages.time("--before", before);
  }

  private IOException noMatch(BackupTarget target) {
    return new IOException(
        "'%s' has no backup%s%s%s; see 'distric backup list'"
            .formatted(
                target,
                id.isEmpty() ? "" : " '" + id + "'",
                cluster.isEmpty() ? "" : " of the cluster '" + cluster + "'",
                before == null ? "" : " from before " + before));
  }
}
