package io.distric.task.command;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.distric.task.command.ProcessFamily.Root;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts each command in a session of its own, and tells a watchdog process about it. The watchdog
 * ends the commands when its pipe from this process closes. Thread-safe.
 */
final class Supervisor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
  static final String SHELL = "/bin/sh";

  /** Waits for an empty line, so that no command runs before the watchdog knows it. */
  private static final String GATE = "read -r go && exec \"$0\"";

  /**
   * Uses only built-in commands, because the container image has no others. It finds the JVM in
   * variables, so that a user who kills the worker by its name does not hit the watchdog. The last
   * line is for a JVM that cannot start.
   */
  private static final String WATCHDOG =
      """
      trap '' HUP INT TERM
      roots=
      while read -r change root; do
        if [ "$change" = + ]; then roots="$roots $root"; continue; fi
        others=
        for other in $roots; do [ "$other" = "$root" ] || others="$others $other"; done
        roots=$others
      done
      [ -z "$roots" ] || "$JVM" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData "$MAIN" $roots ||
        for root in $roots; do kill -s KILL -- "-${root%%:*}"; done
      """;

  private final List<String> newSession;
  private final ProcessTable table;
  private final Map<String, String> inherited;
  private final Set<Root> running = new LinkedHashSet<>();
  private @Nullable Process watchdog;
  private boolean closed;

  /** A command that waits for an empty line on its standard input. */
  record Started(Process process, Root root) {}

  /**
   * Creates a supervisor. Its watchdog starts with the first command.
   *
   * @param newSession a program that runs its further arguments in a new session
   * @param variables the environment of the worker
   */
  Supervisor(List<String> newSession, ProcessTable table, Map<String, String> variables) {
    this.newSession = List.copyOf(newSession);
    this.table = table;
    this.inherited = CommandVariables.inherited(variables);
  }

  /** Returns the supervisor for this system; empty if it lacks the programs. */
  static Optional<Supervisor> find(Map<String, String> variables) {
    String path = "/usr/bin:/bin:" + variables.getOrDefault("PATH", "");
    return program("setsid", path)
        .map(List::of)
        .or(() -> program("perl", path).map(Supervisor::withPerl))
        .filter(_ -> new File(SHELL).canExecute())
        .map(words -> new Supervisor(words, ProcessTable.ofThisSystem(), variables));
  }

  /** Replaces {@code setsid}, which macOS does not have. */
  static List<String> withPerl(String perl) {
    return List.of(perl, "-MPOSIX", "-e", "POSIX::setsid(); exec @ARGV", "--");
  }

  private static Optional<String> program(String name, String path) {
    return Stream.of(path.split(":", -1))
        .map(folder -> new File(folder, name))
        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
        .map(File::getPath)
        .findFirst();
  }

  /**
   * Starts a command in its folder. Call {@link #end} afterwards.
   *
   * @param launcher a program that replaces itself by its further arguments; can be empty
   */
  Started start(List<String> launcher, Path file, Map<String, String> variables)
      throws IOException {
    String mark = UUID.randomUUID().toString();
    ProcessBuilder builder =
        shell(launcher, GATE, file.toString()).directory(file.toFile().getParentFile());
    builder.environment().putAll(variables);
    builder.environment().put(ProcessFamily.MARK, mark);
    Process process = builder.start();
    Root root = new Root(process.pid(), table.startOf(process.pid()), mark);
    try {
      add(root);
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
    return new Started(process, root);
  }

  ProcessFamily family(Started command) {
    return new ProcessFamily(table, List.of(command.root));
  }

  /** Ends all processes of a command, see {@link ProcessFamily#end}. */
  void end(Started command, String reason, Consumer<String> notes) throws IOException {
    try {
      family(command).end(reason, notes);
    } finally {
      // The command is left over if the search has failed.
      if (command.process.isAlive()) {
        List<ProcessHandle> children = command.process.descendants().toList();
        command.process.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
      }
      // The watchdog must not keep an id that the system can give to another process.
      remove(command.root);
    }
  }

  private ProcessBuilder shell(List<String> launcher, String script, String name) {
    List<String> words = new ArrayList<>(newSession);
    words.addAll(launcher);
    words.addAll(List.of(SHELL, "-c", script, name));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().clear();
    builder.environment().putAll(inherited);
    return builder;
  }

  private synchronized void add(Root root) throws IOException {
    if (closed) {
      throw new IOException("the worker stops");
    }
    if (watchdog == null || !tell(watchdog, "+", root)) {
      Process started = startWatchdog();
      if (!tell(started, "+", root)) {
        throw new IOException("the watchdog of the commands has ended at once");
      }
    }
    running.add(root);
  }

  private synchronized void remove(Root root) {
    running.remove(root);
    notifyAll();
    if (watchdog != null) {
      var _ = tell(watchdog, "-", root);
    }
  }

  /** Returns false if the watchdog has ended. */
  private static boolean tell(Process watchdog, String change, Root root) {
    try {
      watchdog.getOutputStream().write((change + ' ' + root.word() + '\n').getBytes(US_ASCII));
      watchdog.getOutputStream().flush();
      return true;
    } catch (IOException ended) {
      return false;
    }
  }

  private Process startWatchdog() throws IOException {
    ProcessBuilder builder = shell(List.of(), WATCHDOG, "watchdog").directory(new File("/"));
    Map<String, String> variables = builder.environment();
    variables.put("JVM", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    variables.put("MAIN", Orphans.class.getName());
    variables.put("CLASSPATH", classPath());
    Process started =
        builder.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT).start();
    watchdog = started;
    running.forEach(root -> tell(started, "+", root));
    var _ = started.onExit().thenAccept(this::replace);
    return started;
  }

  private static String classPath() throws IOException {
    try {
      return Path.of(Orphans.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toString();
    } catch (URISyntaxException | RuntimeException e) {
      throw new IOException(
          "commands need the classes of DistriC in a jar or folder of the file system", e);
    }
  }

  private synchronized void replace(Process ended) {
    if (closed || !ended.equals(watchdog) || running.isEmpty()) {
      return;
    }
    LOG.warn("The watchdog of the commands has ended with {}, and starts again", ended.exitValue());
    try {
      var _ = startWatchdog();
    } catch (IOException e) {
      LOG.warn("The running commands would outlive a crash of this worker: {}", e.getMessage());
    }
  }

  /** Lets the watchdog end the commands that still run, and waits a few seconds for that. */
  @Override
  public void close() {
    Process last;
    synchronized (this) {
      closed = true;
      last = watchdog;
    }
    if (last == null) {
      return;
    }
    try {
      awaitAttempts();
      last.getOutputStream().close();
      var _ = last.waitFor(2 * ProcessFamily.GRACE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      LOG.debug("The watchdog of the commands has already ended", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The attempts were interrupted. A second SIGTERM could abort the clean-up of their commands. */
  private synchronized void awaitAttempts() throws InterruptedException {
    long deadline = System.nanoTime() + 2 * ProcessFamily.GRACE.toNanos();
    while (!running.isEmpty() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }
}
