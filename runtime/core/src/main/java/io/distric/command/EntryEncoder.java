package io.distric.command;

import io.distric.codec.WireWriter;
import java.util.List;

/**
 * Encodes an {@link Entry} command by command, so that the leader can limit its size. Can be used
 * again after {@link #finish}. Not thread-safe.
 */
public final class EntryEncoder {

  private static final int STAMP_AT = 1;
  private static final int SEED_AT = STAMP_AT + 8;
  private static final int COUNT_AT = SEED_AT + 8;

  private final WireWriter out = new WireWriter(1 << 14);
  private final CommandWriter commands = new CommandWriter(out);
  private int format;
  private int count;

  /** Creates an empty entry in the format of the first release. */
  public EntryEncoder() {
    begin(EntryCodec.FORMAT_1);
  }

  /** Removes all commands, and selects the format of this entry and the next ones. */
  public void begin(int newFormat) {
    format = newFormat;
    begin();
  }

  public int commands() {
    return count;
  }

  public void add(Command command) {
    commands.write(command);
    count++;
  }

  /**
   * Adds a command if the entry stays within a size limit. The first command is always added.
   *
   * @return whether the command was added
   */
  public boolean addWithin(Command command, int bytesMax) {
    int size = out.size();
    CommandWriter.Mark mark = commands.mark();
    commands.write(command);
    if (count > 0 && out.size() > bytesMax) {
      out.truncate(size);
      commands.reset(mark);
      return false;
    }
    count++;
    return true;
  }

  /** Returns the encoded entry and starts the next one. {@link Entry} describes the parameters. */
  public byte[] finish(
      long stamp,
      long seed,
      List<Entry.SlotReservation> reservations,
      List<Entry.Definition> definitions) {
    out.patchI64(STAMP_AT, stamp);
    out.patchI64(SEED_AT, seed);
    out.patchI32(COUNT_AT, count);
    commands.reservations(reservations);
    commands.definitions(definitions);
    byte[] entry = out.toByteArray();
    begin();
    return entry;
  }

  private void begin() {
    out.clear();
    out.u8(format);
    out.i64(0);
    out.i64(0);
    out.i32(0);
    commands.begin(format);
    count = 0;
  }
}
