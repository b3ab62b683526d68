package io.distric.replica.group;

import io.distric.replica.damage.LogMark;
import io.distric.replica.damage.TermHistory;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the committed entries of a running log with the log of a leader. Ratis lets a leader
 * replace them, because after a restart it knows only those in its snapshot. Thread-safe.
 */
final class CommittedEntries {
  private static final Logger LOG = LoggerFactory.getLogger(CommittedEntries.class);

  /** The history of the last snapshot that a leader has sent. */
  private volatile TermHistory received = TermHistory.EMPTY;

  /** Notes a snapshot that may replace the log. */
  void expect(LeaderLog leader) {
    received = leader.history().upTo(leader.entry());
  }

  /** Continues a history up to an entry of the log. Blocks. */
  TermHistory history(RaftServer.Division log, TermHistory known, TermIndex last) {
    try {
      Optional<TermHistory> own = extend(log, known, last);
      TermHistory sent = received;
      if (own.isPresent() || sent.end() <= known.end() || sent.end() > last.getIndex()) {
        return own.orElse(known).skipTo(last);
      }
      return extend(log, sent, last).orElse(sent).skipTo(last);
    } catch (IOException | IllegalArgumentException | IllegalStateException closed) {
      LOG.trace("The entries of {} cannot be read", log.getMemberId(), closed);
      return known;
    }
  }

  private static Optional<TermHistory> extend(
      RaftServer.Division log, TermHistory known, TermIndex last) throws IOException {
    RaftLog entries = log.getRaftLog();
    TermIndex snapshot = snapshot(log);
    // Below a snapshot of the leader, Ratis can keep entries that were never committed.
    return snapshot.getIndex() > known.end() && !entries.contains(snapshot)
        ? Optional.empty()
        : known.extend(entries, last.getIndex());
  }

  /** Whether a leader certainly lacks an entry that is committed according to a mark. */
  static boolean areMissing(RaftServer.Division log, LogMark mark, LeaderLog leader) {
    TermIndex committed = mark.committed();
    // A heartbeat can commit entry 0 without a comparison. It only has the first members.
    if (committed.getIndex() <= 0) {
      return false;
    }
    if (mark.history().hasOtherCommandsThan(leader.history())) {
      return true;
    }
    // The term is read after the mark, so it is not below the term in which the entry was
    // committed.
    if (leader.term() < log.getInfo().getCurrentTerm()) {
      // A replaced leader may lack entries, but not below its own commit index.
      long index = Math.min(leader.commit(), mark.history().end());
      return index > 0 && differ(mark.history().termAt(index), leader.history().termAt(index));
    }
    return differ(committed.getTerm(), leader.history().termAt(committed.getIndex()))
        || contradicts(log, committed, leader.entry());
  }

  private static boolean differ(long term, long other) {
    return term >= 0 && other >= 0 && term != other;
  }

  /** This check needs no history. In one log, the terms never decrease. */
  private static boolean contradicts(
      RaftServer.Division log, TermIndex committed, TermIndex entry) {
    if (entry.getIndex() >= committed.getIndex()) {
      return entry.getIndex() == committed.getIndex()
          ? entry.getTerm() != committed.getTerm()
          : entry.getTerm() < committed.getTerm();
    }
    TermIndex own =
        entry.getIndex() > snapshot(log).getIndex()
            ? log.getRaftLog().getTermIndex(entry.getIndex())
            : null;
    return own == null ? entry.getTerm() > committed.getTerm() : !own.equals(entry);
  }

  /** The last entry of a log, which can be in its snapshot. */
  static TermIndex last(RaftServer.Division log) {
    TermIndex entry = log.getRaftLog().getLastEntryTermIndex();
    TermIndex snapshot = snapshot(log);
    return entry == null || entry.compareTo(snapshot) < 0 ? snapshot : entry;
  }

  static TermIndex snapshot(RaftServer.Division log) {
    SnapshotInfo snapshot = log.getStateMachine().getLatestSnapshot();
    return snapshot == null ? LogMark.START : snapshot.getTermIndex();
  }
}
