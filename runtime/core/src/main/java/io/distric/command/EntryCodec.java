package io.distric.command;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes an {@link Entry} in binary form: format version, stamp, seed, commands,
 * reservations and definitions. Repeated values are written only once. There is no checksum,
 * because the log has one.
 */
public final class EntryCodec {

  /** The format of the first release. */
  public static final int FORMAT_1 = 1;

  /** The format for engine levels with {@link EngineFeature#TAGGED_FIELDS}. */
  public static final int FORMAT_2 = 2;

  private EntryCodec() {}

  /** Returns the newest format that all releases with an engine level can read. */
  public static int formatFor(int engineLevel) {
    return EngineFeature.TAGGED_FIELDS.isIn(engineLevel) ? FORMAT_2 : FORMAT_1;
  }

  /**
   * Encodes an entry. Use {@link EntryEncoder} to add commands up to a size limit.
   *
   * @param format {@link #FORMAT_1}, which omits additional fields, or {@link #FORMAT_2}
   */
  public static byte[] encode(Entry entry, int format) {
    EntryEncoder encoder = new EntryEncoder();
    encoder.begin(format);
    entry.commands().forEach(encoder::add);
    return encoder.finish(entry.stamp(), entry.seed(), entry.reservations(), entry.definitions());
  }

  /**
   * Decodes an entry.
   *
   * @param bytes the bytes from the buffer's position to its limit, which are not changed
   * @throws DamagedBytesException if the bytes are not a valid entry
   */
  public static Entry decode(ByteBuffer bytes) {
    if (bytes.hasArray()) {
      int offset = bytes.arrayOffset() + bytes.position();
      return decode(new WireReader(bytes.array(), offset, bytes.remaining()));
    }
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(bytes.position(), copy);
    return decode(new WireReader(copy));
  }

  private static Entry decode(WireReader in) {
    int format = in.u8();
    if (format != FORMAT_1 && format != FORMAT_2) {
      throw in.unknown("entry format " + format);
    }
    long stamp = in.i64();
    long seed = in.i64();
    int count = in.i32();
    if (count < 0 || count > in.remaining()) {
      throw in.damaged("invalid number of commands: " + count);
    }
    CommandReader commands = new CommandReader(in, format);
    List<Command> decoded = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      decoded.add(commands.next());
    }
    List<Entry.SlotReservation> reservations = commands.reservations();
    List<Entry.Definition> definitions = commands.definitions();
    in.expectEnd();
    return new Entry(stamp, seed, reservations, definitions, decoded);
  }
}
