package io.distric.counts;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that lists the hours with counts, so that a start notices a missing file. It lies beside
 * their folder, and outlasts its loss. Guarded by its {@link Counts}.
 */
final class HourList {

  private static final Logger LOG = LoggerFactory.getLogger(HourList.class);

  private final Path file;
  private final Map<Measure, Hours> saved = new EnumMap<>(Measure.class);

  /**
   * The hours of a measure, in ascending order.
   *
   * @param stored those that have a file
   * @param damaged those whose counts can be too low
   */
  record Hours(List<Long> stored, List<Long> damaged) {
    static final Hours NONE = new Hours(List.of(), List.of());
  }

  /** Reads the list of a folder. A missing or damaged list names no hours. */
  HourList(Path folder) {
    file = folder.resolveSibling(folder.getFileName() + ".hours");
    try {
      if (Files.exists(file)) {
        WireReader in = HourCounts.checked(Files.readAllBytes(file));
        for (Measure measure : Measure.values()) {
          saved.put(measure, new Hours(in.list(1, in::signed), in.list(1, in::signed)));
        }
      }
    } catch (IOException | DamagedBytesException unreadable) {
      LOG.warn("{} cannot be read, and is written again: {}", file, unreadable.getMessage());
    }
  }

  Hours of(Measure measure) {
    return saved.getOrDefault(measure, Hours.NONE);
  }

  /** Writes the hours of all measures, if they have changed. */
  void save(Map<Measure, Hours> present) throws IOException {
    if (present.entrySet().stream().allMatch(it -> it.getValue().equals(of(it.getKey())))) {
      return;
    }
    DurableFile.replace(
        file,
        HourCounts.withChecksum(
            out -> {
              for (Measure measure : Measure.values()) {
                Hours hours = present.getOrDefault(measure, Hours.NONE);
                write(out, hours.stored());
                write(out, hours.damaged());
              }
            }));
    saved.putAll(present);
  }

  private static void write(WireWriter out, List<Long> hours) {
    out.varint(hours.size());
    hours.forEach(out::signed);
  }
}
