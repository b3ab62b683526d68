package io.distric.replica.correction;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the list of members that a follower has forgotten. A request from an old stream can
 * arrive late, and repeat entries. Ratis then drops the lists of all later entries, but keeps these
 * entries, so the leader does not send them again. Thread-safe.
 */
public final class ForgottenMembers {

  private static final Logger LOG = LoggerFactory.getLogger(ForgottenMembers.class);

  private volatile @Nullable LogEntryProto last;

  /** Notes a list of members that Ratis has reported to the state machine. */
  public void note(long term, long index, RaftConfigurationProto members) {
    last =
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(index)
            .setConfigurationEntry(members)
            .build();
  }

  /** Call it several times a second. */
  public void check(String name, RaftServer.Division log) {
    LogEntryProto entry = last;
    if (entry != null
        && log.getRaftConf().getLogEntryIndex() < entry.getIndex()
        && log.getInfo().isAlive()
        && isCommitted(entry, log.getRaftLog())) {
      LOG.info(
          "This node restores the members of replicated log '{}' from entry {}",
          name,
          entry.getIndex());
      PrivateMember.ADD_MEMBER_LIST.use(PrivateMember.SERVER_STATE.of(log), entry);
    }
  }

  /** A snapshot comes with the newest list of the leader, which the next leader may discard. */
  private static boolean isCommitted(LogEntryProto entry, RaftLog entries) {
    return entry.getIndex() <= entries.getLastCommittedIndex()
        && TermIndex.valueOf(entry).equals(entries.getTermIndex(entry.getIndex()));
  }
}
