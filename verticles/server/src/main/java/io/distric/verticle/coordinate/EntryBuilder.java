package io.distric.verticle.coordinate;

import io.distric.catalog.CatalogReference;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.EntryEncoder;
import io.distric.command.MessageSignals;
import io.distric.config.CoordinateConfig;
import io.distric.telemetry.CommitSpan;
import io.distric.verticle.coordinate.time.EngineClock;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.workflow.state.EngineGauges;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Builds log entries from queued commands. An entry also has reserved worker slots for its tasks,
 * and the definitions of workflows that the partition has not used yet. Confined to the partition's
 * context.
 */
final class EntryBuilder {

  /**
   * Estimated number of tasks that become ready when a task ends or a workflow starts. A high
   * estimate only reserves more worker slots until the entry is applied.
   */
  private static final int READY_PER_COMMAND = 2;

  /**
   * If more tasks than this wait, an entry has at most {@link #MESSAGES_EXTRA} more messages than
   * task results.
   */
  private static final int WAITING_TASKS_MANY = 4096;

  private static final int MESSAGES_EXTRA = 256;

  /**
   * Number of signals, cancellations, moves and pauses in an entry while instances are on disk.
   * Each can bring an instance into the heap, which stays there until the end of the entry.
   */
  private static final int WAKING_MAX = 256;

  private final CoordinateConfig config;
  private final long stalenessMillis;
  private final CatalogReference catalogs;
  private final CommandQueue queue;
  private final Workers workers;
  private final EngineClock clock;
  private final RandomGenerator random;
  private final EntryEncoder encoder = new EntryEncoder();

  /** Definitions that the partition has. */
  private final Set<WorkflowVersion> known = new HashSet<>();

  /** Definitions in the current entry. */
  private final Map<WorkflowVersion, Entry.Definition> definitions = new LinkedHashMap<>();

  /**
   * Estimated number of tasks that will be ready when the current entry is applied, without those
   * that need certain workers.
   */
  private int readyTasks;

  /** Number of task results in the current entry. */
  private int endedTasks;

  /** Number of messages in the current entry. */
  private int messages;

  /** Whether instances are on disk, and the number of commands that count for that limit. */
  private boolean usesDisk;

  private int waking;

  /** Engine level of the partition when the last entry was built. */
  private int level;

  /**
   * Whether so many tasks wait that an overloaded node has to end workflows before it starts more.
   */
  private boolean manyWait;

  /** Messages whose catalog version was checked last. */
  private @Nullable Work checked;

  private boolean outdated;

  /**
   * Creates a builder that takes commands from a queue.
   *
   * @param stalenessMillis messages that were evaluated with rules that were replaced longer ago
   *     are evaluated again
   * @param random creates the seeds of entries
   */
  EntryBuilder(
      CoordinateConfig config,
      long stalenessMillis,
      CatalogReference catalogs,
      CommandQueue queue,
      Workers workers,
      EngineClock clock,
      RandomGenerator random) {
    this.config = config;
    this.stalenessMillis = stalenessMillis;
    this.catalogs = catalogs;
    this.queue = queue;
    this.workers = workers;
    this.clock = clock;
    this.random = random;
  }

  private record WorkflowVersion(String workflow, long version) {}

  /** Forgets what earlier entries have changed. Call it when this replica begins to lead. */
  void forgetEntries() {
    known.clear();
  }

  /** The partition has these definitions, because their entry was applied. */
  void definitionsApplied(List<Entry.Definition> applied) {
    applied.forEach(d -> known.add(new WorkflowVersion(d.workflow(), d.version())));
  }

  /** The partition does not have a definition: the next entry that uses it must contain it. */
  void definitionMissing(String workflow, long version) {
    known.remove(new WorkflowVersion(workflow, version));
  }

  /**
   * Builds the next entry from the commands at the head of the queue.
   *
   * @param state figures about the state of the partition
   * @param memoryIsFull whether only as many tasks may start as have ended, and one more, so that
   *     work continues if none has ended
   * @param onDisk whether instances are on disk
   * @param alone whether no other entry is in flight
   * @return null if no command could be taken, see {@link #stoppedByOutdatedMessage}
   */
  @Nullable ProposedEntry next(
      EngineGauges state, boolean memoryIsFull, boolean onDisk, boolean alone) {
    usesDisk = onDisk || state.deadLetters() > 0;
    waking = 0;
    if (level != state.level()) {
      level = state.level();
      // The new level can need a source again. Signals would overtake a start that is repeated.
      known.clear();
    }
    encoder.begin(EntryCodec.formatFor(level));
    definitions.clear();
    readyTasks = state.plainTasks(clock.now());
    endedTasks = 0;
    messages = 0;
    manyWait = state.readyTasks() > WAITING_TASKS_MANY;
    checked = null;
    outdated = false;
    List<CommandQueue.Slice> slices = queue.take(this::take);
    int commands = encoder.commands();
    if (commands == 0) {
      return null;
    }
    List<Entry.SlotReservation> reservations =
        workers.reserve(readyTasks, workers.demands(state), slotsMax(memoryIsFull));
    List<Entry.Definition> added = List.copyOf(definitions.values());
    long seed = random.nextLong();
    List<Entry.SlotReservation> slots = workers.withOffers(workers.withLeases(reservations));
    byte[] bytes = encoder.finish(clock.now(), seed, slots, added);
    return new ProposedEntry(
        seed,
        bytes,
        slices,
        reservations,
        alone,
        added,
        commands,
        System.nanoTime(),
        CommitSpan.open());
  }

  /**
   * A report frees its slot when it arrives, and an entry can start more tasks than it has room for
   * long results. So slots alone do not limit the results that wait for the log.
   */
  private int slotsMax(boolean memoryIsFull) {
    long nextEntries = (long) config.entriesInflightMax() * config.entryBytesMax();
    if (queue.receivedBytes() > Math.max(nextEntries, StorageLimits.openBytesMax(config) / 4)) {
      return 0;
    }
    return memoryIsFull ? endedTasks + 1 : Integer.MAX_VALUE;
  }

  /**
   * Whether the message at the head of the queue has to be evaluated again: its rules were replaced
   * too long ago, or the catalog does not have its version of a workflow.
   */
  boolean stoppedByOutdatedMessage() {
    return outdated;
  }

  private boolean take(Work work, int position) {
    if (encoder.commands() >= config.entryCommandsMax() || waking >= WAKING_MAX) {
      return false;
    }
    Command command = work.command(position);
    if (work instanceof Work.Messages && manyWait && messages >= endedTasks + MESSAGES_EXTRA) {
      return false;
    }
    if (command instanceof Command.AcceptMessage message
        && (isStale(work, message.catalogVersion()) || !addDefinitions(work, message))) {
      outdated = true;
      return false;
    }
    if (!encoder.addWithin(command, config.entryBytesMax())) {
      return false;
    }
    readyTasks += tasksMadeReady(command);
    waking += usesDisk ? instancesWoken(command) : 0;
    endedTasks += work instanceof Work.Reports ? 1 : 0;
    messages += work instanceof Work.Messages ? 1 : 0;
    return true;
  }

  /** Messages that arrived together have the same catalog version, so one check is enough. */
  @SuppressWarnings("ReferenceEquality") // comparing the commands would take longer than the check
  private boolean isStale(Work work, long catalogVersion) {
    if (checked == work) {
      return false;
    }
    checked = work;
    OptionalLong replacedAt = catalogs.get().replacedAt(catalogVersion);
    return replacedAt.isPresent() && clock.wallMillis() - replacedAt.getAsLong() > stalenessMillis;
  }

  /**
   * Adds missing definitions to the entry, also those of child workflows. Returns false if one
   * cannot be found.
   */
  private boolean addDefinitions(Work work, Command.AcceptMessage message) {
    for (Command.Run run : MessageSignals.possibleRuns(message)) {
      if (run.version() == Command.Run.NO_VERSION) {
        // The catalog has no such workflow. The engine creates an instance that fails.
        continue;
      }
      if (!addDefinition(work, run.workflow(), run.version())) {
        return false;
      }
      for (var child : ChildWorkflows.of(run.fields()).versions().entrySet()) {
        if (!addDefinition(work, child.getKey(), child.getValue())) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean addDefinition(Work work, String workflow, long version) {
    WorkflowVersion key = new WorkflowVersion(workflow, version);
    if (known.contains(key) || definitions.containsKey(key)) {
      return true;
    }
    Entry.Definition definition = findDefinition(work, workflow, version);
    if (definition == null) {
      return false;
    }
    definitions.put(key, definition);
    return true;
  }

  private Entry.@Nullable Definition findDefinition(Work work, String workflow, long version) {
    Entry.Definition current = catalogs.get().definition(workflow, version);
    if (current != null) {
      return current;
    }
    if (work instanceof Work.Messages(var batch, _) && batch.relayed() != null) {
      for (Entry.Definition sent : batch.relayed().definitions()) {
        if (sent.workflow().equals(workflow) && sent.version() == version) {
          return sent;
        }
      }
    }
    return null;
  }

  private static int instancesWoken(Command command) {
    if (command instanceof Command.AcceptMessage message) {
      return MessageSignals.of(message.fields()).signals().size();
    }
    boolean wakes =
        command instanceof Command.SendSignal
            || command instanceof Command.DeliverDeadLetter
            || command instanceof Command.ResumeDetached
            || command instanceof Command.CancelInstance
            || command instanceof Command.MoveInstance
            || command instanceof Command.PauseWork
            || command instanceof Command.ResumeWork;
    return wakes ? 1 : 0;
  }

  private static int tasksMadeReady(Command command) {
    return switch (command) {
      case Command.AcceptMessage message ->
          READY_PER_COMMAND
              * (message.runs().size() + MessageSignals.of(message.fields()).signals().size());
      case Command.CompleteTask _, Command.FailTask _ -> READY_PER_COMMAND;
      case Command.CancelInstance _, Command.SendSignal _ -> READY_PER_COMMAND;
      case Command.RetryInstance _, Command.MoveInstance _ -> READY_PER_COMMAND;
      case Command.ResumeWork _, Command.DeliverDeadLetter _ -> READY_PER_COMMAND;
      case Command.ResumeDetached _ -> READY_PER_COMMAND;
      case Command.Erase _, Command.ForgetErased _, Command.ForgetLogs _ -> 0;
      case Command.PauseWork _, Command.LimitConnection _ -> 0;
      case Command.ReleaseTask _, Command.ConfirmEnd _ -> 1;
      case Command.KeepLog _, Command.KeepInput _ -> 0;
      case Command.Advance _, Command.LoseWorkers _, Command.LimitTasks _ -> 0;
      case Command.DiscardDeadLetter _, Command.LimitDeadLetters _, Command.SetValue _ -> 0;
      case Command.AdvanceSource _, Command.Configure _, Command.RaiseLevel _ -> 0;
    };
  }
}
