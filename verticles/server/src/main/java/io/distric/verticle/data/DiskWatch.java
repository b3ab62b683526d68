package io.distric.verticle.data;

import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thread-safe. Checks the free space on the disk of the data folder. If the disk is nearly full, it
 * alone decides which data of which namespace is deleted.
 */
public final class DiskWatch implements BooleanSupplier {

  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final long POLL_MILLIS = 100;

  private final Path dir;
  private final Disk disk;
  private final EarlyDeletion deletion;
  private final long freeSpaceMin;
  private final Map<DiskUser, Semaphore> users = new ConcurrentHashMap<>();
  private final Set<Closeable> openFiles = ConcurrentHashMap.newKeySet();
  private volatile long size;
  private volatile double limits;
  private volatile boolean full;
  private volatile long free = Long.MAX_VALUE;

  /** A file system. Its sizes are bytes. */
  interface Disk {
    long size() throws IOException;

    long free() throws IOException;

    /** Returns the size of the data folder. */
    long own() throws IOException;
  }

  private record DiskOf(Path dir) implements Disk {
    @Override
    public long size() throws IOException {
      return Files.getFileStore(dir).getTotalSpace();
    }

    @Override
    public long free() throws IOException {
      return Files.getFileStore(dir).getUsableSpace();
    }

    @Override
    public long own() throws IOException {
      // A file with several links counts once.
      Map<Object, Long> sizes = new HashMap<>();
      Files.walkFileTree(
          dir.toRealPath(),
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes it) {
              sizes.put(Objects.requireNonNullElse(it.fileKey(), file), it.size());
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException deletedMeanwhile) {
              return FileVisitResult.CONTINUE;
            }
          });
      return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  public DiskWatch(Path dir, long freeSpaceMin) {
    this(dir, new DiskOf(dir), freeSpaceMin);
  }

  DiskWatch(Path dir, Disk disk, long freeSpaceMin) {
    this.dir = dir;
    this.disk = disk;
    this.deletion = new EarlyDeletion(disk, freeSpaceMin);
    this.freeSpaceMin = freeSpaceMin;
  }

  /**
   * Waits until the disk has enough free space.
   *
   * @param timeout maximum time to wait
   * @param closed the namespaces, which lose old data meanwhile
   * @throws IOException if the time is over; its message is for the operator
   */
  public void awaitSpace(Duration timeout, List<DiskUser> closed)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (check()) {
      retain(closed);
      if (full && System.nanoTime() - deadline > 0) {
        throw new IOException(shortage().orElseThrow());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Begins the regular checks. */
  public void start(Jobs jobs, Health health, MeterRegistry registry) {
    registry.gauge(Metrics.DISK_BYTES, this, it -> it.size);
    registry.gauge(Metrics.DISK_FREE, this, it -> it.free);
    registry.gauge(Metrics.DISK_LIMITS, this, it -> it.limits);
    health.register("disk", () -> shortage().map(Health.Result::down).orElseGet(Health.Result::ok));
    jobs.start("disk-watch", RunsOn.PLATFORM_THREAD, this::checkAndRetain);
  }

  /**
   * Lets each check delete old data of a namespace. Closing the result ends this, and waits for a
   * deletion that has begun.
   */
  public AutoCloseable add(DiskUser namespace) {
    Semaphore turn = new Semaphore(1);
    users.put(namespace, turn);
    return () -> {
      users.remove(namespace);
      turn.acquireUninterruptibly();
    };
  }

  /**
   * Closes files when the disk is nearly full, before any data is deleted: an open file keeps its
   * space after its deletion. Closing the result ends this.
   */
  public Closeable closeWhenFull(Closeable files) {
    openFiles.add(files);
    return () -> openFiles.remove(files);
  }

  NextRound checkAndRetain() {
    try {
      if (check() && !openFiles.isEmpty()) {
        openFiles.forEach(this::close);
        check();
      }
    } catch (IOException gone) {
      // The replicated logs report a missing folder.
      return NextRound.regular(PERIOD);
    }
    Map<DiskUser, Semaphore> held = new HashMap<>(users);
    held.values().removeIf(turn -> !turn.tryAcquire());
    try {
      retain(held.keySet());
    } finally {
      held.values().forEach(Semaphore::release);
    }
    return NextRound.regular(PERIOD);
  }

  private void close(Closeable files) {
    try {
      files.close();
    } catch (IOException failed) {
      LOG.warn("Closing files in {} failed, and is tried again: {}", dir, failed.toString());
    }
  }

  private void retain(Collection<DiskUser> namespaces) {
    for (DiskUser each : namespaces) {
      try {
        each.retain();
      } catch (IOException | RuntimeException failed) {
        warn(failed);
      }
    }
    try {
      List<DiskUser.History> all = namespaces.stream().map(DiskUser::history).toList();
      limits = freeSpaceMin + all.stream().mapToDouble(DiskUser.History::bytesMax).sum();
      if (full) {
        deletion.run(all);
        check();
      }
    } catch (IOException | RuntimeException failed) {
      warn(failed);
    }
  }

  private void warn(Exception failed) {
    LOG.warn("Deleting old data in {} failed, and is tried again: {}", dir, failed.toString());
  }

  /** Describes the problem if the disk is nearly full. */
  public Optional<String> shortage() {
    return full
        ? Optional.of(
            "the disk of '%s' has %d bytes free, but replica.freeSpaceMin is %d; free some space"
                .formatted(dir, free, freeSpaceMin))
        : Optional.empty();
  }

  /** Whether the disk is nearly full, so that new messages have to be refused. */
  @Override
  public boolean getAsBoolean() {
    return full;
  }

  /** Measures the free space. Returns whether the disk is nearly full. */
  public boolean check() throws IOException {
    size = disk.size();
    free = disk.free();
    boolean nowFull = free < freeSpaceMin;
    if (nowFull && !full) {
      LOG.warn(
          "The disk of {} is nearly full: {} bytes are free. Free some space; this node refuses new"
              + " messages until {} bytes are free (replica.freeSpaceMin)",
          dir,
          free,
          freeSpaceMin);
    } else if (full && !nowFull) {
      LOG.info("The disk of {} has enough space again: {} bytes are free", dir, free);
    }
    full = nowFull;
    return full;
  }
}
