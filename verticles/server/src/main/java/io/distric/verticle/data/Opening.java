package io.distric.verticle.data;

import io.distric.config.NodeConfig;
import io.distric.replica.EntrySharing;
import io.distric.replica.LogMachine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a namespace closed whose logs have twice ended the process for lack of memory. While it
 * opens, an {@link OpeningRecord} is mapped to a file, which outlives the process. Thread-safe.
 */
public final class Opening {

  private static final Logger LOG = LoggerFactory.getLogger(Opening.class);

  private static final String FILE = "opening";
  private static final int FULL_PERCENT = 75;

  /** Suspects open one at a time, so that the next end of the process has one cause. */
  private static final Semaphore SUSPECTS = new Semaphore(1);

  /** Another suspect can be waiting for a majority, which may need this one's turn first. */
  private static final long TURN_SECONDS_MAX = 60;

  private final Path file;
  private final NotificationListener afterCollection = (_, _) -> noteHeap();

  /** Null unless the namespace is opening. */
  private volatile @Nullable OpeningRecord record;

  private volatile boolean hasTurn;

  Opening(Path folder) {
    this.file = folder.resolve(FILE);
  }

  /**
   * Call it before the logs open, and {@link #end} when they have caught up or failed.
   *
   * @throws IOException if the namespace must stay closed; the message is for the operator. The
   *     namespace {@code default} always opens, because all others depend on it
   */
  public void begin(NodeConfig config) throws IOException, InterruptedException {
    long heapBytes = Runtime.getRuntime().maxMemory();
    String skipped = config.replica().skipEntries();
    OpeningRecord next = OpeningRecord.first(heapBytes, skipped);
    OpeningRecord last = read();
    if (last != null && last.appliesTo(heapBytes, skipped)) {
      boolean isDefault = config.scope().isDefault();
      String prefix = isDefault ? "" : config.scope().name() + "/";
      if (last.hasFailedTwice() && !isDefault) {
        throw new IOException(
            "it stays closed, because %s. To try again without a change, delete the file %s"
                .formatted(reason(last, prefix), file));
      }
      if (last.hasFailedTwice()) {
        LOG.error("The node may end again, because {}", reason(last, prefix));
      }
      hasTurn =
          last.isSuspect() && !isDefault && SUSPECTS.tryAcquire(TURN_SECONDS_MAX, TimeUnit.SECONDS);
      next = last.next();
    }
    map(next);
  }

  private @Nullable OpeningRecord read() throws IOException {
    boolean whole = Files.exists(file) && Files.size(file) == OpeningRecord.BYTES;
    return whole ? new OpeningRecord(ByteBuffer.wrap(Files.readAllBytes(file))) : null;
  }

  private static String reason(OpeningRecord last, String prefix) {
    String entries = last.entries().stream().map(prefix::concat).collect(Collectors.joining(","));
    String place = entries.isEmpty() ? String.join(", ", last.work()) : "the log entry " + entries;
    return "the process has twice run out of memory while it opened the logs, the last time in "
        + place
        + ". Start the node with a larger heap, or see 'A namespace that runs out of memory' in"
        + " docs/reference/namespaces.md";
  }

  private void map(OpeningRecord content) {
    try {
      // The file gets its blocks first, because a write to a mapping cannot report a full disk.
      Files.write(file, content.bytes().array());
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        record =
            new OpeningRecord(channel.map(FileChannel.MapMode.READ_WRITE, 0, OpeningRecord.BYTES));
      }
      collectors().forEach(it -> it.addNotificationListener(afterCollection, null, null));
    } catch (IOException failed) {
      LOG.warn("The logs open without the file {}: {}; check the disk", file, failed.toString());
    }
  }

  private static List<NotificationEmitter> collectors() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        // ZGC also reports its pauses, at which the heap still has its garbage.
        .filter(it -> it instanceof NotificationEmitter && !it.getName().endsWith("Pauses"))
        .map(NotificationEmitter.class::cast)
        .toList();
  }

  private void noteHeap() {
    OpeningRecord current = record;
    Runtime jvm = Runtime.getRuntime();
    if (current != null) {
      current.setHeapFull(
          jvm.totalMemory() - jvm.freeMemory() > jvm.maxMemory() / 100 * FULL_PERCENT);
    }
  }

  /** Returns a machine that notes its work in the file. */
  synchronized LogMachine watch(String log, LogMachine machine) {
    OpeningRecord current = record;
    return current == null ? machine : new Watched(machine, current.addLog(log));
  }

  /** Forgets all attempts, unless {@link #begin} has failed. Can be repeated. */
  public synchronized void end() {
    if (hasTurn) {
      hasTurn = false;
      SUSPECTS.release();
    }
    if (record == null) {
      return;
    }
    record = null;
    try {
      for (NotificationEmitter collector : collectors()) {
        collector.removeNotificationListener(afterCollection);
      }
      Files.deleteIfExists(file);
    } catch (IOException | ListenerNotFoundException failed) {
      LOG.warn("Deleting the file {} failed: {}; check the disk", file, failed.toString());
    }
  }

  private final class Watched implements LogMachine {

    private final LogMachine machine;
    private final int log;

    Watched(LogMachine machine, int log) {
      this.machine = machine;
      this.log = log;
    }

    @Override
    public Object apply(long index, ByteBuffer entry) {
      note(index);
      Object result = machine.apply(index, entry);
      note(OpeningRecord.IDLE);
      return result;
    }

    @Override
    public void restore(long index, InputStream in) throws IOException {
      restoreFiles(index, List.of(in));
    }

    @Override
    public void restoreFiles(long index, List<InputStream> files) throws IOException {
      note(OpeningRecord.SNAPSHOT);
      machine.restoreFiles(index, files);
      note(OpeningRecord.IDLE);
    }

    private void note(long index) {
      OpeningRecord current = record;
      if (current != null) {
        current.set(log, index);
      }
    }

    @Override
    public void reset() throws IOException {
      note(OpeningRecord.IDLE);
      machine.reset();
    }

    @Override
    public Snapshot snapshot() {
      return machine.snapshot();
    }

    @Override
    public void leading(boolean leads, long term) {
      machine.leading(leads, term);
    }

    @Override
    public String fault() {
      return machine.fault();
    }

    @Override
    public @Nullable EntrySharing sharing() {
      return machine.sharing();
    }
  }
}
