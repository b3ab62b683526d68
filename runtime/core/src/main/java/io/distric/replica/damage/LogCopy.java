package io.distric.replica.damage;

import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * A running log, as a member describes it to the others.
 *
 * @param members the node ids of the members, as this one knows them
 * @param healing null if the copy has no loss
 * @param confirmed index of the last committed entry that this member has seen another one confirm
 */
public record LogCopy(
    String node,
    long term,
    TermIndex last,
    boolean leads,
    List<String> members,
    @Nullable Healing healing,
    long confirmed) {

  /** Reads the result of {@link #write}. The fields that older releases do not send are zero. */
  public static LogCopy read(byte[] bytes) throws IOException {
    byte[] padded = Arrays.copyOf(bytes, bytes.length + 1 + Long.BYTES);
    DataInput in = new DataInputStream(new ByteArrayInputStream(padded));
    return new LogCopy(
        in.readUTF(),
        in.readLong(),
        LogMark.readPosition(in),
        in.readBoolean(),
        in.readUTF().lines().toList(),
        Healing.read(in),
        in.readLong());
  }

  /** Writes the description for another member. */
  public void write(DataOutput out) throws IOException {
    out.writeUTF(node);
    out.writeLong(term);
    LogMark.writePosition(out, last);
    out.writeBoolean(leads);
    out.writeUTF(String.join("\n", members));
    Healing.write(out, healing);
    out.writeLong(confirmed);
  }

  /** The last entry that this copy, or another one, is known to have had. */
  public long requiredIndex() {
    long known = Math.max(last.getIndex(), confirmed);
    return Math.max(known, healing == null ? -1 : healing.requiredIndex());
  }

  /** Whether this member leads, or would get a majority of the votes from some copies. */
  public boolean canLead(List<LogCopy> voters) {
    long votes =
        voters.stream().filter(it -> members.contains(it.node) && it.elects(this, voters)).count();
    return leads || (healing == null && 2 * votes > members.size());
  }

  private boolean elects(LogCopy other, List<LogCopy> all) {
    return last.compareTo(other.last) <= 0
        && (healing == null
            || healing.trusts(other.node, other.last)
            || (healing.isOldCopy()
                && members.containsAll(other.members)
                && other.isMostComplete(all)));
  }

  /** Whether all members have answered, and none knows of an entry that this copy may lack. */
  public boolean isMostComplete(List<LogCopy> all) {
    return all.stream().map(LogCopy::node).toList().containsAll(members)
        && all.stream().allMatch(this::covers);
  }

  private boolean covers(LogCopy other) {
    Healing loss = other.healing;
    return last.compareTo(other.last) >= 0
        && last.getIndex() >= other.confirmed
        && (loss == null
            || (loss.isOldCopy()
                ? last.getIndex() >= loss.requiredIndex()
                : loss.trusts(node, last)));
  }
}
