package io.distric.storage;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.codec.WireWriter;
import io.distric.config.JournalConfig;
import io.distric.protocol.EventBatch;
import io.distric.protocol.JournalPart;
import io.distric.storage.Retention.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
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

  private final int partition;
  private final JournalConfig config;
  private final InstantSource clock;
  private final SegmentFolder folder;
  private final SegmentMaintenance maintenance;
  private final RecordEncoder encoder;
  private final RetentionLimit found;

  /** Held while the end of the journal is stored, see {@link SegmentFolder#mark}. */
  private final ReentrantLock marking = new ReentrantLock();

  private volatile List<Segment> segments;
  private volatile FileChannel channel;

  /** Length of the active segment at the last fsync. */
  private long forcedAt;

  private volatile long lastIndex;

  /** All log entries up to this index were appended, also those without events. */
  private volatile long completeTo;

  private volatile String failure = "";

  /** Events from this index on are not deleted because of their age. */
  private volatile long heldFrom;

  private volatile RetentionLimit limit;

  private FileJournal(
      int partition, JournalConfig config, InstantSource clock, SegmentFolder folder, long heldFrom)
      throws IOException {
    this.heldFrom = heldFrom;
    this.partition = partition;
    this.config = config;
    this.clock = clock;
    this.folder = folder;
    encoder = new RecordEncoder(config.messages());
    limit = new RetentionLimit(config.retention(), config.retentionBytes());
    segments = List.copyOf(folder.open(Long.MAX_VALUE));
    found = Retention.shownBy(segments.stream().map(this::forRetention).toList());
    lastIndex = active().extent().lastIndex();
    completeTo = completeOnDisk();
    channel = openForWriting(active());
    forcedAt = active().extent().length();
    maintenance = new SegmentMaintenance("journal-" + partition, folder, this::failed);
    if (lastIndex < folder.marked()) {
      LOG.error(
          "The event journal of partition {} is damaged: it was on disk up to index {}, but ends at"
              + " {}. The events and finished instances in between are lost on this node. Other"
              + " coordinators, if any, still have them. Check the disk",
          partition,
          folder.marked(),
          lastIndex);
    }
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
        partition, config, clock, new SegmentFolder(dir, partition), Long.MAX_VALUE);
  }

  /**
   * Opens the journal of a partition, and keeps all events until {@link #hold} is called. Until
   * then, it is unknown which instances the history database has.
   */
  public static FileJournal openHeld(
      Path dir, int partition, JournalConfig config, InstantSource clock) throws IOException {
    return new FileJournal(partition, config, clock, new SegmentFolder(dir, partition), 0);
  }

  @Override
  public void reopen() throws IOException {
    if (failure.isEmpty()) {
      return;
    }
    marking.lock();
    try {
      reopenFiles();
    } finally {
      marking.unlock();
    }
  }

  private synchronized void reopenFiles() throws IOException {
    maintenance.awaitIdle();
    channel.close();
    segments = List.copyOf(folder.open(folder.marked()));
    lastIndex = active().extent().lastIndex();
    completeTo = completeOnDisk();
    channel = openForWriting(active());
    forcedAt = active().extent().length();
    LOG.warn(
        "The event journal of partition {} works again and continues after index {}",
        partition,
        lastIndex);
    failure = "";
  }

  private long completeOnDisk() throws IOException {
    boolean damaged = lastIndex < folder.marked();
    return damaged ? lastIndex : Math.max(lastIndex, folder.markedComplete());
  }

  @Override
  public void append(EventBatch batch, List<InstanceRecord> finished) {
    boolean nothing = batch.events().isEmpty() && finished.isEmpty();
    if (nothing || batch.index() <= lastIndex) {
      completeTo = Math.max(lastIndex, batch.index());
      return;
    }
    if (!failure.isEmpty()) {
      throw new UncheckedIOException(stopped());
    }
    try {
      write(batch, finished);
    } catch (IOException failed) {
      failed("writing to '" + active().file() + "' failed: " + failed);
      throw new UncheckedIOException(failed);
    }
  }

  private void write(EventBatch batch, List<InstanceRecord> finished) throws IOException {
    Segment segment = active();
    long from = segment.extent().length();
    if (from >= config.segmentBytes()) {
      segment = roll(segment.extent().lastIndex() + 1);
      from = segment.extent().length();
    }
    WireWriter frame = encoder.encode(batch, finished);
    ByteBuffer bytes = ByteBuffer.wrap(frame.buffer(), 0, frame.size());
    for (long at = from; bytes.hasRemaining(); ) {
      at += channel.write(bytes, at);
    }
    long to = from + frame.size();
    Iterable<UUID> ids = () -> finished.stream().map(InstanceRecord::id).iterator();
    segment.note(batch.index(), from, to, ids, messages(batch));
    lastIndex = batch.index();
    completeTo = lastIndex;
    if (to - forcedAt > FORCE_BYTES) {
      forcedAt = to;
      maintenance.force(channel);
    }
  }

  private List<String> messages(EventBatch batch) {
    List<Event> events = config.messages() ? batch.events() : List.of();
    return SegmentReads.messages(events).stream().map(Event.MessageAccepted::messageId).toList();
  }

  /**
   * Starts a new segment at a later index. The gap between the two segments shows which events are
   * missing.
   */
  @Override
  public void restored(long index) throws IOException {
    if (completeTo == SegmentFolder.UNKNOWN) {
      // Data of a release that had no clusters: the snapshot was written by this node.
      completeTo = Math.max(lastIndex, index);
    }
    if (index <= completeTo) {
      return;
    }
    LOG.warn(
        "Partition {} was restored from a snapshot of another coordinator. Its workflows are"
            + " complete, but this node does not have the events and finished instances of log"
            + " entries {} to {}. It copies them from the other coordinators that still have them",
        partition,
        lastIndex + 1,
        index);
    roll(index + 1);
    lastIndex = index;
    completeTo = index;
  }

  @Override
  public List<Gap> gaps() {
    return SegmentReads.gaps(segments);
  }

  /** Reads events for a coordinator that does not have them. Any thread. */
  public JournalPart part(long from, long to) throws IOException {
    long complete = completeTo == SegmentFolder.UNKNOWN ? lastIndex : completeTo;
    return SegmentReads.part(segments, from, Math.min(to, complete), clock.millis());
  }

  /**
   * Begins to fill a gap. One thread at a time.
   *
   * @param from first log entry, in one of the {@link #gaps}
   */
  public GapFiller fill(long from) throws IOException {
    return new GapFiller(folder, partition, from, config.segmentBytes(), this::insert);
  }

  /** Adds a segment. It can replace an empty one. */
  private synchronized void insert(Segment added) {
    List<Segment> all = new ArrayList<>(segments);
    all.removeIf(segment -> segment.base() == added.base());
    all.add(added);
    all.sort(Comparator.comparingLong(Segment::base));
    segments = List.copyOf(all);
  }

  private Segment roll(long base) throws IOException {
    Segment full = active();
    full.changed(clock.instant());
    maintenance.seal(full, channel);
    Segment next = folder.create(base);
    channel = openForWriting(next);
    forcedAt = next.extent().length();
    insert(next);
    retain(Long.MAX_VALUE);
    return next;
  }

  /**
   * Deletes the oldest segments, by age and size. Any thread.
   *
   * @param bytesMax maximum size of the journal, if this is less than its limit
   */
  public synchronized void retain(long bytesMax) {
    RetentionLimit current = limit;
    int surplus =
        Retention.surplus(
            segments.stream().map(this::forRetention).toList(),
            Math.min(bytesMax, current.bytes()),
            clock.instant().minus(current.age()));
    List<Segment> old = segments.subList(0, surplus);
    segments = List.copyOf(segments.subList(surplus, segments.size()));
    old.forEach(maintenance::delete);
  }

  /** Replaces the limit of the configuration, from the next {@link #retain} on. Any thread. */
  public void limit(RetentionLimit other) {
    limit = other;
  }

  @Override
  public RetentionLimit found() {
    return found;
  }

  private Part forRetention(Segment segment) {
    boolean held = segment.extent().lastIndex() >= heldFrom;
    return new Part(segment.bytes(), segment.changed(), held);
  }

  /**
   * Keeps the events from an index on, also if they are older than the configured age. They are
   * still deleted if the journal exceeds its maximum size. Any thread.
   */
  public void hold(long index) {
    heldFrom = index;
  }

  /**
   * Deletes the oldest segments of a journal that is not open, so that there is space to open it.
   * Ages are relative to the last change of the journal, not to the current time.
   */
  public static void retain(Path dir, JournalConfig config, long bytesMax) throws IOException {
    new SegmentFolder(dir, 0)
        .retain(Math.min(bytesMax, config.retentionBytes()), config.retention());
  }

  /** Deletes the oldest segments of a journal that is not open, only because of its size. */
  public static void shrink(Path dir, long bytesMax) throws IOException {
    new SegmentFolder(dir, 0).retain(bytesMax, ChronoUnit.MILLENNIA.getDuration());
  }

  @Override
  public long lastIndex() {
    return lastIndex;
  }

  @Override
  public long firstIndex() {
    return lastIndex == 0 ? 0 : Math.max(1, segments.getFirst().base());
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
    return SegmentReads.repeated(
        this::segments, now -> SegmentReads.read(now, partition, index, eventsMax));
  }

  /** The finished instance with an id. */
  Optional<InstanceRecord> find(UUID id) throws IOException {
    return SegmentReads.find(segments, id);
  }

  /** The last accepted message that a query selects. */
  Optional<Event.MessageAccepted> message(MessageQuery query) throws IOException {
    return SegmentReads.message(segments, query);
  }

  /** The segments, oldest first. */
  List<Segment> segments() {
    return segments;
  }

  @Override
  public String failure() {
    return failure;
  }

  /** Bytes on disk. */
  public long bytes() {
    return segments.stream().mapToLong(Segment::bytes).sum();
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
        "the event journal of partition %d has stopped: %s".formatted(partition, failure));
  }

  private Segment active() {
    return segments.getLast();
  }

  private void failed(String why) {
    if (failure.isEmpty()) {
      LOG.error(
          "The event journal of partition {} stopped: {}. Check the disk. The node opens the"
              + " journal again when the disk works",
          partition,
          why);
      failure = why;
    }
  }

  private static FileChannel openForWriting(Segment segment) throws IOException {
    return FileChannel.open(segment.file(), StandardOpenOption.WRITE);
  }
}
