package io.distric.workflow.state.steps;

import io.distric.dsl.ast.Locality;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that decide where and when a task starts. Only tasks with computed options, a computed
 * host, stops, used {@link Patience} or a {@link SuspectTurn} have them. Keys are hashes, so that
 * they keep no data of users.
 *
 * @param locality replaces that of the policy, unless it is null. It can have no labels
 * @param startMillis longest wait for the start of an attempt; 0: no limit
 * @param key the key of {@code concurrency}
 * @param max maximum number of running tasks with this key; 0: there is no key
 * @param share the value of {@code fair}; 0: none
 * @param due for a ready task: the end of its wait. For a running one: the end of the time in which
 *     it is watched. {@link Long#MAX_VALUE}: none
 * @param stops hashes of the workers whose stops have ended the last attempts of a command
 * @param partner the name of the partner if the host in its URL is computed, or else empty
 */
public record Scheduling(
    @Nullable Locality locality,
    long startMillis,
    long key,
    int max,
    long share,
    @Nullable SuspectTurn turn,
    long due,
    List<Long> stops,
    String partner,
    Patience patience) {

  public static final Scheduling NONE =
      new Scheduling(null, 0, 0, 0, 0, null, Long.MAX_VALUE, List.of(), "", Patience.UNUSED);

  /**
   * Estimated memory with the entries in the ready queue, and that of a label without its texts.
   */
  private static final long OVERHEAD = 500;

  private static final long LABEL_OVERHEAD = 400;
  private static final long STOP_BYTES = 24;

  /** A task with only a partner or used patience needs no lane and no claim. */
  private static final long PARTNER_OVERHEAD = 120;

  public Scheduling with(@Nullable SuspectTurn other) {
    return new Scheduling(
        locality, startMillis, key, max, share, other, due, stops, partner, patience);
  }

  public Scheduling withStops(List<Long> workers) {
    return new Scheduling(
        locality, startMillis, key, max, share, turn, due, workers, partner, patience);
  }

  public Scheduling withPartner(String name) {
    return new Scheduling(locality, startMillis, key, max, share, turn, due, stops, name, patience);
  }

  public Scheduling withPatience(Patience used) {
    return new Scheduling(locality, startMillis, key, max, share, turn, due, stops, partner, used);
  }

  /** Returns the values of a task that begins to wait. */
  public Scheduling readyAt(long now) {
    return dueAt(startMillis == 0 ? Long.MAX_VALUE : now + startMillis);
  }

  /** Returns the values of a task that starts. */
  Scheduling startedAt(long now) {
    return dueAt(turn == null ? Long.MAX_VALUE : now + turn.watchMillis());
  }

  public Scheduling dueAt(long time) {
    return new Scheduling(
        locality, startMillis, key, max, share, turn, time, stops, partner, patience);
  }

  /** Returns whether a running task keeps the other teams of its group waiting. */
  public boolean isWatched() {
    return turn != null && due != Long.MAX_VALUE;
  }

  long bytes() {
    if (!equals(NONE) && equals(NONE.withPartner(partner).withPatience(patience))) {
      return PARTNER_OVERHEAD + partner.length();
    }
    long bytes = OVERHEAD + partner.length() + STOP_BYTES * stops.size();
    if (locality != null) {
      // Unlike values(), this leaves no view in a small map.
      for (Map.Entry<String, String> label : locality.labels().entrySet()) {
        bytes += LABEL_OVERHEAD + label.getValue().length();
      }
    }
    return bytes;
  }
}
