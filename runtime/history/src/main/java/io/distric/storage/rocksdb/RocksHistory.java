package io.distric.storage.rocksdb;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.command.Labels;
import io.distric.command.WorkflowRetention;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryProvider.NodeContext;
import io.distric.storage.InstanceCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Finished instances in RocksDB, see {@link Keys}. Thread-safe.
 *
 * <p>Writes are not forced to disk. After a crash of the machine, the position in the database is
 * lower, and the instances after it are copied again from the event journal.
 */
final class RocksHistory implements HistoryBackend {

  private static final long CACHE_BYTES = 32 << 20;
  private static final long WRITE_BUFFER_BYTES = 16 << 20;
  private static final int OPEN_FILES_MAX = 256;
  private static final int DELETED_MAX = 10_000;
  private static final byte[] NO_VALUE = new byte[0];

  private final Options options;
  private final LRUCache cache;
  private final WriteOptions writing = new WriteOptions();
  private final CompactRangeOptions compacting =
      new CompactRangeOptions()
          .setExclusiveManualCompaction(false)
          .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
  private final RocksDB database;
  private final int scanMax;

  /** Protects the total size from changes by two threads. */
  private final ReentrantLock sizeLock = new ReentrantLock();

  /** Whether instances were deleted since the last compaction began. Guarded by the lock. */
  private boolean deletedMeanwhile;

  private RocksHistory(Options options, LRUCache cache, RocksDB database, int scanMax) {
    this.options = options;
    this.cache = cache;
    this.database = database;
    this.scanMax = scanMax;
  }

  static RocksHistory open(NodeContext context) throws IOException {
    Path folder = Files.createDirectories(context.folder().resolve("db"));
    // The default place for the native library is /tmp, where each crash would leave a copy.
    NativeLibraryLoader.getInstance().loadLibrary(context.folder().toString());
    RocksDB.loadLibrary();
    LRUCache cache = new LRUCache(CACHE_BYTES);
    Options options =
        withoutOldKeys()
            .setCreateIfMissing(true)
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setMaxOpenFiles(OPEN_FILES_MAX)
            .setKeepLogFileNum(2)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache));
    try {
      RocksDB database = RocksDB.open(options, folder.toString());
      return new RocksHistory(options, cache, database, context.scanMax());
    } catch (RocksDBException failed) {
      options.close();
      cache.close();
      throw new IOException(
          ("cannot open the history database in '%s': %s. If it is damaged, move the folder away:"
                  + " the node then creates a new database from the event journal")
              .formatted(folder, failed.getMessage()),
          failed);
    }
  }

  /**
   * The manifest and the log name the first and last keys of files, which can be labels. With these
   * options, each change begins a new manifest, and the log has only warnings.
   */
  private static Options withoutOldKeys() {
    Properties settings = new Properties();
    settings.setProperty("max_manifest_file_size", "1");
    settings.setProperty("max_manifest_space_amp_pct", "0");
    try (DBOptions general = DBOptions.getDBOptionsFromProps(settings);
        ColumnFamilyOptions family = new ColumnFamilyOptions()) {
      return new Options(general, family).setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
    }
  }

  @Override
  public long position(int partition) throws IOException {
    return number(Keys.position(partition));
  }

  @Override
  public long store(Batch batch) throws IOException {
    sizeLock.lock();
    try (WriteBatch changes = new WriteBatch()) {
      long position = position(batch.partition());
      if (position != batch.after()) {
        return position;
      }
      InstanceCodec codec = new InstanceCodec();
      long size = number(Keys.SIZE);
      for (InstanceRecord instance : batch.instances()) {
        // An instance that was retried after it had failed has an older record.
        size -= delete(changes, instance.id());
        byte[] encoded = codec.encode(instance);
        changes.put(Keys.instance(instance.id()), encoded);
        Labels labels = Labels.of(instance.fields());
        changes.put(Keys.ended(instance), Keys.endedValue(labels, encoded.length));
        for (String label : labels.pairs()) {
          changes.put(Keys.label(label, instance.id()), NO_VALUE);
        }
        if (instance.expiresAt() != WorkflowRetention.NONE) {
          changes.put(Keys.expiry(instance), NO_VALUE);
        }
        size += encoded.length;
      }
      if (batch.gap()) {
        changes.put(Keys.gap(batch.partition(), batch.after() + 1), Keys.number(batch.to()));
      }
      changes.put(Keys.SIZE, Keys.number(size));
      changes.put(Keys.position(batch.partition()), Keys.number(batch.to()));
      database.write(writing, changes);
      return batch.to();
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    } finally {
      sizeLock.unlock();
    }
  }

  /** Adds the deletion of an instance to some changes. Returns its size; 0 if it is unknown. */
  private int delete(WriteBatch changes, UUID id) throws RocksDBException {
    byte[] stored = database.get(Keys.instance(id));
    if (stored == null) {
      return 0;
    }
    InstanceRecord old = InstanceCodec.decode(stored);
    changes.delete(Keys.instance(id));
    changes.delete(Keys.ended(old));
    changes.delete(Keys.expiry(old));
    deleteLabels(changes, Labels.of(old.fields()), id);
    return stored.length;
  }

  private static void deleteLabels(WriteBatch changes, Labels labels, UUID id)
      throws RocksDBException {
    for (String label : labels.pairs()) {
      changes.delete(Keys.label(label, id));
    }
  }

  @Override
  public List<Gap> gaps(int partition) throws IOException {
    List<Gap> gaps = new ArrayList<>();
    try (RocksIterator cursor = database.newIterator()) {
      for (cursor.seek(Keys.gap(partition, 0)); isKind(cursor, Keys.GAP); cursor.next()) {
        if (Keys.partition(cursor.key()) != partition) {
          break;
        }
        gaps.add(new Gap(Keys.number(cursor.key()), Keys.number(cursor.value())));
      }
      // Throws an exception if the loop has ended because of an error.
      cursor.status();
      return gaps;
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    }
  }

  @Override
  public Optional<InstanceRecord> find(UUID instance) throws IOException {
    try {
      return Optional.ofNullable(database.get(Keys.instance(instance))).map(InstanceCodec::decode);
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    }
  }

  @Override
  public Found newest(InstanceFilter filter, UUID before, int limit) throws IOException {
    List<InstanceRecord> found = new ArrayList<>();
    try (RocksIterator cursor = database.newIterator()) {
      UUID latest = HistoryBackend.firstId(filter.createdBefore());
      UUID first = latest.compareTo(before) < 0 ? latest : before;
      if (!filter.labels().isEmpty()) {
        return labelled(cursor, filter, first, limit);
      }
      cursor.seekForPrev(Keys.instance(first));
      int scanned = 0;
      for (; isKind(cursor, Keys.INSTANCE) && found.size() < limit; cursor.prev()) {
        UUID id = Keys.id(cursor.key());
        if (id.compareTo(before) >= 0) {
          continue;
        }
        InstanceRecord instance = InstanceCodec.decode(cursor.value());
        if (instance.createdAt() < filter.createdFrom()) {
          break;
        }
        if (filter.matches(instance)) {
          found.add(instance.listed());
        }
        if (++scanned == scanMax) {
          // Instances with lower ids were not searched.
          return new Found(found, id);
        }
      }
      cursor.status();
      return new Found(found, null);
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    }
  }

  /** Skips to the ids that the index has for all labels, and reads only their instances. */
  private Found labelled(RocksIterator cursor, InstanceFilter filter, UUID before, int limit)
      throws IOException, RocksDBException {
    List<List<String>> labels = filter.labels().searched(true);
    UUID oldest = HistoryBackend.firstId(filter.createdFrom());
    List<InstanceRecord> found = new ArrayList<>();
    UUID reached = before;
    for (int scanned = 0; found.size() < limit; scanned++) {
      if (scanned == scanMax) {
        return new Found(found, reached);
      }
      UUID candidate = previous(cursor, labels.get(scanned % labels.size()), reached);
      if (candidate == null || candidate.compareTo(oldest) < 0) {
        break;
      }
      if (hasAll(labels, candidate)) {
        find(candidate).filter(filter::matches).map(InstanceRecord::listed).ifPresent(found::add);
      }
      reached = candidate;
    }
    return new Found(found, null);
  }

  /** Returns the highest id with any spelling of a label that is lower than another id, or null. */
  private static @Nullable UUID previous(RocksIterator cursor, List<String> label, UUID before)
      throws RocksDBException {
    UUID highest = null;
    for (String spelling : label) {
      UUID id = previous(cursor, spelling, before);
      if (id != null && (highest == null || id.compareTo(highest) > 0)) {
        highest = id;
      }
    }
    return highest;
  }

  /** Returns the highest id with a label that is lower than another id, or null. */
  private static @Nullable UUID previous(RocksIterator cursor, String label, UUID before)
      throws RocksDBException {
    byte[] key = Keys.label(label, before);
    cursor.seekForPrev(key);
    if (cursor.isValid() && Arrays.equals(cursor.key(), key)) {
      cursor.prev();
    }
    cursor.status();
    return cursor.isValid() && Keys.differOnlyInId(cursor.key(), key)
        ? Keys.id(cursor.key())
        : null;
  }

  private boolean hasAll(List<List<String>> labels, UUID id) throws RocksDBException {
    for (List<String> spellings : labels) {
      boolean found = false;
      for (String label : spellings) {
        found |= database.get(Keys.label(label, id)) != null;
      }
      if (!found) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean retain(long endedBefore, long bytesMax) throws IOException {
    sizeLock.lock();
    try (RocksIterator cursor = database.newIterator();
        WriteBatch changes = new WriteBatch()) {
      long size = number(Keys.SIZE);
      int deleted = 0;
      cursor.seek(new byte[] {Keys.ENDED});
      for (; isKind(cursor, Keys.ENDED) && deleted < DELETED_MAX; cursor.next()) {
        if (Keys.time(cursor.key()) >= endedBefore && size <= bytesMax) {
          break;
        }
        size -= Keys.number(cursor.value());
        deleted++;
        changes.delete(cursor.key());
        deleteLabels(changes, Keys.labels(cursor.value()), Keys.id(cursor.key()));
        changes.delete(Keys.instance(Keys.id(cursor.key())));
      }
      cursor.status();
      if (deleted > 0) {
        writeDeletions(changes, size);
      }
      return deleted == DELETED_MAX;
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    } finally {
      sizeLock.unlock();
    }
  }

  @Override
  public void erase(List<UUID> instances) throws IOException {
    sizeLock.lock();
    try (WriteBatch changes = new WriteBatch()) {
      long size = number(Keys.SIZE);
      for (UUID id : instances) {
        size -= delete(changes, id);
      }
      if (changes.count() > 0) {
        writeDeletions(changes, size);
      }
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    } finally {
      sizeLock.unlock();
    }
  }

  @Override
  public boolean expire(long now) throws IOException {
    sizeLock.lock();
    try (RocksIterator cursor = database.newIterator();
        WriteBatch changes = new WriteBatch()) {
      long size = number(Keys.SIZE);
      int deleted = 0;
      cursor.seek(new byte[] {Keys.EXPIRY});
      for (; isKind(cursor, Keys.EXPIRY) && deleted < DELETED_MAX; cursor.next()) {
        if (Keys.time(cursor.key()) > now) {
          break;
        }
        // The key can be left of an instance that retain() has deleted.
        changes.delete(cursor.key());
        size -= delete(changes, Keys.id(cursor.key()));
        deleted++;
      }
      cursor.status();
      if (deleted > 0) {
        writeDeletions(changes, size);
      }
      return deleted == DELETED_MAX;
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    } finally {
      sizeLock.unlock();
    }
  }

  private void writeDeletions(WriteBatch changes, long size) throws RocksDBException {
    changes.put(Keys.SIZE, Keys.number(size));
    changes.put(Keys.DELETED, NO_VALUE);
    database.write(writing, changes);
    deletedMeanwhile = true;
  }

  @Override
  public void compact() throws IOException {
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      sizeLock.lock();
      try {
        deletedMeanwhile = false;
      } finally {
        sizeLock.unlock();
      }
      if (database.get(Keys.DELETED) == null) {
        return;
      }
      // The flush also ends the write-ahead log.
      database.flush(waiting);
      database.compactRange(null, null, null, compacting);
      noteCompaction();
      // The manifest has the state before the last change, so it needs one more.
      database.flush(waiting);
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    }
  }

  private void noteCompaction() throws RocksDBException {
    sizeLock.lock();
    try {
      if (!deletedMeanwhile) {
        database.delete(writing, Keys.DELETED);
      }
    } finally {
      sizeLock.unlock();
    }
  }

  @Override
  public void stopCompacting() {
    if (compacting.isOwningHandle()) {
      compacting.setCanceled(true);
    }
  }

  private long number(byte[] key) throws IOException {
    try {
      byte[] value = database.get(key);
      return value == null ? 0 : Keys.number(value);
    } catch (RocksDBException failed) {
      throw toIoException(failed);
    }
  }

  private static boolean isKind(RocksIterator cursor, byte kind) {
    return cursor.isValid() && cursor.key()[0] == kind;
  }

  private static IOException toIoException(RocksDBException failed) {
    return new IOException("RocksDB: " + failed.getMessage(), failed);
  }

  @Override
  public void close() {
    database.close();
    writing.close();
    compacting.close();
    options.close();
    cache.close();
  }
}
