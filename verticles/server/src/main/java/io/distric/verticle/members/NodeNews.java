package io.distric.verticle.members;

import io.distric.api.ClusterStatus.Node;
import io.distric.codec.JsonText;
import io.distric.command.Command.Notice;
import io.distric.command.Command.SetValue;
import io.distric.membership.MemberEvent;
import io.distric.membership.MemberNews;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.WorkerHello;
import io.distric.protocol.WorkerHello.Origin;
import io.distric.verticle.gossip.MemberEventJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes that have joined, left, become silent or resumed since their last event. Gossip, the
 * connections between coordinators and the heartbeats of workers show which nodes are there.
 *
 * <p>{@link #changes} belongs to one thread. The other methods are thread-safe.
 */
final class NodeNews {

  static final String JOINED = "node.joined";
  static final String LEFT = "node.left";
  static final String FAILED = "node.failed";
  static final String SILENT = "node.silent";
  static final String RESUMED = "node.resumed";

  private static final byte[] PRESENT = {'1'};
  private static final byte[] PRESENT_BUT_SILENT = {'2'};

  /** A new leader may not have found yet that a worker is silent. So it needs a new heartbeat. */
  private static final long RESUMED_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long REMEMBERED_NANOS = TimeUnit.HOURS.toNanos(1);

  /** The last event of each member that has joined, failed or left, by gossip. */
  private final Map<String, Timed<MemberEvent>> memberEvents = new ConcurrentHashMap<>();

  /** The last heartbeat of each worker. */
  private final Map<String, Timed<WorkerHello>> heartbeats = new ConcurrentHashMap<>();

  /** Each node, with the time when it was last present. */
  private final Map<String, Timed<Node>> lastPresent = new HashMap<>();

  private final CoordinatorHosts hosts;
  private final long silenceNanos;
  private final long failedSilenceNanos;
  private volatile SilentWorkers silent = SilentWorkers.NONE;

  /** Time of the first call of {@link #changes}; null: there was none. */
  private @Nullable Long firstCheckNanos;

  /** A value, and when it was observed, by {@link System#nanoTime}. */
  private record Timed<T>(T value, long nanos) {}

  /**
   * Creates an object that knows no nodes.
   *
   * @param silence after this time without a sign of life, a node has failed
   * @param failedSilence the same for a worker that has failed or left according to gossip
   */
  NodeNews(Duration silence, Duration failedSilence, CoordinatorHosts hosts) {
    this.hosts = hosts;
    this.silenceNanos = silence.toNanos();
    this.failedSilenceNanos = failedSilence.toNanos();
  }

  /** Returns whether an event of gossip is also an event of the cluster. */
  static boolean isOfCluster(MemberEvent event) {
    return idOf(event).isPresent();
  }

  /** Returns the id of a node that has joined, failed or left. Other events have none. */
  private static Optional<String> idOf(MemberEvent event) {
    return switch (event) {
      case MemberEvent.Joined joined -> Optional.of(joined.member().id());
      case MemberEvent.Failed failed -> Optional.of(failed.member().id());
      case MemberEvent.Left left -> Optional.of(left.member().id());
      case MemberEvent.Changed _,
          MemberEvent.Suspected _,
          MemberEvent.Refuted _,
          MemberEvent.PartitionSuspected _,
          MemberEvent.PartitionEnded _,
          MemberEvent.IdentityConflict _,
          MemberEvent.Incompatible _,
          MemberEvent.Departed _ ->
          Optional.empty();
    };
  }

  /** Gossip has reported an event. */
  void onMemberEvent(MemberNews news, long nanos) {
    idOf(news.event()).ifPresent(id -> memberEvents.put(id, new Timed<>(news.event(), nanos)));
  }

  /** A worker has sent a heartbeat. */
  void onHeartbeat(WorkerHello hello, long nanos) {
    heartbeats.put(hello.worker(), new Timed<>(hello, nanos));
  }

  void setSilent(SilentWorkers latest) {
    silent = latest;
  }

  /**
   * Returns the events of nodes, with the values to store.
   *
   * @param members members of the cluster, by gossip
   * @param connected coordinators with a connection to this one
   * @param leader the coordinator that publishes the events
   * @param known the stored value of each node that has joined, by its id
   * @param key beginning of the keys of these values, which the id follows
   * @param nanos current time, by {@link System#nanoTime}
   */
  List<SetValue> changes(
      List<Node> members,
      List<String> connected,
      String leader,
      Map<String, byte[]> known,
      String key,
      long nanos) {
    if (firstCheckNanos == null) {
      firstCheckNanos = nanos;
    }
    Map<String, Node> present = present(members, connected, nanos);
    present.forEach((id, node) -> lastPresent.put(id, new Timed<>(node, nanos)));
    List<SetValue> changes = new ArrayList<>();
    for (Node node : present.values()) {
      if (known.isEmpty() && node.id().equals(leader)) {
        // The first leader of a cluster has not joined it.
        changes.add(new SetValue(key + node.id(), PRESENT, null));
      } else if (!known.containsKey(node.id())) {
        changes.add(change(key, node.id(), JOINED));
      }
    }
    for (Map.Entry<String, byte[]> stored : known.entrySet()) {
      String id = stored.getKey();
      String departure = present.containsKey(id) ? null : departure(id, members, nanos);
      String event = departure != null ? departure : silenceChange(id, stored.getValue(), nanos);
      if (event != null) {
        changes.add(change(key, id, event));
      }
    }
    forgetOld(memberEvents, nanos);
    forgetOld(heartbeats, nanos);
    forgetOld(lastPresent, nanos);
    return changes;
  }

  private static <T> void forgetOld(Map<String, Timed<T>> observed, long nanos) {
    observed.values().removeIf(sight -> nanos - sight.nanos > REMEMBERED_NANOS);
  }

  private Map<String, Node> present(List<Node> members, List<String> connected, long nanos) {
    Map<String, Node> present = new TreeMap<>();
    heartbeats.forEach(
        (id, last) -> {
          if (nanos - last.nanos <= silenceMax(id, last.nanos)) {
            String zone = last.value.labels().getOrDefault(WorkerHello.ZONE, "");
            // A coordinator can send heartbeats too. It keeps its type if its connection breaks.
            Timed<Node> before = lastPresent.get(id);
            String type = before == null ? "worker" : before.value.type();
            present.put(id, node(id, type, zone, last.value.origin()).on(last.value.hostName(), 0));
          }
        });
    connected.forEach(
        id -> present.put(id, node(id, "coordinator", "", Origin.UNKNOWN).on(hosts.of(id), 0)));
    for (Node member : members) {
      // A failed member is present while its heartbeats count. It keeps its address of gossip.
      if (!member.status().equals("failed") || present.containsKey(member.id())) {
        present.put(member.id(), member);
      }
    }
    return present;
  }

  /** Returns how long a worker can be silent. */
  private long silenceMax(String id, long heartbeatNanos) {
    Timed<MemberEvent> last = memberEvents.get(id);
    boolean gone =
        last != null
            && !(last.value instanceof MemberEvent.Joined)
            && last.nanos - heartbeatNanos > 0;
    return gone ? Math.min(failedSilenceNanos, silenceNanos) : silenceNanos;
  }

  /** Describes a node without the data that only gossip has, such as its load. */
  private static Node node(String id, String type, String zone, Origin origin) {
    return new Node(
        id, type, origin.host(), "active", 0, 0, -1, zone, origin.version(), 0, Map.of(), null);
  }

  /** Returns the event of a node that is not there; null while it can still come back. */
  private @Nullable String departure(String id, List<Node> members, long nanos) {
    Timed<MemberEvent> last = memberEvents.get(id);
    if (last != null && last.value instanceof MemberEvent.Left) {
      return LEFT;
    }
    // Gossip lists the node, but it is not present, so its status is "failed".
    if (members.stream().anyMatch(member -> member.id().equals(id))) {
      return FAILED;
    }
    Timed<Node> there = lastPresent.get(id);
    Timed<WorkerHello> hello = heartbeats.get(id);
    if (there != null
        && there.value.type().equals("worker")
        && hello != null
        && hello.value.capacity() == 0) {
      // A worker offers no slots while it shuts down.
      return LEFT;
    }
    long since = there == null ? Objects.requireNonNullElse(firstCheckNanos, nanos) : there.nanos;
    return nanos - since > silenceNanos ? FAILED : null;
  }

  /** Returns the event of a worker that has become silent or has resumed; otherwise null. */
  private @Nullable String silenceChange(String id, byte[] stored, long nanos) {
    boolean wasSilent = Arrays.equals(stored, PRESENT_BUT_SILENT);
    if (silent.contains(id)) {
      return wasSilent ? null : SILENT;
    }
    Timed<WorkerHello> last = heartbeats.get(id);
    return wasSilent && last != null && nanos - last.nanos < RESUMED_NANOS ? RESUMED : null;
  }

  private SetValue change(String key, String id, String event) {
    byte[] value =
        switch (event) {
          case JOINED, RESUMED -> PRESENT;
          case SILENT -> PRESENT_BUT_SILENT;
          default -> null;
        };
    return new SetValue(key + id, value, new Notice(event, id, data(id, event)));
  }

  private byte[] data(String id, String event) {
    JsonText out = new JsonText(256).object();
    Timed<MemberEvent> last = memberEvents.get(id);
    Timed<Node> there = lastPresent.get(id);
    if (last != null && MemberEventJson.type(last.value).equals(event)) {
      MemberEventJson.fields(out, last.value);
    } else {
      Node node = there == null ? node(id, "", "", Origin.UNKNOWN) : there.value;
      out.name("node_id").text(id);
      out.name("node_type").text(node.type());
      out.name("address").text(node.address());
      out.name("host_name").text(node.hostName().isEmpty() ? hosts.of(id) : node.hostName());
      out.name("zone").text(node.zone());
      out.name("version").text(node.version());
    }
    return out.endObject().toBytes();
  }
}
