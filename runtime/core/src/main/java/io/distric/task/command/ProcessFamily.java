package io.distric.task.command;

import io.distric.task.command.ProcessTable.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * All processes that some commands have started: those in their sessions, those that have inherited
 * their marks, and the children of these. Confined to one thread.
 *
 * <p>It also runs after the death of a worker, and so must use no library.
 */
final class ProcessFamily {

  /** The variable with the mark of a command. */
  static final String MARK = "DISTRIC_PROCESS_MARK";

  /** Time between SIGTERM and SIGKILL. The next exclusive attempt waits as long after a lease. */
  static final Duration GRACE = Duration.ofSeconds(2);

  private static final long PAUSE_MILLIS_MAX = 200;

  /**
   * The first process of a command. It leads a session.
   *
   * @param start see {@link Row#start}
   * @param mark a random text without colons and spaces
   */
  record Root(long pid, long start, String mark) {

    static Root parse(String word) {
      String[] parts = word.split(":", -1);
      return new Root(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2]);
    }

    String word() {
      return pid + ":" + start + ":" + mark;
    }
  }

  private final ProcessTable table;
  private final List<Root> roots;
  private final long firstStart;

  /** The ids of the sessions that still belong to the commands. */
  private final Set<Long> sessions;

  /** The start of each member by its id. A member stays one when its parent ends. */
  private final Map<Long, Long> known = new HashMap<>();

  ProcessFamily(ProcessTable table, List<Root> roots) {
    this.table = table;
    this.roots = List.copyOf(roots);
    this.sessions = roots.stream().map(Root::pid).collect(Collectors.toCollection(HashSet::new));
    this.firstStart = roots.stream().mapToLong(Root::start).min().orElse(0);
    roots.forEach(root -> known.put(root.pid, root.start));
  }

  /**
   * Ends all members, and returns when none is left. An interrupt does not shorten this.
   *
   * @param reason why they are ended; the first part of a sentence
   * @param notes gets a sentence for each step; none if no member runs
   */
  void end(String reason, Consumer<String> notes) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      List<Long> left = members();
      if (left.isEmpty()) {
        return;
      }
      left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
      notes.accept(reason + ", so the processes " + left + " get SIGTERM");
      long began = System.nanoTime();
      long graces = 0;
      for (long pause = 2; !left.isEmpty(); pause = Math.min(2 * pause, PAUSE_MILLIS_MAX)) {
        interrupted |= sleep(pause);
        left = members();
        if (System.nanoTime() - began > (graces + 1) * GRACE.toNanos() && !left.isEmpty()) {
          note(++graces, left, notes);
        }
        if (graces > 0) {
          left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns the processor time of all members, and of the children for which they have waited. */
  long cpuMillis() throws IOException {
    // Parents come first, so a child that ends meanwhile is not counted twice.
    return members().stream().mapToLong(table::cpuMillis).sum();
  }

  /** Does the same for the first processes only, without a search. */
  long cpuMillisOfRoots() {
    return roots.stream().mapToLong(root -> table.cpuMillis(root.pid)).sum();
  }

  private static void note(long graces, List<Long> left, Consumer<String> notes) {
    if (graces == 1) {
      notes.accept(
          "the processes "
              + left
              + " still run after "
              + GRACE.toSeconds()
              + " s, and get SIGKILL");
    } else if (graces == 2) {
      notes.accept(
          "the processes "
              + left
              + " cannot be killed, because they belong to another user or wait for a device; end"
              + " them by hand");
    }
  }

  /** Returns whether the thread was interrupted. */
  private static boolean sleep(long millis) {
    try {
      Thread.sleep(millis);
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }

  /** The oldest come first, so that a script does not go on when its child has got a signal. */
  private List<Long> members() throws IOException {
    List<Row> all = table.rows();
    sessions.removeIf(id -> !isOwnSession(id, all));
    List<Row> young = all.stream().filter(row -> row.start() >= firstStart).toList();
    Set<Long> members = new HashSet<>();
    young.stream().filter(this::belongs).forEach(row -> members.add(row.pid()));
    for (boolean grown = !members.isEmpty(); grown; ) {
      grown = false;
      for (Row row : young) {
        grown |= members.contains(row.parent()) && members.add(row.pid());
      }
    }
    List<Row> rows =
        young.stream()
            .filter(row -> members.contains(row.pid()))
            .sorted(Comparator.comparingLong(Row::start).thenComparingLong(Row::pid))
            .toList();
    known.clear();
    rows.forEach(row -> known.put(row.pid(), row.start()));
    return rows.stream().map(Row::pid).toList();
  }

  /** The system reuses the id of a session when its leader and all its members have ended. */
  private boolean isOwnSession(long id, List<Row> all) {
    return all.stream()
        .filter(row -> row.pid() == id)
        .findFirst()
        .map(leader -> roots.stream().anyMatch(it -> it.pid == id && it.start == leader.start()))
        .orElseGet(() -> all.stream().anyMatch(row -> row.session() == id));
  }

  private boolean belongs(Row row) {
    if (sessions.contains(row.session()) || known.getOrDefault(row.pid(), -1L) == row.start()) {
      return true;
    }
    // Threads of the kernel have no session.
    String variables = row.session() == 0 ? "" : '\0' + table.variables(row.pid()) + '\0';
    return roots.stream()
        .anyMatch(root -> variables.contains('\0' + MARK + '=' + root.mark + '\0'));
  }
}
