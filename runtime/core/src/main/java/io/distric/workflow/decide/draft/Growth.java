package io.distric.workflow.decide.draft;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Room;
import io.distric.protocol.Assignment;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.effects.RecordLimits;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskStates;
import java.util.Collection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps workflows within the {@link Room} of their partition. It reads only replicated counts. Used
 * for one entry.
 *
 * <p>Instances can go to disk only after the entry, so the values that the entry computes have a
 * limit too. The commands, timers and nested starts after it wait for a later entry. An instance
 * fails only if a single command or timer computes too much.
 */
public final class Growth {

  /** For decisions that change no state. */
  static final Growth UNLIMITED = new Growth();

  /** The outcome of a command that the entry does not accept any more. Its sender repeats it. */
  public static final Outcome BUSY =
      new Outcome.Rejection(
          Outcome.Reason.OVERLOADED, "other workflows are computing large values; try again");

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

  /** The value of {@link #keptBytes} before the current command or timer. */
  private long keptBefore;

  /** Size of the nested instances that have stopped for the current command or timer. */
  private long stoppedBytes;

  private record Entry(EngineState state, EntryBudget budget, Collection<FollowUp> pending) {}

  private Growth() {
    this.entry = null;
    this.room = Room.INITIAL;
  }

  private Growth(Entry entry) {
    this.entry = entry;
    this.room = Room.of(entry.state.values.all());
  }

  /** Returns the limits of an entry whose unprocessed follow-ups are in a queue. */
  public static Growth of(EngineState state, EntryBudget budget, Collection<FollowUp> pending) {
    return state.has(EngineFeature.MEMORY_BUDGET)
        ? new Growth(new Entry(state, budget, pending))
        : UNLIMITED;
  }

  /** Returns whether a detached workflow can start. It leaves a part of the room to messages. */
  public Turn turnToDetach() {
    if (entry == null) {
      return Turn.NOW;
    }
    if (entry.state.outermost.bytes() + entry.state.nested.bytes() >= room.nestedBytes(1)) {
      return Turn.WHEN_ROOM;
    }
    return firesTimers() && entry.budget.allows(EntryBudget.Work.NESTED_STARTS)
        ? Turn.NOW
        : Turn.NEXT_ENTRY;
  }

  /** Returns the limit for one instance, and for the values of one command, in bytes. */
  private long bytesMax(long roomBytes) {
    return Math.max(roomBytes / 2, VALUES_MIN * room.valueBytesMax());
  }

  private long bytesMax(InstanceDraft instance) {
    return bytesMax(room.bytesFor(instance.header().receivedAt));
  }

  /** Returns the limits beyond which a record of effects keeps less. */
  public RecordLimits recordLimits() {
    return entry == null ? RecordLimits.STANDARD : RecordLimits.of(entry.state.values.all());
  }

  /** Returns the part of the room for a record of effects, in bytes. */
  public long recordRoom(InstanceDraft instance) {
    long half = room.bytesFor(instance.header().receivedAt) / 2;
    return Math.min(RECORD_BYTES_MAX, Math.max(half, room.valueBytesMax()));
  }

  /**
   * Returns the size of a record of effects above which its loops start nothing more. It can exceed
   * a small room, because effects that have an undo cannot be dropped.
   */
  public long recordBytesMax(InstanceDraft instance) {
    return Math.clamp(room.recordBytes(), recordRoom(instance), RECORD_BYTES_MAX);
  }

  /** Returns false for a command that can compute values, if the entry has enough of them. */
  public boolean admits(Command command) {
    return keptBytes <= bytesMax(room.bytes()) / 4
        || !(command instanceof Command.AcceptMessage
            || command instanceof Command.EndAttempt
            || command instanceof Command.SendSignal
            || command instanceof Command.DeliverDeadLetter
            || command instanceof Command.ResumeDetached
            || command instanceof Command.CancelInstance
            || command instanceof Command.RetryInstance
            || command instanceof Command.MoveInstance);
  }

  public boolean firesTimers() {
    return keptBytes <= bytesMax(room.bytes()) / 2;
  }

  /** Begins a command or timer. The values of earlier commands do not count for it. */
  public void nextCause() {
    keptBefore = keptBytes;
    stoppedBytes = 0;
  }

  /** Returns whether the entry can give another task to a worker. */
  public boolean assignsTasks() {
    return entry == null || entry.budget.allows(EntryBudget.Work.ASSIGNMENTS);
  }

  /** Returns whether a step can plan nested starts. Each one must then pass {@link #starts}. */
  public Turn turnToPlan(InstanceDraft outer) {
    if (entry == null) {
      return Turn.NOW;
    }
    if (!hasRoom(entry.state, outer.header(), firstOpen(outer.tasks()) == null)) {
      return Turn.WHEN_ROOM;
    }
    return firesTimers() && entry.pending.size() <= PENDING_MAX ? Turn.NOW : Turn.NEXT_ENTRY;
  }

  /** Returns whether a planned instance can start now. */
  public boolean starts(InstanceState outer, UUID nested) {
    return entry == null
        || (hasRoom(entry.state, outer.header, nested.equals(firstOpen(outer.tasks)))
            && firesTimers()
            && entry.budget.allows(EntryBudget.Work.NESTED_STARTS));
  }

  /**
   * Deeper instances may take more of the room, so that outer loops cannot take what inner ones
   * need. An outermost instance can always run its first nested instance, this one its first, and
   * so on. So no instance waits for another workflow.
   *
   * @param first whether the new instance is the first open one of the outer instance
   */
  private boolean hasRoom(EngineState state, InstanceHeader outer, boolean first) {
    return state.nested.bytes() < room.nestedBytes(outer.depth() + 1)
        || (first && isFirst(state, outer));
  }

  private static boolean isFirst(EngineState state, InstanceHeader instance) {
    InstanceState outer =
        instance.nesting == null ? null : state.instances.get(instance.nesting.outer());
    return outer == null
        || (instance.id().equals(firstOpen(outer.tasks)) && isFirst(state, outer.header));
  }

  private static @Nullable UUID firstOpen(TaskStates tasks) {
    int ordinal = tasks.next(TaskStates.WITH_OPEN_RUNS, 0);
    NestedRuns runs = ordinal < 0 ? null : NestedRuns.of(tasks.get(ordinal));
    return runs == null ? null : runs.open().getFirst();
  }

  /**
   * Counts a computed value that an instance stores or publishes.
   *
   * @throws NoRoomException if the instance or the command would exceed its limit
   */
  public void keep(InstanceDraft instance, long bytes) {
    if (entry == null) {
      return;
    }
    if (bytes > SMALL_BYTES) {
      requireRoom(instance, bytes);
      if (keptBytes - keptBefore + instance.decision().keptBytes + bytes > bytesMax(instance)) {
        throw noRoom(instance, "the values that one message, result or timer leads to have");
      }
    }
    instance.decision().keptBytes += bytes;
  }

  /** Fails if an instance is so large that no waiting would give it room. */
  public void requireRoom(InstanceDraft instance, long moreBytes) {
    InstanceState stored = instance.before();
    if (entry == null || stored == null) {
      return;
    }
    // The record of effects has a limit of its own.
    long record = stored.effects == null ? 0 : stored.effects.bytes();
    if (stored.bytes + stored.elementBytes() - record + moreBytes > bytesMax(instance)) {
      throw noRoom(instance, "the data of the instance has");
    }
  }

  private NoRoomException noRoom(InstanceDraft instance, String subject) {
    return new NoRoomException(
        subject
            + " more than "
            + bytesMax(instance)
            + " bytes; keep smaller values, or raise coordinate.openBytesMax or the memory of the"
            + " namespace");
  }

  /**
   * Counts a nested instance that stops, and returns whether there is room for its state. One
   * failure can stop all instances in the room, and each outer one keeps the states again.
   */
  public boolean keepsStopped(InstanceDraft instance) {
    if (entry == null) {
      return true;
    }
    InstanceState state = instance.toState();
    instance.decision().stoppedBytes += state.bytes + state.elementBytes();
    return stoppedBytes + instance.decision().stoppedBytes <= recordRoom(instance) / 2;
  }

  /** Counts the values of a decision that is applied. */
  public void count(Decision decision) {
    if (entry != null) {
      keptBytes += decision.keptBytes;
      stoppedBytes += decision.stoppedBytes;
      entry.budget.count(decision.keptBytes);
      Assignment assignment = decision.assignment();
      entry.budget.count(assignment == null ? 0 : assignment.input().length);
    }
  }
}
