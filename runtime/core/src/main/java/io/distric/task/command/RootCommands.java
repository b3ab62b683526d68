package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.access.VisibleText;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.AttemptId;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets systemd run commands as root, outside of this process. Root keeps a mark and a record of
 * each attempt, by which the next process of the agent continues it. Thread-safe.
 */
public final class RootCommands implements CommandRunner {

  private static final Logger LOG = LoggerFactory.getLogger(RootCommands.class);
  private static final Duration POLL = Duration.ofMillis(100);

  /** Each check starts processes, and only finds a unit that could not record its own end. */
  private static final int POLLS_PER_CHECK = 300;

  private static final int POLLS_PER_STOP = 50;

  /** After the time limit and this time, systemd has killed a command without a request. */
  private static final Duration KILL_TIME = Duration.ofSeconds(10);

  private static final int WRITABLE_BY_OTHERS = 0b000_010_010;

  private final InstantSource clock;
  private final Path top;
  private final Path folder;
  private final Path records;
  private final Path marks;
  private final RootSocket socket;

  /** The names of the attempts that root can have a record of. Root limits their number. */
  private final Set<String> begun = ConcurrentHashMap.newKeySet();

  /**
   * Reads which attempts earlier processes have begun.
   *
   * @param top the root of the file system. Only its owner may own commands
   */
  public RootCommands(Path top, InstantSource clock) {
    this.clock = clock;
    this.top = top;
    this.folder = top.resolve("etc/distric/root-commands");
    this.records = top.resolve("run/distric-root");
    this.marks = top.resolve("var/lib/distric-root");
    this.socket = new RootSocket(top.resolve("run/distric-root.socket"));
    String[] names = marks.toFile().list();
    begun.addAll(names == null ? List.of() : List.of(names));
  }

  /** Returns an id that changes with the marks: on another machine, and after a purge. */
  public String installation() throws IOException {
    StringBuilder ids = new StringBuilder();
    for (String name : List.of("etc/machine-id", "var/lib/distric-root.id")) {
      Path file = top.resolve(name);
      ids.append(Files.isReadable(file) ? Files.readString(file) : "").append(name);
    }
    return UUID.nameUUIDFromBytes(ids.toString().getBytes(UTF_8)).toString();
  }

  Path folder() {
    return folder;
  }

  FolderListing list(Map<String, String> taken) {
    return folder.toFile().exists()
        ? FolderListing.of(folder, "root commands", taken, this::fault)
        : FolderListing.EMPTY;
  }

  /** Root checks the same before each start. This check only gives an earlier warning. */
  private Optional<String> fault(Path file) {
    try {
      for (Path path = file; path != null && !path.equals(top); path = path.getParent()) {
        if (Files.isSymbolicLink(path)) {
          return Optional.of(VisibleText.of(path.toString()) + " is a link; replace it by a copy");
        }
        if (!Files.getAttribute(path, "unix:uid").equals(Files.getAttribute(top, "unix:uid"))
            || ((int) Files.getAttribute(path, "unix:mode") & WRITABLE_BY_OTHERS) != 0) {
          return Optional.of(
              "not only root can write to %s; run chown root and chmod 755 on it"
                  .formatted(VisibleText.of(path.toString())));
        }
      }
    } catch (IOException e) {
      return Optional.of("the agent cannot read its owner; run chmod 755 on the folder");
    }
    return CommandFile.fault(file);
  }

  /** Whether this or an earlier process has begun an attempt. Never blocks. */
  public boolean hasBegun(AttemptId attempt) {
    return begun.contains(name(attempt));
  }

  /** Returns the task that continues a begun attempt, even if its file has been removed. */
  public CommandTask continuation(String type) {
    return new CommandTask(type, folder.resolve(type), this);
  }

  /** Returns a {@link #continuation} for an attempt whose secrets cannot be masked. */
  public CommandTask continuationWithoutOutput(String type) {
    return new CommandTask(
        type,
        folder.resolve(type),
        (file, context, streams) -> {
          context
              .log()
              .warn(
                  "the output is withheld, because the agent has restarted and cannot read a secret"
                      + " of the task");
          int exit = run(file, context, new CommandStreams(TaskLog.NONE, 0));
          byte[] masked = "***".getBytes(UTF_8);
          streams.addOutput(masked, masked.length);
          return exit;
        });
  }

  @Override
  public int run(Path file, TaskContext context, CommandStreams streams)
      throws InterruptedException, CommandVariables.UnfitException, NoExitException {
    AttemptId attempt = new AttemptId(UUID.fromString(context.taskId()), context.attempt());
    if (hasBegun(attempt)) {
      request("check", attempt);
    } else {
      start(file, name(attempt), context);
    }
    String type = CommandFile.type(file);
    RootRecord record = new RootRecord(records.resolve(name(attempt)));
    try {
      follow(attempt, record, streams);
      boolean complete = record.readRest(streams);
      record.warnings().forEach(streams::warn);
      long exit = record.exitCode().orElseThrow(() -> stopped(type, context));
      if (!complete) {
        throw new IOException(records + " is full");
      }
      return (int) exit;
    } catch (IOException e) {
      stop(attempt);
      throw new NoExitException(
          TaskError.EFFECT_UNKNOWN.code(),
          "%s has run, but its output is lost: %s".formatted(type, e.getMessage()));
    }
  }

  private void start(Path file, String name, TaskContext context)
      throws InterruptedException, CommandVariables.UnfitException, NoExitException {
    StringBuilder text = new StringBuilder();
    CommandVariables.of(context, UTF_8)
        .forEach((key, value) -> text.append(key).append('=').append(value).append('\0'));
    byte[] variables = text.toString().getBytes(UTF_8);
    byte[] input = PlainJson.write(context.input());
    long seconds = Math.ceilDiv(millisLeft(context), 1000);
    if (Thread.interrupted() || seconds <= 0) {
      throw new InterruptedException();
    }
    String line =
        "start %s %s %s %s %s %s"
            .formatted(
                name,
                file.getFileName(),
                Math.min(seconds, Integer.MAX_VALUE),
                context.resultBytesMax(),
                variables.length,
                input.length + 1);
    Optional<String> failure = socket.send(line, variables, input, new byte[] {'\n'});
    // The answer can be lost after the start.
    if (failure.isPresent() && !Files.exists(marks.resolve(name))) {
      throw NoExitException.notStarted(file, ", because " + failure.get());
    }
    begun.add(name);
  }

  private void follow(AttemptId attempt, RootRecord record, CommandStreams streams)
      throws InterruptedException, IOException {
    try {
      for (long polls = 1; !record.hasEnded(); polls++) {
        record.readNew(streams);
        Thread.sleep(POLL);
        if (polls % POLLS_PER_CHECK == 0) {
          request("check", attempt);
        }
      }
    } catch (InterruptedException e) {
      stop(attempt);
      var _ = record.readRest(streams);
      throw e;
    }
  }

  private NoExitException stopped(String type, TaskContext context) {
    return millisLeft(context) <= 0
        ? new NoExitException(TaskError.TIMEOUT.code(), type + " has reached its time limit")
        : new NoExitException(
            TaskError.WORKER_LOST.code(),
            type
                + " has begun, but has no result, because its host has shut down or its unit was"
                + " stopped; it does not start again, so check its effect on the host");
  }

  private long millisLeft(TaskContext context) {
    return context.deadline().toEpochMilli() - clock.millis();
  }

  /** Ends the processes of an attempt if it has any, and waits for this. Ignores interrupts. */
  public void stop(AttemptId attempt) {
    RootRecord record = new RootRecord(records.resolve(name(attempt)));
    if (!record.hasEnded() && socket.exists()) {
      // Also without a mark: a start by an earlier process can still wait for its turn.
      request("stop", attempt);
    }
    // The time of a mark is the time limit, and that of a missing file is 0.
    long end = marks.resolve(name(attempt)).toFile().lastModified() + KILL_TIME.toMillis();
    for (long polls = 1; !record.hasEnded() && clock.millis() < end; polls++) {
      if (polls % POLLS_PER_STOP == 0) {
        request("stop", attempt);
      }
      var _ = Thread.interrupted();
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Lets root delete the record of an attempt whose end is stored. Never blocks. */
  public void forget(AttemptId attempt) {
    if (begun.remove(name(attempt))) {
      Thread.startVirtualThread(() -> request("forget", attempt));
    }
  }

  private void request(String verb, AttemptId attempt) {
    socket
        .send(verb + ' ' + name(attempt))
        .ifPresent(
            why ->
                LOG.warn(
                    "Cannot {} the root command of task {}, because {}",
                    verb,
                    attempt.task(),
                    why));
  }

  private static String name(AttemptId attempt) {
    return attempt.task() + "-" + attempt.attempt();
  }
}
