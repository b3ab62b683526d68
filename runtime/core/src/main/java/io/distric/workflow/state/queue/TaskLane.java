package io.distric.workflow.state.queue;

import io.distric.api.TaskDemand;
import io.distric.protocol.Partner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SequencedCollection;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The clients that have ready tasks with the same priority, demand and connection. */
public final class TaskLane {

  /**
   * Up to this number, the first client is searched. Sorting would cost more: a client can be in
   * very many lanes, and changes its place with each start.
   */
  private static final int UNSORTED_MAX = 16;

  /**
   * What the tasks of a lane have in common.
   *
   * @param connection empty for tasks without one
   * @param partner empty unless the lane has only the tasks of a partner that was held
   */
  public record Id(int priority, TaskDemand demand, String connection, String partner) {

    public Id(int priority, TaskDemand demand, String connection) {
      this(priority, demand, connection, "");
    }

    Id onlyFor(Partner one) {
      return new Id(priority, demand, connection, one.name());
    }

    /** Returns the partner of all its tasks. Its name is empty if they can have several. */
    Partner onlyPartner() {
      return new Partner(demand.type(), partner);
    }
  }

  final Id id;

  /** The keys of the reservations that its tasks can use: for any parameters, and for their own. */
  final List<String> keys;

  /** Number of its tasks. The queues of the clients can also contain withdrawn ones. */
  int tasks;

  /** Its row in the {@link WaitingDemands}, or null. */
  WaitingDemands.@Nullable Row row;

  /** Whether that row is outdated. */
  boolean isChanged;

  private SequencedCollection<ClientUse> clients = new ArrayList<>(1);

  TaskLane(Id id) {
    this.id = id;
    this.keys = List.of(id.demand.taking(null).key(), id.demand.key());
  }

  /** Returns the client that gets the next slot, or null. */
  @Nullable ClientUse first() {
    if (clients.isEmpty()) {
      return null;
    }
    return clients instanceof TreeSet || clients.size() == 1
        ? clients.getFirst()
        : Collections.min(clients, ClientUse::compare);
  }

  Collection<ClientUse> clients() {
    return clients;
  }

  void enter(ClientUse client) {
    clients.add(client);
    if (clients instanceof TreeSet) {
      client.sortedIn(this);
    } else if (clients.size() > UNSORTED_MAX) {
      TreeSet<ClientUse> sorted = new TreeSet<>(ClientUse::compare);
      sorted.addAll(clients);
      sorted.forEach(each -> each.sortedIn(this));
      clients = sorted;
    }
  }
}
