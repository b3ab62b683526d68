package io.distric.verticle.data;

import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.replica.damage.LiveSegment;
import io.distric.replica.files.SnapshotFiles;
import io.distric.replica.supervision.Replicas;
import io.distric.replica.supervision.SupervisedGroup;
import io.distric.storage.damage.Damage;
import io.distric.storage.damage.KnownDamage;
import io.distric.storage.journal.JournalRepair;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to its job. Slowly reads the journals, logs and snapshots of a namespace, to find damage
 * while other copies still exist. Journals repair themselves, and a sweep replaces the other files.
 */
public final class DamageScan {

  private static final Logger LOG = LoggerFactory.getLogger(DamageScan.class);
  private static final long BYTES_PER_SECOND = 4 << 20;
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final Duration FIRST_REST = Duration.ofSeconds(10);
  private static final Duration REST_MIN = Duration.ofMinutes(1);
  private static final Duration REST_MAX = Duration.ofDays(1);

  /** The rest after a pass is so many times as long as the pass. */
  private static final int REST_FACTOR = 20;

  private final KnownDamage known;
  private final Replicas replicas;
  private final Partitions partitions;
  private final Sweep sweep;
  private final Deque<JournalRepair.Check> checks = new ArrayDeque<>();

  /** The damaged files by their topic, until they are replaced. */
  private final Map<String, LogFile> damaged = new HashMap<>();

  private long passBytes;
  private long dueNanos;

  public DamageScan(KnownDamage known, Replicas replicas, Partitions partitions, Sweep sweep) {
    this.known = known;
    this.replicas = replicas;
    this.partitions = partitions;
    this.sweep = sweep;
  }

  /** Adds the journals to the list of damage, and starts the job. */
  public void start(Jobs jobs) {
    known.watch(() -> partitions.repairs().stream().flatMap(it -> it.damage().stream()).toList());
    dueNanos = System.nanoTime() + FIRST_REST.toNanos();
    var _ = jobs.start("damage-scan", RunsOn.PLATFORM_THREAD, this::round);
  }

  private NextRound round() {
    damaged.values().removeIf(this::noteIfReplaced);
    if (System.nanoTime() - dueNanos >= 0) {
      long pause = checkNext();
      dueNanos = System.nanoTime() + pause;
    }
    long nanos = Math.max(0, dueNanos - System.nanoTime());
    return NextRound.after(
        Duration.ofNanos(damaged.isEmpty() ? nanos : Math.min(nanos, SECOND_NANOS)));
  }

  /** Checks one file, and returns the pause after it in nanoseconds. */
  private long checkNext() {
    if (checks.isEmpty()) {
      passBytes = 0;
      for (SupervisedGroup log : replicas.groups()) {
        log.snapshots()
            .flatMap(SnapshotFiles::skipped)
            .map(file -> snapshot(log, file))
            .filter(file -> !damaged.containsKey(file.topic()))
            .ifPresent(this::reportReplaced);
        files(log).forEach(file -> checks.add(() -> check(snapshot(log, file))));
        log.segments().forEach(file -> checks.add(() -> check(segment(log, file))));
      }
      partitions.repairs().forEach(it -> checks.addAll(it.checks()));
    }
    long bytes = checks.remove().run();
    passBytes += bytes;
    long nanosPerByte = SECOND_NANOS / BYTES_PER_SECOND;
    return checks.isEmpty()
        ? Math.clamp(
            Math.min(passBytes * nanosPerByte, REST_MAX.toNanos()) * REST_FACTOR,
            REST_MIN.toNanos(),
            REST_MAX.toNanos())
        : bytes * nanosPerByte;
  }

  private static List<Path> files(SupervisedGroup log) {
    return log.snapshots().map(SnapshotFiles::paths).orElse(List.of());
  }

  private static LogFile snapshot(SupervisedGroup log, Path file) {
    return new LogFile(
        log.name(),
        Damage.Kind.SNAPSHOT,
        file,
        () -> log.snapshots().filter(it -> it.isDamaged(file)).isPresent(),
        () -> log.snapshots().isPresent() && !files(log).contains(file));
  }

  private static LogFile segment(SupervisedGroup log, LiveSegment segment) {
    return new LogFile(
        log.name(), Damage.Kind.LOG, segment.file(), segment::isDamaged, () -> !segment.exists());
  }

  private long check(LogFile file) {
    if (file.isDamaged.getAsBoolean()) {
      LOG.error("The {} is damaged or missing. New ones replace it. Check the disk", file.name());
      damaged.put(file.topic(), file);
      report(
          file,
          true,
          "is damaged or missing",
          "keep the node running until it has written new snapshots, and check the disk");
      sweep.repeat(file.log);
    }
    return file.path.toFile().length();
  }

  private boolean noteIfReplaced(LogFile file) {
    boolean replaced = file.isReplaced.getAsBoolean();
    if (replaced) {
      reportReplaced(file);
    }
    return replaced;
  }

  private void reportReplaced(LogFile file) {
    report(
        file,
        false,
        "was damaged or missing, but nothing is lost",
        "check the disk. A restart removes this hint");
  }

  private void report(LogFile file, boolean problem, String what, String remedy) {
    known.report(
        file.topic(), new Damage(file.kind, problem, "the " + file.name() + " " + what, remedy));
  }

  /** A snapshot or a segment of a replicated log. */
  private record LogFile(
      String log,
      Damage.Kind kind,
      Path path,
      BooleanSupplier isDamaged,
      BooleanSupplier isReplaced) {

    String name() {
      return "%s '%s'".formatted(kind == Damage.Kind.SNAPSHOT ? "snapshot" : "log file", path);
    }

    /** The list of damage has one entry for each topic. */
    String topic() {
      return kind + " of " + log;
    }
  }
}
