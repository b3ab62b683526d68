package io.distric.workflow.decide.draft;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of the instances that an entry changes of its own accord. They may come from
 * the disk, and can go back only after the entry. All instances count, wherever they are, so that
 * all replicas stop at the same one. Used for one entry.
 */
public final class EntryBudget {

  /** The estimated memory of instances after which a {@link Work} waits for the next entry. */
  public static final long BYTES_MAX = 16 << 20;

  /** A larger instance counts once, although the end of each of its nested ones changes it. */
  private static final long SMALL_BYTES_MAX = 4 << 10;

  /** The result of {@link #refusal}. */
  public static final Outcome TOO_MANY_DEAD_LETTERS =
      new Outcome.Rejection(
          Outcome.Reason.OVERLOADED,
          "too many large dead letters are retried or moved at once; repeat this request");

  private final EngineState state;
  private final Set<UUID> large = new TreeSet<>();
  private final Map<Work, Long> ends = new EnumMap<>(Work.class);
  private long bytes;
  private long deadLetterBytes;

  /** Each kind of work has its own limit, so that none keeps another from continuing. */
  public enum Work {
    TIMERS,
    NEW_BROADCASTS,
    STORED_BROADCASTS,
    PAUSE_SCAN,
    PAUSE_REVIEWS,
    PARKING,
    NESTED_STARTS,
    ASSIGNMENTS
  }

  public EntryBudget(EngineState state) {
    this.state = state;
  }

  public void count(InstanceState instance) {
    if (instance.bytes <= SMALL_BYTES_MAX || large.add(instance.header.id())) {
      bytes += instance.bytes;
    }
  }

  /** Refuses a command that would bring too many dead letters into the heap at once. */
  public @Nullable Outcome refusal(Command command) {
    UUID id =
        switch (command) {
          case Command.RetryInstance retry -> retry.instance();
          case Command.MoveInstance move -> move.instance();
          case Command _ -> null;
        };
    long size = id == null ? 0 : state.deadLetters.bytesOf(id);
    boolean fits = size == 0 || deadLetterBytes < BYTES_MAX;
    deadLetterBytes += size;
    return fits || !state.has(EngineFeature.DEAD_LETTERS_ON_DISK) ? null : TOO_MANY_DEAD_LETTERS;
  }

  /** Counts other data that stays in memory until the end of the entry. */
  void count(long more) {
    bytes += more;
  }

  /** Returns whether some work can continue. Its limit begins with the first call. */
  public boolean allows(Work work) {
    return !state.has(EngineFeature.INSTANCES_ON_DISK)
        || bytes < ends.computeIfAbsent(work, _ -> bytes + BYTES_MAX);
  }
}
