package io.distric.storage.journal;

import io.distric.api.ErasedIds;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.config.JournalConfig;
import io.distric.protocol.EventBatch;
import io.distric.protocol.JournalPart;
import io.distric.storage.EventJournal;
import io.distric.storage.JournalHold;
import io.distric.storage.MessageQuery;
import io.distric.storage.RetentionLimit;
import io.distric.storage.block.DecisionBlock;
import io.distric.storage.block.HiddenDecisions;
import io.distric.storage.format.Expiries;
import io.distric.storage.format.RecordEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event journal of one partition, in a folder of segment files. One thread appends. Other
 * threads can read, sync and close it; these methods block.
 *
 * <p>Appending does not call fsync. Events that a crash of the machine destroys are written again
 * when the replicated log is applied from its last snapshot. For this reason, {@link #sync} must be
 * called before a snapshot is valid.
 *
 * <p>After a failed write, for example on a full disk, {@link #append} throws until {@link #reopen}
 * is called. Otherwise events could be missing in the middle of the journal.
 */
public final class FileJournal implements EventJournal {

  private static final Logger LOG = LoggerFactory.getLogger(FileJournal.class);

  /** After this many new bytes, a background thread calls fsync, so that {@link #sync} is fast. */
  private static final long FORCE_BYTES = 8 << 20;

  final int partition;
  private final JournalConfig config;
  private final InstantSource clock;
  private final SegmentFolder folder;
  private final SegmentMaintenance maintenance;
  final SegmentList segments;
  private final RecordEncoder encoder;
  private final RetentionLimit found;
  private final HiddenIds hidden;
  private final JournalHold hold;
  private final JournalRepair repair;
  final GapReplay replay;

  /** Held while the end of the journal is stored, see {@link SegmentFolder#mark}. */
  private final ReentrantLock marking = new ReentrantLock();

  private volatile FileChannel channel;

  /** Length of the active segment at the last fsync. */
  private long forcedAt;

  private volatile long lastIndex;

  /** All log entries up to this index were appended, also those without events. */
  private volatile long completeTo;

  private volatile String failure = "";

  private volatile RetentionLimit limit;
  private volatile boolean overfull;

  /** Null if only whole segments are deleted by age. */
  private volatile @Nullable AgeLimit upperLimit;

  volatile Supplier<HiddenDecisions> hiddenDecisions = () -> HiddenDecisions.NONE;

  private FileJournal(
      int partition,
      JournalConfig config,
      InstantSource clock,
      SegmentFolder folder,
      JournalHold hold)
      throws IOException {
    this.hold = hold;
    this.partition = partition;
    this.config = config;
    this.clock = clock;
    this.folder = folder;
    encoder = new RecordEncoder(config.messages());
    limit = new RetentionLimit(config.retention(), config.retentionBytes());
    maintenance = new SegmentMaintenance("journal-" + partition, folder, this::failed);
    segments = new SegmentList(folder, maintenance);
    segments.open(Long.MAX_VALUE);
    hidden = new HiddenIds(folder.erased(), folder.damage);
    found = Retention.shownBy(Retention.parts(segments(), hold.againstAge()));
    repair = new JournalRepair(this, folder, segments);
    replay = new GapReplay(this, clock);
    openActive();
    retain(Long.MAX_VALUE);
  }

  /**
   * Opens the journal of a partition. Creates it if it does not exist.
   *
   * @param dir folder of this partition's journal
   * @param config section {@code journal}
   * @param clock clock for the age of segments; if it is too far ahead, all segments are deleted
   * @throws IOException if the journal cannot be opened; the message tells operators what to do
   */
  public static FileJournal open(Path dir, int partition, JournalConfig config, InstantSource clock)
      throws IOException {
    return new FileJournal(
        partition, config, clock, new SegmentFolder(dir, partition), JournalHold.open(dir, false));
  }

  /** Opens a journal that keeps the events which the history database lacks, see {@link #hold}. */
  public static FileJournal openHeld(
      Path dir, int partition, JournalConfig config, InstantSource clock) throws IOException {
    return new FileJournal(
        partition, config, clock, new SegmentFolder(dir, partition), JournalHold.open(dir, true));
  }

  @Override
  public void reopen() throws IOException {
    replay.continueAfter(0);
    if (failure.isEmpty()) {
      return;
    }
    segments.beginCopy();
    marking.lock();
    try {
      reopenFiles();
    } finally {
      marking.unlock();
      segments.endCopy();
    }
  }

  private synchronized void reopenFiles() throws IOException {
    maintenance.awaitIdle();
    channel.close();
    segments.reopen();
    openActive();
    LOG.warn("The event journal of {} works again after index {}", folder.owner(), lastIndex);
    failure = "";
  }

  private void openActive() throws IOException {
    lastIndex = active().extent().lastIndex();
    completeTo = folder.marks().completeTo(lastIndex);
    channel = active().openForWriting();
    forcedAt = active().extent().length();
  }

  @Override
  public void append(EventBatch batch, List<InstanceRecord> finished) {
    append(batch, finished, _ -> Expiries.NEVER);
  }

  @Override
  public void append(
      EventBatch batch, List<InstanceRecord> finished, ToLongFunction<UUID> retentions) {
    boolean nothing = batch.events().isEmpty() && finished.isEmpty();
    Expiries expiries = nothing ? Expiries.NONE : Expiries.of(batch.events(), finished, retentions);
    Supplier<List<ByteBuffer>> frame = () -> encoder.encodeInParts(batch, finished, expiries);
    replay.offer(batch.index(), nothing ? null : frame);
    if (nothing || batch.index() <= lastIndex) {
      completeTo = Math.max(lastIndex, batch.index());
      return;
    }
    List<String> messages = config.messages() ? SegmentReads.messageIds(batch.events()) : List.of();
    Iterable<UUID> ids = () -> finished.stream().map(InstanceRecord::id).iterator();
    append(
        frame.get(),
        (segment, from, to) -> {
          segment.expires(expiries.min());
          segment.note(batch.index(), from, to, ids, messages);
        });
  }

  /** Appends the decisions of a log entry after {@link #lastIndex}. */
  void append(long index, DecisionBlock block) {
    List<ByteBuffer> frame = List.of(ByteBuffer.wrap(block.frame(index)));
    append(frame, (segment, from, to) -> segment.note(index, from, to, block));
  }

  private void append(List<ByteBuffer> frame, Segment.Registration registration) {
    if (!failure.isEmpty()) {
      throw new UncheckedIOException(stopped());
    }
    try {
      write(frame, registration);
    } catch (IOException failed) {
      failed("writing to '" + active().file() + "' failed: " + failed);
      throw new UncheckedIOException(failed);
    }
  }

  private synchronized void write(List<ByteBuffer> frame, Segment.Registration registration)
      throws IOException {
    Segment segment = active();
    long from = segment.extent().length();
    if (from >= config.segmentBytes()) {
      segment = roll(segment.extent().lastIndex() + 1);
      from = segment.extent().length();
    }
    long to = from;
    for (ByteBuffer part : frame) {
      while (part.hasRemaining()) {
        to += channel.write(part, to);
      }
    }
    registration.note(segment, from, to);
    lastIndex = segment.extent().lastIndex();
    completeTo = lastIndex;
    if (to - forcedAt > FORCE_BYTES) {
      forcedAt = to;
      maintenance.force(channel);
    }
  }

  /**
   * Starts a new segment at a later index. The gap between the two segments shows which events are
   * missing.
   */
  @Override
  public synchronized void restored(long index) throws IOException {
    replay.continueAfter(index);
    if (completeTo == JournalMarks.UNKNOWN) {
      // Data of a release that had no clusters: the snapshot was written by this node.
      completeTo = Math.max(lastIndex, index);
    }
    if (index <= completeTo) {
      return;
    }
    repair.skipped(new Gap(lastIndex + 1, index));
    roll(index + 1);
    lastIndex = index;
    completeTo = index;
  }

  @Override
  public List<Gap> gaps() {
    long first = Math.min(unexpired(), hold.againstAge());
    return segments.gaps().stream().filter(gap -> gap.to() >= first).toList();
  }

  /** Reads events for a coordinator that does not have them. Any thread. */
  public JournalPart part(long from, long to) throws IOException {
    long complete = completeTo == JournalMarks.UNKNOWN ? lastIndex : completeTo;
    JournalFilter filter = filter();
    return repair.read(now -> SegmentReads.part(now, filter, from, Math.min(to, complete)));
  }

  /**
   * Begins to fill a gap. The same thread must close the result.
   *
   * @param from first log entry, in one of the {@link #gaps}
   */
  public GapFiller fill(long from) throws IOException {
    return new GapFiller(this, segments, folder, partition, from, config.segmentBytes());
  }

  public JournalRepair repair() {
    return repair;
  }

  @Override
  public void hide(ErasedIds erased, long index) {
    if (hidden.update(erased, index)) {
      maintenance.store(hidden);
    }
  }

  public HiddenIds hidden() {
    return hidden;
  }

  /** Returns what exists at the moment. Take it before the segments. */
  JournalFilter filter() throws IOException {
    long now = clock.millis();
    AgeLimit age = upperLimit;
    long first = age == null ? 0 : repair.read(all -> age.advance(all, now));
    return new JournalFilter(
        hidden.ids(), now, first, Math.min(first, hold.againstAge()), hiddenDecisions.get());
  }

  private long unexpired() {
    AgeLimit age = upperLimit;
    return age == null ? 0 : age.first();
  }

  /**
   * Removes the records that are erased or expired at the time of the call from all files. Changes
   * only the files that have such records. Blocks its caller, but not those who append or read.
   */
  public void rewrite() throws IOException {
    new JournalRewrite(this, segments, folder, filter()).run();
  }

  /** Begins a new segment, unless another one has become the active one. */
  synchronized void closeActive(Segment segment) throws IOException {
    if (!failure.isEmpty()) {
      throw stopped();
    }
    if (segment.equals(active())) {
      roll(segment.extent().lastIndex() + 1);
    }
  }

  private Segment roll(long base) throws IOException {
    Segment full = active();
    full.changed(RecordTimes.notBefore(full, clock.instant()));
    maintenance.seal(full, channel, base);
    Segment next;
    try {
      next = folder.create(base);
      channel = next.openForWriting();
    } catch (IOException failed) {
      failed("creating the file after '" + full.file() + "' failed: " + failed);
      throw failed;
    }
    forcedAt = next.extent().length();
    segments.insert(next);
    retain(Long.MAX_VALUE);
    return next;
  }

  /**
   * Deletes the oldest segments, by age and size. Any thread.
   *
   * @param bytesMax maximum size of the journal, if this is less than its limit
   */
  public void retain(long bytesMax) {
    RetentionLimit current = limit;
    long bytes = Math.min(bytesMax, current.bytes());
    Instant since = clock.instant().minus(current.age());
    segments.removeOldest(all -> Retention.surplus(all, hold, bytes, since));
    overfull = Retention.heldBytes(segments(), hold) - config.segmentBytes() > current.bytes();
  }

  /**
   * Replaces the limit of the configuration, from the next {@link #retain} on. Any thread.
   *
   * @param upper whether reads hide each entry at its age, and {@link #rewrite} removes it
   */
  public synchronized void limit(RetentionLimit other, boolean upper) {
    limit = other;
    AgeLimit old = upperLimit;
    if (!upper || old == null || !old.age().equals(other.age())) {
      upperLimit = upper ? new AgeLimit(other.age()) : null;
    }
  }

  @Override
  public RetentionLimit found() {
    return found;
  }

  public JournalHold hold() {
    return hold;
  }

  /** Stores the beginning of the first held segment for the next start. Any thread. */
  public void storeHold() throws IOException {
    List<Segment> all = segments();
    hold.store(Math.min(hold.againstSize(), all.get(Retention.unheld(all, hold)).base()));
  }

  @Override
  public boolean isOverfull() {
    return overfull;
  }

  @Override
  public long lastIndex() {
    return lastIndex;
  }

  @Override
  public long firstIndex() {
    return lastIndex == 0 ? 0 : Math.max(Math.max(1, unexpired()), segments().getFirst().base());
  }

  @Override
  public long completeSince() throws IOException {
    AgeLimit age = upperLimit;
    boolean byAge = filter().eventsFrom() >= Math.max(1, segments().getFirst().base());
    return age != null && byAge ? age.completeSince() : EventJournal.super.completeSince();
  }

  @Override
  public void sync() throws IOException {
    marking.lock();
    try {
      long complete = completeTo;
      long index = lastIndex;
      maintenance.sync(channel);
      if (!failure.isEmpty()) {
        throw stopped();
      }
      folder.mark(index, complete);
    } finally {
      marking.unlock();
    }
    retain(Long.MAX_VALUE);
  }

  @Override
  public List<EventBatch> read(long index, int eventsMax) throws IOException {
    JournalFilter filter = filter();
    return repair.read(now -> SegmentReads.read(now, filter, partition, index, eventsMax));
  }

  /** The finished instance with an id. */
  Optional<InstanceRecord> find(UUID id) throws IOException {
    JournalFilter filter = filter();
    return repair.read(now -> SegmentReads.find(now, filter, id));
  }

  /** The last accepted message that a query selects. */
  Optional<Event.MessageAccepted> message(MessageQuery query) throws IOException {
    JournalFilter filter = filter();
    return repair.read(now -> SegmentReads.message(now, filter, query));
  }

  /** The segments, oldest first. */
  List<Segment> segments() {
    return segments.all();
  }

  @Override
  public String failure() {
    return failure;
  }

  public long bytes() {
    return segments().stream().mapToLong(Segment::bytes).sum();
  }

  @Override
  public void close() throws IOException {
    try {
      sync();
    } finally {
      maintenance.close();
      channel.close();
    }
  }

  private IOException stopped() {
    return new IOException(
        "the event journal of %s has stopped: %s".formatted(folder.owner(), failure));
  }

  private Segment active() {
    return segments().getLast();
  }

  private void failed(String why) {
    if (failure.isEmpty()) {
      LOG.error(
          "The event journal of {} stopped: {}. Check the disk. The node opens the"
              + " journal again when the disk works",
          folder.owner(),
          why);
      failure = why;
    }
  }
}
