package io.distric.replica.damage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * The last terms in which a log has got entries. Two members can compare their logs by them, also
 * after snapshots have replaced the entries. Immutable.
 *
 * @param terms the oldest first; each ends where the next one begins
 * @param end index of the last entry that they describe
 */
public record TermHistory(List<Term> terms, long end) {
  /** The history of a log without entries, and of one whose release stored none. */
  public static final TermHistory EMPTY = new TermHistory(List.of(), -1);

  /** More would not fit into the mark. */
  static final int TERMS_MAX = 100;

  /** Only so many entries of a term are read: one that replaces a loss begins with thousands. */
  private static final int SEARCHED_ENTRIES_MAX = 16;

  /** The number of a term that stands for unknown entries. */
  private static final long GAP = -1;

  private static final long NO_COMMAND_YET = 0;
  private static final long UNKNOWN = 1;

  public TermHistory {
    terms = List.copyOf(terms.subList(Math.max(0, terms.size() - TERMS_MAX), terms.size()));
  }

  /**
   * The entries of one term.
   *
   * @param first index of its first known entry
   * @param stamp identifies its first command. An old copy has forgotten its votes, so that two
   *     leaders can write different entries with the same terms and indexes
   */
  public record Term(long number, long first, long stamp) {
    private boolean hasStamp() {
      return stamp != NO_COMMAND_YET && stamp != UNKNOWN;
    }
  }

  /** Returns the history of a log of which only one entry is known. */
  private static TermHistory at(TermIndex entry) {
    return entry.getIndex() < 0
        ? EMPTY
        : new TermHistory(
            List.of(new Term(entry.getTerm(), entry.getIndex(), UNKNOWN)), entry.getIndex());
  }

  /** Returns the part up to an entry. If the history lacks this entry, it begins there. */
  public TermHistory upTo(TermIndex entry) {
    long index = entry.getIndex();
    return termAt(index) == entry.getTerm()
        ? new TermHistory(terms.stream().filter(it -> it.first <= index).toList(), index)
        : at(entry);
  }

  /** Continues the history with an entry, although the entries before it are unknown. */
  public TermHistory skipTo(TermIndex entry) {
    if (terms.isEmpty() || entry.getIndex() <= end) {
      return upTo(entry);
    }
    List<Term> all = new ArrayList<>(terms);
    Term last = all.removeLast();
    all.add(last.hasStamp() ? last : new Term(last.number, last.first, UNKNOWN));
    if (last.number != entry.getTerm()) {
      all.add(new Term(GAP, end + 1, UNKNOWN));
      all.addAll(at(entry).terms);
    }
    return new TermHistory(all, entry.getIndex());
  }

  /** Adds the entries of a log up to an index. Empty if the log lacks one of them. Blocks. */
  public Optional<TermHistory> extend(RaftLog log, long index) throws IOException {
    List<Term> all = new ArrayList<>(terms);
    for (long next = end + 1; next <= index; ) {
      TermIndex entry = log.getTermIndex(next);
      if (entry == null) {
        return Optional.empty();
      }
      boolean continues = !all.isEmpty() && all.getLast().number == entry.getTerm();
      Term term = continues ? all.removeLast() : new Term(entry.getTerm(), next, NO_COMMAND_YET);
      long last = lastOfTerm(log, entry, index);
      all.add(term.stamp == NO_COMMAND_YET ? stamped(term, log, next, last) : term);
      next = last + 1;
    }
    return Optional.of(index <= end ? this : new TermHistory(all, index));
  }

  private static long lastOfTerm(RaftLog log, TermIndex entry, long indexMax) {
    long low = entry.getIndex();
    long high = indexMax;
    for (long probe = high; low < high; probe = (low + high + 1) / 2) {
      if (log.contains(TermIndex.valueOf(entry.getTerm(), probe))) {
        low = probe;
      } else {
        high = probe - 1;
      }
    }
    return low;
  }

  private static Term stamped(Term term, RaftLog log, long from, long to) throws IOException {
    for (long index = from; index <= to; index++) {
      LogEntryProto entry = index - term.first < SEARCHED_ENTRIES_MAX ? log.get(index) : null;
      if (entry == null) {
        return new Term(term.number, term.first, UNKNOWN);
      }
      if (entry.hasStateMachineLogEntry()) {
        return new Term(term.number, term.first, stamp(entry.getStateMachineLogEntry()));
      }
    }
    return term;
  }

  /** The id of a client is random, and new each time that its node opens the logs. */
  private static long stamp(StateMachineLogEntryProto command) {
    CRC32C client = new CRC32C();
    client.update(command.getClientId().asReadOnlyByteBuffer());
    return ((client.getValue() << Integer.SIZE) ^ (command.getCallId() << 2)) | 2;
  }

  /** Returns the term of an entry; -1 if the history does not reach it. */
  public long termAt(long index) {
    for (Term term : index <= end ? terms.reversed() : List.<Term>of()) {
      if (term.first <= index) {
        return term.number;
      }
    }
    return GAP;
  }

  /** Whether both logs have a term that begins with different commands. */
  public boolean hasOtherCommandsThan(TermHistory other) {
    ListIterator<Term> theirs = other.terms.listIterator(other.terms.size());
    ListIterator<Term> ours = terms.listIterator(terms.size());
    Term own = previousStamped(ours);
    Term their = previousStamped(theirs);
    while (own != null && their != null && own.number != their.number) {
      if (own.number > their.number) {
        own = previousStamped(ours);
      } else {
        their = previousStamped(theirs);
      }
    }
    // Logs that share a command have got the entries before it from the same leader.
    return own != null && their != null && own.stamp != their.stamp;
  }

  private static @Nullable Term previousStamped(ListIterator<Term> terms) {
    while (terms.hasPrevious()) {
      Term term = terms.previous();
      if (term.hasStamp()) {
        return term;
      }
    }
    return null;
  }

  /** Returns the history as it continues while its log leads a term. */
  public TermHistory leading(long term) {
    List<Term> all = new ArrayList<>(terms);
    if (all.isEmpty() || all.getLast().number < term) {
      all.add(new Term(term, end + 1, NO_COMMAND_YET));
    }
    return new TermHistory(all, Long.MAX_VALUE);
  }

  /** Whether the further entries of a term leave the result of {@link #leading} as it is. */
  public boolean isSettledIn(long term) {
    return !terms.isEmpty()
        && terms.getLast().number == term
        && terms.getLast().stamp != NO_COMMAND_YET;
  }

  /** Reads the result of {@link #write}. Zeros are the empty history. */
  public static TermHistory read(DataInput in) throws IOException {
    List<Term> terms = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      terms.add(new Term(in.readLong(), in.readLong(), in.readLong()));
    }
    return terms.isEmpty() ? EMPTY : new TermHistory(terms, in.readLong());
  }

  /** Writes the history for the mark, or for another member. */
  public void write(DataOutput out) throws IOException {
    out.writeShort(terms.size());
    for (Term term : terms) {
      out.writeLong(term.number);
      out.writeLong(term.first);
      out.writeLong(term.stamp);
    }
    if (!terms.isEmpty()) {
      out.writeLong(end);
    }
  }
}
