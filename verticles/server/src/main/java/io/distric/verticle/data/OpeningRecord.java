package io.distric.verticle.data;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The content of the file {@code opening}: what the logs of a namespace are doing while it opens.
 * Each log has a field of its own, so the threads need no lock.
 *
 * @param bytes {@link #BYTES} bytes, which can be mapped from the file
 */
record OpeningRecord(ByteBuffer bytes) {

  static final int BYTES = 16 << 10;

  /** The values of a log's field that are no index of an entry. */
  static final long IDLE = -1;

  static final long SNAPSHOT = -2;

  private static final String SNAPSHOT_NAME = "the snapshot of ";

  private static final int FULL_ENDS = 0;
  private static final int HEAP_FULL = 4;
  private static final int HEAP_BYTES = 8;
  private static final int SKIPPED_HASH = 16;
  private static final int EARLIER_HASH = 20;
  private static final int LOGS = 24;
  private static final int FIRST_LOG = 32;
  private static final int LOG_BYTES = 32;
  private static final int LOGS_MAX = (BYTES - FIRST_LOG) / LOG_BYTES;

  /** Returns the record of a first attempt. */
  static OpeningRecord first(long heapBytes, String skipEntries) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    return new OpeningRecord(
        bytes.putLong(HEAP_BYTES, heapBytes).putInt(SKIPPED_HASH, skipEntries.hashCode()));
  }

  /** Returns the record of the attempt after this one, during which the process has ended. */
  OpeningRecord next() {
    ByteBuffer next = ByteBuffer.allocate(BYTES).put(0, bytes, 0, FIRST_LOG);
    next.putInt(FULL_ENDS, fullEnds()).putInt(HEAP_FULL, 0).putInt(LOGS, 0);
    return new OpeningRecord(entries().isEmpty() ? next : next.putInt(EARLIER_HASH, entriesHash()));
  }

  /** Whether an attempt with these settings cannot do better. */
  boolean appliesTo(long heapBytes, String skipEntries) {
    // The same options can give a heap of a slightly different size.
    return heapBytes - heapBytes / 20 <= bytes.getLong(HEAP_BYTES)
        && skipEntries.hashCode() == bytes.getInt(SKIPPED_HASH);
  }

  /**
   * Whether the process has run out of memory twice. The JVM then ends without running any code, so
   * this is concluded: the heap was nearly full, or a single entry has ended the process both
   * times.
   */
  boolean hasFailedTwice() {
    return fullEnds() >= 2 || (!entries().isEmpty() && entriesHash() == bytes.getInt(EARLIER_HASH));
  }

  /** Whether the process may have run out of memory because of this namespace. */
  boolean isSuspect() {
    return fullEnds() > 0 || !entries().isEmpty();
  }

  private int fullEnds() {
    return bytes.getInt(FULL_ENDS) + (bytes.getInt(HEAP_FULL) != 0 && !work().isEmpty() ? 1 : 0);
  }

  private int entriesHash() {
    return entries().hashCode() | 1;
  }

  /** Returns the entries that were being applied, such as {@code tasks-0:1234}. */
  List<String> entries() {
    return work().stream().filter(work -> !work.startsWith(SNAPSHOT_NAME)).toList();
  }

  /** Returns these entries, and the snapshots that were being read. */
  List<String> work() {
    List<String> work = new ArrayList<>();
    for (int log = 0; log < Math.min(bytes.getInt(LOGS), LOGS_MAX); log++) {
      long index = bytes.getLong(field(log));
      byte[] padded = new byte[LOG_BYTES - Long.BYTES];
      bytes.get(field(log) + Long.BYTES, padded);
      String name = new String(padded, StandardCharsets.US_ASCII).trim();
      if (index != IDLE) {
        work.add(index == SNAPSHOT ? SNAPSHOT_NAME + name : name + ":" + index);
      }
    }
    return work;
  }

  /** Adds an idle log, and returns its number. One thread at a time may call this. */
  int addLog(String name) {
    int log = Math.min(bytes.getInt(LOGS), LOGS_MAX - 1);
    bytes.put(field(log) + Long.BYTES, name.getBytes(StandardCharsets.US_ASCII));
    set(log, IDLE);
    bytes.putInt(LOGS, log + 1);
    return log;
  }

  void set(int log, long index) {
    bytes.putLong(field(log), index);
  }

  void setHeapFull(boolean full) {
    bytes.putInt(HEAP_FULL, full ? 1 : 0);
  }

  private static int field(int log) {
    return FIRST_LOG + log * LOG_BYTES;
  }
}
