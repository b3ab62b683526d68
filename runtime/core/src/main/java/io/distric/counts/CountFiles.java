package io.distric.counts;

import io.distric.codec.DamagedBytesException;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The counts of one measure, in a file for each hour. Thread-safe; blocks. Only the hours that
 * change are in the heap. The limits count files and use no clock, so that a wrong clock deletes
 * nothing.
 */
final class CountFiles {

  static final int HOURS_MAX = 31 * 24;

  private static final Logger LOG = LoggerFactory.getLogger(CountFiles.class);
  private static final int HOURS_WITH_MINUTES = Bars.HOURS_BY_MINUTE + 2;
  private static final long BYTES_MAX = 64 << 20;

  /** While the disk refuses writes, only so many hours stay in the heap. */
  private static final int UNSAVED_MAX = 6;

  private final Path folder;
  private final String prefix;

  /**
   * By the number of hours since the epoch. Guarded by this object, like the fields of its values.
   */
  private final NavigableMap<Long, Hour> hours = new TreeMap<>();

  /** The hours whose counts can be too low. */
  private final NavigableSet<Long> damaged = new ConcurrentSkipListSet<>();

  private final Runnable onDamage;
  private long changes;

  private static final class Hour {
    final long number;
    @Nullable HourCounts open;
    long change;
    long savedChange;
    long bytes;
    boolean isStored;
    boolean isChecked;
    boolean mayHaveMinutes = true;

    Hour(long number) {
      this.number = number;
    }
  }

  /** An hour, and the number of its last change since the start of this node. */
  record Change(long hour, long number) {}

  /**
   * Finds the files.
   *
   * @param listed the hours as they were last saved
   * @param onDamage runs when a file turns out to be damaged or missing
   */
  CountFiles(Path folder, Measure measure, HourList.Hours listed, Runnable onDamage)
      throws IOException {
    this.onDamage = onDamage;
    this.folder = folder;
    this.prefix = measure.word() + "-";
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.sorted().toList()) {
          register(file);
        }
      }
    }
    damaged.addAll(listed.damaged());
    listed.stored().stream()
        .filter(it -> !hours.containsKey(it))
        .forEach(it -> noteDamage(it, "it is missing"));
  }

  private void register(Path file) throws IOException {
    String name = file.getFileName().toString();
    if (name.endsWith(".part")) {
      Files.delete(file);
    } else if (name.matches(prefix + "\\d{1,12}")) {
      Hour hour = hours.computeIfAbsent(Long.parseLong(name.substring(prefix.length())), Hour::new);
      hour.change = ++changes;
      hour.savedChange = hour.change;
      hour.bytes = Files.size(file);
      hour.isStored = true;
    }
  }

  /** Changes the counts of an hour. The change returns whether it had an effect. */
  synchronized void update(long number, Predicate<HourCounts> change) {
    Hour hour = hours.computeIfAbsent(number, Hour::new);
    if (hour.open == null) {
      hour.open = hour.isStored ? HourCounts.of(load(number)) : new HourCounts();
    }
    if (change.test(hour.open)) {
      hour.change = ++changes;
      hour.mayHaveMinutes = true;
    }
  }

  /** Takes the higher counts of another coordinator. They replace those of a damaged file. */
  synchronized void merge(long number, HourCounts theirs) {
    update(number, own -> own.merge(theirs));
    if (!theirs.isEmpty() && damaged.remove(number)) {
      // The damaged file must be replaced, also if the counts are the same.
      update(number, _ -> true);
    }
  }

  /** Returns the counts of an hour in their stored form. */
  byte[] read(long number) {
    byte[] open;
    synchronized (this) {
      Hour hour = hours.get(number);
      open = hour == null || hour.open == null ? null : hour.open.toBytes();
    }
    return open == null ? load(number) : open;
  }

  private byte[] load(long number) {
    try {
      byte[] content = Files.readAllBytes(file(number));
      var _ = HourCounts.checked(content);
      return content;
    } catch (IOException | DamagedBytesException unreadable) {
      synchronized (this) {
        Hour hour = hours.get(number);
        // An hour can expire during the read.
        if (hour != null && hour.isStored) {
          noteDamage(number, unreadable.toString());
        }
      }
      return new HourCounts().toBytes();
    }
  }

  private void noteDamage(long number, String why) {
    if (damaged.add(number)) {
      LOG.warn("Charts lack counts of one hour, because {} cannot be read: {}", file(number), why);
      onDamage.run();
    }
  }

  /** Returns the hours whose counts can be too low, the oldest first. Never blocks. */
  List<Long> damaged() {
    return List.copyOf(damaged);
  }

  synchronized HourList.Hours list() {
    return new HourList.Hours(
        hours.values().stream().filter(it -> it.isStored).map(it -> it.number).toList(), damaged());
  }

  /** Returns the hours that have changed after a change, the oldest hour first. */
  synchronized List<Change> changedAfter(long change) {
    return change == changes
        ? List.of()
        : hours.values().stream()
            .filter(it -> it.change > change)
            .map(it -> new Change(it.number, it.change))
            .toList();
  }

  /** Writes the changed hours, and applies the limits. Only one thread may call it at a time. */
  void save() throws IOException {
    List<Hour> all = newestFirst();
    if (!all.isEmpty()) {
      damaged.headSet(all.getFirst().number - HOURS_MAX, true).clear();
    }
    long bytes = 0;
    try {
      for (int age = 0; age < all.size(); age++) {
        Hour hour = all.get(age);
        if (age >= HOURS_MAX || bytes > BYTES_MAX) {
          delete(hour);
        } else {
          check(hour);
          bytes += write(hour, age < HOURS_WITH_MINUTES);
        }
      }
    } catch (IOException failed) {
      synchronized (this) {
        all.stream().skip(UNSAVED_MAX).forEach(hour -> hour.open = null);
      }
      throw failed;
    }
  }

  private synchronized List<Hour> newestFirst() {
    return List.copyOf(hours.descendingMap().values());
  }

  /** Reads each file once, so that its damage is known before somebody opens a chart. */
  private void check(Hour hour) {
    boolean isDue;
    synchronized (this) {
      isDue = hour.isStored && !hour.isChecked && hour.open == null;
      hour.isChecked = true;
    }
    if (isDue) {
      var _ = load(hour.number);
    }
  }

  private void delete(Hour hour) throws IOException {
    synchronized (this) {
      hour.isStored = false;
    }
    Files.deleteIfExists(file(hour.number));
    synchronized (this) {
      hours.remove(hour.number);
      damaged.remove(hour.number);
    }
  }

  /** Writes without the lock, which apply threads need. Returns the size of the file. */
  private long write(Hour hour, boolean withMinutes) throws IOException {
    byte[] content;
    long change;
    synchronized (this) {
      if (!withMinutes && hour.mayHaveMinutes) {
        update(hour.number, HourCounts::dropMinutes);
        hour.mayHaveMinutes = false;
      }
      if (hour.open == null || hour.change == hour.savedChange) {
        hour.open = null;
        return hour.bytes;
      }
      content = hour.open.toBytes();
      change = hour.change;
    }
    if (!Files.isDirectory(folder)) {
      // A data folder that is missing must stay missing.
      Files.createDirectory(folder);
    }
    DurableFile.replace(file(hour.number), content);
    synchronized (this) {
      hour.savedChange = change;
      hour.bytes = content.length;
      hour.isStored = true;
    }
    return content.length;
  }

  private Path file(long hour) {
    return folder.resolve(prefix + hour);
  }
}
