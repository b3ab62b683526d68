package io.distric.storage.journal;

import io.distric.codec.Slice;
import io.distric.storage.DurableFile;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.JournalHold;
import io.distric.storage.block.DecisionBlock;
import io.distric.storage.format.RecordDecoder;
import io.distric.storage.format.RecordEncoder;
import io.distric.storage.format.RecordReader;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the segment files of a journal. Opens, repairs and creates segments. Used by one
 * thread at a time.
 */
final class SegmentFolder {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentFolder.class);
  private static final long MAGIC = 0x4443_4a52_4e4c_3031L;
  private static final String COPY = "copy";

  /** The number of the journal of decisions, which no partition has. */
  static final int DECISIONS = 65_535;

  private final Path dir;
  private final int partition;
  private @Nullable JournalMarks marks;
  final JournalDamage damage;

  SegmentFolder(Path dir, int partition) {
    this.dir = dir;
    this.partition = partition;
    this.damage = new JournalDamage(dir, partition);
  }

  /**
   * Opens all segments, in order. New frames go into the last one.
   *
   * <p>After a crash, the first incomplete frame and everything after it are deleted, because the
   * replicated log still contains these events. Damage to frames that may have been on disk becomes
   * a gap, and all intact frames stay.
   *
   * @param trusted frames after this index are deleted too, unless their segment is sealed
   */
  List<Segment> open(long trusted) throws IOException {
    Files.createDirectories(dir);
    List<Segment> segments = new ArrayList<>();
    List<SegmentName> names = names();
    long first = firstBase(names);
    if (names.isEmpty() || first < names.getFirst().base()) {
      // Without this segment, a lost beginning would look as if it had expired.
      Path empty = create(first).file();
      if (!names.isEmpty()) {
        Files.setLastModifiedTime(empty, Files.getLastModifiedTime(path(names.getFirst())));
        damage.found(empty, "missing", new Gap(first, names.getFirst().base() - 1));
      }
      names.addFirst(SegmentName.of(first));
    }
    while (!names.isEmpty()) {
      for (Segment segment : open(names.removeFirst(), names, trusted)) {
        if (!segments.isEmpty() && replaces(segment, segments.getLast())) {
          segments.removeLast().delete();
        }
        segments.add(segment);
      }
    }
    reportMissing(segments);
    if (segments.getLast().sealed()) {
      Segment next = create(segments.getLast().extent().lastIndex() + 1);
      segments.removeIf(it -> it.name().equals(next.name()));
      segments.add(next);
    }
    return segments;
  }

  /** Returns the base of the oldest segment that the journal must have. */
  long firstBase(List<SegmentName> names) throws IOException {
    // An index is deleted before its segment, so it is a witness in data without an inventory.
    Stream<SegmentName> witnesses =
        Stream.concat(names.stream(), names(SegmentName.INDEX).stream());
    return marks()
        .inventory()
        .map(JournalMarks.Inventory::first)
        .orElseGet(() -> witnesses.mapToLong(SegmentName::base).min().orElse(0));
  }

  private void reportMissing(List<Segment> segments) throws IOException {
    List<SegmentName> indexes = names(SegmentName.INDEX);
    for (Gap gap : SegmentReads.gaps(segments)) {
      for (SegmentName name : indexes) {
        if (name.base() == gap.from() && Files.notExists(path(name))) {
          damage.found(path(name), "missing", gap);
        }
      }
    }
    Segment last = segments.getLast();
    Gap end = new Gap(last.extent().lastIndex() + 1, marked());
    if (end.from() <= end.to() && damage.cause(end).isEmpty()) {
      damage.found(
          last.sealed() ? path(SegmentName.of(end.from())) : last.file(),
          "missing or too short",
          end);
    }
  }

  /** Whether the index of a missing segment begins a gap. */
  boolean hasLoneIndex(Gap gap) throws IOException {
    return names(SegmentName.INDEX).stream()
        .anyMatch(it -> Math.max(1, it.base()) == gap.from() && Files.notExists(path(it)));
  }

  int partition() {
    return partition;
  }

  /** Names the journal in messages. */
  String owner() {
    return partition == DECISIONS ? "decisions" : "partition " + partition;
  }

  /**
   * Logs the entries that a snapshot has skipped.
   *
   * @param own whether this node has applied them
   */
  void reportGap(Gap gap, boolean own) {
    long from = gap.from();
    long to = gap.to();
    if (own) {
      LOG.warn(
          "The journal '{}' lacks the records of log entries {} to {}. 'distric doctor' says what"
              + " to do",
          dir,
          from,
          to);
      return;
    }
    if (partition == DECISIONS) {
      LOG.info(
          "This node lacks the decisions of log entries {} to {}. It copies them from the other"
              + " coordinators that still have them",
          from,
          to);
      return;
    }
    LOG.warn(
        "Partition {} was restored from a snapshot of another coordinator. Its workflows are"
            + " complete, but this node does not have the events and ended instances of log"
            + " entries {} to {}. It copies them from the other coordinators that still have them",
        partition,
        from,
        to);
  }

  /** Whether a segment is the rewrite of another one, which a crash has left. */
  private static boolean replaces(Segment later, Segment earlier) {
    return !later.isEmpty() && later.extent().lastIndex() == earlier.extent().lastIndex();
  }

  /**
   * Replaces a file that lacks bytes by a segment for each run of whole frames. The journal must
   * not be open.
   *
   * @param holes the offsets at which bytes are missing, in ascending order
   * @param index last log entry of the journal
   * @return the first missing log entry of each hole
   */
  List<Long> split(SegmentName name, List<Long> holes, long index) throws IOException {
    List<SegmentName> names = names();
    Path torn = Files.move(path(name), dir.resolve(COPY));
    if (name.equals(names.getFirst())) {
      // Without this segment, a lost beginning would look as if it had expired.
      Files.setLastModifiedTime(create(name).file(), Files.getLastModifiedTime(torn));
    }
    List<Long> lost = new ArrayList<>();
    long last = Math.max(0, name.base() - 1);
    for (int i = 0; i <= holes.size(); i++) {
      boolean cut = i < holes.size();
      long from = i == 0 ? Segment.HEADER_BYTES : holes.get(i - 1);
      long to = cut ? holes.get(i) : Files.size(torn);
      FrameReader.Run run = new FrameReader.Search(torn, to, cut, last, index).from(from);
      if (run != null) {
        boolean begins = i == 0 && run.from() == from;
        copy(torn, run, begins ? name : SegmentName.of(run.firstIndex()));
        last = run.lastIndex();
      } else if (!cut && name.equals(names.getLast())) {
        create(index + 1);
      }
      if (cut) {
        lost.add(last + 1);
      }
    }
    Files.delete(torn);
    return lost;
  }

  private void copy(Path torn, FrameReader.Run run, SegmentName name) throws IOException {
    try (FrameReader frames = new FrameReader(torn, run.from(), run.to());
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(path(name)))) {
      out.write(header());
      while (frames.next()) {
        frames.copyTo(out);
      }
    }
    Files.setLastModifiedTime(path(name), Files.getLastModifiedTime(torn));
  }

  /** Deletes the oldest segments of a journal that is not open. */
  void retain(long bytesMax, Duration age, JournalHold hold) throws IOException {
    if (!Files.exists(dir)) {
      return;
    }
    List<SegmentName> names = names();
    List<Segment> segments = new ArrayList<>();
    List<Long> sizes = new ArrayList<>();
    for (SegmentName name : names) {
      segments.add(indexed(name));
      sizes.add(bytes(name));
    }
    int surplus = Retention.surplusWhileClosed(segments, sizes, bytesMax, age, hold);
    if (surplus > 0) {
      marks().beginAt(names.get(surplus).base());
    }
    for (SegmentName name : names.subList(0, surplus)) {
      new Segment(dir, name).delete();
    }
  }

  /** Returns the size of the segments of a journal that is not open. */
  long bytes() throws IOException {
    long bytes = 0;
    for (SegmentName name : Files.exists(dir) ? names() : List.<SegmentName>of()) {
      bytes += bytes(name);
    }
    return bytes;
  }

  private long bytes(SegmentName name) throws IOException {
    return Files.size(path(name)) + (Files.exists(index(name)) ? Files.size(index(name)) : 0);
  }

  /** Creates the file of a new segment. */
  Segment create(long base) throws IOException {
    return create(SegmentName.of(base));
  }

  private Segment create(SegmentName name) throws IOException {
    Files.deleteIfExists(index(name));
    Files.write(path(name), header());
    return new Segment(dir, name);
  }

  /** The first bytes of each segment file. */
  byte[] header() {
    return header(partition);
  }

  static byte[] header(int partition) {
    ByteBuffer header = ByteBuffer.allocate(Segment.HEADER_BYTES);
    return header.putLong(MAGIC).putInt(RecordEncoder.VERSION).putInt(partition).array();
  }

  /** Creates a file for a rewrite, or for the events of another coordinator. */
  Path createCopy() throws IOException {
    return Files.write(dir.resolve(COPY), header());
  }

  /** Returns the segment that a copy is when it has been moved to its name. */
  Segment describe(Path copy, SegmentName name) throws IOException {
    return scan(copy, name, Long.MAX_VALUE);
  }

  /** Deletes the files that crashes and repairs have left. No copy may be in use. */
  void deleteUnused() throws IOException {
    Files.deleteIfExists(dir.resolve(COPY));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "*" + SegmentName.INDEX)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (Files.notExists(dir.resolve(name.replace(SegmentName.INDEX, SegmentName.SEGMENT)))) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** The file of the {@link HiddenIds}. */
  Path erased() {
    return dir.resolve("erased");
  }

  synchronized JournalMarks marks() throws IOException {
    if (marks == null) {
      marks = new JournalMarks(dir);
    }
    return marks;
  }

  /** See {@link JournalMarks#store}. */
  void mark(long index, long complete) throws IOException {
    marks().store(index, complete);
  }

  /** See {@link JournalMarks#index}. */
  long marked() throws IOException {
    return marks().index();
  }

  void sync() throws IOException {
    DurableFile.force(dir);
  }

  /** Returns a segment as its index describes it; an empty one without an intact index. */
  Segment indexed(SegmentName name) throws IOException {
    return SegmentIndexFile.load(index(name), Segment.BLOCK_BYTES)
        .map(it -> new Segment(dir, name, it))
        .orElseGet(() -> new Segment(dir, name));
  }

  /**
   * Returns the segments of a file.
   *
   * @param later the following files; a crash empties this list
   */
  private List<Segment> open(SegmentName name, List<SegmentName> later, long trusted)
      throws IOException {
    Path file = path(name);
    long size = Files.size(file);
    long indexMax = later.isEmpty() ? Long.MAX_VALUE : later.getFirst().base() - 1;
    Segment segment = indexed(name);
    if (indexMax < name.base()) {
      // A rewrite with the same base follows.
      segment.delete();
      return List.of();
    }
    boolean wasSealed = segment.sealed();
    if (!wasSealed) {
      refuseOtherPartition(file);
      try {
        segment = scan(file, name, trusted);
      } catch (IOException failed) {
        return postpone(segment, indexMax, failed);
      }
    }
    segment.changed(Files.getLastModifiedTime(file).toInstant());
    if (segment.extent().length() == size && (wasSealed || hasHeader(file))) {
      if (!wasSealed && !later.isEmpty() && !segment.isEmpty()) {
        LOG.info(
            "The index of journal segment '{}' was missing or damaged; it is created again", file);
        segment.seal();
      }
      return List.of(segment);
    }
    if (wasSealed || !isTorn(segment, later.isEmpty(), trusted)) {
      try {
        return SegmentSalvage.run(this, segment, indexMax);
      } catch (IOException failed) {
        return postpone(segment, indexMax, failed);
      }
    }
    while (!later.isEmpty()) {
      new Segment(dir, later.removeLast()).delete();
    }
    cut(segment);
    return List.of(segment);
  }

  /** Lets the journal open without reading a file. A later read or check repairs it. */
  private List<Segment> postpone(Segment known, long indexMax, IOException failed)
      throws IOException {
    boolean last = indexMax == Long.MAX_VALUE;
    if (Thread.currentThread().isInterrupted() || (last && !marks().areIntact())) {
      // Without marks, the log entry with which the next file begins is unknown.
      throw failed;
    }
    long end = last ? Math.max(marked(), known.base()) : indexMax;
    Segment segment = Segment.unreadable(dir, known.name(), Files.size(known.file()), end);
    segment.changed(Files.getLastModifiedTime(known.file()).toInstant());
    damage.failed(segment, failed);
    return last ? List.of(segment, create(end + 1)) : List.of(segment);
  }

  /** Whether a crash or a failed write explains why the readable frames end where they do. */
  private boolean isTorn(Segment segment, boolean last, long trusted) throws IOException {
    long end = segment.extent().lastIndex();
    if (end < marked()) {
      return false;
    }
    return marks().areIntact()
        || end >= trusted
        || (last
            && IntactFrames.of(segment, Long.MAX_VALUE).stream()
                .allMatch(it -> it.lastIndex() <= end));
  }

  private Segment scan(Path file, SegmentName name, long trusted) throws IOException {
    Segment segment = new Segment(dir, name);
    try (FrameReader frames = new FrameReader(file, Segment.HEADER_BYTES, Files.size(file))) {
      while (frames.next() && frames.index() <= trusted) {
        Slice block = frames.block();
        if (block != null) {
          segment.note(
              frames.index(), frames.offset(), frames.endOffset(), DecisionBlock.read(block));
          continue;
        }
        RecordReader payload = frames.payload();
        List<String> messages = SegmentReads.messageIds(RecordDecoder.events(payload));
        segment.expires(payload.expiryMin());
        segment.note(frames.index(), frames.offset(), frames.endOffset(), ids(payload), messages);
      }
    }
    return segment;
  }

  boolean hasHeader(Path file) throws IOException {
    return Arrays.equals(readHeader(file), header());
  }

  private static byte[] readHeader(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(Segment.HEADER_BYTES);
    }
  }

  /** Another number in the header alone is damage. The inventory must agree with it. */
  private void refuseOtherPartition(Path file) throws IOException {
    int stored = marks().inventory().map(JournalMarks.Inventory::partition).orElse(partition);
    if (stored != partition && Arrays.equals(readHeader(file), header(stored))) {
      throw new IOException(
          "'%s' is not a journal segment of %s; put the right folder back, or restore a backup"
              .formatted(file, owner()));
    }
  }

  private void cut(Segment segment) throws IOException {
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
      channel.write(ByteBuffer.wrap(header()), 0);
      channel.force(true);
    }
  }

  List<SegmentName> names() throws IOException {
    return names(SegmentName.SEGMENT);
  }

  private List<SegmentName> names(String ending) throws IOException {
    List<SegmentName> names = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "*" + ending)) {
      for (Path file : files) {
        String name = file.getFileName().toString().replace(ending, SegmentName.SEGMENT);
        if (SegmentName.isValid(name)) {
          names.add(SegmentName.parse(name));
        }
      }
    }
    names.sort(SegmentName.ORDER);
    return names;
  }

  private Path path(SegmentName name) {
    return dir.resolve(name.segmentFile());
  }

  private Path index(SegmentName name) {
    return dir.resolve(name.indexFile());
  }

  private static List<UUID> ids(RecordReader payload) {
    return IntStream.range(0, payload.instances()).mapToObj(payload::instanceId).toList();
  }
}
