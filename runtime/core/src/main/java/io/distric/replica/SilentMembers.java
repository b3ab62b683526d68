package io.distric.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces dead connections to other members. Ratis only connects again after an error. If the
 * machine of a member has vanished, there is no error for up to 15 minutes, even if the member runs
 * again at another address. Not thread-safe.
 */
final class SilentMembers {

  private static final Logger LOG = LoggerFactory.getLogger(SilentMembers.class);

  private final RaftServer server;

  /** When the connections to a member were last replaced, in nanoseconds, by node id. */
  private final Map<String, Long> replacedAt = new HashMap<>();

  SilentMembers(RaftServer server) {
    this.server = server;
  }

  /**
   * Replaces the connections to members that run, but have not answered for some time.
   *
   * @param groups the logs, which share the connections
   * @param running node ids of the members that run
   * @param silenceMax time without an answer. Connections are not replaced more often
   */
  void reconnect(Collection<RatisGroup> groups, Collection<String> running, Duration silenceMax) {
    Map<String, Long> silence = new HashMap<>();
    for (RatisGroup group : groups) {
      silence(group.division())
          .forEach((member, millis) -> silence.merge(member, millis, Math::min));
    }
    long now = System.nanoTime();
    for (String member : running) {
      Long millis = silence.get(member);
      Long last = replacedAt.get(member);
      if (millis == null) {
        // This node sends nothing to the member.
        continue;
      }
      if (millis <= silenceMax.toMillis()) {
        replacedAt.remove(member);
      } else if (last == null || now - last > silenceMax.toNanos()) {
        replacedAt.put(member, now);
        replace(member, last == null);
      }
    }
  }

  /**
   * Returns how long other members have not answered, in milliseconds. Contains no members if this
   * node follows a leader, because it sends them nothing.
   */
  static Map<String, Long> silence(RaftServer.@Nullable Division log) {
    Map<String, Long> silence = new HashMap<>();
    if (log == null || log.getInfo().isFollower()) {
      return silence;
    }
    RoleInfoProto role = log.getInfo().getRoleInfoProto();
    for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
      RaftPeerId member = RaftPeerId.valueOf(follower.getId().getId());
      silence.put(member.toString(), follower.getLastRpcElapsedTimeMs());
    }
    if (role.hasCandidateInfo()) {
      // This node gets no majority of votes, so all members count as silent since the last leader.
      for (RaftPeer member : log.getGroup().getPeers()) {
        silence.put(
            member.getId().toString(), role.getCandidateInfo().getLastLeaderElapsedTimeMs());
      }
    }
    return silence;
  }

  private void replace(String member, boolean first) {
    if (first) {
      LOG.info(
          "Coordinator {} runs, but does not answer over the connections of the replicated logs."
              + " This node opens the connections again",
          member);
    }
    // Ratis connects again after an error. Closing the old connections takes some seconds.
    Thread.ofPlatform()
        .name("replica-reconnect")
        .daemon()
        .start(
            () ->
                server
                    .getServerRpc()
                    .handleException(
                        RaftPeerId.valueOf(member), new IOException("no answer"), true));
  }
}
