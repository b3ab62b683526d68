package io.distric.task.command;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Commands for tests. */
public final class Scripts {

  /**
   * Starts processes that are hard to end, and writes their ids to the file {@code pids}. All
   * ignore SIGTERM, and each has only one tie to the command: its session, its mark or its parent.
   */
  public static final String FAMILY =
      """
      trap 'echo cleaning up >&2; exit 1' TERM
      stubborn='trap "" TERM; echo $$ >>pids; exec sleep 600'
      (env -i sh -c "$stubborn" &)
      (setsid sh -c "$stubborn" >/dev/null 2>&1 &)
      env -i setsid sh -c "$stubborn" &
      echo $$ >>pids
      wait
      """;

  /** Like {@link #FAMILY}, but all stay in the process group, where macOS also finds them. */
  public static final String GROUP = FAMILY.replace("setsid ", "");

  private static final int FAMILY_SIZE = 4;

  /** A condition that reads files. */
  public interface Condition {
    boolean holds() throws IOException;
  }

  private Scripts() {}

  /** Creates or replaces an executable file in one step. */
  public static Path write(Path folder, String name, String text) throws IOException {
    Path hidden = Files.writeString(folder.resolve(".new"), text);
    assertTrue(hidden.toFile().setExecutable(true));
    return Files.move(hidden, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  public static void awaitFamily(Path folder) throws IOException {
    Path pids = folder.resolve("pids");
    await("all processes run", () -> Files.exists(pids) && living(pids).size() == FAMILY_SIZE);
  }

  /** Returns the ids in a file whose processes run. {@link ProcessHandle} also counts zombies. */
  public static List<Long> living(Path pids) throws IOException {
    List<Long> all =
        ProcessTable.ofThisSystem().rows().stream().map(ProcessTable.Row::pid).toList();
    return Files.readAllLines(pids).stream().map(Long::valueOf).filter(all::contains).toList();
  }

  public static void await(String what, Condition condition) throws IOException {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!condition.holds()) {
      assertTrue(System.nanoTime() - deadline < 0, "waited in vain until " + what);
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }
}
