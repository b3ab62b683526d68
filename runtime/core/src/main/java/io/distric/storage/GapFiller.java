package io.distric.storage;

import io.distric.codec.WireWriter;
import io.distric.protocol.EventBatch;
import io.distric.protocol.JournalPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes events of other coordinators into a gap of a journal. They become visible together, as a
 * segment. Confined to one thread.
 */
public final class GapFiller implements AutoCloseable {

  private final SegmentFolder folder;
  private final int partition;
  private final long from;
  private final long bytesMax;
  private final Consumer<Segment> ready;
  private final Path copy;
  private final FileChannel channel;
  private long next;
  private Instant changed = Instant.EPOCH;

  /**
   * Creates an empty file.
   *
   * @param from first log entry to write
   * @param bytesMax size at which the segment is full
   * @param ready receives the complete segment
   */
  GapFiller(SegmentFolder folder, int partition, long from, long bytesMax, Consumer<Segment> ready)
      throws IOException {
    this.folder = folder;
    this.partition = partition;
    this.from = from;
    this.bytesMax = bytesMax;
    this.ready = ready;
    this.next = from;
    copy = folder.createCopy();
    channel = FileChannel.open(copy, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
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
    write(ByteBuffer.wrap(part.frames()));
    changed = Instant.ofEpochMilli(part.changed());
    next = part.to() + 1;
  }

  private void write(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  /**
   * Adds the events to the journal.
   *
   * @throws IOException if they are damaged, or cannot be written
   */
  public void finish() throws IOException {
    Segment segment = folder.adopt(copy, from);
    long end = channel.size();
    if (segment.extent().length() != end || segment.extent().lastIndex() >= next) {
      segment.delete(folder.index(from));
      throw new IOException(
          "the events of log entries %d to %d are damaged".formatted(from, next - 1));
    }
    if (segment.extent().lastIndex() < next - 1) {
      // Without this frame, the last entries, which have no events, would be a gap.
      EventBatch nothing = new EventBatch(partition, next - 1, List.of());
      WireWriter frame = new RecordEncoder(false).encode(nothing, List.of());
      write(ByteBuffer.wrap(frame.buffer(), 0, frame.size()));
      segment.note(next - 1, end, channel.size(), List.of(), List.of());
    }
    channel.force(true);
    Files.setLastModifiedTime(segment.file(), FileTime.from(changed));
    segment.changed(changed);
    segment.seal(folder.index(from));
    folder.sync();
    ready.accept(segment);
  }

  /** Deletes the events if {@link #finish} was not called. */
  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(copy);
  }
}
