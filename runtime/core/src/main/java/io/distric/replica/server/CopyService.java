package io.distric.replica.server;

import io.distric.replica.Member;
import io.distric.replica.correction.RatisChannels;
import io.distric.replica.damage.Acceptance;
import io.distric.replica.damage.LogCopy;
import io.distric.replica.group.LogKeeper;
import io.distric.replica.group.RatisMembers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * The call by which a member learns of another one's copy of a log, and tells it to continue with
 * that copy, or to remove lost members. It uses the port of the logs, which works while no log has
 * a leader. Thread-safe.
 */
public final class CopyService {

  static final String NAME = "distric.Copies";

  private static final long ANSWER_SECONDS_MAX = 3;
  private static final MethodDescriptor<BytesValue, BytesValue> METHOD =
      MethodDescriptor.newBuilder(
              ProtoUtils.marshaller(BytesValue.getDefaultInstance()),
              ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(NAME + "/Ask")
          .build();

  private CopyService() {}

  static ServerServiceDefinition of(PeerGuard guard) {
    return ServerServiceDefinition.builder(NAME)
        .addMethod(
            METHOD, ServerCalls.asyncUnaryCall((request, reply) -> answer(guard, request, reply)))
        .build();
  }

  private static void answer(
      PeerGuard guard, BytesValue request, StreamObserver<BytesValue> reply) {
    try (var in = new DataInputStream(request.getValue().newInput())) {
      LogKeeper log = guard.logs().get(RaftGroupId.valueOf(new UUID(in.readLong(), in.readLong())));
      LogCopy copy = log == null ? null : log.describe().orElse(null);
      if (log == null || copy == null || !copy.node().equals(in.readUTF())) {
        throw new IOException("the replicated log is not open on this node");
      }
      if (in.readBoolean()) {
        log.accept(Acceptance.read(in));
      }
      if (in.available() > 0) {
        log.remove(Set.copyOf(in.readUTF().lines().toList()));
      }
      ByteString.Output bytes = ByteString.newOutput();
      copy.write(new DataOutputStream(bytes));
      reply.onNext(BytesValue.of(bytes.toByteString()));
      reply.onCompleted();
    } catch (IOException failed) {
      reply.onError(Status.UNAVAILABLE.withDescription(failed.getMessage()).asException());
    }
  }

  /**
   * Asks a member for its copy, without blocking.
   *
   * @param decision null: the member changes nothing
   */
  public static Answer ask(
      RaftServer server, RaftGroupId log, Member member, @Nullable Acceptance decision)
      throws IOException {
    return call(server, log, member, decision, Set.of());
  }

  /** Asks all members of a log, and returns the copies of those that answer. Blocks. */
  static List<LogCopy> askAll(LogKeeper log) throws IOException, InterruptedException {
    RatisMembers members = log.group().members();
    List<Answer> answers = new ArrayList<>();
    for (Member member : members.list()) {
      boolean isOwn = member.nodeId().equals(members.server().getId().toString());
      answers.add(isOwn ? log::describe : ask(members.server(), members.id(), member, null));
    }
    List<LogCopy> copies = new ArrayList<>();
    for (Answer answer : answers) {
      answer.await().ifPresent(copies::add);
    }
    return copies;
  }

  /** Asks the leader to remove some members, without blocking. */
  public static Answer remove(RaftServer server, RaftGroupId log, Member leader, Set<String> nodes)
      throws IOException {
    return call(server, log, leader, null, nodes);
  }

  private static Answer call(
      RaftServer server,
      RaftGroupId log,
      Member member,
      @Nullable Acceptance decision,
      Set<String> removed)
      throws IOException {
    ByteString.Output bytes = ByteString.newOutput();
    var out = new DataOutputStream(bytes);
    out.writeLong(log.getUuid().getMostSignificantBits());
    out.writeLong(log.getUuid().getLeastSignificantBits());
    out.writeUTF(member.nodeId());
    out.writeBoolean(decision != null);
    if (decision != null) {
      decision.write(out);
    }
    if (!removed.isEmpty()) {
      out.writeUTF(String.join("\n", removed));
    }
    RatisChannels channels = RatisChannels.of(server, member.peer()).orElse(null);
    if (channels == null) {
      return Optional::empty;
    }
    channels.entries().resetConnectBackoff();
    CallOptions options =
        CallOptions.DEFAULT
            .withDeadlineAfter(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
            .withWaitForReady();
    var reply =
        ClientCalls.futureUnaryCall(
            channels.replies().interceptCall(METHOD, options, channels.entries()),
            BytesValue.of(bytes.toByteString()));
    return () -> {
      try {
        return Optional.of(LogCopy.read(reply.get().getValue().toByteArray()));
      } catch (ExecutionException | IOException absent) {
        return Optional.empty();
      }
    };
  }

  /** The reply of a member. */
  @FunctionalInterface
  public interface Answer {

    /** Waits for the copy. Empty if the member, or its log, does not run. */
    Optional<LogCopy> await() throws InterruptedException;
  }
}
