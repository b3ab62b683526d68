package io.distric.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.distric.api.Event;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the segment files of a journal. Opens, repairs and creates segments. Used by one
 * thread at a time.
 */
final class SegmentFolder {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentFolder.class);
  private static final long MAGIC = 0x4443_4a52_4e4c_3031L;
  private static final String SEGMENT = ".journal";
  private static final String INDEX = ".index";
  private static final int MARK_BYTES = 12;

  /** Older releases did not store up to which index the journal is complete. */
  static final long UNKNOWN = Long.MAX_VALUE;

  private final Path dir;
  private final int partition;

  SegmentFolder(Path dir, int partition) {
    this.dir = dir;
    this.partition = partition;
  }

  /**
   * Opens all segments, in order. New frames go into the last one.
   *
   * <p>After a crash, the first incomplete frame and everything after it are deleted, because the
   * replicated log still contains these events. If a frame is damaged that was already on disk, its
   * events are lost: the damage is reported, and the later frames are kept.
   *
   * @param trusted frames after this index are deleted too, unless their segment is sealed
   */
  List<Segment> open(long trusted) throws IOException {
    Files.createDirectories(dir);
    List<Segment> segments = new ArrayList<>();
    List<Long> bases = bases();
    for (int i = 0; i < bases.size(); i++) {
      boolean last = i == bases.size() - 1;
      Segment segment = open(bases.get(i), last, trusted);
      segments.add(segment);
      if (segment.extent().length() == Files.size(segment.file())) {
        continue;
      }
      if (!last && bases.get(i + 1) <= marked()) {
        reportHole(segment, bases.get(i + 1));
        continue;
      }
      cut(segment);
      for (long later : bases.subList(i + 1, bases.size())) {
        new Segment(path(later), later).delete(index(later));
      }
      break;
    }
    if (segments.isEmpty() || segments.getLast().sealed()) {
      segments.add(create(segments.isEmpty() ? 0 : segments.getLast().extent().lastIndex() + 1));
    }
    return segments;
  }

  /** Deletes the oldest segments of a journal that is not open. */
  void retain(long bytesMax, Duration age) throws IOException {
    if (!Files.exists(dir)) {
      return;
    }
    List<Long> bases = bases();
    List<Retention.Part> parts = new ArrayList<>();
    Instant last = Instant.EPOCH;
    for (long base : bases) {
      last = Files.getLastModifiedTime(path(base)).toInstant();
      long index = Files.exists(index(base)) ? Files.size(index(base)) : 0;
      parts.add(new Retention.Part(Files.size(path(base)) + index, last, false));
    }
    for (long base : bases.subList(0, Retention.surplus(parts, bytesMax, last.minus(age)))) {
      new Segment(path(base), base).delete(index(base));
    }
  }

  /** Creates the file of a new segment. */
  Segment create(long base) throws IOException {
    create(path(base));
    return new Segment(path(base), base);
  }

  /** Creates a file for the events of another coordinator, see {@link #adopt}. */
  Path createCopy() throws IOException {
    Path copy = dir.resolve("copy");
    create(copy);
    return copy;
  }

  /** Makes a copy a segment, which the caller has to seal. It may replace an empty one. */
  Segment adopt(Path copy, long base) throws IOException {
    Files.move(copy, path(base), ATOMIC_MOVE, REPLACE_EXISTING);
    return scan(path(base), base, true, Long.MAX_VALUE);
  }

  private void create(Path file) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(Segment.HEADER_BYTES);
    Files.write(
        file, header.putLong(MAGIC).putInt(RecordEncoder.VERSION).putInt(partition).array());
  }

  /** The index file of the segment that begins with a log entry. */
  Path index(long base) {
    return dir.resolve(name(base) + INDEX);
  }

  /**
   * Stores up to which index the journal is complete on disk.
   *
   * @param index last index with events
   * @param complete all log entries up to this index were appended
   */
  void mark(long index, long complete) throws IOException {
    ByteBuffer marks = ByteBuffer.allocate(2 * MARK_BYTES);
    marks.putLong(index).putInt(crc(index)).putLong(complete).putInt(crc(complete)).flip();
    try (FileChannel channel =
        FileChannel.open(
            dir.resolve("synced"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(marks, 0);
      channel.force(true);
    }
  }

  /** Last log index whose events were certainly on disk; 0 if unknown. */
  long marked() throws IOException {
    ByteBuffer marks = marks();
    return marks.remaining() < MARK_BYTES ? 0 : readMark(marks);
  }

  /** The index up to which all log entries were appended; {@link #UNKNOWN} in older data. */
  long markedComplete() throws IOException {
    ByteBuffer marks = marks();
    if (marks.remaining() < 2 * MARK_BYTES) {
      return marks.hasRemaining() ? UNKNOWN : 0;
    }
    return readMark(marks.position(MARK_BYTES));
  }

  private ByteBuffer marks() throws IOException {
    Path file = dir.resolve("synced");
    return ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
  }

  /** Reads an index and its checksum. Returns 0 if they are damaged. */
  private static long readMark(ByteBuffer marks) {
    long index = marks.getLong();
    return marks.getInt() == crc(index) ? index : 0;
  }

  void sync() throws IOException {
    DurableFile.force(dir);
  }

  private Segment open(long base, boolean last, long trusted) throws IOException {
    Path file = path(base);
    Optional<SegmentIndexFile.Loaded> loaded =
        SegmentIndexFile.load(index(base), Segment.BLOCK_BYTES);
    Segment segment;
    if (loaded.isPresent() && loaded.get().summary().length() == Files.size(file)) {
      segment = new Segment(file, base, loaded.get());
    } else {
      segment = scan(file, base, last, trusted);
    }
    segment.changed(Files.getLastModifiedTime(file).toInstant());
    return segment;
  }

  private Segment scan(Path file, long base, boolean last, long trusted) throws IOException {
    long size = Files.size(file);
    if (size < Segment.HEADER_BYTES) {
      return create(base);
    }
    requireHeader(file);
    Segment segment = new Segment(file, base);
    try (FrameReader frames = new FrameReader(file, Segment.HEADER_BYTES, size)) {
      while (frames.next() && frames.index() <= trusted) {
        RecordReader payload = frames.payload();
        List<String> messages =
            SegmentReads.messages(payload).stream().map(Event.MessageAccepted::messageId).toList();
        segment.note(frames.index(), frames.offset(), frames.endOffset(), ids(payload), messages);
      }
    }
    if (!last && segment.extent().length() == size) {
      LOG.info(
          "The index of journal segment '{}' was missing or damaged; it is created again", file);
      segment.seal(index(base));
    }
    return segment;
  }

  private void requireHeader(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer header = ByteBuffer.allocate(Segment.HEADER_BYTES);
      channel.read(header, 0);
      header.flip();
      boolean ours =
          header.remaining() == Segment.HEADER_BYTES
              && header.getLong() == MAGIC
              && header.getInt() == RecordEncoder.VERSION
              && header.getInt() == partition;
      if (!ours) {
        throw new IOException(
            ("'%s' is not a journal segment of partition %d in format %d; restore it from a backup,"
                    + " or move its folder away to start with an empty event journal")
                .formatted(file, partition, RecordEncoder.VERSION));
      }
    }
  }

  private static void reportHole(Segment segment, long next) {
    if (next == segment.extent().lastIndex() + 1) {
      // The next segment has the lost entries, copied from another coordinator.
      return;
    }
    LOG.error(
        "Journal segment '{}' is damaged at byte {}: the events and finished instances of log"
            + " entries {} to {} are lost on this node. Other coordinators, if any, still have"
            + " them. Check the disk",
        segment.file(),
        segment.extent().length(),
        segment.extent().lastIndex() + 1,
        next - 1);
  }

  private static void cut(Segment segment) throws IOException {
    long length = segment.extent().length();
    LOG.warn(
        "Journal segment '{}' is incomplete after byte {} (index {}), probably because the node"
            + " crashed. The incomplete part is deleted; its events come back from the replicated"
            + " log",
        segment.file(),
        length,
        segment.extent().lastIndex());
    try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
      channel.truncate(length);
      channel.force(true);
    }
  }

  private List<Long> bases() throws IOException {
    List<Long> bases = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "*" + SEGMENT)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        bases.add(Long.parseLong(name.substring(0, name.length() - SEGMENT.length())));
      }
    }
    Collections.sort(bases);
    return bases;
  }

  private Path path(long base) {
    return dir.resolve(name(base) + SEGMENT);
  }

  private static String name(long base) {
    return String.format(Locale.ROOT, "%019d", base);
  }

  private static int crc(long index) {
    return SegmentIndexFile.crc(ByteBuffer.allocate(Long.BYTES).putLong(index).flip());
  }

  private static List<UUID> ids(RecordReader payload) {
    return IntStream.range(0, payload.instances()).mapToObj(payload::instanceId).toList();
  }
}
