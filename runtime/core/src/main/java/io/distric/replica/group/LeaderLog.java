package io.distric.replica.group;

import io.distric.replica.damage.LogMark;
import io.distric.replica.damage.TermHistory;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The facts that a request tells about the log of its leader.
 *
 * @param history empty if the leader runs an older release
 * @param entry one of its entries; {@link LogMark#START} if the request names none
 * @param commit index of an entry that the leader knows as committed, or -1
 * @param confirmed index of a committed entry that the receiver has confirmed, or -1
 */
record LeaderLog(
    String node, long term, TermHistory history, TermIndex entry, long commit, long confirmed) {

  /** Takes the entry that is nearest to an index. If it fits a log, all entries before it do. */
  static LeaderLog of(AppendEntriesRequestProto request, TermHistory history, long index) {
    RaftRpcRequestProto header = request.getServerRequest();
    List<LogEntryProto> entries = request.getEntriesList();
    TermIndex entry =
        request.hasPreviousLog() ? TermIndex.valueOf(request.getPreviousLog()) : LogMark.START;
    if (!entries.isEmpty() && entries.getFirst().getIndex() <= index) {
      long offset = index - entries.getFirst().getIndex();
      entry = TermIndex.valueOf(entries.get(Math.clamp(offset, 0, entries.size() - 1)));
    }
    return new LeaderLog(
        header.getRequestorId().toStringUtf8(),
        request.getLeaderTerm(),
        history,
        entry,
        commitOf(header.getRequestorId(), request),
        commitOf(header.getReplyId(), request));
  }

  static LeaderLog of(InstallSnapshotRequestProto request, TermHistory history) {
    TermIndex last = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
    return new LeaderLog(
        request.getServerRequest().getRequestorId().toStringUtf8(),
        request.getLeaderTerm(),
        history,
        last,
        last.getIndex(),
        -1);
  }

  private static long commitOf(ByteString member, AppendEntriesRequestProto request) {
    for (CommitInfoProto info : request.getCommitInfosList()) {
      if (info.getServer().getId().equals(member)) {
        return info.getCommitIndex();
      }
    }
    return -1;
  }
}
