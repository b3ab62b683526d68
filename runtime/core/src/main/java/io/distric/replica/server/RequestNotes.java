package io.distric.replica.server;

import io.distric.replica.LogProgress;
import io.distric.replica.damage.LogMark;
import io.distric.replica.damage.TermHistory;
import io.distric.replica.group.LogKeeper;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.common.io.ByteArrayDataOutput;
import org.apache.ratis.thirdparty.com.google.common.io.ByteStreams;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Adds facts to the requests of Ratis, so that the receiver has them before it acts. A leader sends
 * its {@link TermHistory} with the first request of a call, and after each change. A candidate
 * sends the last entry that it has seen the voter confirm. The fields are unknown to Ratis, so
 * older releases ignore them. Thread-safe.
 */
final class RequestNotes implements ClientInterceptor {
  private static final int HISTORY = 900;
  private static final int CONFIRMED = 901;

  private final Function<RaftRpcRequestProto, @Nullable LogKeeper> logs;

  RequestNotes(Function<RaftRpcRequestProto, @Nullable LogKeeper> logs) {
    this.logs = logs;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel channel) {
    return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {
      private TermHistory sent = TermHistory.EMPTY;

      @Override
      @SuppressWarnings("unchecked") // a message keeps its type
      public void sendMessage(Q request) {
        super.sendMessage(
            (Q)
                switch (request) {
                  case AppendEntriesRequestProto it ->
                      withHistory(it, it.getServerRequest(), it.getLeaderTerm());
                  case InstallSnapshotRequestProto it ->
                      withHistory(it, it.getServerRequest(), it.getLeaderTerm());
                  case RequestVoteRequestProto it -> withConfirmed(it);
                  default -> request;
                });
      }

      private Message withHistory(Message request, RaftRpcRequestProto header, long term) {
        LogKeeper log = logs.apply(header);
        TermHistory history = log == null ? sent : log.historyAsLeader(term).orElse(sent);
        if (history.equals(sent)) {
          return request;
        }
        sent = history;
        return with(request, history);
      }
    };
  }

  private static Message with(Message request, TermHistory history) {
    ByteArrayDataOutput bytes = ByteStreams.newDataOutput();
    try {
      history.write(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    var field = UnknownFieldSet.Field.newBuilder();
    return with(
        request, HISTORY, field.addLengthDelimited(ByteString.copyFrom(bytes.toByteArray())));
  }

  private Message withConfirmed(RequestVoteRequestProto request) {
    LogKeeper log = logs.apply(request.getServerRequest());
    if (log == null) {
      return request;
    }
    LogProgress own = log.progress();
    long index = own.confirmedBy(request.getServerRequest().getReplyId().toStringUtf8());
    var field = UnknownFieldSet.Field.newBuilder().addFixed64(own.term()).addFixed64(index);
    return with(request, CONFIRMED, field);
  }

  private static Message with(Message request, int number, UnknownFieldSet.Field.Builder field) {
    UnknownFieldSet fields = UnknownFieldSet.newBuilder().addField(number, field.build()).build();
    return request.toBuilder().setUnknownFields(fields).build();
  }

  /** Returns the history of the leader, if a request has it. */
  static Optional<TermHistory> history(Object request) {
    List<ByteString> found =
        request instanceof Message message
            ? message.getUnknownFields().getField(HISTORY).getLengthDelimitedList()
            : List.of();
    try {
      return found.isEmpty()
          ? Optional.empty()
          : Optional.of(TermHistory.read(new DataInputStream(found.getFirst().newInput())));
    } catch (IOException broken) {
      throw new UncheckedIOException("the history in a request of the leader is cut", broken);
    }
  }

  /**
   * Returns the term of the candidate's last commit, with the index that the voter has confirmed.
   */
  static TermIndex confirmed(RequestVoteRequestProto request) {
    List<Long> found = request.getUnknownFields().getField(CONFIRMED).getFixed64List();
    return found.size() < 2 ? LogMark.START : TermIndex.valueOf(found.get(0), found.get(1));
  }
}
