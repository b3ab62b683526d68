package io.distric.counts;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.storage.damage.Damage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The counts over time of a namespace. Thread-safe; event loops must not call it. */
public final class Counts {

  private static final Logger LOG = LoggerFactory.getLogger(Counts.class);

  private final Path folder;
  private final Map<Measure, CountFiles> files = new EnumMap<>(Measure.class);
  private final HourList listed;
  private final AtomicLong damagesFound = new AtomicLong();
  private volatile Runnable collectMatches = () -> {};

  /** Guarded by this object. */
  private boolean failing;

  /** Opens the counts in a folder. Its parent must exist when the first counts are saved. */
  public Counts(Path folder) throws IOException {
    this.folder = folder;
    this.listed = new HourList(folder);
    for (Measure measure : Measure.values()) {
      files.put(
          measure,
          new CountFiles(folder, measure, listed.of(measure), damagesFound::incrementAndGet));
    }
  }

  /**
   * Sets the action that passes new matches to {@link #matched} before counts are read or saved.
   */
  public void collectMatchesWith(Runnable action) {
    collectMatches = action;
  }

  /** Adds matches of one minute. The times are in milliseconds since the epoch. */
  public void matched(String node, String rule, long count, long first, long last) {
    files(Measure.MATCHES)
        .update(
            first / HourCounts.MILLIS,
            hour -> {
              hour.share(node).add(CountKey.of(rule, "matched"), count, first, last);
              return true;
            });
  }

  /** Adds the instances that have ended in a log entry, unless the entry is already counted. */
  public void ended(int partition, long index, List<InstanceRecord> finished) {
    List<CountKey> ends = new ArrayList<>(finished.size());
    List<CountKey> failures = new ArrayList<>();
    long time = 0;
    for (InstanceRecord instance : finished) {
      time = Math.max(time, instance.completedAt());
      for (InstanceRecord.TaskRecord task : instance.optionalFailures()) {
        failures.add(CountKey.ofFailure(instance, task.step(), task.error()));
      }
      InstanceRecord.Parent parent = instance.parent();
      if (parent != null && parent.part()) {
        continue;
      }
      ends.add(CountKey.ofEnd(instance));
      if (instance.status() == Status.FAILED || instance.status() == Status.COMPENSATED) {
        failures.add(CountKey.ofFailure(instance, instance.failedStep(), instance.error()));
      }
    }
    add(Measure.ENDS, partition, index, ends, time);
    add(Measure.FAILURES, partition, index, failures, time);
  }

  private void add(Measure measure, int partition, long index, List<CountKey> keys, long time) {
    if (keys.isEmpty()) {
      return;
    }
    files(measure)
        .update(
            time / HourCounts.MILLIS,
            hour -> {
              HourCounts.Share share = hour.share(Integer.toString(partition));
              boolean isNew = share.advanceTo(index);
              if (isNew) {
                keys.forEach(key -> share.add(key, 1, time, time));
              }
              return isNew;
            });
  }

  /**
   * Sums the counts of a period.
   *
   * @param series returns the series to which a key adds; null leaves the key out
   */
  public Chart chart(Measure measure, Bars bars, Function<CountKey, @Nullable CountKey> series) {
    CountFiles stored = current(measure);
    List<CountFiles.Change> hours = stored.changedAfter(0);
    Chart chart =
        new Chart(bars, hours.isEmpty() ? 0 : hours.getFirst().hour() * HourCounts.MILLIS, series);
    for (CountFiles.Change each : hours.reversed()) {
      long start = each.hour() * HourCounts.MILLIS;
      if (start < bars.before() && start + HourCounts.MILLIS > bars.since()) {
        HourCounts.scan(stored.read(each.hour()), (key, tally) -> chart.add(key, start, tally));
      }
    }
    return chart;
  }

  /**
   * Writes the changes to disk. A failure is only logged, because counts must not stop any work.
   */
  public synchronized void save() {
    // The list must name a damaged file before the file is replaced.
    IOException failure = saveList();
    for (Measure measure : Measure.values()) {
      try {
        current(measure).save();
      } catch (IOException failed) {
        failure = failed;
      }
    }
    IOException unlisted = saveList();
    failure = failure == null ? unlisted : failure;
    if (failure != null && !failing) {
      LOG.warn(
          "The counts for charts cannot be written to {}: {}. The node tries again",
          folder,
          failure.toString());
    }
    failing = failure != null;
  }

  private @Nullable IOException saveList() {
    Map<Measure, HourList.Hours> present = new EnumMap<>(Measure.class);
    files.forEach((measure, each) -> present.put(measure, each.list()));
    try {
      listed.save(present);
      return null;
    } catch (IOException failed) {
      return failed;
    }
  }

  /** Returns an entry for each measure that has lost counts. Never blocks. */
  public List<Damage> damage() {
    List<Damage> known = new ArrayList<>();
    files.forEach(
        (measure, each) -> {
          List<Long> hours = each.damaged();
          if (!hours.isEmpty()) {
            known.add(
                new Damage(
                    Damage.Kind.FOLDER,
                    false,
                    "charts can show too few %s from %s to %s, because files in '%s' were damaged or missing"
                        .formatted(
                            measure.word(),
                            start(hours.getFirst()),
                            start(hours.getLast() + 1),
                            folder),
                    "check the disk. Other coordinators send their counts again; those of a single"
                        + " node cannot be brought back. Instances and their lists are not"
                        + " affected"));
          }
        });
    return known;
  }

  private static Instant start(long hour) {
    return Instant.ofEpochMilli(hour * HourCounts.MILLIS);
  }

  /** The number of damaged files that were found since the start. */
  long damagesFound() {
    return damagesFound.get();
  }

  CountFiles current(Measure measure) {
    if (measure == Measure.MATCHES) {
      collectMatches.run();
    }
    return files(measure);
  }

  CountFiles files(Measure measure) {
    return Objects.requireNonNull(files.get(measure));
  }
}
