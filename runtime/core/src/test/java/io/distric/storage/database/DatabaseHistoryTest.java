package io.distric.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.config.JournalConfig;
import io.distric.job.Jobs;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.HistoryBackend;
import io.distric.storage.RetentionLimit;
import io.distric.storage.TestRecords;
import io.distric.storage.journal.FileJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A history with a slow database. The module distric-history has the tests with real ones. */
final class DatabaseHistoryTest {

  private static final int INSTANCES = 1000;
  private static final int LIST_SCAN_MAX = 300;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final Optional<RetentionLimit> LIMIT =
      Optional.of(new RetentionLimit(Duration.ofDays(90), 1L << 40));

  @TempDir Path dir;

  @Test
  void shouldStoreSmallBatchesIfLargeOnesTakeTooLong() throws Exception {
    // given
    SlowDatabase database = new SlowDatabase(600);

    // when
    try (FileJournal journal = journal();
        DatabaseHistory history = history(journal, database)) {
      await(() -> database.position == INSTANCES);

      // then
      assertEquals(INSTANCES, database.stored.size());
      assertEquals("", history.missing());
    }
  }

  @Test
  void shouldReportThatAListIsIncompleteIfTheDatabaseIsFarBehind() throws Exception {
    // given
    SlowDatabase database = new SlowDatabase(0);
    try (FileJournal journal = journal();
        DatabaseHistory history = history(journal, database)) {
      await(() -> database.storing);

      // when
      history.newest(InstanceFilter.ALL, new UUID(Long.MAX_VALUE, 0), history.end(), 10);

      // then
      assertTrue(history.missing().endsWith("s behind"), history.missing());
    }
  }

  @Test
  void shouldReportNoLagWhileInstancesEndAllTheTime() throws Exception {
    // given: another instance ends while a batch is stored
    SlowDatabase database = new SlowDatabase(INSTANCES);
    try (FileJournal journal = journal()) {
      database.whileStoring = () -> end(journal, journal.lastIndex() + 1);
      try (DatabaseHistory history = history(journal, database)) {
        await(() -> database.position > INSTANCES);

        // when
        long began = System.nanoTime();

        // then
        await(() -> history.lagSeconds() * 1e9 < System.nanoTime() - began);

        // Closing the history interrupts its thread, which must not write to the journal then.
        database.whileStoring = () -> {};
        await(() -> database.position == journal.lastIndex());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldStoreAGapInAnEmptyDatabaseOnlyIfHistoryWasGivenUp(boolean givenUp) throws Exception {
    // given
    SlowDatabase database = new SlowDatabase(INSTANCES);
    try (FileJournal journal = journal()) {
      journal.hold().moveTo(INSTANCES + 1);
      journal.retain(0);
      assertTrue(journal.firstIndex() > 1);
      AtomicInteger calls = new AtomicInteger();
      Supplier<Optional<RetentionLimit>> knownLate =
          () -> {
            if (calls.incrementAndGet() <= 2) {
              return Optional.empty();
            }
            journal.hold().giveUpBefore(givenUp ? INSTANCES + 1 : 0);
            return LIMIT;
          };

      // when
      try (DatabaseHistory _ = history(journal, database, knownLate)) {
        await(() -> database.position == INSTANCES);
      }

      // then
      assertEquals(givenUp, database.hasGap);
    }
  }

  private FileJournal journal() throws IOException {
    JournalConfig config = new JournalConfig(64 << 10, 1L << 40, Duration.ofDays(7), false, 1000);
    FileJournal journal = FileJournal.openHeld(dir, 0, config, InstantSource.system());
    for (int index = 1; index <= INSTANCES; index++) {
      end(journal, index);
    }
    return journal;
  }

  private static void end(FileJournal journal, long index) {
    journal.append(TestRecords.batch(index, index, 1), TestRecords.finished(index, 1));
  }

  private static DatabaseHistory history(FileJournal journal, HistoryBackend database) {
    return history(journal, database, () -> LIMIT);
  }

  private static DatabaseHistory history(
      FileJournal journal, HistoryBackend database, Supplier<Optional<RetentionLimit>> limits) {
    return new DatabaseHistory(
        "slow",
        limits,
        database,
        List.of(journal),
        LIST_SCAN_MAX,
        InstantSource.system(),
        true,
        new Jobs());
  }

  private static void await(BooleanSupplier condition) {
    long began = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - began < PATIENCE_NANOS, "the condition was never true");
      Thread.onSpinWait();
    }
  }

  /** Keeps instances in memory. */
  private static final class SlowDatabase implements HistoryBackend {
    private final int batchMax;
    private final Map<UUID, InstanceRecord> stored = new ConcurrentSkipListMap<>();
    private volatile long position;
    private volatile boolean storing;
    private volatile boolean hasGap;
    private volatile Runnable whileStoring = () -> {};

    /**
     * Creates an empty database.
     *
     * @param batchMax larger batches exceed the time limit; 0: it never ends
     */
    SlowDatabase(int batchMax) {
      this.batchMax = batchMax;
    }

    @Override
    public long position(int partition) {
      return position;
    }

    @Override
    public long store(Batch batch) throws IOException {
      storing = true;
      whileStoring.run();
      if (batchMax == 0) {
        awaitInterrupt();
      }
      if (batch.instances().size() > batchMax) {
        throw new IOException("time-out");
      }
      batch.instances().forEach(instance -> stored.put(instance.id(), instance));
      if (batch.gap()) {
        hasGap = true;
      }
      position = batch.to();
      return position;
    }

    private static void awaitInterrupt() throws IOException {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException closed) {
        throw new IOException("closed", closed);
      }
    }

    @Override
    public List<Gap> gaps(int partition) {
      return List.of();
    }

    @Override
    public Optional<InstanceRecord> find(UUID instance) {
      return Optional.ofNullable(stored.get(instance));
    }

    @Override
    public Found newest(InstanceFilter filter, UUID before, int limit) {
      return new Found(List.of(), null);
    }

    @Override
    public boolean retain(long endedBefore, long bytesMax) {
      return false;
    }

    @Override
    public void erase(List<UUID> instances) {
      instances.forEach(stored::remove);
    }

    @Override
    public boolean expire(long now) {
      return false;
    }

    @Override
    public void close() {}
  }
}
