package io.distric.counts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The counts of one measure in one hour. Guarded by its {@link CountFiles}.
 *
 * <p>Each source has its own share: a coordinator for matches, a partition for instances. The
 * counts of a share only grow, so the higher one of two copies is the better one.
 */
final class HourCounts {

  static final long MILLIS = 3_600_000;

  /** Maximum number of series in a share. Further ones are counted together. */
  static final int SERIES_MAX = 2000;

  private static final int FORMAT = 1;

  private final Map<String, Share> shares = new HashMap<>();

  /** The counts of one source. */
  static final class Share {
    private final Map<CountKey, Tally> tallies = new HashMap<>();

    /** For a partition: the last log entry that is counted. */
    private long index;

    /** Notes a log entry. Returns false if it is already counted. */
    boolean advanceTo(long entry) {
      boolean isNew = entry > index;
      index = Math.max(index, entry);
      return isNew;
    }

    /** Adds cases of one minute. The times are in milliseconds since the epoch. */
    void add(CountKey key, long count, long first, long last) {
      boolean fits = tallies.size() < SERIES_MAX || tallies.containsKey(key);
      tally(fits ? key : key.beyondLimit()).add(count, second(first), second(last));
    }

    private Tally tally(CountKey key) {
      return tallies.computeIfAbsent(key, _ -> new Tally());
    }

    private static int second(long time) {
      return (int) (Math.floorMod(time, MILLIS) / 1000);
    }
  }

  Share share(String source) {
    return shares.computeIfAbsent(source, _ -> new Share());
  }

  /** Takes the higher counts of another copy. Returns whether this one has changed. */
  boolean merge(HourCounts other) {
    boolean changed = false;
    for (Map.Entry<String, Share> theirs : other.shares.entrySet()) {
      Share own = share(theirs.getKey());
      changed |= own.advanceTo(theirs.getValue().index);
      for (Map.Entry<CountKey, Tally> each : theirs.getValue().tallies.entrySet()) {
        changed |= own.tally(each.getKey()).merge(each.getValue());
      }
    }
    return changed;
  }

  /** Keeps only the totals. Returns whether it had minutes. */
  boolean dropMinutes() {
    boolean changed = false;
    for (Share share : shares.values()) {
      for (Tally tally : share.tallies.values()) {
        changed |= tally.dropMinutes();
      }
    }
    return changed;
  }

  boolean isEmpty() {
    return shares.isEmpty();
  }

  byte[] toBytes() {
    return withChecksum(this::write);
  }

  private void write(WireWriter out) {
    out.varint(shares.size());
    shares.forEach(
        (source, share) -> {
          out.text(source);
          out.varint(share.index);
          out.varint(share.tallies.size());
          share.tallies.forEach(
              (key, tally) -> {
                key.write(out);
                tally.write(out);
              });
        });
  }

  /** Returns the stored form of some content, see {@link #checked}. */
  static byte[] withChecksum(Consumer<WireWriter> content) {
    WireWriter out = new WireWriter(1024);
    out.i32(0);
    out.u8(FORMAT);
    content.accept(out);
    out.patchI32(0, checksum(out.buffer(), out.size()));
    return out.toByteArray();
  }

  /** Checks the stored form, and returns a reader at its content. */
  static WireReader checked(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    if (in.i32() != checksum(bytes, bytes.length)) {
      throw in.damaged("the checksum is wrong");
    }
    if (in.u8() != FORMAT) {
      throw in.unknown("format of counts");
    }
    return in;
  }

  /** Visits each tally of the stored form with the bytes of its key, and builds no maps. */
  static void scan(byte[] bytes, BiConsumer<ByteBuffer, Tally> visitor) {
    WireReader in = checked(bytes);
    for (int sources = in.count(1); sources > 0; sources--) {
      in.skipBytes();
      var _ = in.varint();
      for (int series = in.count(1); series > 0; series--) {
        int left = in.remaining();
        CountKey.skip(in);
        ByteBuffer key = ByteBuffer.wrap(bytes, bytes.length - left, left - in.remaining());
        visitor.accept(key, Tally.read(in));
      }
    }
  }

  static HourCounts of(byte[] bytes) {
    WireReader in = checked(bytes);
    HourCounts hour = new HourCounts();
    for (int sources = in.count(1); sources > 0; sources--) {
      Share share = hour.share(in.text());
      share.index = in.varint();
      for (int series = in.count(1); series > 0; series--) {
        share.tallies.put(CountKey.read(in), Tally.read(in));
      }
    }
    return hour;
  }

  private static int checksum(byte[] bytes, int end) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, Integer.BYTES, end - Integer.BYTES);
    return (int) crc.getValue();
  }
}
