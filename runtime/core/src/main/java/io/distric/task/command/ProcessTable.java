package io.distric.task.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A source for the processes of this machine. It also works on an interrupted thread. */
enum ProcessTable {

  /** The folder {@code /proc} of Linux. */
  PROC {
    @Override
    List<Row> rows() throws IOException {
      List<Row> rows = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      // A process can start another one and end while the table is read.
      boolean grown = true;
      for (int pass = 0; grown && pass < PASSES_MAX; pass++) {
        String[] names = new File("/proc").list();
        if (names == null) {
          throw new IOException("cannot list /proc");
        }
        grown = false;
        for (String name : names) {
          if (Character.isDigit(name.charAt(0)) && seen.add(name)) {
            grown = true;
            row(name).ifPresent(rows::add);
          }
        }
      }
      return rows;
    }

    @Override
    long startOf(long pid) {
      return row(Long.toString(pid)).map(Row::start).orElse(0L);
    }

    @Override
    long cpuMillis(long pid) {
      return stat(Long.toString(pid))
          .map(words -> IntStream.range(0, TIMES).mapToLong(i -> number(words, TIME + i)).sum())
          .map(ticks -> ticks * MILLIS_PER_TICK)
          .orElse(0L);
    }

    @Override
    String variables(long pid) {
      Optional<String> found = read(pid + "/environ");
      // The file is empty while the process loads another program.
      for (int i = 0; i < PASSES_MAX && found.filter(String::isEmpty).isPresent(); i++) {
        LockSupport.parkNanos(LOAD_PAUSE.toNanos());
        found = read(pid + "/environ");
      }
      return found.orElse("");
    }
  },

  /** The program {@code ps}, as on macOS. Its rows have the process group as their session. */
  PS {
    @Override
    List<Row> rows() throws IOException {
      Process ps =
          new ProcessBuilder("/bin/ps", "-A", "-opid=", "-oppid=", "-opgid=", "-ostat=")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (InputStream out = ps.getInputStream()) {
        return new String(out.readAllBytes(), ISO_8859_1)
            .lines()
            .map(line -> line.strip().split(" +", -1))
            .filter(words -> words.length == 4 && !words[3].startsWith("Z"))
            .map(words -> new Row(number(words, 0), number(words, 1), number(words, 2), 0))
            .toList();
      }
    }

    @Override
    long startOf(long pid) {
      return 0;
    }

    @Override
    long cpuMillis(long pid) {
      return 0;
    }

    @Override
    String variables(long pid) {
      return "";
    }
  };

  private static final int PASSES_MAX = 5;
  private static final Duration LOAD_PAUSE = Duration.ofMillis(2);

  // Positions in /proc/PID/stat, after the name of the program.
  private static final int STATE = 0;
  private static final int PARENT = 1;
  private static final int SESSION = 3;
  private static final int TIME = 11;
  private static final int THREADS = 17;
  private static final int START = 19;

  /** The times in user and kernel mode, for the process and for its children. */
  private static final int TIMES = 4;

  private static final long MILLIS_PER_TICK = 10;

  /**
   * A process that has not ended.
   *
   * @param start clock ticks since the machine has started; 0 if unknown
   */
  record Row(long pid, long parent, long session, long start) {}

  static ProcessTable ofThisSystem() {
    return new File("/proc/self/stat").exists() ? PROC : PS;
  }

  abstract List<Row> rows() throws IOException;

  /** Returns {@link Row#start} of a process. */
  abstract long startOf(long pid);

  /** Returns the processor time of a process and its ended children; 0 if it is unknown. */
  abstract long cpuMillis(long pid);

  /** Returns the environment with which a process has started; empty if it is unknown. */
  abstract String variables(long pid);

  private static Optional<String[]> stat(String pid) {
    return read(pid + "/stat")
        .map(line -> line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1))
        .filter(words -> words.length > START);
  }

  private static Optional<Row> row(String pid) {
    return stat(pid)
        // The first thread can end before the others.
        .filter(words -> !"ZX".contains(words[STATE]) || number(words, THREADS) > 1)
        .map(
            words ->
                new Row(
                    Long.parseLong(pid),
                    number(words, PARENT),
                    number(words, SESSION),
                    number(words, START)));
  }

  private static long number(String[] words, int index) {
    return Long.parseLong(words[index]);
  }

  private static Optional<String> read(String name) {
    try (InputStream in = new FileInputStream("/proc/" + name)) {
      return Optional.of(new String(in.readAllBytes(), ISO_8859_1));
    } catch (IOException endedOrForeign) {
      return Optional.empty();
    }
  }
}
