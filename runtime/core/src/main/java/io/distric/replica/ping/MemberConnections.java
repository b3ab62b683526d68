package io.distric.replica.ping;

import io.distric.access.VisibleText;
import io.distric.replica.AddressBook;
import io.distric.replica.CalledAddress;
import io.distric.replica.Member;
import io.distric.replica.correction.Backlogs;
import io.distric.replica.correction.RatisChannels;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pings both connections to each other member, and replaces those that are dead or lead to another
 * member. A new connection resolves the name again. Thread-safe.
 */
public final class MemberConnections {

  private static final Logger LOG = LoggerFactory.getLogger(MemberConnections.class);

  /** A longer time between two checks means that this process was paused. */
  private static final long PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  /** Minimum time between two replacements while a name leads to another member. */
  private static final long STRANGER_NANOS = Duration.ofSeconds(1).toNanos();

  /** Minimum time between two warnings about one such name. */
  private static final long WARNING_NANOS = Duration.ofMinutes(1).toNanos();

  /** After this time without an answer, a member can have left its address. */
  private static final Duration ABANDONED_AFTER = Duration.ofSeconds(3);

  private static final long LARGE_TRANSFER_BYTES = 256 << 10;

  private final RaftServer server;
  private final Backlogs backlogs;
  private final AddressBook addresses;
  private final Patience patience;
  private final Map<String, Watched> watched = new HashMap<>();
  private final Map<String, Watched> joining = new HashMap<>();

  /** The addresses of nodes that are being added, or were removed, by node id. */
  private final Map<String, String> outsiders = new HashMap<>();

  private long checkedAt = System.nanoTime();

  /** The pings of one member. */
  private static final class Watched {
    private final Pings entries;
    private final Pings heartbeats;
    private String address = "";
    private int replacements;
    private boolean wasRunning = true;
    private boolean hasReturned;
    private long strangerLeftAt;
    private long warnedAt;

    Watched(long now) {
      entries = new Pings(now);
      heartbeats = new Pings(now);
      strangerLeftAt = now - STRANGER_NANOS;
      warnedAt = now - WARNING_NANOS;
    }
  }

  /**
   * Creates an object that has sent no pings yet.
   *
   * @param answerMax time after which an idle connection without an answer is dead
   */
  public MemberConnections(
      RaftServer server, Backlogs backlogs, AddressBook addresses, Duration answerMax) {
    this.addresses = addresses;
    this.server = server;
    this.backlogs = backlogs;
    this.patience = new Patience(answerMax);
  }

  /**
   * Sends the pings that are due. Call it about ten times a second.
   *
   * @param members the other members of all logs, by node id
   * @param running node ids of those that are known to run
   * @return for how long each member has not answered on one of its connections
   */
  public synchronized Map<String, Duration> check(
      Map<String, RaftPeer> members, Set<String> running) {
    long now = System.nanoTime();
    long pause = now - checkedAt > PAUSE_NANOS ? now - checkedAt : 0;
    checkedAt = now;
    checkJoining(members.keySet(), now);
    watched.forEach((node, state) -> outsiders.put(node, state.address));
    outsiders.keySet().removeAll(members.keySet());
    watched.keySet().retainAll(members.keySet());
    Map<String, Duration> silence = new HashMap<>();
    members.forEach(
        (node, member) -> {
          Watched state = watched.computeIfAbsent(node, _ -> new Watched(now));
          state.entries.extend(pause);
          state.heartbeats.extend(pause);
          state.hasReturned = running.contains(node) && !state.wasRunning;
          state.wasRunning = running.contains(node);
          RatisChannels.of(server, member).ifPresent(it -> check(member, it, state, now));
          silence.put(
              node,
              Collections.max(List.of(state.entries.silence(now), state.heartbeats.silence(now))));
        });
    return silence;
  }

  /**
   * Returns where each member of the last {@link #check} is called, by node id. Includes former and
   * future members, whose addresses count as abandoned.
   */
  public synchronized Map<String, CalledAddress> called() {
    Map<String, CalledAddress> called = new HashMap<>();
    watched.forEach(
        (node, state) -> {
          boolean abandoned =
              state.entries.failsFor(ABANDONED_AFTER, checkedAt)
                  && state.heartbeats.failsFor(ABANDONED_AFTER, checkedAt);
          called.put(node, new CalledAddress(state.address, addresses.stated(node), abandoned));
        });
    outsiders.forEach((node, address) -> called.put(node, new CalledAddress(address, "", true)));
    called.values().removeIf(it -> it.address().isEmpty());
    return called;
  }

  /** Calls a member at another address from now on. Blocks. */
  public synchronized void adopt(Member moved) {
    addresses.adopt(moved);
    RatisChannels.of(server, moved.peer()).ifPresent(it -> it.replace(server, moved.peer()));
    // The new address gets its own time to answer.
    watched.remove(moved.nodeId());
    outsiders.remove(moved.nodeId());
  }

  /** A node that is being added gets no pings, but its name can lead to another member too. */
  private void checkJoining(Set<String> members, long now) {
    Map<String, RaftPeer> receivers = new HashMap<>(backlogs.receivers());
    receivers.keySet().removeAll(members);
    joining.keySet().retainAll(receivers.keySet());
    receivers.forEach(
        (node, peer) -> {
          Watched state = joining.computeIfAbsent(node, _ -> new Watched(now));
          RatisChannels.of(server, peer).ifPresent(it -> checkJoining(peer, it, state, now));
        });
  }

  private void checkJoining(RaftPeer peer, RatisChannels channels, Watched state, long now) {
    outsiders.put(peer.getId().toString(), channels.replies().address());
    if (!channels.replies().stranger().isEmpty()) {
      leaveStranger(peer, channels, state, now);
    }
  }

  private void check(RaftPeer member, RatisChannels channels, Watched state, long now) {
    state.address = channels.replies().address();
    if (!channels.replies().stranger().isEmpty()) {
      leaveStranger(member, channels, state, now);
      return;
    }
    state.entries.collect(now);
    state.heartbeats.collect(now);
    long ahead = backlogs.bytesTo(member.getId().toString());
    // A large transfer can delay both connections. Its next attempt keeps the longer limit.
    if (state.entries.works() && state.heartbeats.works() && ahead < LARGE_TRANSFER_BYTES) {
      state.replacements = 0;
    }
    if (state.hasReturned && state.replacements > 1) {
      // The attempts to connect have become rare while the member was away.
      state.replacements = 1;
      replace(member, channels, state);
      return;
    }
    if (state.entries.isLate(now) || state.heartbeats.isLate(now)) {
      if (state.replacements++ == 0) {
        LOG.info(
            "Coordinator {} does not answer at {}. This node opens the connections of the"
                + " replicated logs again",
            member.getId(),
            state.address);
      }
      replace(member, channels, state);
      return;
    }
    Duration limit = patience.after(state.replacements);

    state.entries.send(now, limit, Patience.behind(ahead), () -> channels.ping(channels.entries()));
    state.heartbeats.send(now, limit, Duration.ZERO, () -> channels.ping(channels.heartbeats()));
  }

  private void leaveStranger(RaftPeer member, RatisChannels channels, Watched state, long now) {
    if (now - state.warnedAt >= WARNING_NANOS) {
      state.warnedAt = now;
      LOG.warn(
          "The address {} of coordinator {} leads to '{}', whose answers do not count. This node"
              + " resolves the name again. If this lasts, correct DNS or the hosts file, unless"
              + " a recovery has replaced this cluster",
          channels.replies().address(),
          member.getId(),
          VisibleText.of(channels.replies().stranger()));
    }
    if (now - state.strangerLeftAt >= STRANGER_NANOS) {
      state.strangerLeftAt = now;
      replace(member, channels, state);
    }
  }

  private void replace(RaftPeer member, RatisChannels channels, Watched state) {
    channels.replace(server, member);
    state.entries.forget();
    state.heartbeats.forget();
  }
}
