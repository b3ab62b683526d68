package io.distric.dsl.window;

import io.distric.dsl.window.disk.MovedKeys;
import io.distric.dsl.window.pages.RecordPages;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. The {@link KeyRecord}s of one window, by their keys and in the order in
 * which they were last counted. The links are arrays of numbers, and the records are in pages. So a
 * usual key needs no object, and a copy is fast. A record in the heap hides a moved one.
 */
final class KeyTable {

  /** Estimated memory of a key besides its record. Replicas evict by it, so it must not change. */
  private static final int KEY_OVERHEAD_BYTES = 64;

  private static final int CAPACITY_MIN = 16;
  private static final int NONE = -1;
  private static final byte[] NO_RECORD = {};

  // The numbers of an entry. CHAIN is the next entry with the same bucket, or the next free entry.
  private static final int HASH = 0;
  private static final int CHAIN = 1;
  private static final int OLDER = 2;
  private static final int NEWER = 3;
  private static final int NUMBERS = 4;

  final MovedKeys moved = new MovedKeys();
  private WindowShape shape;
  private RecordPages records = new RecordPages(0);

  /** The numbers of an entry are neighbours, so that the processor loads them together. */
  private int[] links = {};

  private int[] buckets = {};
  private int oldest = NONE;
  private int newest = NONE;
  private int free = NONE;
  private int size;
  private long bytes;
  private long evicted;
  private long checksum;

  /** The checksum is kept from its first use on. Logs with keys on disk never ask for it. */
  private boolean hasChecksum;

  /** The records and their order at one moment. */
  record Copy(
      WindowShape shape, long evicted, int size, RecordPages records, int[] newer, int oldest) {}

  KeyTable(WindowShape shape, long evicted) {
    this.shape = shape;
    this.evicted = evicted;
    grow(CAPACITY_MIN);
  }

  /** Takes the shape of the latest message, because {@code late} can change without a new id. */
  void use(WindowShape latest) {
    shape = latest;
  }

  WindowState.Usage usage() {
    return new WindowState.Usage(shape, size, bytes, evicted);
  }

  long windowId() {
    return shape.id();
  }

  int size() {
    return size;
  }

  long checksum() {
    if (!hasChecksum) {
      checksum = entries().mapToLong(this::checksum).sum();
      hasChecksum = true;
    }
    return checksum;
  }

  private long checksum(int entry) {
    byte[] record = records.get(entry);
    return Arrays.hashCode(record) * (KeyRecord.keyHigh(record) | 1);
  }

  long bytes() {
    return bytes;
  }

  byte @Nullable [] get(long keyHigh, long keyLow) {
    int entry = find(keyHigh, keyLow);
    if (entry == NONE) {
      return moved.get(keyHigh, keyLow);
    }
    byte[] record = records.get(entry);
    return isExpired(record) ? null : record;
  }

  /** Whether {@link #get} finds a key, or the heap still has its expired record. */
  boolean holds(long keyHigh, long keyLow) {
    return find(keyHigh, keyLow) != NONE || moved.get(keyHigh, keyLow) != null;
  }

  private boolean isExpired(byte[] record) {
    return KeyRecord.end(record) <= moved.expiredUntil();
  }

  /** Returns false only if {@link #valid} finds nothing in the store. Never blocks. */
  boolean mayNeedStore(WindowAccess access, long latestMillis) {
    int entry = find(access.keyHigh(), access.keyLow());
    if (entry == NONE) {
      return moved.mayHave(access.keyHigh(), access.keyLow());
    }
    return isAfter(records.get(entry), latestMillis, shape.heldSteps())
        && moved.mayHave(~access.keyHigh(), access.keyLow());
  }

  /**
   * Returns the record of a key. If all its steps are after the latest possible time, returns the
   * copy of {@link #keepSpare}, if there is one.
   */
  byte @Nullable [] valid(WindowAccess access, long latestMillis) {
    byte[] record = get(access.keyHigh(), access.keyLow());
    if (record == null || !isAfter(record, latestMillis, shape.heldSteps())) {
      return record;
    }
    byte[] spare = get(~access.keyHigh(), access.keyLow());
    return spare == null || isAfter(spare, latestMillis, shape.heldSteps()) ? null : spare;
  }

  /** Copies the record of a key to a second key, unless it has messages after a time. */
  void keepSpare(WindowAccess access, long trustedMillis) {
    byte[] record = get(access.keyHigh(), access.keyLow());
    if (record != null && !isAfter(record, trustedMillis, 1)) {
      put(KeyRecord.withInvertedKeyHigh(record));
    }
  }

  /** See {@link WindowState#postponeAfter}. */
  void postponeAfter(long timeMillis, int keysMax) {
    for (int left = Math.min(size, keysMax);
        left > 0 && isAfter(records.get(oldest), timeMillis, 1);
        left--) {
      put(records.get(oldest));
    }
  }

  /** Whether the newest step of a record is at least so many steps after that of a time. */
  private boolean isAfter(byte[] record, long timeMillis, int steps) {
    // The step of a time without a limit would overflow.
    return timeMillis < KeyRecord.end(record)
        && KeyRecord.newestStep(record) - shape.step(timeMillis) >= steps;
  }

  /** Adds or replaces the record of a key, which becomes the most recently counted one. */
  void put(byte[] record) {
    int entry = find(KeyRecord.keyHigh(record), KeyRecord.keyLow(record));
    if (entry == NONE) {
      if (free == NONE) {
        grow(2 * buckets.length);
      }
      add(record, (int) KeyRecord.keyLow(record));
      count(newest, 1);
      return;
    }
    count(entry, -1);
    records.set(entry, record);
    count(entry, 1);
    unlink(entry);
    append(entry);
  }

  private void count(int entry, int sign) {
    bytes += (long) sign * (records.length(entry) + KEY_OVERHEAD_BYTES);
    checksum += hasChecksum ? sign * checksum(entry) : 0;
  }

  /** Removes the least recently counted key if all its messages have expired at a time. */
  boolean expireOldest(long timeMillis) {
    boolean expired =
        size > 0 && KeyRecord.end(records.get(oldest)) <= timeMillis - shape.lateMillis();
    if (expired) {
      forget(records.get(oldest));
    }
    return expired;
  }

  /** See {@link WindowState#hideExpired}. */
  void hideExpired(long timeMillis) {
    long until = timeMillis - shape.lateMillis();
    if (until < moved.expiredUntil()) {
      entries().mapToObj(records::get).filter(this::isExpired).toList().forEach(this::forget);
    }
    moved.expire(until);
  }

  private IntStream entries() {
    return IntStream.iterate(oldest, it -> it != NONE, it -> links[NUMBERS * it + NEWER]);
  }

  /** Returns a function for any thread that counts the keys, including the moved ones. */
  LongSupplier keyCount() {
    if (moved.isEmpty()) {
      long keys = size;
      return () -> keys;
    }
    long[] inHeap = entries().mapToLong(it -> KeyRecord.keyLow(records.get(it))).toArray();
    MovedKeys others = moved.copy();
    return () -> {
      Arrays.sort(inHeap);
      return inHeap.length + others.count(keyLow -> Arrays.binarySearch(inHeap, keyLow) < 0);
    };
  }

  /** Removes a key, and the copy of {@link #keepSpare}. */
  void reset(WindowAccess key) {
    forget(key.keyHigh(), key.keyLow());
    forget(~key.keyHigh(), key.keyLow());
  }

  private void forget(byte[] record) {
    forget(KeyRecord.keyHigh(record), KeyRecord.keyLow(record));
  }

  private void forget(long keyHigh, long keyLow) {
    int entry = find(keyHigh, keyLow);
    if (entry != NONE) {
      remove(entry);
    }
    moved.delete(keyHigh, keyLow);
  }

  /** Adds a key to another table, with the copy of {@link #keepSpare}. Never reads the disk. */
  void copyKey(WindowAccess key, KeyTable target) {
    for (long keyHigh : new long[] {key.keyHigh(), ~key.keyHigh()}) {
      byte[] record = find(keyHigh, key.keyLow()) == NONE ? null : get(keyHigh, key.keyLow());
      if (record != null) {
        target.put(record);
      }
    }
  }

  /** Returns the record that it has removed. */
  byte[] evictOldest() {
    byte[] record = records.get(oldest);
    remove(oldest);
    evicted++;
    return record;
  }

  void moveOldest(MovedKeys.Disk disk) {
    byte[] record = records.get(oldest);
    if (isExpired(record)) {
      forget(record);
      return;
    }
    moved.put(disk, record);
    remove(oldest);
  }

  Copy copy() {
    int[] newer = new int[buckets.length];
    Arrays.setAll(newer, entry -> links[NUMBERS * entry + NEWER]);
    return new Copy(shape, evicted, size, records.copy(), newer, oldest);
  }

  private int find(long keyHigh, long keyLow) {
    int hash = (int) keyLow;
    for (int entry = buckets[hash & buckets.length - 1];
        entry != NONE;
        entry = links[NUMBERS * entry + CHAIN]) {
      if (links[NUMBERS * entry + HASH] == hash && records.beginsWith(entry, keyHigh, keyLow)) {
        return entry;
      }
    }
    return NONE;
  }

  private void add(byte[] record, int hash) {
    int entry = free;
    free = links[NUMBERS * entry + CHAIN];
    records.set(entry, record);
    links[NUMBERS * entry + HASH] = hash;
    addToBucket(entry);
    append(entry);
    size++;
  }

  private void addToBucket(int entry) {
    int bucket = links[NUMBERS * entry + HASH] & buckets.length - 1;
    links[NUMBERS * entry + CHAIN] = buckets[bucket];
    buckets[bucket] = entry;
  }

  private void append(int entry) {
    links[NUMBERS * entry + OLDER] = newest;
    links[NUMBERS * entry + NEWER] = NONE;
    if (newest == NONE) {
      oldest = entry;
    } else {
      links[NUMBERS * newest + NEWER] = entry;
    }
    newest = entry;
  }

  private void unlink(int entry) {
    int before = links[NUMBERS * entry + OLDER];
    int after = links[NUMBERS * entry + NEWER];
    if (before == NONE) {
      oldest = after;
    } else {
      links[NUMBERS * before + NEWER] = after;
    }
    if (after == NONE) {
      newest = before;
    } else {
      links[NUMBERS * after + OLDER] = before;
    }
  }

  private void remove(int entry) {
    int bucket = links[NUMBERS * entry + HASH] & buckets.length - 1;
    if (buckets[bucket] == entry) {
      buckets[bucket] = links[NUMBERS * entry + CHAIN];
    } else {
      int before = buckets[bucket];
      while (links[NUMBERS * before + CHAIN] != entry) {
        before = links[NUMBERS * before + CHAIN];
      }
      links[NUMBERS * before + CHAIN] = links[NUMBERS * entry + CHAIN];
    }
    unlink(entry);
    count(entry, -1);
    records.set(entry, NO_RECORD);
    links[NUMBERS * entry + CHAIN] = free;
    free = entry;
    size--;
    if (size < buckets.length / 4 && buckets.length > CAPACITY_MIN) {
      shrink(buckets.length / 2);
    }
  }

  /** Extends a table without free entries. They keep their numbers, so no record is copied. */
  private void grow(int capacity) {
    records = records.extended(capacity);
    links = Arrays.copyOf(links, NUMBERS * capacity);
    buckets = new int[capacity];
    Arrays.fill(buckets, NONE);
    for (int entry = 0; entry < size; entry++) {
      addToBucket(entry);
    }
    for (int entry = size; entry < capacity; entry++) {
      links[NUMBERS * entry + CHAIN] = entry + 1 < capacity ? entry + 1 : NONE;
    }
    free = size;
  }

  private void shrink(int capacity) {
    RecordPages oldRecords = records;
    int[] oldLinks = links;
    int first = oldest;
    records = new RecordPages(0);
    oldest = NONE;
    newest = NONE;
    size = 0;
    grow(capacity);
    for (int entry = first; entry != NONE; entry = oldLinks[NUMBERS * entry + NEWER]) {
      add(oldRecords.get(entry), oldLinks[NUMBERS * entry + HASH]);
    }
  }
}
