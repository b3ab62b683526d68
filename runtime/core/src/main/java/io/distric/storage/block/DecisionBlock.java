package io.distric.storage.block;

import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Decisions that are compressed together, as the payload of one frame of a journal.
 *
 * @param decisions see {@link DecisionCursor}; must not be changed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record DecisionBlock(Head head, byte[] decisions) {

  /** The first byte of the payload. Payloads with events have lower ones. */
  public static final int FORMAT = 64;

  private static final int FRAME_HEADER_BYTES = 16;
  private static final int BUFFER_BYTES = 1 << 16;

  /**
   * The part that is not compressed. Times are those of receipt, in milliseconds since the epoch.
   *
   * @param number position among all blocks of the log, from 0
   * @param earlierUntil newest time in all earlier blocks; it tells how far their loss reaches
   */
  public record Head(long number, long earlierUntil, long oldest, long newest, int count) {

    static final int BYTES = 4 * Long.BYTES + Integer.BYTES;

    /** Reads the head of a payload. */
    public static Head of(Slice payload) {
      return read(new WireReader(payload.array(), payload.offset() + 1, BYTES));
    }

    static Head read(WireReader in) {
      return new Head(in.i64(), in.i64(), in.i64(), in.i64(), in.i32());
    }

    void write(WireWriter out) {
      LongStream.of(number, earlierUntil, oldest, newest).forEach(out::i64);
      out.i32(count);
    }
  }

  /** Creates a block, and computes its head. */
  public static DecisionBlock of(long number, long earlierUntil, byte[] decisions) {
    long oldest = Long.MAX_VALUE;
    long newest = 0;
    int count = 0;
    for (DecisionCursor each = new DecisionCursor(decisions); each.next(); count++) {
      oldest = Math.min(oldest, each.receivedAt());
      newest = Math.max(newest, each.receivedAt());
    }
    return new DecisionBlock(new Head(number, earlierUntil, oldest, newest, count), decisions);
  }

  /** Joins several runs of decisions. */
  public static byte[] join(List<byte[]> parts) {
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
    parts.forEach(all::put);
    return all.array();
  }

  /** Reads a payload whose checksum is correct. */
  public static DecisionBlock read(Slice payload) throws IOException {
    WireReader in = payload.reader();
    in.u8();
    Head head = Head.read(in);
    byte[] decisions = new byte[in.i32()];
    try (Inflater inflater = new Inflater(true)) {
      inflater.setInput(
          payload.array(), payload.offset() + payload.length() - in.remaining(), in.remaining());
      if (inflater.inflate(decisions) != decisions.length) {
        throw new DataFormatException("the data ends too early");
      }
    } catch (DataFormatException damaged) {
      throw new IOException(
          "block %d of the stored decisions is damaged; check the disk".formatted(head.number()),
          damaged);
    }
    return new DecisionBlock(head, decisions);
  }

  /** Returns the whole frame for a log entry. */
  public byte[] frame(long index) {
    WireWriter out = new WireWriter(decisions.length / 2 + Head.BYTES);
    out.i64(0); // replaced by the length of the payload and the checksum
    out.i64(index);
    out.u8(FORMAT);
    head.write(out);
    out.i32(decisions.length);
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
      deflater.setInput(decisions);
      deflater.finish();
      byte[] buffer = new byte[BUFFER_BYTES];
      while (!deflater.finished()) {
        out.raw(buffer, 0, deflater.deflate(buffer));
      }
    }
    out.patchI32(0, out.size() - FRAME_HEADER_BYTES);
    out.patchI32(Integer.BYTES, crc(out.buffer(), Long.BYTES, out.size() - Long.BYTES));
    return out.toByteArray();
  }

  static int crc(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }
}
