package io.distric.replica.group;

import io.distric.replica.LogProgress;
import io.distric.replica.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Reads and changes the members of a replicated log in a running Ratis server. Thread-safe. */
public record RatisMembers(
    RaftServer server, RaftGroupId id, ClientId client, Proposals proposals, Duration timeout) {

  private static final long STEP_DOWN_MILLIS = 5000;

  private static final long ENTRIES_BEHIND_MAX = 100;

  /** The members, or an empty list if the group is not open or this node has to join. */
  public List<Member> list() {
    try {
      return server.getDivision(id).getRaftConf().getAllPeers().stream().map(Member::of).toList();
    } catch (IOException notOpen) {
      return List.of();
    }
  }

  /** The other members that lack at most a few committed entries, as the leader knows them. */
  public List<String> upToDate() {
    try {
      RaftServer.Division division = server.getDivision(id);
      long committed = division.getRaftLog().getLastCommittedIndex();
      return division.getCommitInfos().stream()
          .filter(info -> info.getCommitIndex() >= committed - ENTRIES_BEHIND_MAX)
          .map(info -> RaftPeerId.valueOf(info.getServer().getId()).toString())
          .filter(member -> !member.equals(server.getId().toString()))
          .toList();
    } catch (IOException notOpen) {
      return List.of();
    }
  }

  /**
   * Returns the highest commit index that each other member has reported.
   *
   * @param earlier the result from before the log has opened, because Ratis stores none
   */
  Map<String, Long> confirmed(Map<String, Long> earlier) {
    Map<String, Long> confirmed = new HashMap<>(earlier);
    try {
      for (CommitInfoProto info : server.getDivision(id).getCommitInfos()) {
        confirmed.merge(info.getServer().getId().toStringUtf8(), info.getCommitIndex(), Math::max);
      }
    } catch (IOException | IllegalStateException notOpen) {
      return earlier;
    }
    confirmed.keySet().retainAll(list().stream().map(Member::nodeId).toList());
    confirmed.remove(server.getId().toString());
    return confirmed;
  }

  /** See {@code SupervisedGroup.contradicts}. In one log, the terms never decrease. */
  public boolean contradicts(TermIndex applied, LogProgress other) {
    if (other.index() < 0) {
      return false;
    }
    if (other.index() > applied.getIndex()) {
      return other.term() < applied.getTerm();
    }
    try {
      TermIndex own = server.getDivision(id).getRaftLog().getTermIndex(other.index());
      return own == null ? other.term() > applied.getTerm() : other.term() != own.getTerm();
    } catch (IOException | IllegalStateException notOpen) {
      return false;
    }
  }

  CompletableFuture<Void> set(List<Member> members) {
    return request(
            () ->
                server.setConfigurationAsync(
                    new SetConfigurationRequest(
                        client,
                        server.getId(),
                        id,
                        proposals.nextCallId(),
                        members.stream().map(Member::peer).toList())))
        .whenComplete((_, failure) -> stepDownIfStuck(failure));
  }

  /**
   * A leader that was elected during the removal of a member can keep its sender. If the member is
   * then added again, Ratis fails in the middle of the change, and refuses all further changes of
   * this leader. The next leader starts anew.
   */
  private void stepDownIfStuck(@Nullable Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException) {
      cause = cause.getCause();
    }
    if (cause instanceof IllegalStateException) {
      var _ =
          request(
              () ->
                  server.transferLeadershipAsync(
                      new TransferLeadershipRequest(
                          client,
                          server.getId(),
                          id,
                          proposals.nextCallId(),
                          null,
                          STEP_DOWN_MILLIS)));
    }
  }

  CompletableFuture<Void> transferLeadership(String nodeId, Duration timeMax) {
    return request(
        () ->
            server.transferLeadershipAsync(
                new TransferLeadershipRequest(
                    client,
                    server.getId(),
                    id,
                    proposals.nextCallId(),
                    RaftPeerId.valueOf(nodeId),
                    timeMax.toMillis())));
  }

  public long lastEntry() {
    TermIndex last = last();
    return last == null ? -1 : last.getIndex();
  }

  /** Index of the last entry that is certainly on disk; -1 if there is none. */
  public long lastEntryOnDisk() {
    try {
      return server.getDivision(id).getRaftLog().getFlushIndex();
    } catch (IOException | IllegalStateException notOpen) {
      return -1;
    }
  }

  /**
   * Whether another member has stored entries after an index, so that its disk works. Always true
   * if this node does not lead, because only the leader knows this.
   */
  public boolean othersStore(long after) {
    try {
      long[] stored = server.getDivision(id).getInfo().getFollowerMatchIndices();
      return stored == null || Arrays.stream(stored).anyMatch(index -> index > after);
    } catch (IOException notOpen) {
      return false;
    }
  }

  private @Nullable TermIndex last() {
    try {
      return server.getDivision(id).getRaftLog().getLastEntryTermIndex();
    } catch (IOException | IllegalStateException notOpen) {
      return null;
    }
  }

  /**
   * Starts an election on this server, as if the stopped leader had asked it to take over. The
   * server then does not wait for the election time-out.
   */
  public boolean replaceLeader(String stopped) {
    TermIndex last = last();
    if (last == null) {
      return false;
    }
    RaftRpcRequestProto.Builder request =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(RaftPeerId.valueOf(stopped).toByteString())
            .setReplyId(server.getId().toByteString())
            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(id.toByteString()))
            .setCallId(proposals.nextCallId());
    try {
      return server
          .startLeaderElection(
              StartLeaderElectionRequestProto.newBuilder()
                  .setServerRequest(request)
                  .setLeaderLastEntry(last.toProto())
                  .build())
          .getServerReply()
          .getSuccess();
    } catch (IOException refused) {
      return false;
    }
  }

  /** A request for a change that Ratis carries out. */
  private interface Change {
    CompletableFuture<RaftClientReply> start() throws IOException;
  }

  private static CompletableFuture<Void> request(Change change) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    try {
      complete(done, change.start());
    } catch (IOException | RuntimeException refused) {
      done.completeExceptionally(refused);
    }
    return done;
  }

  /** Completes a future with the result of a request to Ratis. */
  static void complete(CompletableFuture<Void> done, CompletableFuture<RaftClientReply> request) {
    var _ =
        request.whenComplete(
            (reply, error) -> {
              Throwable failure = error == null ? reply.getException() : error;
              if (failure == null) {
                done.complete(null);
              } else {
                done.completeExceptionally(failure);
              }
            });
  }
}
