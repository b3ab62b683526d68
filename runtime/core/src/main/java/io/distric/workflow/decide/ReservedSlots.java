package io.distric.workflow.decide;

import io.distric.api.TaskDemand;
import io.distric.command.Entry;
import io.distric.protocol.HostSession;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.queue.ReadyQueue;
import io.distric.workflow.state.queue.Sessions;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The worker slots that a log entry reserves for ready tasks. Used for one entry. */
final class ReservedSlots implements ReadyQueue.Slots {

  /** Stands for a reservation without types among the keys. */
  private static final String ANY = "";

  private final List<Entry.SlotReservation> reservations;
  private final @Nullable WorkerRef[] workers;
  private final int[] used;
  private int left;
  private @Nullable Set<String> keys;

  /**
   * For each {@linkplain TaskDemand#key key} the first reservation that may have a free slot. Slots
   * are never returned, so that the reservations before it need not be searched again.
   */
  private final Map<String, Integer> firstByKey = new LinkedHashMap<>();

  /** The worker that gets a task. */
  record Slot(WorkerRef worker, Entry.Offer offer) {}

  ReservedSlots(List<Entry.SlotReservation> reservations) {
    this.reservations = reservations;
    this.workers = new WorkerRef[reservations.size()];
    this.used = new int[reservations.size()];
    for (Entry.SlotReservation reservation : reservations) {
      left += Math.max(reservation.slots(), 0);
    }
  }

  /** Returns the number of free slots. */
  int left() {
    return left;
  }

  /** Returns the number of used slots for each reservation of the entry. */
  int[] used() {
    return used;
  }

  @Override
  public boolean accepts(String key) {
    return first(key) < used.length;
  }

  @Override
  public @Nullable Collection<String> keys() {
    if (keys == null) {
      keys = new LinkedHashSet<>();
      for (Entry.SlotReservation reservation : reservations) {
        keys.addAll(reservation.types().isEmpty() ? List.of(ANY) : reservation.types());
      }
    }
    return keys.contains(ANY) ? null : keys;
  }

  /**
   * Uses a slot of the first reservation that accepts the demand and has a free one.
   *
   * @param affinity tasks with the same text use the same worker if it has a free slot; empty: none
   */
  Slot take(TaskDemand demand, String affinity, Sessions sessions) {
    String anyParameters = demand.isPlain() ? demand.type() : demand.taking(null).key();
    String key = accepts(anyParameters) ? anyParameters : demand.key();
    int at = affinity.isEmpty() ? first(key) : preferred(key, affinity);
    if (at == used.length) {
      throw new IllegalStateException(
          "internal error: no slot is free for tasks with the demand '" + key + "'");
    }
    used[at]++;
    left--;
    WorkerRef worker = workers[at];
    if (worker == null) {
      worker = sessions.worker(reservations.get(at));
      workers[at] = worker;
    }
    Entry.Offer offer = reservations.get(at).offer();
    return new Slot(
        Entry.Offer.has(offer.detached(), demand.type())
            ? new WorkerRef(worker.worker(), HostSession.of(worker.session()), worker.leaseMillis())
            : worker,
        offer);
  }

  /**
   * Returns the position of the free reservation whose worker has the highest hash with the
   * affinity. With this rendezvous hashing, only the tasks that prefer a worker move when it comes
   * or goes.
   */
  private int preferred(String key, String affinity) {
    int preferred = first(key);
    long highest = Long.MIN_VALUE;
    for (int at = preferred; at < used.length; at++) {
      long hash = Mix.mix(Mix.mix(0, affinity), reservations.get(at).worker());
      if (hash > highest && isFree(at, key)) {
        highest = hash;
        preferred = at;
      }
    }
    return preferred;
  }

  /**
   * Returns the position of the first reservation with a free slot, or the number of reservations.
   */
  private int first(String key) {
    int from = firstByKey.getOrDefault(key, 0);
    int at = from;
    while (at < used.length && !isFree(at, key)) {
      at++;
    }
    if (at > from) {
      firstByKey.put(key, at);
    }
    return at;
  }

  private boolean isFree(int at, String key) {
    Entry.SlotReservation reservation = reservations.get(at);
    // The types of a reservation can also be keys of demands. Without types, it accepts all tasks.
    return used[at] < reservation.slots()
        && (reservation.types().isEmpty() || reservation.types().contains(key));
  }
}
