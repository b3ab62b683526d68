package io.distric.replica.group;

import io.distric.replica.Peers;
import io.distric.replica.correction.OwnVote;
import io.distric.replica.damage.Healing;
import io.distric.replica.damage.LogRepair;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Finds out whether other members have seen this one further ahead than the log with which it has
 * opened. Thread-safe.
 */
record Witnesses(LogRepair.Repaired opened, Peers peers) {

  /** Returns the loss that the reports of the members show. */
  Optional<Healing> ask(RaftServer.Division log) {
    if (!mayBeOldCopy(log)) {
      return Optional.empty();
    }
    return peers.progress(opened.mark().log()).stream()
        .map(other -> TermIndex.valueOf(other.term(), other.confirmedBy(log.getId().toString())))
        .flatMap(confirmed -> compare(log, confirmed).stream())
        .findAny();
  }

  /**
   * Returns the loss if the log lacks an entry that this node has confirmed.
   *
   * @param confirmed the index of this entry, with the term that the witness has reached
   */
  Optional<Healing> compare(RaftServer.Division log, TermIndex confirmed) {
    TermIndex last = opened.last();
    // An entry of a later term follows an accepted loss, or belongs to another history.
    if (last.getIndex() >= confirmed.getIndex()
        || last.getTerm() > confirmed.getTerm()
        || !mayBeOldCopy(log)) {
      return Optional.empty();
    }
    long term = Math.max(confirmed.getTerm(), log.getInfo().getCurrentTerm());
    return Optional.of(Healing.ofOldCopy(term, last.getIndex(), confirmed.getIndex()));
  }

  /** A log that has grown since it opened has met a leader without an objection. */
  boolean mayBeOldCopy(RaftServer.Division log) {
    RaftLog entries = log.getRaftLog();
    long last = opened.last().getIndex();
    try {
      return opened.mark().healing() == null
          && entries.getLastCommittedIndex() <= last
          && entries.getNextIndex() <= last + 1
          && OwnVote.counts(log)
          && !peers.isJoining();
    } catch (IllegalArgumentException | IllegalStateException closed) {
      return false;
    }
  }
}
