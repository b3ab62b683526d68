package io.distric.replica.correction;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServer;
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
    // Only the list of a snapshot has no term. It can be out of date, or not committed.
    if (term == 0) {
      return;
    }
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
        && log.getInfo().isAlive()) {
      LOG.info(
          "This node restores the members of replicated log '{}' from entry {}",
          name,
          entry.getIndex());
      PrivateMember.ADD_MEMBER_LIST.use(PrivateMember.SERVER_STATE.of(log), entry);
    }
  }
}
