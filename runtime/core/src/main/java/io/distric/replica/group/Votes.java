package io.distric.replica.group;

import io.distric.replica.LogProgress;
import io.distric.replica.Peers;
import io.distric.replica.damage.Healing;
import io.distric.replica.damage.LogMark;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Decides for which candidates the logs of one folder may vote. A folder is copied as a whole, so
 * one log that shows an old copy casts doubt on all. Thread-safe.
 *
 * @param logs a live view of the open logs
 */
public record Votes(Collection<LogKeeper> logs, Peers peers) {

  /** Returns what this node tells a member whose vote it wants. */
  public Testimony testimonyFor(String voter) {
    Map<String, TermIndex> confirmed = new HashMap<>();
    Map<String, TermIndex> unchanged = new HashMap<>();
    for (LogKeeper log : logs) {
      String name = log.group().name();
      LogProgress own = log.progress();
      confirmed.put(name, TermIndex.valueOf(own.term(), own.confirmedBy(voter)));
      log.unchangedEnd().ifPresent(last -> unchanged.put(name, last));
    }
    return new Testimony(isOldCopy(), confirmed, unchanged);
  }

  /**
   * Whether a log may vote for a candidate. Raft's own conditions apply in addition.
   *
   * @param last the last entry of the candidate
   * @param isMostComplete asks all members whether the candidate has the most complete copy
   */
  public boolean allow(
      LogKeeper log,
      String candidate,
      TermIndex last,
      Testimony testimony,
      BooleanSupplier isMostComplete) {
    for (LogKeeper each : logs) {
      each.hear(testimony.confirmed().getOrDefault(each.group().name(), LogMark.START));
    }
    Healing loss = log.healing();
    if (log.isHalted()
        || log.progress().hasSeenFurther(candidate, last.getTerm(), last.getIndex())
        || !peers.allowVote(log.group().name(), last.getTerm(), last.getIndex())) {
      return false;
    }
    if (loss != null) {
      return loss.trusts(candidate, last) || (loss.isOldCopy() && isMostComplete.getAsBoolean());
    }
    return !(isOldCopy() || isOldCopy(candidate, testimony)) || isMostComplete.getAsBoolean();
  }

  private boolean isOldCopy() {
    return logs.stream().map(LogKeeper::healing).anyMatch(it -> it != null && it.isOldCopy());
  }

  private boolean isOldCopy(String candidate, Testimony testimony) {
    for (LogKeeper log : logs) {
      TermIndex last = testimony.unchanged().get(log.group().name());
      if (last != null
          && log.progress().hasSeenFurther(candidate, last.getTerm(), last.getIndex())) {
        return true;
      }
    }
    return testimony.isInDoubt();
  }
}
