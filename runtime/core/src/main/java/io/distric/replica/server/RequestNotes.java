package io.distric.replica.server;

import io.distric.replica.damage.TermHistory;
import io.distric.replica.group.Testimony;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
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
import org.apache.ratis.util.function.CheckedConsumer;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Adds facts to the requests of Ratis, so that the receiver has them before it acts. A leader sends
 * its {@link TermHistory} with the first request of a call, and after each change. A candidate
 * sends its {@link Testimony}. The fields are unknown to Ratis, so older releases ignore them.
 * Thread-safe.
 */
final class RequestNotes implements ClientInterceptor {
  private static final int HISTORY = 900;
  private static final int TESTIMONY = 901;

  private final PeerGuard guard;

  RequestNotes(PeerGuard guard) {
    this.guard = guard;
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
                  case RequestVoteRequestProto it ->
                      with(it, TESTIMONY, testimonyFor(it.getServerRequest())::write);
                  default -> request;
                });
      }

      private Message withHistory(Message request, RaftRpcRequestProto header, long term) {
        PeerGuard.Served log = sent.isSettledIn(term) ? null : guard.log(header);
        TermHistory history = log == null ? sent : log.keeper().historyAsLeader(term).orElse(sent);
        if (history.equals(sent)) {
          return request;
        }
        sent = history;
        return with(request, HISTORY, history::write);
      }
    };
  }

  private Testimony testimonyFor(RaftRpcRequestProto header) {
    PeerGuard.Served log = guard.awaitLog(header);
    return log == null
        ? Testimony.UNKNOWN
        : log.votes().testimonyFor(header.getReplyId().toStringUtf8());
  }

  private static Message with(
      Message request, int number, CheckedConsumer<DataOutput, IOException> note) {
    ByteArrayDataOutput bytes = ByteStreams.newDataOutput();
    try {
      note.accept(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    var field =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFrom(bytes.toByteArray()));
    UnknownFieldSet fields = UnknownFieldSet.newBuilder().addField(number, field.build()).build();
    return request.toBuilder().setUnknownFields(fields).build();
  }

  /** Returns the history of the leader, if a request has it. */
  static Optional<TermHistory> history(Object request) {
    return request instanceof Message message
        ? read(message, HISTORY, TermHistory::read)
        : Optional.empty();
  }

  static Testimony testimony(RequestVoteRequestProto request) {
    return read(request, TESTIMONY, Testimony::read).orElse(Testimony.NONE);
  }

  private static <T> Optional<T> read(
      Message request, int number, CheckedFunction<DataInput, T, IOException> reader) {
    List<ByteString> found = request.getUnknownFields().getField(number).getLengthDelimitedList();
    try {
      return found.isEmpty()
          ? Optional.empty()
          : Optional.of(reader.apply(new DataInputStream(found.getFirst().newInput())));
    } catch (IOException broken) {
      throw new UncheckedIOException("field " + number + " of a member's request is cut", broken);
    }
  }
}
