package io.distric.api;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A position in the event journals. Clients get it as an opaque text and use it to resume a stream.
 *
 * @param cluster identifies the cluster whose journals the cursor refers to, see {@link
 *     ClusterCursors}; 0: unknown, as in stored cursors
 * @param positions next event of each partition that the cursor contains
 */
public record Cursor(long cluster, List<Position> positions) {

  private static final int WITHOUT_CLUSTER = 1;
  private static final int WITH_CLUSTER = 2;
  private static final int PARTITIONS_MAX = 256;

  public Cursor {
    positions = List.copyOf(positions);
  }

  /**
   * The next event of a partition.
   *
   * @param ordinal position of the event in its log entry
   */
  public record Position(int partition, long index, int ordinal) {}

  /** Returns the cursor that follows an event. It contains only the partition of the event. */
  public static Cursor after(int partition, long index, int ordinal) {
    return of(new Position(partition, index, ordinal + 1));
  }

  /** Creates a cursor for several partitions of an unknown cluster. */
  public static Cursor of(Position... positions) {
    return new Cursor(0, List.of(positions));
  }

  /** Parses the text of a cursor. Returns empty if it is invalid. */
  public static Optional<Cursor> parse(String text) {
    try {
      WireReader in = new WireReader(Base64.getUrlDecoder().decode(text));
      int format = in.u8();
      long cluster = format == WITH_CLUSTER ? in.i64() : 0;
      boolean valid = format == WITHOUT_CLUSTER || cluster != 0;
      List<Position> positions = new ArrayList<>();
      for (int count = in.varintIn(1, PARTITIONS_MAX); count > 0; count--) {
        int partition = in.varintIn(0, PARTITIONS_MAX - 1);
        long index = in.varint();
        valid &= index >= 0;
        positions.add(new Position(partition, index, in.varintIn(0, Integer.MAX_VALUE)));
      }
      in.expectEnd();
      return valid ? Optional.of(new Cursor(cluster, positions)) : Optional.empty();
    } catch (IllegalArgumentException | DamagedBytesException _) {
      return Optional.empty();
    }
  }

  /** Returns the position in a partition, if the cursor contains it. */
  public Optional<Position> position(int partition) {
    for (Position position : positions) {
      if (position.partition == partition) {
        return Optional.of(position);
      }
    }
    return Optional.empty();
  }

  /** Returns the text for clients. */
  public String text() {
    WireWriter out = new WireWriter(10 + positions.size() * 20);
    out.u8(cluster == 0 ? WITHOUT_CLUSTER : WITH_CLUSTER);
    if (cluster != 0) {
      out.i64(cluster);
    }
    out.varint(positions.size());
    for (Position position : positions) {
      out.varint(position.partition);
      out.varint(position.index);
      out.varint(position.ordinal);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
  }

  @Override
  public String toString() {
    return text();
  }
}
