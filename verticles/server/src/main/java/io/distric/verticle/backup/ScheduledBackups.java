package io.distric.verticle.backup;

import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.ClusterBackups;
import io.distric.backup.store.ReadBack;
import io.distric.cause.ReleasedTexts;
import io.distric.config.BackupConfig;
import io.distric.config.NodeConfig;
import io.distric.job.RunsOn;
import io.distric.telemetry.Metrics;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.running.RunningNamespace;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes backups of the whole cluster to its target, while this node leads the first partition of
 * {@code default}. Confined to its job, except for {@link #own}.
 */
final class ScheduledBackups {

  private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
  private static final Duration CHECK = Duration.ofSeconds(1);
  private static final BackupRoutes.Order EVERYTHING = new BackupRoutes.Order(true, true, "");
  private static final long CATCH_UP_SECONDS = 10;

  /** How long a node that has just started waits for the namespaces before it leaves one out. */
  private static final Duration NAMESPACES_START_MAX = Duration.ofSeconds(30);

  private final RunningNamespace home;
  private final BackupConfig config;
  private final BackupTarget target;
  private final NodeBackup backup;
  private final NamespaceBackups others;
  private final Instant started = Instant.now();

  /** The result of the last attempt of this node, which the log may have refused. */
  private @Nullable BackupState last;

  /** Reads the key, so that a wrong configuration ends the start of the node. */
  ScheduledBackups(RunningNamespace home, NodeBackup backup, NamespaceBackups others)
      throws IOException {
    this.home = home;
    this.config = home.config.backup();
    this.backup = backup;
    this.others = others;
    requireOutsideOfData(home.config);
    this.target = BackupTarget.open(config);
    home.resources.add("backup target", target);
    others.share(target, this::own);
    gauge(Metrics.BACKUP_AGE, () -> Math.max(0, age().toSeconds()));
    gauge(Metrics.BACKUP_INTERVAL, config.every()::toSeconds);
    gauge(Metrics.BACKUP_SAVED, () -> state().filter(BackupState::saved).isPresent() ? 1 : 0);
    gauge(
        Metrics.BACKUP_FAILING, () -> state().map(it -> it.failure().isEmpty() ? 0 : 1).orElse(0));
  }

  private static void requireOutsideOfData(NodeConfig config) throws IOException {
    Path data = Path.of(config.node().data()).toAbsolutePath().normalize();
    String target = config.backup().target();
    if (!config.backup().isS3() && Path.of(target).toAbsolutePath().normalize().startsWith(data)) {
      throw new IOException(
          "backup.target '%s' is in the data folder '%s', and would be lost with it; choose another disk"
              .formatted(target, data));
    }
  }

  private void gauge(String name, Supplier<Number> value) {
    Gauge.builder(name, value).register(home.registry);
  }

  private Optional<BackupState> state() {
    return BackupState.of(home);
  }

  private Duration age() {
    return Duration.between(state().map(BackupState::since).orElse(started), Instant.now());
  }

  /** Returns the backups of this cluster; empty until the leader has chosen their folder. */
  Optional<ClusterBackups> own() {
    return state().map(state -> new ClusterBackups(target, state.folder()));
  }

  void start() {
    home.jobs.every("backups", RunsOn.PLATFORM_THREAD, CHECK, this::round);
  }

  private void round() throws InterruptedException {
    // A held cluster may be a test of a restore, whose backups must not pass for the newest ones.
    if (!home.table.leads() || home.partitions.isHeld() || !isDue() || !catchUp() || !isDue()) {
      return;
    }
    BackupState state = state().orElse(null);
    if (state == null) {
      var _ =
          home.table.put(FormerTargets.replaceWith(home, BackupState.first(home, Instant.now())));
    } else if (others.allRun() || started.plus(NAMESPACES_START_MAX).isBefore(Instant.now())) {
      attempt(new ClusterBackups(target, state.folder()), state);
    }
  }

  private void attempt(ClusterBackups backups, BackupState before) throws InterruptedException {
    Instant began = Instant.now();
    BackupState result = deleteOld(backups, write(backups, before));
    // The check can take minutes, and the backup counts without it.
    store(result.withCheck(before.check()));
    String report;
    try {
      BackupCheck check = new BackupCheck(backups, config);
      ReadBack.Result found = check.run(Duration.between(began, Instant.now()));
      if (found.hitsNewest() && result.failures() == 0 && home.table.leads()) {
        LOG.warn("The newest backup in '{}' is damaged, so another one is written at once", target);
        result = deleteOld(backups, write(backups, result));
      }
      report = check.report(found);
    } catch (IOException | RuntimeException failed) {
      String why = ReleasedTexts.BACKUP_CHECK + "failed: " + reason(failed);
      // A store that fails the backup usually fails the check for the same reason.
      report = result.failures() == 0 ? why : before.check();
    }
    if (!report.isEmpty() && !report.equals(before.check())) {
      var _ = logged(report);
    }
    if (!result.withCheck(report).equals(last) && home.table.leads()) {
      store(result.withCheck(report));
    }
  }

  private void store(BackupState state) throws InterruptedException {
    last = state;
    var _ = home.table.put(List.of(state.toCommand()));
  }

  private boolean isDue() {
    Instant now = Instant.now();
    return (last == null || last.isDue(now, config.every()))
        && state().map(it -> it.isDue(now, config.every())).orElse(true);
  }

  /** A new leader may not have applied the state that the last one has stored. */
  private boolean catchUp() throws InterruptedException {
    try {
      home.replicas
          .group(Partitions.group(ClusterTable.PARTITION))
          .catchUp()
          .get(CATCH_UP_SECONDS, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }

  private BackupState write(ClusterBackups backups, BackupState state) throws InterruptedException {
    Instant began = Instant.now();
    try {
      requireMounted(backups, state);
      ClusterBackups.Written written =
          backups.write(began, new Pace(), upload -> backup.upload(upload, EVERYTHING));
      LOG.info(
          "Backup {} was written to '{}' in {} ms, with {} new bytes",
          written.name().id(),
          target,
          Duration.between(began, Instant.now()).toMillis(),
          written.uploadedBytes());
      if (written.mended() > 0) {
        LOG.warn(
            "{} objects of earlier backups in '{}' were damaged or missing, and were uploaded"
                + " again. Check the store",
            written.mended(),
            target);
      }
      return written.skipped().isEmpty()
          ? state.succeeded(began, Instant.now())
          : state.failed(logged(lacking(written.skipped())), Instant.now());
    } catch (IOException | RuntimeException failed) {
      return state.failed(
          logged(ReleasedTexts.LAST_BACKUP + "failed: " + reason(failed)), Instant.now());
    }
  }

  /** Without its mount, the path of a folder leads to the local disk. */
  private void requireMounted(ClusterBackups backups, BackupState state) throws IOException {
    if (config.isS3() || !state.saved()) {
      return;
    }
    Path earlier = Path.of(config.target(), backups.manifests());
    if (!Files.isDirectory(earlier)) {
      throw new IOException(
          ("the folder '%s' with the earlier backups is missing on %s. Check that the target is"
                  + " mounted. If you have deleted the backups, create this folder")
              .formatted(earlier, home.identity.nodeId()));
    }
  }

  private static String lacking(Map<String, String> skipped) {
    Map.Entry<String, String> first = skipped.entrySet().iterator().next();
    return ReleasedTexts.LAST_BACKUP
        + "lacks the namespaces %s. '%s': %s"
            .formatted(skipped.keySet(), first.getKey(), first.getValue());
  }

  /** Also runs after a failure, because a full store needs the space. */
  private BackupState deleteOld(ClusterBackups backups, BackupState state)
      throws InterruptedException {
    try {
      backups.deleteOld(Instant.now(), config.keep());
      return state;
    } catch (IOException | RuntimeException failed) {
      String why = ReleasedTexts.LAST_BACKUP + "could not delete the old ones: " + reason(failed);
      return state.failure().isEmpty() ? state.with(logged(why)) : state;
    }
  }

  private static String reason(Exception failed) throws InterruptedException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedException("the node stops");
    }
    return FailureText.of(failed);
  }

  private static String logged(String failure) {
    LOG.warn("Scheduled backups need attention: {}", failure);
    return failure;
  }
}
