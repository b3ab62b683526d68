package io.distric.workflow.state.tables;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.WeakReference;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with the waiting instances of a partition. Its files, the <i>segments</i>, are a
 * cache: they are never forced to the disk, and no later process reads them. A <i>location</i> has
 * the number of a segment in its upper half, and an offset in its lower half. Thread-safe.
 */
public final class InstanceFiles implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(InstanceFiles.class);

  private static final int SEGMENT_BYTES = 64 << 20;
  private static final String SUFFIX = ".instances";

  public final Path folder;

  /** A segment of this size gets no more records. */
  final int segmentBytes;

  private final Map<Integer, Segment> segments = new ConcurrentSkipListMap<>();
  private final AtomicLong bytes = new AtomicLong();
  private final List<Path> undeleted = new ArrayList<>();

  /** Segments that only earlier states need, in the order of their retirement. */
  private final List<Segment> retired = new ArrayList<>();

  /** A hold that its owner has dropped ends with a garbage collection. */
  private final List<WeakReference<Hold>> holds = new ArrayList<>();

  private long retirements;
  private long states;
  private int created;
  private boolean closed;

  /** Whether instances stay in the heap, because the last attempt to write them has failed. */
  public volatile boolean unwritable;

  private InstanceFiles(Path folder, int segmentBytes) {
    this.folder = folder;
    this.segmentBytes = segmentBytes;
  }

  /** Deletes the files of an earlier process. The folder is created with the first record. */
  public static InstanceFiles open(Path folder) throws IOException {
    return open(folder, SEGMENT_BYTES);
  }

  /** Opens the folder with another size of segments, in bytes. */
  public static InstanceFiles open(Path folder, int segmentBytes) throws IOException {
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> old = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
        for (Path file : old) {
          Files.delete(file);
        }
      }
    }
    return new InstanceFiles(folder, segmentBytes);
  }

  /** Returns the size of all files in bytes. */
  public long bytes() {
    return bytes.get();
  }

  /** Returns whether instances stay in the heap, because they cannot be written. */
  public boolean isUnwritable() {
    return unwritable;
  }

  /** Keeps the files that the current state needs, so that a view of it can be read later. */
  public synchronized Hold hold() {
    Hold hold = new Hold(retirements, states);
    holds.add(new WeakReference<>(hold));
    return hold;
  }

  /** Keeps files from being deleted until it is closed. */
  public final class Hold implements AutoCloseable {

    /** Number of segments that were retired before the hold. It does not need them. */
    private final long unneeded;

    /** Number of states that were created before the hold. */
    private final long earlierStates;

    private Hold(long unneeded, long earlierStates) {
      this.unneeded = unneeded;
      this.earlierStates = earlierStates;
    }

    /** Later segments of the same state count, because compaction moves records into them. */
    private boolean needs(Segment segment) {
      return segment.state < earlierStates && segment.retirement >= unneeded;
    }

    @Override
    public void close() {
      synchronized (InstanceFiles.this) {
        holds.removeIf(hold -> hold.refersTo(this));
        deleteRetired();
      }
    }
  }

  /**
   * Marks the files that have records which no current state needs. The compaction replaces them.
   * Call it on the apply thread, or while no entry is applied.
   */
  public synchronized void outdate() {
    for (Segment segment : segments.values()) {
      // A failed write can have left bytes after the last record.
      segment.outdated |= segment.liveBytes < segment.path.toFile().length();
    }
    retired.forEach(segment -> segment.outdated = true);
  }

  /** Returns whether a file that {@link #outdate} has marked is still on disk. */
  public synchronized boolean hasOutdated() {
    undeleted.removeIf(file -> file.toFile().delete() || Files.notExists(file));
    return !undeleted.isEmpty() || segments.values().stream().anyMatch(it -> it.outdated);
  }

  /** Returns the number of a new state. Earlier holds do not keep its segments. */
  synchronized long nextState() {
    return states++;
  }

  synchronized Segment create(long state) throws IOException {
    if (closed) {
      throw new IOException("the files are closed");
    }
    Files.createDirectories(folder);
    int number = created++;
    Segment segment = new Segment(number, state, folder.resolve(number + SUFFIX));
    segments.put(number, segment);
    return segment;
  }

  /** Returns the segment of a location. */
  Segment segment(long location) throws IOException {
    Segment segment = segments.get(number(location));
    if (segment == null) {
      throw new IOException("segment " + number(location) + " was deleted");
    }
    return segment;
  }

  static int number(long location) {
    return (int) (location >>> Integer.SIZE);
  }

  static int offset(long location) {
    return (int) location;
  }

  /** Deletes a segment as soon as no hold needs it. */
  synchronized void retire(Segment segment) {
    segment.retirement = retirements++;
    retired.add(segment);
    deleteRetired();
  }

  /** Deletes the retired segments that no hold needs. */
  public synchronized void deleteRetired() {
    holds.removeIf(hold -> hold.refersTo(null));
    List<Segment> unneeded = retired.stream().filter(segment -> !isHeld(segment)).toList();
    retired.removeAll(unneeded);
    unneeded.forEach(this::delete);
  }

  private boolean isHeld(Segment segment) {
    return holds.stream().map(WeakReference::get).anyMatch(it -> it != null && it.needs(segment));
  }

  private void delete(Segment segment) {
    if (segments.remove(segment.number) == null) {
      return;
    }
    bytes.addAndGet(-segment.size);
    try {
      segment.close();
      Files.deleteIfExists(segment.path);
    } catch (IOException failed) {
      undeleted.add(segment.path);
      LOG.warn(
          "{} was not deleted; the next sweep tries again: {}", segment.path, failed.toString());
    }
  }

  /** Deletes all files. */
  @Override
  public synchronized void close() {
    closed = true;
    segments.values().forEach(this::delete);
  }

  /** A file that is only appended to. An interrupt would close a channel for all threads. */
  final class Segment {
    final int number;
    final Path path;
    private final long state;
    private final RandomAccessFile file;

    /** Number of segments that were retired before this one. */
    private long retirement;

    volatile int size;

    /** Size of the records that the current state needs. Only its {@link InstanceStore} uses it. */
    int liveBytes;

    /** Whether the file has to be replaced, however few of its records are unneeded. */
    volatile boolean outdated;

    private Segment(int number, long state, Path path) throws IOException {
      this.number = number;
      this.state = state;
      this.path = path;
      this.file = new RandomAccessFile(path.toFile(), "rw");
    }

    long location(int offset) {
      return (long) number << Integer.SIZE | offset;
    }

    /** Returns the location of the first byte. */
    synchronized long append(byte[] records, int length) throws IOException {
      int offset = size;
      file.seek(offset);
      file.write(records, 0, length);
      size = offset + length;
      bytes.addAndGet(length);
      return location(offset);
    }

    synchronized byte[] read(int offset, int length) throws IOException {
      byte[] read = new byte[length];
      file.seek(offset);
      file.readFully(read);
      return read;
    }

    private synchronized void close() throws IOException {
      file.close();
    }
  }
}
