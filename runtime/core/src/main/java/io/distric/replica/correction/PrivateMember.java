package io.distric.replica.correction;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.jspecify.annotations.Nullable;

/** The fields and methods of Ratis that the corrections use, although they are not public. */
public enum PrivateMember {
  CLIENT_FACTORY(field("util.PeerProxyMap", "createProxy")),
  CHANNEL(field("grpc.server.GrpcServerProtocolClient", "channel")),
  HEARTBEAT_CHANNEL(field("grpc.server.GrpcServerProtocolClient", "hbChannel")),
  ENTRY_STUB(field("grpc.server.GrpcServerProtocolClient", "asyncStub")),
  HEARTBEAT_STUB(field("grpc.server.GrpcServerProtocolClient", "hbAsyncStub")),
  VOTE_STUB(field("grpc.server.GrpcServerProtocolClient", "blockingStub")),
  SENDER_STREAM(field("grpc.server.GrpcLogAppender", "appendLogRequestObserver")),
  RESET_SENDER(method("grpc.server.GrpcLogAppender", "updateNextIndex", long.class)),
  ROLE(field("server.impl.RaftServerImpl", "role")),
  SERVER_STATE(field("server.impl.RaftServerImpl", "state")),
  ADD_MEMBER_LIST(method("server.impl.ServerState", "setRaftConf", LogEntryProto.class)),
  ELECTIONS_PAUSED(field("server.impl.RoleInfo", "pauseLeaderElection")),
  LOG_CACHE(field("server.raftlog.segmented.SegmentedRaftLog", "cache")),
  LOG_WRITER(field("server.raftlog.segmented.SegmentedRaftLog", "fileLogWorker")),
  OPEN_SEGMENT(method("server.raftlog.segmented.SegmentedRaftLogCache", "getOpenSegment")),
  HAS_ENTRIES(method("server.raftlog.segmented.LogSegment", "hasEntries")),
  CLOSE_FILE(
      method(
          "server.raftlog.segmented.SegmentedRaftLogWorker", "closeLogSegment", LogSegment.class)),
  CLOSE_IN_CACHE(
      method("server.raftlog.segmented.SegmentedRaftLogCache", "rollOpenSegment", boolean.class));

  private static final String RATIS = "org.apache.ratis.";

  @SuppressWarnings("ImmutableEnumChecker") // only the constructor changes it
  private final AccessibleObject member;

  PrivateMember(AccessibleObject member) {
    member.setAccessible(true);
    this.member = member;
  }

  /**
   * Finds all members. Some are needed only after a failure, when an error would cause an outage.
   *
   * @throws LinkageError if this version of Ratis lacks one
   */
  public static void resolveAll() {
    // The JVM creates the constants before it runs this method.
  }

  static Field field(String owner, String name) {
    try {
      return type(owner).getDeclaredField(name);
    } catch (ReflectiveOperationException changed) {
      throw unusable(RATIS + owner + "." + name, changed);
    }
  }

  private static Method method(String owner, String name, Class<?>... parameters) {
    try {
      return type(owner).getDeclaredMethod(name, parameters);
    } catch (ReflectiveOperationException changed) {
      throw unusable(RATIS + owner + "." + name, changed);
    }
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName(RATIS + name, false, RaftServer.class.getClassLoader());
  }

  /** Returns the value of a field, or calls a method. */
  @Nullable Object use(Object owner, Object... arguments) {
    try {
      return member instanceof Field field
          ? field.get(owner)
          : ((Method) member).invoke(owner, arguments);
    } catch (InvocationTargetException failed) {
      throw new IllegalStateException(member + " failed", failed.getCause());
    } catch (IllegalAccessException refused) {
      throw unusable(member.toString(), refused);
    }
  }

  /** Returns the value of a field that is never null. */
  Object of(Object owner) {
    return Objects.requireNonNull(use(owner), name());
  }

  /** Sets a field. No other thread may know the owner yet. */
  void set(Object owner, Object value) {
    try {
      ((Field) member).set(owner, value);
    } catch (IllegalAccessException refused) {
      throw unusable(member.toString(), refused);
    }
  }

  private static LinkageError unusable(String name, Exception cause) {
    return new LinkageError(
        ("the replicated logs need '%s', which is missing or not accessible; use the version of"
                + " Apache Ratis that distric-core declares")
            .formatted(name),
        cause);
  }
}
