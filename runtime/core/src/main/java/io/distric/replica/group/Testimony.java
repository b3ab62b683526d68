package io.distric.replica.group;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The facts about old copies that a candidate sends to a voter, for all logs of their folder.
 *
 * @param isInDoubt whether the folder of the candidate is an old copy, or is not open yet
 * @param confirmed by log, how far the candidate has seen the voter, see {@link Witnesses#compare}
 * @param unchanged by log, the last entry of the candidate, if it has got none since it has opened
 */
public record Testimony(
    boolean isInDoubt, Map<String, TermIndex> confirmed, Map<String, TermIndex> unchanged) {

  /** That of a candidate with an older release. */
  public static final Testimony NONE = new Testimony(false, Map.of(), Map.of());

  /** That of a candidate which has not opened all its logs. */
  public static final Testimony UNKNOWN = new Testimony(true, Map.of(), Map.of());

  public Testimony {
    confirmed = Map.copyOf(confirmed);
    unchanged = Map.copyOf(unchanged);
  }

  /** Reads the result of {@link #write}. */
  public static Testimony read(DataInput in) throws IOException {
    return new Testimony(in.readBoolean(), readEntries(in), readEntries(in));
  }

  private static Map<String, TermIndex> readEntries(DataInput in) throws IOException {
    Map<String, TermIndex> entries = new HashMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      entries.put(in.readUTF(), TermIndex.valueOf(in.readLong(), in.readLong()));
    }
    return entries;
  }

  /** Writes the facts for the voter. */
  public void write(DataOutput out) throws IOException {
    out.writeBoolean(isInDoubt);
    write(out, confirmed);
    write(out, unchanged);
  }

  private static void write(DataOutput out, Map<String, TermIndex> entries) throws IOException {
    out.writeShort(entries.size());
    for (Map.Entry<String, TermIndex> log : entries.entrySet()) {
      out.writeUTF(log.getKey());
      out.writeLong(log.getValue().getTerm());
      out.writeLong(log.getValue().getIndex());
    }
  }
}
