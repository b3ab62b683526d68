package io.distric.workflow.state.queue;

import io.distric.codec.WireReader;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Shares the slots of each task type among the clients whose tasks wait. A free slot goes to the
 * client with the fewest running tasks, and among these to the one that has used the least worker
 * time. Confined to the apply thread.
 *
 * <p>A client that joins starts with the used time of the client that was served last, so that it
 * neither waits for others to catch up nor keeps them waiting. A client without tasks is remembered
 * for as long as it is ahead of the others. Otherwise, a client that always sends its next task
 * when the last one ends would count as new each time.
 */
public final class ClientUses implements StatePart<ClientUses.AttemptEnded> {

  private static final long REMEMBER_MILLIS_MAX = 600_000;

  private final TreeMap<String, OfType> types = new TreeMap<>();

  /** Clients without tasks, sorted by the time at which they are forgotten. */
  private final TreeSet<ClientUse> idle =
      new TreeSet<>(
          Comparator.<ClientUse>comparingLong(use -> use.forgetAt)
              .thenComparing(use -> use.type)
              .thenComparing(use -> use.client));

  /** Clients that may have no tasks left, because one has started or ended in this entry. */
  private final List<ClientUse> stopped = new ArrayList<>();

  /** An attempt of a client's task has ended after some milliseconds. */
  public record AttemptEnded(String type, String client, long millis) {}

  private static final class OfType {
    /** Its order must not matter, because it can differ between replicas. */
    private final Map<String, ClientUse> clients = new LinkedHashMap<>();

    /** Used time of the client that was served last, or the highest of earlier ones. */
    private long servedMillis;

    /** Number of waiting and running tasks. */
    private int tasks;

    private int running;
  }

  private OfType ofType(String type) {
    return types.computeIfAbsent(type, _ -> new OfType());
  }

  private ClientUse get(OfType known, String type, String client) {
    ClientUse use = known.clients.get(client);
    if (use == null) {
      use = new ClientUse(type, client);
      known.clients.put(client, use);
    }
    if (use.forgetAt != 0) {
      idle.remove(use);
      use.forgetAt = 0;
    }
    return use;
  }

  /** A task waits for a slot. */
  void ready(String type, String client) {
    OfType known = ofType(type);
    ClientUse use = get(known, type, client);
    long behind = known.servedMillis - use.millis();
    if (use.waiting == 0 && behind > 0) {
      use.add(0, behind);
    }
    use.waiting++;
    known.tasks++;
  }

  /** Returns a client that has a waiting task of a type. */
  ClientUse of(String type, String client) {
    return get(ofType(type), type, client);
  }

  /** A task has stopped waiting. */
  void withdrawn(String type, String client) {
    OfType known = ofType(type);
    ClientUse use = get(known, type, client);
    use.waiting--;
    known.tasks--;
    stopped.add(use);
  }

  /** Returns the number of running tasks of a type. */
  public int running(String type) {
    OfType known = types.get(type);
    return known == null ? 0 : known.running;
  }

  /** Returns the number of waiting tasks of a type. */
  public int waiting(String type) {
    OfType known = types.get(type);
    return known == null ? 0 : known.tasks - known.running;
  }

  /** Returns the number of waiting and running tasks of each type that has any. */
  public SortedMap<String, Integer> tasks() {
    SortedMap<String, Integer> tasks = new TreeMap<>();
    types.forEach(
        (name, type) -> {
          if (type.tasks > 0) {
            tasks.put(name, type.tasks);
          }
        });
    return Collections.unmodifiableSortedMap(tasks);
  }

  /** A client was the first one, and gets a slot. */
  void served(ClientUse use) {
    OfType type = types.get(use.type);
    if (type != null) {
      type.servedMillis = Math.max(type.servedMillis, use.millis());
    }
  }

  private long servedMillis(String type) {
    OfType known = types.get(type);
    return known == null ? 0 : known.servedMillis;
  }

  /** A task has started, or the state with a running task was restored. */
  public void started(String type, String client) {
    OfType known = ofType(type);
    get(known, type, client).add(1, 0);
    known.tasks++;
    known.running++;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.CLIENTS;
  }

  /** An attempt counts at least 1 ms, so that clients with short tasks take turns. */
  @Override
  public void apply(AttemptEnded ended) {
    OfType known = ofType(ended.type);
    ClientUse use = get(known, ended.type, ended.client);
    use.add(-1, Math.max(1, ended.millis));
    known.tasks--;
    known.running--;
    stopped.add(use);
  }

  /**
   * Forgets clients without tasks. Call it after each entry.
   *
   * @return number of withdrawn tasks that were still in their queues
   */
  int forget(long now) {
    int left = 0;
    for (ClientUse use : stopped) {
      if (!use.hasTasks() && use.forgetAt == 0) {
        long ahead = use.millis() - servedMillis(use.type);
        use.forgetAt = now + Math.clamp(ahead, 0, REMEMBER_MILLIS_MAX);
        idle.add(use);
      }
    }
    stopped.clear();
    while (!idle.isEmpty() && idle.first().forgetAt <= now) {
      ClientUse use = idle.removeFirst();
      left += use.leaveAll();
      OfType type = types.get(use.type);
      if (type != null && type.clients.remove(use.client) != null && type.clients.isEmpty()) {
        types.remove(use.type);
      }
    }
    return left;
  }

  @Override
  public Copy copy() {
    return Copy.encoded(
        types,
        (out, type) -> {
          out.varint(type.servedMillis);
          out.varint(type.clients.size());
          for (ClientUse use : new TreeMap<>(type.clients).values()) {
            out.text(use.client);
            out.varint(use.millis());
            out.varint(use.forgetAt);
          }
        });
  }

  /** Restores the used times for a task type. The tasks of the type must have been added before. */
  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    String type = in.text();
    long servedMillis = in.varint();
    int clients = in.varintIn(0, Integer.MAX_VALUE);
    for (int i = 0; i < clients; i++) {
      ClientUse use = get(ofType(type), type, in.text());
      use.add(0, in.varint() - use.millis());
      long forgetAt = in.varint();
      if (!use.hasTasks()) {
        use.forgetAt = forgetAt;
        idle.add(use);
      }
    }
    in.expectEnd();
    ofType(type).servedMillis = servedMillis;
  }
}
