package io.distric.replica.damage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * A record of the state that a log has reached on the disk of this node. The log can be ahead of
 * its mark, but only damage puts it behind.
 *
 * @param committed a committed entry, which no leader removes
 * @param closedAt no entry that this node has confirmed is later; null while the log is open
 * @param members an entry with the members; null if none is known
 * @param healing null unless the log waits for a complete copy
 * @param history the terms of the committed entries
 * @param confirmed for each other member, the last committed entry that it had on its disk
 */
public record LogMark(
    String log,
    Election election,
    TermIndex committed,
    @Nullable TermIndex closedAt,
    @Nullable LogEntryProto members,
    @Nullable Healing healing,
    TermHistory history,
    Map<String, Long> confirmed) {

  /** The position before the first entry. */
  public static final TermIndex START = TermIndex.valueOf(0, -1);

  public LogMark {
    confirmed = Map.copyOf(confirmed);
  }

  /** A term, with the vote of this node and the leader in it. An empty name means none. */
  public record Election(long term, String vote, String leader) {}

  static LogMark empty(String log) {
    return new LogMark(
        log, new Election(0, "", ""), START, null, null, null, TermHistory.EMPTY, Map.of());
  }

  static LogMark read(DataInput in) throws IOException {
    String log = in.readUTF();
    Election election = new Election(in.readLong(), in.readUTF(), in.readUTF());
    TermIndex committed = readPosition(in);
    TermIndex closedAt = in.readBoolean() ? readPosition(in) : null;
    byte[] entry = new byte[in.readUnsignedShort()];
    in.readFully(entry);
    LogEntryProto members = entry.length == 0 ? null : LogEntryProto.parseFrom(entry);
    Healing healing = Healing.read(in);
    // The marks of older releases end here, and zeros follow.
    TermHistory history = TermHistory.read(in);
    Map<String, Long> confirmed = new HashMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      confirmed.put(in.readUTF(), in.readLong());
    }
    return new LogMark(log, election, committed, closedAt, members, healing, history, confirmed);
  }

  static TermIndex readPosition(DataInput in) throws IOException {
    return TermIndex.valueOf(in.readLong(), in.readLong());
  }

  void write(DataOutput out) throws IOException {
    out.writeUTF(log);
    out.writeLong(election.term);
    out.writeUTF(election.vote);
    out.writeUTF(election.leader);
    writePosition(out, committed);
    out.writeBoolean(closedAt != null);
    if (closedAt != null) {
      writePosition(out, closedAt);
    }
    byte[] entry = members == null ? new byte[0] : members.toByteArray();
    out.writeShort(entry.length);
    out.write(entry);
    Healing.write(out, healing);
    history.write(out);
    out.writeShort(confirmed.size());
    for (Map.Entry<String, Long> member : confirmed.entrySet()) {
      out.writeUTF(member.getKey());
      out.writeLong(member.getValue());
    }
  }

  static void writePosition(DataOutput out, TermIndex position) throws IOException {
    out.writeLong(position.getTerm());
    out.writeLong(position.getIndex());
  }
}
