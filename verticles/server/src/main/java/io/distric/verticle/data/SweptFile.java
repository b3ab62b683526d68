package io.distric.verticle.data;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code raft/swept}, with a line for the last complete sweep of each log. A missing or
 * damaged line only causes another sweep. One thread writes; any thread can read.
 */
final class SweptFile {

  private static final Pattern LINE = Pattern.compile("(\\S+) (-1|\\d{1,18}) (\\d{1,18})");

  /** The release of engine level 8 writes this file too, but without this line. */
  private static final String OWN_LINE = "created at engine level 9 or later\n";

  private final Path file;
  private final boolean isOfLevel8;
  private volatile Map<String, Swept> byLog;

  /**
   * A complete sweep of a log.
   *
   * @param index no file has data that had left the state at this index; -1 before the first sweep
   * @param beganAt in milliseconds since the epoch; before the first sweep, the first start
   */
  record Swept(long index, long beganAt) {}

  SweptFile(Path raft) throws IOException {
    file = raft.resolve("swept");
    Map<String, Swept> found = new TreeMap<>();
    String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    for (Matcher line : text.lines().map(LINE::matcher).filter(Matcher::matches).toList()) {
      found.put(
          line.group(1), new Swept(Long.parseLong(line.group(2)), Long.parseLong(line.group(3))));
    }
    byLog = found;
    isOfLevel8 = !text.isEmpty() && !text.startsWith(OWN_LINE);
  }

  /** Whether the release of engine level 8 has written the file. */
  boolean isOfLevel8() {
    return isOfLevel8;
  }

  Optional<Swept> of(String log) {
    return Optional.ofNullable(byLog.get(log));
  }

  void store(String log, Swept swept) throws IOException {
    Map<String, Swept> next = new TreeMap<>(byLog);
    next.put(log, swept);
    StringBuilder text = new StringBuilder(isOfLevel8 ? "" : OWN_LINE);
    next.forEach((name, it) -> text.append(name + " " + it.index + " " + it.beganAt + "\n"));
    DurableFile.replace(file, text.toString());
    byLog = next;
  }
}
