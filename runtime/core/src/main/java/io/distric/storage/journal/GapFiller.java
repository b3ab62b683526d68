package io.distric.storage.journal;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.distric.codec.WireWriter;
import io.distric.protocol.EventBatch;
import io.distric.protocol.JournalPart;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.format.RecordEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;

/**
 * Writes events of other coordinators into a gap of a journal. They become visible together, as a
 * segment. Confined to one thread.
 */
public final class GapFiller implements AutoCloseable {

  private final SegmentFolder folder;
  private final int partition;
  private final long from;
  private final long bytesMax;
  private final FileJournal journal;
  private final SegmentList segments;
  private final RecordEncoder encoder = new RecordEncoder(true);
  private final Path copy;
  private final FileChannel channel;
  private long next;
  private boolean damaged;
  private Instant changed = Instant.EPOCH;

  /**
   * Waits until no other thread copies, and creates an empty file.
   *
   * @param from first log entry to write
   * @param bytesMax size at which the segment is full
   */
  GapFiller(
      FileJournal journal,
      SegmentList segments,
      SegmentFolder folder,
      int partition,
      long from,
      long bytesMax)
      throws IOException {
    this.folder = folder;
    this.partition = partition;
    this.from = from;
    this.bytesMax = bytesMax;
    this.journal = journal;
    this.segments = segments;
    this.next = from;
    segments.beginFill(from);
    try {
      copy = folder.createCopy();
      channel = FileChannel.open(copy, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
    } catch (IOException | RuntimeException failed) {
      segments.endFill();
      throw failed;
    }
  }

  /** The log entry after those that were added. */
  public long next() {
    return next;
  }

  /** Whether the remaining entries belong into another segment. */
  public boolean isFull() throws IOException {
    return channel.size() >= bytesMax;
  }

  /** Adds a part that begins with the entry {@link #next}. */
  public void add(JournalPart part) throws IOException {
    if (part.from() != next || part.isEmpty()) {
      throw new IllegalArgumentException(
          "internal error: the part begins at entry %d, not at %d".formatted(part.from(), next));
    }
    // The other coordinator may not have applied an erasure yet.
    JournalFilter filter = journal.filter();
    ByteArrayOutputStream kept = new ByteArrayOutputStream(part.frames().length);
    try (FrameReader frames = new FrameReader(part.frames())) {
      while (frames.next()) {
        filter.copy(frames, encoder, kept);
      }
      damaged |= frames.damaged();
    }
    write(ByteBuffer.wrap(kept.toByteArray()));
    changed = Instant.ofEpochMilli(part.changed());
    next = part.to() + 1;
  }

  private void write(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  /**
   * Adds the events to the journal, unless it has got some of them from another source meanwhile.
   *
   * @throws IOException if they are damaged, or cannot be written
   */
  public void finish() throws IOException {
    if (segments.hasSome(new Gap(from, next - 1))) {
      return;
    }
    Segment segment = folder.describe(copy, SegmentName.of(from));
    long end = channel.size();
    if (damaged || segment.extent().length() != end || segment.extent().lastIndex() >= next) {
      throw new IOException(
          "the events of log entries %d to %d are damaged".formatted(from, next - 1));
    }
    if (segment.extent().lastIndex() < next - 1) {
      // Without this frame, the last entries, which have no events, would be a gap.
      EventBatch nothing = new EventBatch(partition, next - 1, List.of());
      WireWriter frame = encoder.encode(nothing, List.of());
      write(ByteBuffer.wrap(frame.buffer(), 0, frame.size()));
      segment.note(next - 1, end, channel.size(), List.of(), List.of());
    }
    channel.force(true);
    Files.setLastModifiedTime(copy, FileTime.from(changed));
    // The segment may replace an empty one, whose index must never describe the new file.
    segments.awaitFiles();
    Files.deleteIfExists(segment.index());
    Files.move(copy, segment.file(), ATOMIC_MOVE, REPLACE_EXISTING);
    segment.changed(RecordTimes.notBefore(segment, changed));
    segment.seal();
    folder.sync();
    segments.insert(segment);
  }

  /** Deletes the events if {@link #finish} was not called. */
  @Override
  public void close() throws IOException {
    try {
      channel.close();
      Files.deleteIfExists(copy);
    } finally {
      segments.endFill();
    }
  }
}
