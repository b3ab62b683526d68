package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.config.RetentionSetting;
import io.distric.dsl.window.WindowAccess;
import io.distric.overflow.Overflow;
import io.distric.replica.EntrySharing;
import io.distric.replica.LogMachine;
import io.distric.storage.block.DecisionBlock;
import io.distric.storage.block.ErasedDecisions;
import io.distric.storage.damage.UnstoredDecisions;
import io.distric.storage.journal.DecisionJournal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the log {@code facts}. Thread-safe: a reader waits while an entry is
 * applied, except for {@link #gauges}, {@link #tables}, {@link #level}, {@link #time} and {@link
 * #secret}.
 */
public final class FactsMachine implements LogMachine {

  /** The name of the log. */
  public static final String LOG = "facts";

  private final @Nullable DecisionJournal journal;
  private @Nullable Overflow overflow;
  private FactsState state = new FactsState();
  private volatile FactsGauges gauges = state.gauges(0);
  private volatile Moment moment = state.moment();
  private volatile byte[] secret = {};
  private volatile TableVersion tables = TableVersion.EMPTY;

  /** The index of the entry after which {@link #tables} were taken. */
  private long tablesIndex;

  /** The index of the last entry that has changed the rows, or of a later snapshot. */
  private volatile long tablesChangedAt;

  private final AtomicLong outdated = new AtomicLong();
  private final UnstoredDecisions unstored = new UnstoredDecisions();

  /** Holds the entry that is applied. Only the apply thread uses it. */
  private byte[] buffer = {};

  /**
   * The result of an entry.
   *
   * @param outcomes one for each command
   */
  record Applied(List<FactsOutcome> outcomes) {}

  /** Creates a state that discards the kept messages which leave its memory. */
  public FactsMachine() {
    this.journal = null;
  }

  /** Creates a state that moves its kept messages to a journal. */
  public FactsMachine(DecisionJournal journal) {
    this.journal = journal;
  }

  /**
   * Gives the state a store for the keys and ids that leave the heap. Call it once, before the log
   * opens. Without a store, all of them stay in the heap.
   */
  public synchronized void useOverflow(Overflow store) {
    if (overflow != null) {
      throw new IllegalStateException("the log 'facts' already has a store");
    }
    overflow = store;
    state.windows.use(store);
  }

  private synchronized FactsState withOverflow(FactsState next) {
    if (overflow != null) {
      next.windows.use(overflow);
    }
    return next;
  }

  @Override
  public String fault() {
    return journal == null ? "" : journal.failure();
  }

  @Override
  public void reset() throws IOException {
    if (journal != null) {
      journal.reopen();
    }
    use(withOverflow(new FactsState()), 0);
  }

  @Override
  public Object apply(long index, ByteBuffer entry) {
    int length = entry.remaining();
    buffer = length > buffer.length ? new byte[length] : buffer;
    entry.get(buffer, 0, length);
    List<FactsCommand> commands = FactsCodec.decode(new WireReader(buffer, 0, length));
    List<FactsOutcome> outcomes = new ArrayList<>(commands.size());
    synchronized (this) {
      long before = state.windows.state().outdated();
      commands.forEach(command -> outcomes.add(state.apply(command)));
      outdated.addAndGet(state.windows.state().outdated() - before);
      Supplier<DecisionBlock> block = state.takeBlock(index, commands);
      use(state, index);
      if (journal != null && block != null) {
        journal.append(index, block);
      }
    }
    if (journal != null) {
      journal.awaitRoom();
    }
    return new Applied(outcomes);
  }

  @Override
  public synchronized Snapshot snapshot() {
    Snapshot copy = state.copy();
    return out -> {
      if (journal != null) {
        journal.sync();
      }
      copy.writeTo(out);
    };
  }

  @Override
  public void restore(long index, InputStream in) throws IOException {
    // The old state is freed first, because the memory may not hold both.
    reset();
    FactsState read = FactsState.read(in);
    use(withOverflow(read), index);
    if (journal != null) {
      journal.restored(read.kept.blockIndex());
    }
  }

  private synchronized void use(FactsState next, long index) {
    state = next;
    moment = next.moment();
    secret = next.secret();
    gauges = next.gauges(index);
    if (journal != null) {
      journal.follow(
          index, next.kept.hidden(), gauges.limits().decisionBytes(), gauges.limits().keptMillis());
    }
    // While the log is opened again, rules must not see earlier rows, or none.
    if (index >= tablesIndex) {
      tablesIndex = index;
      TableVersion rows = next.tableVersion();
      tablesChangedAt = rows.number() == tables.number() ? tablesChangedAt : index;
      tables = rows;
    }
  }

  @Override
  public void leading(boolean leads, long term) {
    // The state is the same on leaders and followers.
  }

  @Override
  public EntrySharing sharing() {
    return new FactsCodec.Sharing(() -> tablesChangedAt);
  }

  /** The latest rows that this replica has had. */
  public LiveTables tables() {
    return tables.tables();
  }

  /** Returns the same rows as {@link #tables}, with their version. */
  public TableVersion tableVersion() {
    return tables;
  }

  /** The engine level that the leader has given to this log. */
  public int level() {
    return moment.level();
  }

  /** The last time by which data has expired, in milliseconds since the epoch; 0 for a new log. */
  public long time() {
    return moment.now();
  }

  public FactsGauges gauges() {
    return gauges;
  }

  /** Returns the decisions of this process that the log lacks. They are no part of the state. */
  public UnstoredDecisions unstored() {
    return unstored;
  }

  /** Returns how often this process has seen a message that was too old for a window's key. */
  public long outdated() {
    return outdated.get();
  }

  /**
   * The key for the hashes of window keys; empty until this replica has it. Must not be changed.
   */
  public byte[] secret() {
    return secret;
  }

  /** Returns the values that a message would get on this replica. Counts nothing. Blocks. */
  public synchronized WindowValues preview(WindowedMessage message) {
    return state.windows.preview(message, state.moment());
  }

  /** Does the same as {@link #preview} for event loops. Empty if it may have to read the disk. */
  public Optional<WindowValues> previewInMemory(WindowedMessage message) {
    return previewInMemory(List.of(), message);
  }

  /** Does the same for a message that follows others on their way to the log. */
  public synchronized Optional<WindowValues> previewInMemory(
      List<WindowedMessage> earlier, WindowedMessage message) {
    return state.windows.mayNeedStore(message, state.moment())
        ? Optional.empty()
        : Optional.of(state.windows.previewAfter(earlier, message, state.moment()));
  }

  /** Returns the time for which a window has all messages; empty if the log has not recorded it. */
  public synchronized Optional<Coverage> coverage(long window) {
    return state.windows.history().coverage(window);
  }

  /** Returns the number of keys in the window with an id. Reads those on disk, so it blocks. */
  public long keys(long window) {
    LongSupplier count;
    synchronized (this) {
      count = state.windows.state().keyCount(window);
    }
    return count.getAsLong();
  }

  /** Returns whether a window has values of a key that an erasure has to reset. Blocks. */
  public synchronized boolean hasKey(WindowAccess key) {
    return state.windows.state().hasKey(key);
  }

  /** Returns the messages that this replica keeps. */
  public synchronized KeptMessages kept() {
    return state.kept.view(journal);
  }

  /**
   * Returns commands that move the kept messages from the memory to disk, each for an entry of its
   * own. They take the memory away, and give it back. The leader's next command does that too.
   *
   * @param windows ids of the windows of the catalog
   * @param wall the present time, in milliseconds since the epoch
   */
  public synchronized List<FactsCommand> commandsToStoreKept(List<Long> windows, long wall) {
    Function<FactsLimits, FactsCommand> setting =
        limits -> new FactsCommand.Maintain(time(), new byte[0], limits, 0, windows, level(), wall);
    List<FactsCommand> commands = new ArrayList<>();
    for (long left = state.kept.bytes(); left > 0; left -= KeptStore.BLOCK_BYTES_MAX) {
      commands.add(setting.apply(gauges.limits().withKeptBytes(0)));
    }
    commands.add(setting.apply(gauges.limits()));
    return commands;
  }

  /**
   * Returns the command that a log below {@link EngineFeature#LEVEL_WORKING} needs before any other
   * change. It keeps the limits. The parameters are those of {@link #commandsToStoreKept}.
   */
  public Optional<FactsCommand> commandToRaiseLevel(List<Long> windows, long wall) {
    if (level() >= EngineFeature.LEVEL_WORKING) {
      return Optional.empty();
    }
    FactsLimits old = gauges.limits();
    long diskBytes = RetentionSetting.DECISION_BYTES.choose(NodeConfig.defaults(), 0);
    FactsLimits limits = old.decisionBytes() > 0 ? old : old.withDecisionBytes(diskBytes);
    return Optional.of(
        new FactsCommand.Maintain(
            time(), new byte[0], limits, 0, windows, EngineFeature.LEVEL_WORKING, wall));
  }

  /** Returns the time of receipt from which kept messages have their keys; 0 if all have them. */
  public synchronized long keysSince() {
    return state.kept.keysSince();
  }

  /** Returns the erased decisions that files may still have. */
  public synchronized ErasedDecisions erased() {
    return state.kept.hidden().erased();
  }

  /** Returns whether a kept message was received before a time, in milliseconds since the epoch. */
  public synchronized boolean keepsMessageBefore(long time) {
    return state.kept.oldest() < time;
  }
}
