package io.distric.workflow.state.tables;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.workflow.state.codec.InstanceReader;
import io.distric.workflow.state.codec.InstanceWriter;
import io.distric.workflow.state.instance.InstanceSlot;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.tables.InstanceFiles.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes, reads and compacts the records of the instances that one state has on disk. A record has
 * its length, a checksum, the instance, which begins with its id, and an {@link InstanceSummary}.
 * Confined to the apply thread, except for {@link #failure} and {@link Reader}.
 *
 * <p>A failed read is final: this state cannot process further entries as the other replicas do.
 */
public final class InstanceStore {

  /** Size of the length and the checksum. */
  private static final int HEAD_BYTES = 8;

  /** Number of bytes that are read at once for a snapshot or a step of the compaction. */
  public static final int CHUNK_BYTES = 64 << 10;

  private static final long CACHE_BYTES_MAX = 8 << 20;
  private static final int CACHE_PARTS = 64;
  private static final int LARGE_BYTES = 256 << 10;

  private final InstanceFiles files;
  private final long state;
  private final SortedMap<Integer, Segment> segments = new TreeMap<>();

  /** The instances that were read last, the least recent first. */
  private final LinkedHashMap<StoredInstance, InstanceState> cache = new LinkedHashMap<>();

  /** The large instances that were read, for as long as they are in the heap anyway. */
  private final Map<StoredInstance, WeakReference<InstanceState>> large = new LinkedHashMap<>();

  private final long cacheBytesMax;
  private long cacheBytes;

  /** The segment that gets new records, or null. */
  private @Nullable Segment current;

  /** The segment whose records are being copied, or null, and the offset of the next record. */
  private @Nullable Segment compacted;

  private int compactedTo;
  private volatile @Nullable UncheckedIOException failure;

  public InstanceStore(InstanceDisk disk) {
    this.files = disk.files();
    this.state = files.nextState();
    this.cacheBytesMax = Math.min(CACHE_BYTES_MAX, disk.heapBytesMax() / CACHE_PARTS);
  }

  /** Returns why the state is unusable, or null. Any thread. */
  public @Nullable UncheckedIOException failure() {
    return failure;
  }

  /** Makes the state unusable, and returns the exception to throw. */
  public UncheckedIOException fail(String attempt, Exception cause) {
    UncheckedIOException failed =
        new UncheckedIOException(
            attempt
                + " in '"
                + files.folder
                + "' failed ("
                + cause
                + "); check the disk. The node creates these files again from its log",
            cause instanceof IOException io ? io : new IOException(cause));
    failure = failed;
    return failed;
  }

  /** Writes instances. If this fails, nothing has changed. */
  public List<StoredInstance> write(List<InstanceState> instances) throws IOException {
    WireWriter out = new WireWriter(512 * instances.size());
    InstanceWriter writer = new InstanceWriter(out, EngineFeature.LEVEL_MAX);
    int[] starts = new int[instances.size() + 1];
    for (int i = 0; i < instances.size(); i++) {
      out.i64(0);
      writer.write(instances.get(i));
      writer.forgetRepeated();
      InstanceSummary.append(out, instances.get(i));
      starts[i + 1] = out.size();
      seal(out, starts[i]);
    }
    long location = append(out);
    List<StoredInstance> stored = new ArrayList<>(instances.size());
    for (int i = 0; i < instances.size(); i++) {
      stored.add(
          new StoredInstance(instances.get(i), location + starts[i], starts[i + 1] - starts[i]));
    }
    return stored;
  }

  /** Adds a record of a snapshot to a batch for {@link #append}, and returns its size there. */
  public static int addTo(WireWriter batch, Slice record) {
    int start = batch.size();
    batch.i64(0);
    batch.raw(record.array(), record.offset(), record.length());
    seal(batch, start);
    return batch.size() - start;
  }

  /** Returns a record that {@link #addTo} has added at an offset, with a size. */
  public static Slice recordIn(WireWriter batch, int start, int length) {
    return new Slice(batch.buffer(), start + HEAD_BYTES, length - HEAD_BYTES);
  }

  /** Fills in the head of the last record. */
  private static void seal(WireWriter out, int start) {
    int length = out.size() - start;
    ByteBuffer.wrap(out.buffer(), start, HEAD_BYTES)
        .putInt(length)
        .putInt(checksum(out.buffer(), start, length));
  }

  private static int checksum(byte[] bytes, int start, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, start + HEAD_BYTES, length - HEAD_BYTES);
    return (int) checksum.getValue();
  }

  /** Writes records, and returns the location of the first. If this fails, nothing has changed. */
  public long append(WireWriter records) throws IOException {
    Segment segment = current == null ? files.create(state) : current;
    segments.put(segment.number, segment);
    current = null;
    try {
      long location = segment.append(records.buffer(), records.size());
      segment.liveBytes += records.size();
      current = segment.size < files.segmentBytes ? segment : null;
      return location;
    } finally {
      retireIfEmpty(segment);
    }
  }

  /** Returns an instance, which stays on disk. Two calls can return different objects. */
  public InstanceState get(StoredInstance stored) {
    InstanceState instance = cache.get(stored);
    if (instance == null) {
      instance = stored.length < LARGE_BYTES ? new Reader().read(stored) : readLarge(stored);
      cacheBytes += stored.bytes;
    }
    cache.putLast(stored, instance);
    // The last instance stays even if it is large, because each of its nested ones may read it.
    int sizeMin = cacheBytesMax == 0 ? 0 : 1;
    while (cacheBytes > cacheBytesMax && cache.size() > sizeMin) {
      cacheBytes -= cache.pollFirstEntry().getKey().bytes;
    }
    return instance;
  }

  /**
   * A nested step reads its outer instances in turn, so that they displace each other from the
   * cache. Each read would add a copy to those that are still in use.
   */
  private InstanceState readLarge(StoredInstance stored) {
    WeakReference<InstanceState> known = large.get(stored);
    InstanceState instance = known == null ? null : known.get();
    if (instance == null) {
      instance = new Reader().read(stored);
      large.put(stored, new WeakReference<>(instance));
    }
    return instance;
  }

  /** Frees the record of an instance that is in the heap again. Earlier views still read it. */
  public void release(StoredInstance stored) {
    large.remove(stored);
    if (cache.remove(stored) != null) {
      cacheBytes -= stored.bytes;
    }
    Segment segment = Objects.requireNonNull(segments.get(InstanceFiles.number(stored.location)));
    segment.liveBytes -= stored.length;
    retireIfEmpty(segment);
  }

  @SuppressWarnings("ReferenceEquality") // a segment has no value
  private void retireIfEmpty(Segment segment) {
    if (segment.liveBytes == 0 && segment != current) {
      segments.remove(segment.number);
      compacted = segment == compacted ? null : compacted;
      files.retire(segment);
    }
  }

  /** Gives up all files, because the state is replaced. */
  public void retire() {
    segments.values().forEach(files::retire);
    segments.clear();
    current = null;
    compacted = null;
  }

  /**
   * Copies the next needed records out of a segment that is outdated or less than half used.
   * Returns the number of bytes that it has read; 0 if there is no such segment.
   *
   * @throws IOException if the copy cannot be written; nothing has changed
   */
  public int compact(Function<UUID, @Nullable InstanceSlot> slots) throws IOException {
    Segment last = current;
    if (last != null && last.outdated) {
      current = null;
      retireIfEmpty(last);
    }
    Segment from = compacted == null ? sparsest() : compacted;
    if (from == null) {
      return 0;
    }
    int start = compacted == null ? 0 : compactedTo;
    WireWriter out = new WireWriter(CHUNK_BYTES);
    List<StoredInstance> needed = new ArrayList<>();
    int end;
    try {
      end = collect(from, start, slots, out, needed);
    } catch (IOException unreadable) {
      throw fail("reading the file " + from.path.getFileName(), unreadable);
    }
    long location = needed.isEmpty() ? 0 : append(out);
    for (StoredInstance stored : needed) {
      stored.location = location;
      location += stored.length;
    }
    compacted = from;
    compactedTo = end;
    from.liveBytes -= out.size();
    retireIfEmpty(from);
    return end - start;
  }

  @SuppressWarnings("ReferenceEquality") // a segment has no value
  private @Nullable Segment sparsest() {
    Segment sparsest = null;
    for (Segment segment : segments.values()) {
      if (segment != current
          && (segment.outdated || segment.liveBytes < segment.size / 2)
          && (sparsest == null || segment.liveBytes < sparsest.liveBytes)) {
        sparsest = segment;
      }
    }
    return sparsest;
  }

  /** Collects the needed records of one chunk, and returns the offset after the chunk. */
  private int collect(
      Segment from,
      int start,
      Function<UUID, @Nullable InstanceSlot> slots,
      WireWriter out,
      List<StoredInstance> needed)
      throws IOException {
    int left = from.size - start;
    int first = ByteBuffer.wrap(from.read(start, Integer.BYTES)).getInt();
    byte[] chunk = from.read(start, Math.min(left, Math.max(first, CHUNK_BYTES)));
    int at = 0;
    while (at + HEAD_BYTES <= chunk.length) {
      int length = ByteBuffer.wrap(chunk).getInt(at);
      if (at > 0 && length > chunk.length - at) {
        break;
      }
      if (slots.apply(verified(chunk, at, length).uuid()) instanceof StoredInstance stored
          && stored.location == from.location(start + at)) {
        out.raw(chunk, at, length);
        needed.add(stored);
      }
      at += length;
    }
    return start + at;
  }

  /** Returns the content of a record. */
  private static WireReader verified(byte[] bytes, int start, int length) throws IOException {
    ByteBuffer head = ByteBuffer.wrap(bytes);
    if (length <= HEAD_BYTES
        || length > bytes.length - start
        || head.getInt(start) != length
        || head.getInt(start + Integer.BYTES) != checksum(bytes, start, length)) {
      throw new IOException("a record has a wrong length or checksum");
    }
    return new WireReader(bytes, start + HEAD_BYTES, length - HEAD_BYTES);
  }

  /** Reads instances on one thread. While their records are neighbours, it reads ahead. */
  public final class Reader {
    private byte[] chunk = {};
    private long chunkLocation;

    /** The location after the last record. */
    private long next = -1;

    InstanceState read(StoredInstance stored) {
      try {
        return new InstanceReader(record(stored), EngineFeature.LEVEL_MAX).read(stored);
      } catch (IOException | DamagedBytesException unreadable) {
        throw failToRead(stored, unreadable);
      }
    }

    /** Appends the bytes of an instance, without decoding them. */
    public void copy(StoredInstance stored, WireWriter out) {
      try {
        WireReader in = record(stored);
        if (in.i64() != stored.high || in.i64() != stored.low) {
          throw new IOException("the record belongs to another instance");
        }
        int end = (int) (next - chunkLocation);
        out.raw(chunk, end - stored.length + HEAD_BYTES, stored.length - HEAD_BYTES);
      } catch (IOException | DamagedBytesException unreadable) {
        throw failToRead(stored, unreadable);
      }
    }

    private UncheckedIOException failToRead(StoredInstance stored, Exception cause) {
      return fail("reading the waiting instance " + new UUID(stored.high, stored.low), cause);
    }

    private WireReader record(StoredInstance stored) throws IOException {
      long location = stored.location;
      if (location < chunkLocation || location + stored.length > chunkLocation + chunk.length) {
        Segment segment = files.segment(location);
        int offset = InstanceFiles.offset(location);
        boolean follows = next >= 0 && location >= next && location - next < CHUNK_BYTES / 8;
        int ahead = follows ? Math.min(CHUNK_BYTES, segment.size - offset) : 0;
        chunk = segment.read(offset, Math.max(stored.length, ahead));
        chunkLocation = location;
      }
      next = location + stored.length;
      return verified(chunk, (int) (location - chunkLocation), stored.length);
    }
  }
}
