package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowShape;
import io.distric.dsl.window.WindowState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Remembers what a message has added to reversible windows, so that an {@link Uncount} subtracts
 * exactly this. A repeated message can have another time, period and inputs than its first copy.
 *
 * <p>{@link CountedIds.Counted#values} is a list of entries, each with a window id, a flag and
 * bytes. A contribution is an entry with the id {@link #MARK}. Its flag says whether the window
 * holds the message.
 */
final class Contributions {

  /** Stands in place of a window id. Ids are hashes, so no window has it in practice. */
  private static final long MARK = Long.MIN_VALUE;

  private Contributions() {}

  /** Adds an entry for an access that has counted at a time, if it can be taken back. */
  static void write(WindowAccess access, long time, WireWriter values) {
    if (!access.counts()
        || !access.window().aggregates().stream().allMatch(Aggregate::isReversible)) {
      return;
    }
    WireWriter out = new WireWriter(64);
    out.i64(access.window().id());
    out.i64(access.keyHigh());
    out.i64(access.keyLow());
    out.signed(access.periodEnd());
    out.bytesOrNull(access.inputs());
    out.signed(access.time(time));
    values.i64(MARK);
    values.flag(true);
    values.bytes(out.toByteArray());
  }

  /** Returns the ids of the windows out of which a message was taken. */
  static List<Long> uncounted(byte[] values) {
    List<Long> windows = new ArrayList<>();
    for (WireReader in = new WireReader(values); in.remaining() > 0; ) {
      boolean isContribution = in.i64() == MARK;
      if (!in.flag() && isContribution) {
        windows.add(new WireReader(in.bytes()).i64());
      } else {
        in.skipBytes();
      }
    }
    return windows;
  }

  /**
   * Takes a message out of the windows that still hold it. Returns its new values.
   *
   * @param wasReset whether a key was reset after it had counted the message
   */
  static byte[] settle(
      byte[] values, List<Long> uncounted, WindowState state, Predicate<WindowAccess> wasReset) {
    WireWriter out = new WireWriter(values.length);
    for (WireReader in = new WireReader(values); in.remaining() > 0; ) {
      long id = in.i64();
      boolean flag = in.flag();
      byte[] bytes = in.bytes();
      out.i64(id);
      out.flag(id == MARK ? settle(new WireReader(bytes), flag, uncounted, state, wasReset) : flag);
      out.bytes(bytes);
    }
    return out.toByteArray();
  }

  /** Returns whether the window holds the message afterwards. */
  private static boolean settle(
      WireReader in,
      boolean held,
      List<Long> uncounted,
      WindowState state,
      Predicate<WindowAccess> wasReset) {
    long window = in.i64();
    boolean holds = held && !uncounted.contains(window);
    WindowShape shape = holds == held ? null : state.shape(window);
    if (shape != null) {
      WindowAccess access =
          new WindowAccess(shape, in.i64(), in.i64(), in.signed(), in.bytesOrNull());
      if (!wasReset.test(access)) {
        state.uncount(access, in.signed());
      }
    }
    return holds;
  }
}
