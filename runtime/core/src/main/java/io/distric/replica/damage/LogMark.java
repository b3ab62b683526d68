package io.distric.replica.damage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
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
 */
public record LogMark(
    String log,
    Election election,
    TermIndex committed,
    @Nullable TermIndex closedAt,
    @Nullable LogEntryProto members,
    @Nullable Healing healing) {

  /** The position before the first entry. */
  public static final TermIndex START = TermIndex.valueOf(0, -1);

  /** A term, with the vote of this node and the leader in it. An empty name means none. */
  public record Election(long term, String vote, String leader) {}

  static LogMark empty(String log) {
    return new LogMark(log, new Election(0, "", ""), START, null, null, null);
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
    return new LogMark(log, election, committed, closedAt, members, healing);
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
  }

  static void writePosition(DataOutput out, TermIndex position) throws IOException {
    out.writeLong(position.getTerm());
    out.writeLong(position.getIndex());
  }
}
