package io.distric.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.folder.GroupFolders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.MD5FileUtil;

/** Sends the requests of a leader to one follower of the log "ledger", in the order of a test. */
public final class ScriptedLeader implements AutoCloseable {

  private final ManagedChannel channel;
  private final RaftRpcRequestProto header;

  public ScriptedLeader(LocalMember follower, String address) {
    channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    RaftGroupId group = RaftGroupId.valueOf(new GroupFolders(follower).id("ledger"));
    header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(ByteString.copyFromUtf8("leader"))
            .setReplyId(ByteString.copyFromUtf8(follower.nodeId()))
            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
            .build();
  }

  public ManagedChannel channel() {
    return channel;
  }

  /** Sends the first entry of the log, and waits until the follower has put it into its cache. */
  public CompletableFuture<AppendEntriesReplyProto> sendFirstEntry(long term) throws Exception {
    Replies replies = new Replies(new CompletableFuture<>(), new CompletableFuture<>());
    StreamObserver<AppendEntriesRequestProto> stream = send(term, replies);
    // The follower handles the requests of a stream in order, and answers heartbeats at once.
    stream.onNext(request(term).build());
    CompletableFuture.anyOf(replies.heartbeat(), replies.entry())
        .handle((_, _) -> term)
        .get(30, TimeUnit.SECONDS);
    return replies.entry();
  }

  /** Sends the entry again on a new stream, as a leader does after a broken one. */
  public CompletableFuture<AppendEntriesReplyProto> repeatFirstEntry(long term) {
    Replies replies = new Replies(new CompletableFuture<>(), new CompletableFuture<>());
    send(term, replies);
    return replies.entry();
  }

  /** Sends an entry of term 1 with a list of members on a new stream, and awaits its success. */
  public void sendMembers(long index, Member... members) throws Exception {
    sendAfter(index - 1, request(1).addEntries(entry(index, members).setTerm(1)));
  }

  /** Begins a snapshot whose last entry has a list of members, and awaits the reply. */
  public void beginSnapshot(long index, Member... members) throws Exception {
    send(InstallSnapshotRequestProto.newBuilder()
            .setSnapshotChunk(piece(index, List.of()))
            .setLastRaftConfigurationLogEntryProto(entry(index, members)))
        .get(30, TimeUnit.SECONDS);
  }

  private static LogEntryProto.Builder entry(long index, Member... members) {
    RaftConfigurationProto.Builder list = RaftConfigurationProto.newBuilder();
    for (Member member : members) {
      RaftPeer peer =
          RaftPeer.newBuilder().setId(member.nodeId()).setAddress(member.address()).build();
      list.addPeers(peer.getRaftPeerProto());
    }
    return LogEntryProto.newBuilder().setIndex(index).setConfigurationEntry(list);
  }

  /** Sends a heartbeat that commits the entries of term 1 up to an index. */
  public void commit(long index) throws Exception {
    commit(index, index);
  }

  /** Does the same for a leader whose own commit index is {@code reached}. */
  public void commit(long index, long reached) throws Exception {
    CommitInfoProto.Builder info =
        CommitInfoProto.newBuilder()
            .setServer(RaftPeerProto.newBuilder().setId(header.getRequestorId()))
            .setCommitIndex(reached);
    sendAfter(index, request(1).setLeaderCommit(index).addCommitInfos(info));
  }

  private void sendAfter(long previous, AppendEntriesRequestProto.Builder request)
      throws Exception {
    if (previous >= 0) {
      request.setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(previous));
    }
    CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
    RaftServerProtocolServiceGrpc.newStub(channel)
        .appendEntries(new Replies(reply, reply))
        .onNext(request.build());
    assertTrue(reply.get(30, TimeUnit.SECONDS).getServerReply().getSuccess());
  }

  /**
   * Sends files of a snapshot of term 1, each with its right digest.
   *
   * @param isDone false: the transfer is interrupted after these files
   */
  public CompletableFuture<InstallSnapshotReplyProto> sendSnapshot(
      long index, List<Path> files, boolean isDone) throws IOException {
    return send(piece(index, files).setDone(isDone));
  }

  /** Sends a snapshot of term 1 whose last file has changed after its digest was computed. */
  public CompletableFuture<InstallSnapshotReplyProto> sendChangedSnapshot(
      long index, List<Path> files) throws IOException {
    SnapshotChunkProto.Builder piece = piece(index, files).setDone(true);
    piece.getFileChunksBuilder(files.size() - 1).setData(ByteString.copyFromUtf8("changed"));
    return send(piece);
  }

  private static SnapshotChunkProto.Builder piece(long index, List<Path> files) throws IOException {
    SnapshotChunkProto.Builder piece =
        SnapshotChunkProto.newBuilder()
            .setRequestId(UUID.randomUUID().toString())
            .setTermIndex(TermIndexProto.newBuilder().setTerm(1).setIndex(index));
    for (Path file : files) {
      ByteBuffer digest = MD5FileUtil.computeMd5ForFile(file.toFile()).getDigest();
      piece.addFileChunks(
          FileChunkProto.newBuilder()
              .setFilename("sm/" + file.getFileName())
              .setData(ByteString.copyFrom(Files.readAllBytes(file)))
              .setFileDigest(ByteString.copyFrom(digest))
              .setDone(true));
    }
    return piece;
  }

  private CompletableFuture<InstallSnapshotReplyProto> send(SnapshotChunkProto.Builder piece) {
    return send(InstallSnapshotRequestProto.newBuilder().setSnapshotChunk(piece));
  }

  private CompletableFuture<InstallSnapshotReplyProto> send(
      InstallSnapshotRequestProto.Builder request) {
    SnapshotReply reply = new SnapshotReply(new CompletableFuture<>());
    RaftServerProtocolServiceGrpc.newStub(channel)
        .installSnapshot(reply)
        .onNext(request.setServerRequest(header).setLeaderTerm(1).build());
    return reply.first();
  }

  private StreamObserver<AppendEntriesRequestProto> send(long term, Replies replies) {
    StateMachineLogEntryProto.Builder content =
        StateMachineLogEntryProto.newBuilder()
            .setClientId(ClientId.randomId().toByteString())
            .setLogData(ByteString.copyFromUtf8("entry of term " + term));
    StreamObserver<AppendEntriesRequestProto> stream =
        RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(replies);
    stream.onNext(
        request(term)
            .addEntries(LogEntryProto.newBuilder().setTerm(term).setStateMachineLogEntry(content))
            .build());
    return stream;
  }

  private AppendEntriesRequestProto.Builder request(long term) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(header)
        .setLeaderTerm(term)
        .setLeaderCommit(-1)
        .setInitializing(true);
  }

  private record Replies(
      CompletableFuture<AppendEntriesReplyProto> entry,
      CompletableFuture<AppendEntriesReplyProto> heartbeat)
      implements StreamObserver<AppendEntriesReplyProto> {

    @Override
    public void onNext(AppendEntriesReplyProto reply) {
      (reply.getIsHearbeat() ? heartbeat : entry).complete(reply);
    }

    @Override
    public void onError(Throwable failure) {
      entry.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      entry.cancel(false);
    }
  }

  private record SnapshotReply(CompletableFuture<InstallSnapshotReplyProto> first)
      implements StreamObserver<InstallSnapshotReplyProto> {

    @Override
    public void onNext(InstallSnapshotReplyProto reply) {
      first.complete(reply);
    }

    @Override
    public void onError(Throwable failure) {
      first.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      first.cancel(false);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
