package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.dsl.window.TimeBounds;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowState;
import io.distric.facts.disk.OverflowKeys;
import io.distric.message.PartialHash;
import io.distric.message.Xxh64;
import io.distric.overflow.Overflow;
import io.distric.replica.LogMachine;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The time windows of the cluster, in which each message counts once. Guarded by the lock of the
 * {@link FactsMachine}.
 */
final class Windows {

  /** One command frees at most this many keys, and as many ids, so that messages wait little. */
  private static final int EXPIRED_MAX = 10_000;

  /** A command with larger values has no answer. See {@link #rehearse}. */
  private static final long ANSWER_BYTES_MAX = 4L * WindowedMessage.ANSWER_BYTES_MAX;

  /** Stands in place of a window id in the values of an erased message. */
  private static final long ERASED = Long.MAX_VALUE;

  private CountedIds ids = new CountedIds();
  private final WindowHistory history = new WindowHistory();
  private final WireWriter buffer = new WireWriter(256);
  private WindowState state = new WindowState();
  private long sequence;
  private long catalogVersion;
  private long evicted;
  private long evictedAt;
  private long hash;

  /** The values that a message got for one access. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Result(long window, boolean counted, byte[] values) {}

  WindowState state() {
    return state;
  }

  WindowHistory history() {
    return history;
  }

  CountedIds ids() {
    return ids;
  }

  /** The number of counted messages. */
  long sequence() {
    return sequence;
  }

  /** The number of keys that were dropped because of the limit in bytes. */
  long evicted() {
    return evicted;
  }

  /** When the last of these keys was dropped, in milliseconds since the epoch; 0 if none was. */
  long evictedAt() {
    return evictedAt;
  }

  /** A hash of all values that messages got. */
  long hash() {
    return hash;
  }

  void use(Overflow store) {
    state.use(new OverflowKeys(store));
    ids.moved().use(store);
  }

  /** Ends the comparison of the keys themselves, because the heap will have only some of them. */
  void beginMoving() {
    hash = 31 * hash + state.checksum();
  }

  private void noteChange(long change, Moment moment) {
    hash = moment.has(EngineFeature.WINDOWS_ON_DISK) ? 31 * hash + change : hash;
  }

  FactsOutcome apply(FactsCommand.Count count, FactsLimits limits, Moment moment) {
    long answerBytes = 0;
    for (WindowedMessage message : count.messages()) {
      answerBytes += message.answerBytesMax();
    }
    if (answerBytes <= WindowedMessage.ANSWER_BYTES_MAX
        || moment.has(EngineFeature.WINDOWS_ON_DISK)) {
      return apply(count, limits, moment, _ -> true);
    }
    CountedIds remaining = rehearse(count, limits, moment);
    return apply(count, limits, moment, message -> remaining.find(message) != null);
  }

  /**
   * Returns the ids that remain after a command, and changes nothing. Releases up to 2.2.0 have
   * written commands whose values do not fit into the heap at once. Those of the other ids need not
   * be kept, and the state is still the same as on a replica of such a release.
   */
  private CountedIds rehearse(FactsCommand.Count count, FactsLimits limits, Moment moment) {
    Windows trial = new Windows();
    trial.ids = ids.withoutValues();
    trial.state =
        state.copyFor(count.messages().stream().flatMap(it -> it.accesses().stream()).toList());
    var _ = trial.apply(count, limits, moment, _ -> false);
    return trial.ids;
  }

  private FactsOutcome apply(
      FactsCommand.Count count,
      FactsLimits limits,
      Moment moment,
      Predicate<WindowedMessage> keepsValues) {
    catalogVersion = Math.max(catalogVersion, count.catalogVersion());
    history.removed().watch(count.reversible(), sequence);
    ids.begin(count);
    List<WindowValues> values = new ArrayList<>(count.messages().size());
    long answerBytes = 0;
    WindowedMessage noted = null;
    for (WindowedMessage message : count.messages()) {
      CountedIds.Counted first =
          moment.has(EngineFeature.PRIVATE_GENERATED_IDS)
              ? ids.find(message)
              : ids.findAlsoGenerated(message);
      TimeBounds bounds = moment.bounds(message.receivedAt());
      boolean isNew = first == null && message.origin() != WindowedMessage.Origin.ACCEPTED;
      if (isNew && moment.has(EngineFeature.WINDOW_FILLS) && !beginsAlike(noted, message)) {
        noteBeginning(message);
        noted = message;
      }
      WindowValues answer =
          isNew
              ? count(message, bounds, count.reversible(), keepsValues.test(message))
              : repeat(message, first, moment);
      answerBytes += answer.bytes();
      if (answerBytes <= ANSWER_BYTES_MAX) {
        values.add(answer);
      }
    }
    long now = count.messages().isEmpty() ? evictedAt : count.messages().getLast().receivedAt();
    shrink(limits, now, moment);
    return answerBytes <= ANSWER_BYTES_MAX
        ? new FactsOutcome.Counted(values)
        : new FactsOutcome.CountedWithoutValues();
  }

  /** The messages of a batch mostly count in the same windows at the same times. */
  private static boolean beginsAlike(@Nullable WindowedMessage noted, WindowedMessage next) {
    if (noted == null
        || noted.receivedAt() != next.receivedAt()
        || noted.accesses().size() != next.accesses().size()) {
      return false;
    }
    for (int i = 0; i < next.accesses().size(); i++) {
      WindowAccess one = noted.accesses().get(i);
      WindowAccess other = next.accesses().get(i);
      if (one.window().id() != other.window().id()
          || one.counts() != other.counts()
          || one.time(noted.time()) != other.time(next.time())) {
        return false;
      }
    }
    return true;
  }

  private void noteBeginning(WindowedMessage message) {
    for (WindowAccess access : message.accesses()) {
      if (access.counts()) {
        history.counting(
            access.window().id(), message.receivedAt(), access.time(message.time()), state);
      }
    }
  }

  private WindowValues count(
      WindowedMessage message, TimeBounds bounds, List<Long> reversible, boolean keepsValues) {
    List<byte[]> results = new ArrayList<>(message.accesses().size());
    buffer.clear();
    for (WindowAccess access : message.accesses()) {
      byte[] values = state.apply(access, message.time(), bounds);
      results.add(values);
      buffer.i64(access.window().id());
      buffer.flag(access.counts());
      buffer.bytes(values);
      if (!reversible.isEmpty() && reversible.contains(access.window().id())) {
        Contributions.write(access, message, buffer);
      }
    }
    sequence++;
    hash = 31 * hash + Xxh64.hash(buffer.buffer(), 0, buffer.size());
    ids.add(message, sequence, buffer.toByteArray(), keepsValues);
    return new WindowValues(sequence, results, false);
  }

  private WindowValues repeat(
      WindowedMessage message, CountedIds.@Nullable Counted first, Moment moment) {
    WindowValues values = read(message, first, moment);
    if (first != null && !values.conflict()) {
      byte[] changed = Contributions.repeat(first.values(), message.basis());
      if (changed != null) {
        ids.replace(ids.ownerOfFound(message), first, changed);
      }
    }
    return values;
  }

  /** A message whose id is forgotten stays counted. */
  void uncount(Uncount.Message message, Moment moment) {
    CountedIds.Counted counted = ids.find(message.owner(), message.id());
    if (counted != null && counted.sequence() == message.sequence()) {
      noteChange(message.sequence(), moment);
      ids.replace(
          message.owner(),
          counted,
          Contributions.settle(
              counted.values(),
              message.windows(),
              state,
              key -> history.removed().hasKept(key, message.sequence())));
    }
  }

  /**
   * Returns the values that a message would get, and changes nothing. The id can be a generated
   * one, because an explanation knows only the id of a receipt.
   */
  WindowValues preview(WindowedMessage message, Moment moment) {
    return read(message, ids.findAlsoGenerated(message), moment);
  }

  /** Returns the values that a message would get after others, which may be counted already. */
  WindowValues previewAfter(List<WindowedMessage> earlier, WindowedMessage message, Moment moment) {
    if (earlier.isEmpty() || ids.findAlsoGenerated(message) != null) {
      return preview(message, moment);
    }
    Windows trial = new Windows();
    trial.state = state.copyFor(message.accesses());
    for (WindowedMessage other : earlier) {
      // An id that may be on disk counts as new, because event loops must not read it.
      boolean isCounted = !ids.mayNeedStore(other) && ids.find(other) != null;
      if (!isCounted
          && other.origin() != WindowedMessage.Origin.ACCEPTED
          && trial.ids.find(other) == null) {
        var _ = trial.count(other, moment.bounds(other.receivedAt()), List.of(), true);
      }
    }
    return trial.preview(message, moment);
  }

  /** Returns false only if {@link #preview} finds nothing on disk. Never blocks. */
  boolean mayNeedStore(WindowedMessage message, Moment moment) {
    TimeBounds bounds = moment.bounds(message.receivedAt());
    return ids.mayNeedStore(message)
        || message.accesses().stream().anyMatch(access -> state.mayNeedStore(access, bounds));
  }

  /** Returns the first values of a repeated message. Windows that are newer do not count it. */
  private WindowValues read(
      WindowedMessage message, CountedIds.@Nullable Counted first, Moment moment) {
    if (first != null && differ(first.bodyHash(), message.bodyHash(), moment)) {
      return WindowValues.CONFLICT;
    }
    TimeBounds bounds = moment.bounds(message.receivedAt());
    List<Result> earlier = new ArrayList<>();
    WireReader in = new WireReader(first == null ? new byte[0] : first.values());
    while (in.remaining() > 0) {
      earlier.add(new Result(in.i64(), in.flag(), in.bytes()));
    }
    List<byte[]> results = new ArrayList<>();
    for (WindowAccess access : message.accesses()) {
      byte[] known = take(earlier, access);
      results.add(known == null ? state.peek(access, message.time(), bounds) : known);
    }
    return first == null
        ? new WindowValues(0, results, false)
        : new WindowValues(
            first.sequence(),
            results,
            false,
            first.at(),
            Contributions.uncounted(first.values()),
            !earlier.isEmpty() && earlier.getFirst().window() == ERASED);
  }

  private static boolean differ(long first, long later, Moment moment) {
    return first != 0
        && later != 0
        && first != later
        && (!moment.has(EngineFeature.HASHES_OF_STORED_FIELDS)
            || PartialHash.areComparable(first, later));
  }

  /** Forgets the values and the hash of a counted message. Its id stays, so it counts only once. */
  void erase(Forget.Message message, long until) {
    ids.moved().removeExpired(message.id());
    for (String owner : List.of(message.client(), CountedIds.GENERATED)) {
      CountedIds.Counted counted = ids.find(owner, message.id());
      if (counted != null && counted.at() <= until) {
        buffer.clear();
        for (WireReader in = new WireReader(counted.values()); in.remaining() > 0; ) {
          Result result = new Result(in.i64(), in.flag(), in.bytes());
          buffer.i64(ERASED);
          buffer.flag(false);
          buffer.bytes(new byte[result.values().length]);
        }
        ids.replace(
            owner,
            new CountedIds.Counted(
                counted.id(), 0, counted.at(), counted.sequence(), counted.values()),
            buffer.toByteArray());
      }
    }
  }

  /** Keys are not compared, because the key of a calendar window changes with the time. */
  private static byte @Nullable [] take(List<Result> earlier, WindowAccess access) {
    for (int i = 0; i < earlier.size(); i++) {
      Result result = earlier.get(i);
      if (result.window() == access.window().id() && result.counted() == access.counts()) {
        return earlier.remove(i).values();
      }
    }
    return null;
  }

  FactsOutcome apply(WindowCommand command, FactsLimits limits, Moment moment) {
    return switch (command) {
      case WindowCommand.Reset(WindowAccess key) -> {
        state.reset(key);
        history.reset(key, sequence);
        noteChange(key.keyLow(), moment);
        yield new FactsOutcome.Done();
      }
      case WindowCommand.FillPart part -> {
        FactsOutcome outcome =
            history.add(part, moment.now(), limits.latenessMillis(), fillBytesMax(limits, moment));
        if (moment.has(EngineFeature.WINDOWS_ON_DISK)) {
          move(limits);
        }
        yield outcome;
      }
      case WindowCommand.FinishFill finish -> {
        catalogVersion = Math.max(catalogVersion, finish.catalogVersion());
        yield history.finish(finish, state);
      }
    };
  }

  /** Unfinished fills stay in the heap. Keys that can move make room for them. */
  private long fillBytesMax(FactsLimits limits, Moment moment) {
    return limits.windowBytes() - (moment.has(EngineFeature.WINDOWS_ON_DISK) ? 0 : state.bytes());
  }

  /** Drops removed windows and expired data. Returns false if more data has expired. */
  boolean apply(FactsCommand.Maintain maintain, Moment moment) {
    // A coordinator with a newer catalog may have counted in a window that the leader lacks.
    if (maintain.catalogVersion() >= catalogVersion) {
      Set<Long> windows = new TreeSet<>(maintain.windows());
      state.retain(windows);
      history.removed().retain(windows);
      if (EngineFeature.WINDOW_FILLS.isIn(maintain.level())) {
        history.retain(windows, maintain.wall(), state);
      }
    }
    history.dropIdle(maintain.now());
    FactsLimits limits = maintain.limits();
    if (moment.has(EngineFeature.WINDOWS_ON_DISK)) {
      state.hideExpired(maintain.now() - limits.latenessMillis());
      ids.hideExpired(sequence, maintain.now(), limits.idMillis());
    }
    long latest = moment.bounds(maintain.wall()).latest();
    state.postponeAfter(latest, EXPIRED_MAX);
    int keys = state.expire(maintain.now() - limits.latenessMillis(), EXPIRED_MAX);
    boolean allIds = ids.expire(maintain.now(), limits.idMillis(), latest, EXPIRED_MAX);
    evictedAt = evictedAt > latest ? maintain.wall() : evictedAt;
    shrink(limits, maintain.wall(), moment);
    return allIds && keys < EXPIRED_MAX;
  }

  private void move(FactsLimits limits) {
    state.move(limits.windowBytes() - history.openBytes());
    ids.move(limits.idBytes());
  }

  private void shrink(FactsLimits limits, long now, Moment moment) {
    history.makeRoom(fillBytesMax(limits, moment));
    if (moment.has(EngineFeature.WINDOWS_ON_DISK)) {
      move(limits);
      return;
    }
    int keys =
        state.evict(
            limits.windowBytes(),
            (window, keyHigh, keyLow, filled) -> {
              history.lost(window, now);
              if (!filled) {
                history.removed().add(window, keyHigh, keyLow, sequence);
              }
            });
    evicted += keys;
    evictedAt = keys > 0 ? now : evictedAt;
    ids.shrink(limits);
  }

  LogMachine.Snapshot copy() {
    long[] numbers = {sequence, catalogVersion, evicted, evictedAt, hash};
    var keys = state.snapshot();
    LogMachine.Snapshot counted = ids.copy();
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      for (long number : numbers) {
        out.writeLong(number);
      }
      keys.writeTo(out);
      counted.writeTo(out);
    };
  }

  /** Returns a copy of the few numbers that describe the moved and the expired data. */
  LogMachine.Snapshot copyMoved() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      state.writeMoved(out);
      ids.moved().writeTo(out);
    } catch (IOException impossible) {
      throw new IllegalStateException("an array takes all bytes", impossible);
    }
    return bytes::writeTo;
  }

  void restoreMoved(DataInputStream in) throws IOException {
    state.restoreMoved(in);
    ids.moved().restore(in);
  }

  void restore(DataInputStream in) throws IOException {
    sequence = in.readLong();
    catalogVersion = in.readLong();
    evicted = in.readLong();
    evictedAt = in.readLong();
    hash = in.readLong();
    state = WindowState.readFrom(in);
    ids.restore(in);
  }
}
