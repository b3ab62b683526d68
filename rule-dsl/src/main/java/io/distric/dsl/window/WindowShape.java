package io.distric.dsl.window;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a window's definition that its state needs.
 *
 * @param id fingerprint of the name and the definition; a window keeps its state while it has the
 *     same id
 * @param lengthMillis length of a sliding window, or 0 for a calendar window
 * @param aggregates the functions besides the count
 * @param lateMillis how much older than its receipt the own time of a message can be; 0 if the
 *     window has no {@code time}
 * @param detailed whether results also have the time of the message, and the values without it
 * @param wholeLength whether a sliding window also holds the step in which its length begins, so
 *     that no message leaves early; false only below engine level 13
 */
public record WindowShape(
    long id,
    String name,
    long lengthMillis,
    List<Aggregate> aggregates,
    long lateMillis,
    boolean detailed,
    boolean wholeLength) {

  /** Number of steps in the length of a sliding window. */
  public static final int STEPS = 60;

  private static final int DETAILED = 1;
  private static final int WHOLE_LENGTH = 2;

  /** The size of a count or a time in a result. */
  private static final int COUNT_BYTES_MAX = 10;

  /** The size of a number with 100 digits, to which results are rounded. */
  private static final int NUMBER_BYTES_MAX = 52;

  public WindowShape {
    aggregates = List.copyOf(aggregates);
  }

  /** Creates the shape of a window that counts messages at their receipt. */
  public WindowShape(long id, String name, long lengthMillis, List<Aggregate> aggregates) {
    this(id, name, lengthMillis, aggregates, 0, false, lengthMillis > 0);
  }

  /** Returns the shape that the same window has below engine level 13. */
  public WindowShape beforeUpgrade() {
    return new WindowShape(id, name, lengthMillis, aggregates, lateMillis, detailed, false);
  }

  /** Whether messages can have their own time. */
  public boolean hasTime() {
    return lateMillis > 0;
  }

  /** Returns the largest size of the result of an access, in bytes. */
  public int resultBytesMax() {
    int bytes = COUNT_BYTES_MAX;
    for (int i = 0; i < aggregates.size(); i++) {
      boolean isPrevious = aggregates.get(i) == Aggregate.PREVIOUS;
      bytes += isPrevious ? Aggregate.PREVIOUS_BYTES_MAX : NUMBER_BYTES_MAX;
    }
    return detailed ? 2 * bytes + COUNT_BYTES_MAX : bytes;
  }

  /** Reads the result of {@link #toBytes}. */
  @SuppressWarnings("EnumOrdinal") // The order of the constants is part of the format.
  public static WindowShape fromBytes(byte[] bytes) {
    ByteReader in = new ByteReader(bytes, 0);
    long id = in.word();
    String name = new String(in.sized(), StandardCharsets.UTF_8);
    long length = in.number();
    List<Aggregate> aggregates = new ArrayList<>();
    for (long left = in.number(); left > 0; left--) {
      aggregates.add(Aggregate.values()[in.octet()]);
    }
    boolean hasMore = in.position() < bytes.length;
    long late = hasMore ? in.number() : 0;
    int flags = hasMore ? in.octet() : 0;
    return new WindowShape(
        id, name, length, aggregates, late, (flags & DETAILED) != 0, (flags & WHOLE_LENGTH) != 0);
  }

  /** Returns the stored form. */
  @SuppressWarnings("EnumOrdinal") // The order of the constants is part of the format.
  public byte[] toBytes() {
    ByteWriter out = new ByteWriter();
    out.word(id);
    out.sized(name.getBytes(StandardCharsets.UTF_8));
    out.number(lengthMillis);
    out.number(aggregates.size());
    aggregates.forEach(aggregate -> out.octet(aggregate.ordinal()));
    if (hasTime() || detailed || wholeLength) {
      out.number(lateMillis);
      out.octet((detailed ? DETAILED : 0) | (wholeLength ? WHOLE_LENGTH : 0));
    }
    return out.toBytes();
  }

  /** Returns the number of a time's step since the epoch. A calendar period is a single step. */
  long step(long timeMillis) {
    return lengthMillis == 0 ? 0 : Math.floorDiv(timeMillis * STEPS, lengthMillis);
  }

  /** Returns the number of steps that the window holds, including the current one. */
  int heldSteps() {
    return wholeLength ? STEPS + 1 : STEPS;
  }

  /** Returns the first time at which a sliding window does not hold a step any more. */
  long end(long step) {
    return Math.ceilDiv((step + heldSteps()) * lengthMillis, STEPS);
  }
}
