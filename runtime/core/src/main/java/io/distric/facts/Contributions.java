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
import org.jspecify.annotations.Nullable;

/**
 * Remembers what a message has added to reversible windows, so that an {@link Uncount} subtracts
 * exactly this. A repeated message can have another time, period and inputs than its first copy.
 *
 * <p>{@link CountedIds.Counted#values} is a list of entries, each with a window id, a flag and
 * bytes. A contribution is an entry with the id {@link #MARK}. Its flag says whether the window
 * holds the message, and its bytes begin with the {@link WindowedMessage#basis} of the first copy.
 * If a copy has another basis, the entry gets the id {@link #FINAL}, and is never subtracted.
 */
final class Contributions {

  /** Stands in place of a window id. Ids are hashes, so no window has it in practice. */
  private static final long MARK = Long.MIN_VALUE;

  private static final long FINAL = MARK + 1;

  private Contributions() {}

  /** Adds an entry for an access that has counted at a time, if it can be taken back. */
  static void write(WindowAccess access, WindowedMessage message, WireWriter values) {
    if (!access.counts() || !isReversible(access.window().aggregates())) {
      return;
    }
    WireWriter out = new WireWriter(64);
    out.i64(message.basis());
    out.i64(access.window().id());
    out.i64(access.keyHigh());
    out.i64(access.keyLow());
    out.signed(access.periodEnd());
    out.bytesOrNull(access.inputs());
    out.signed(access.time(message.time()));
    values.i64(MARK);
    values.flag(true);
    values.bytes(out.toByteArray());
  }

  private static boolean isReversible(List<Aggregate> aggregates) {
    for (int i = 0; i < aggregates.size(); i++) {
      if (!aggregates.get(i).isReversible()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the ids of the windows out of which a message was taken. */
  static List<Long> uncounted(byte[] values) {
    List<Long> windows = new ArrayList<>();
    for (WireReader in = new WireReader(values); in.remaining() > 0; ) {
      boolean isContribution = in.i64() == MARK;
      if (!in.flag() && isContribution) {
        WireReader contribution = new WireReader(in.bytes());
        var _ = contribution.i64();
        windows.add(contribution.i64());
      } else {
        in.skipBytes();
      }
    }
    return windows;
  }

  /**
   * Notes a repeated copy of a message. With another basis, the rules can allow one copy and
   * uncount the other, in any order. So the message stays in the windows that still hold it.
   *
   * @return the new values; null if they are unchanged
   */
  static byte @Nullable [] repeat(byte[] values, long basis) {
    WireWriter changed = null;
    for (WireReader in = new WireReader(values); in.remaining() > 0; ) {
      int position = values.length - in.remaining();
      boolean isContribution = in.i64() == MARK;
      if (!in.flag() || !isContribution) {
        in.skipBytes();
      } else if (new WireReader(in.bytes()).i64() != basis) {
        if (changed == null) {
          changed = new WireWriter(values.length);
          changed.raw(values, 0, values.length);
        }
        changed.patchI64(position, FINAL);
      }
    }
    return changed == null ? null : changed.toByteArray();
  }

  /**
   * Takes a message out of the windows that still hold it. Returns its new values.
   *
   * @param hasKept whether a key was not removed since it counted the message
   */
  static byte[] settle(
      byte[] values, List<Long> uncounted, WindowState state, Predicate<WindowAccess> hasKept) {
    byte[] settled = values.clone();
    for (WireReader in = new WireReader(values); in.remaining() > 0; ) {
      boolean isContribution = in.i64() == MARK;
      int flagPosition = values.length - in.remaining();
      if (!in.flag() || !isContribution) {
        in.skipBytes();
      } else if (!settle(new WireReader(in.bytes()), uncounted, state, hasKept)) {
        settled[flagPosition] = 0;
      }
    }
    return settled;
  }

  /** Returns whether the window holds the message afterwards. */
  private static boolean settle(
      WireReader in, List<Long> uncounted, WindowState state, Predicate<WindowAccess> hasKept) {
    var _ = in.i64();
    long window = in.i64();
    boolean holds = !uncounted.contains(window);
    WindowShape shape = holds ? null : state.shape(window);
    if (shape != null) {
      WindowAccess access =
          new WindowAccess(shape, in.i64(), in.i64(), in.signed(), in.bytesOrNull());
      if (hasKept.test(access)) {
        state.uncount(access, in.signed());
      }
    }
    return holds;
  }
}
