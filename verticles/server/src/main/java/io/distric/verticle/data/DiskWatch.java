package io.distric.verticle.data;

import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.telemetry.Health;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the free space on the disk of the data folder. If the disk is nearly full, old data is
 * deleted. Thread-safe.
 */
public final class DiskWatch implements BooleanSupplier {

  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
  private static final NextRound CHECKED = NextRound.after(Duration.ofSeconds(1));
  private static final long POLL_MILLIS = 100;
  private static final int RESERVE_PARTS = 4;

  private final Path dir;
  private final long freeSpaceMin;
  private final Map<Retention, Semaphore> retentions = new ConcurrentHashMap<>();
  private final Set<Closeable> openFiles = ConcurrentHashMap.newKeySet();
  private volatile boolean full;
  private volatile long free = Long.MAX_VALUE;

  /** Deletes data that has expired, and more if the disk is nearly full. */
  @FunctionalInterface
  public interface Retention {
    /**
     * Deletes old data.
     *
     * @param missing number of bytes to free for other data; 0 if the disk has enough space
     */
    void run(long missing) throws IOException;
  }

  public DiskWatch(Path dir, long freeSpaceMin) {
    this.dir = dir;
    this.freeSpaceMin = freeSpaceMin;
  }

  /**
   * Waits until the disk has enough free space.
   *
   * @param timeout maximum time to wait
   * @param retention called repeatedly to free space
   * @throws IOException if the time is over; its message is for the operator
   */
  public void awaitSpace(Duration timeout, Retention retention)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (check()) {
      retention.run(missing());
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(shortage().orElseThrow());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Begins the regular checks. */
  public void start(Jobs jobs, Health health) {
    health.register("disk", () -> shortage().map(Health.Result::down).orElseGet(Health.Result::ok));
    jobs.start("disk-watch", RunsOn.PLATFORM_THREAD, this::checkAndRetain);
  }

  /**
   * Lets each check delete old data of a namespace. Closing the result ends this, and waits for a
   * deletion that has begun.
   */
  public AutoCloseable add(Retention retention) {
    Semaphore turn = new Semaphore(1);
    retentions.put(retention, turn);
    return () -> {
      retentions.remove(retention);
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
      return CHECKED;
    }
    retentions.forEach(this::retain);
    return CHECKED;
  }

  private void close(Closeable files) {
    try {
      files.close();
    } catch (IOException failed) {
      LOG.warn("Closing files in {} failed, and is tried again: {}", dir, failed.toString());
    }
  }

  private void retain(Retention retention, Semaphore turn) {
    if (!turn.tryAcquire()) {
      return;
    }
    try {
      retention.run(missing());
    } catch (IOException | RuntimeException failed) {
      LOG.warn("Deleting old data in {} failed, and is tried again: {}", dir, failed.toString());
    } finally {
      turn.release();
    }
  }

  /**
   * Returns how many bytes to free until 25 % more than the minimum are free, so that the disk is
   * not full again immediately; 0 if it is not full.
   */
  private long missing() {
    return full ? freeSpaceMin + freeSpaceMin / RESERVE_PARTS - free : 0;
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
    free = Files.getFileStore(dir).getUsableSpace();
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
