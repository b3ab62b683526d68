package io.distric.replica.damage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member that has lost a part of its log. It gives bounds for the votes and
 * confirmed entries that may be lost.
 *
 * @param term the member has neither voted nor confirmed entries in a later term
 * @param requiredIndex the log had at least the entries up to this one
 * @param enough a log that reaches this entry has all entries that were committed with the member's
 *     help
 * @param leader the leader of the term; empty if it is unknown
 * @param file the damaged file, relative to the folder of the log
 * @param loss describes the loss for the operator
 * @param isOldCopy whether the files are intact, but other members have seen this one further ahead
 */
public record Healing(
    long term,
    long requiredIndex,
    TermIndex enough,
    String leader,
    String file,
    String loss,
    boolean isOldCopy) {

  /**
   * Returns the state of an old copy, which has also forgotten an unknown number of votes.
   *
   * @param term the highest term that is known
   * @param last index of its last entry
   * @param confirmed index of an entry that the member has confirmed
   */
  public static Healing ofOldCopy(long term, long last, long confirmed) {
    long termMax = term + LogInspection.UNSEEN_TERMS_MAX;
    String loss =
        "it ends with entry %d, but this node has confirmed entry %d, so it was started with an old copy of its data"
            .formatted(last, confirmed);
    return new Healing(termMax, confirmed, TermIndex.valueOf(termMax + 1, 0), "", "", loss, true);
  }

  static @Nullable Healing read(DataInput in) throws IOException {
    return in.readBoolean()
        ? new Healing(
            in.readLong(),
            in.readLong(),
            LogMark.readPosition(in),
            in.readUTF(),
            in.readUTF(),
            in.readUTF(),
            in.readBoolean())
        : null;
  }

  static void write(DataOutput out, @Nullable Healing healing) throws IOException {
    out.writeBoolean(healing != null);
    if (healing != null) {
      out.writeLong(healing.term);
      out.writeLong(healing.requiredIndex);
      LogMark.writePosition(out, healing.enough);
      out.writeUTF(healing.leader);
      out.writeUTF(healing.file);
      out.writeUTF(healing.loss);
      out.writeBoolean(healing.isOldCopy);
    }
  }

  /** Whether an entry ends the healing: the leader of a later term had all committed entries. */
  public boolean endsWith(TermIndex entry) {
    return entry.getTerm() > term;
  }

  /** Whether the log of another member, which ends with an entry, is provably complete. */
  public boolean trusts(String member, TermIndex last) {
    return last.compareTo(enough) >= 0
        || (member.equals(leader) && last.getTerm() == term && last.getIndex() >= requiredIndex);
  }
}
