package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.command.Room;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.NestedLoad;
import io.distric.workflow.state.Outcome;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Keeps workflows within the {@link Room} of their partition. It reads only replicated counts. Used
 * for one entry.
 *
 * <p>Instances can go to disk only after the entry, so the values that the entry computes have a
 * limit too. Work that can wait stops well below it: first messages, then timers and nested starts.
 * Only the rest, such as the steps after the report of a worker, can fail at the limit.
 */
final class Growth {

  /** For decisions that change no state. */
  static final Growth UNLIMITED = new Growth();

  /** The outcome of a message that the entry does not accept any more. */
  static final Outcome BUSY =
      new Outcome.Rejection(
          Outcome.Reason.OVERLOADED, "other workflows are computing large values; try again");

  private static final String VALUE_TOO_LARGE = "value_too_large";
  private static final String NO_ROOM = "no_room";

  /** A smaller value is always kept: a failure would take as much memory. */
  private static final long SMALL_BYTES = 1 << 10;

  /** The smallest limit, as a multiple of the budget of a step. */
  private static final int VALUES_MIN = 3;

  /** An instance with a larger record could not go to disk. */
  private static final long RECORD_BYTES_MAX = 256L << 20;

  /** Number of waiting follow-ups above which loops start their elements with a later entry. */
  private static final int PENDING_MAX = 2000;

  /** Null if nothing is limited. */
  private final @Nullable Entry entry;

  private final Room room;
  private long keptBytes;

  private record Entry(EngineState state, EntryBudget budget, Collection<FollowUp> pending) {}

  /** Whether a nested instance can start. */
  enum Turn {
    NOW,
    NEXT_ENTRY,
    WHEN_ROOM
  }

  private Growth() {
    this.entry = null;
    this.room = Room.INITIAL;
  }

  private Growth(Entry entry) {
    this.entry = entry;
    this.room = Room.of(entry.state.values.all());
  }

  /** Returns the limits of an entry whose unprocessed follow-ups are in a queue. */
  static Growth of(EngineState state, EntryBudget budget, Collection<FollowUp> pending) {
    return state.has(EngineFeature.MEMORY_BUDGET)
        ? new Growth(new Entry(state, budget, pending))
        : UNLIMITED;
  }

  /** Returns the failure for an exceeded limit, or null if the exception is a bug. */
  static Event.@Nullable Failure failure(Throwable fault) {
    String message = String.valueOf(fault.getMessage());
    if (fault instanceof ValueTooLargeException) {
      return new Event.Failure(VALUE_TOO_LARGE, message);
    }
    return fault instanceof NoRoomException ? new Event.Failure(NO_ROOM, message) : null;
  }

  /** Returns the limit for one instance, and for the values of one entry, in bytes. */
  private long bytesMax() {
    return Math.max(room.bytes() / 2, VALUES_MIN * room.valueBytesMax());
  }

  /** Returns the size of a record of effects above which its loops start nothing more. */
  long recordBytesMax() {
    return Math.min(RECORD_BYTES_MAX, Math.max(room.bytes() / 2, room.valueBytesMax()));
  }

  boolean acceptsMessages() {
    return keptBytes <= bytesMax() / 4;
  }

  boolean firesTimers() {
    return keptBytes <= bytesMax() / 2;
  }

  /** Returns whether the entry can give another task to a worker. */
  boolean assignsTasks() {
    return entry == null || entry.budget.allows(EntryBudget.Work.ASSIGNMENTS);
  }

  /**
   * Returns whether an instance can start a nested one. Deeper ones may take more of the room, and
   * one of each depth can always run. So outer loops cannot take the room that inner ones need.
   */
  Turn turn(InstanceHeader outer) {
    if (entry == null) {
      return Turn.NOW;
    }
    int depth = outer.depth() + 1;
    NestedLoad load = entry.state.nested;
    if (load.bytes() >= room.nestedBytes(depth) && load.hasDepth(depth)) {
      return Turn.WHEN_ROOM;
    }
    return firesTimers() && entry.budget.allows(EntryBudget.Work.NESTED_STARTS)
        ? Turn.NOW
        : Turn.NEXT_ENTRY;
  }

  /** Returns whether a step can plan nested starts. Each one needs its {@link #turn} again. */
  Turn turnToPlan(InstanceHeader outer) {
    Turn turn = turn(outer);
    boolean crowded = entry != null && entry.pending.size() > PENDING_MAX;
    return turn == Turn.NOW && crowded ? Turn.NEXT_ENTRY : turn;
  }

  /**
   * Counts a computed value that an instance stores or publishes.
   *
   * @throws NoRoomException if the instance or the entry would exceed its limit
   */
  void keep(InstanceDraft instance, long bytes) {
    if (entry == null) {
      return;
    }
    if (bytes > SMALL_BYTES) {
      requireRoom(instance, bytes);
      if (keptBytes + instance.decision.keptBytes + bytes > bytesMax()) {
        throw noRoom("the values that the partition computes at this moment have");
      }
    }
    instance.decision.keptBytes += bytes;
  }

  /** Fails if an instance is so large that no waiting would give it room. */
  void requireRoom(InstanceDraft instance, long moreBytes) {
    InstanceState stored = instance.before;
    if (entry == null || stored == null) {
      return;
    }
    // The record of effects has a limit of its own.
    long record = stored.effects == null ? 0 : stored.effects.bytes();
    if (stored.bytes + stored.elementBytes() - record + moreBytes > bytesMax()) {
      throw noRoom("the data of the instance has");
    }
  }

  private NoRoomException noRoom(String subject) {
    return new NoRoomException(
        subject
            + " more than "
            + bytesMax()
            + " bytes; keep smaller values, or raise coordinate.openBytesMax or the memory of the"
            + " namespace");
  }

  /** Counts the values of a decision that is applied. */
  void count(Decision decision) {
    if (entry != null) {
      keptBytes += decision.keptBytes;
      entry.budget.count(decision.assignment == null ? 0 : decision.assignment.input().length);
    }
  }
}
