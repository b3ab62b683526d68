package io.distric.task.command;

import io.distric.config.ExecuteConfig;
import io.distric.config.SecretsConfig;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The task types in a folder of commands. Thread-safe. */
public final class CommandFolder implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CommandFolder.class);

  /** A folder can be missing for a moment, for example while it is replaced. */
  static final int FAILURES_MAX = 5;

  private final Path folder;
  private final Supplier<FolderListing> lister;
  private final @Nullable CommandRunner runner;

  /** Null for root commands, and if this system cannot run commands. */
  private final @Nullable Supervisor supervisor;

  private volatile Map<String, CommandTask> tasks = Map.of();
  private FolderListing listing = FolderListing.EMPTY;
  private boolean logged;
  private int failures;

  /**
   * Creates an instance that has not read the folder yet.
   *
   * @param taken the origins of the task types that no command can have, by type
   */
  public CommandFolder(ExecuteConfig config, Map<String, String> taken) {
    this(config, () -> taken);
  }

  /** Creates an instance for a process whose other task types can change. */
  public CommandFolder(ExecuteConfig config, Supplier<Map<String, String>> taken) {
    this.folder = Path.of(config.commandsDir()).toAbsolutePath();
    this.supervisor = Supervisor.find(SecretsConfig.variables()).orElse(null);
    this.runner = supervisor == null ? null : new ChildCommands(supervisor);
    this.lister = () -> list(config.capacity() > 0, taken.get());
  }

  /** Creates an instance for the commands that run as root. */
  public CommandFolder(RootCommands root, Map<String, String> taken) {
    this.folder = root.folder();
    this.supervisor = null;
    this.runner = root;
    this.lister = () -> root.list(taken);
  }

  /** Returns the commands by their task types, as the last {@link #read} has found them. */
  public Map<String, CommandTask> tasks() {
    return tasks;
  }

  /** Reads the folder, and logs the changes. Blocks. */
  public synchronized void read() {
    FolderListing latest = lister.get();
    failures = latest.failed() ? Math.min(failures + 1, FAILURES_MAX) : 0;
    if (latest.failed() && failures < FAILURES_MAX && !tasks.isEmpty()) {
      if (failures == 1) {
        LOG.warn(
            "The folder {} cannot be read. Its commands stay offered for {} more tries",
            folder,
            FAILURES_MAX - 1);
      }
      return;
    }
    if (logged && latest.equals(listing)) {
      return;
    }
    latest.problems().stream().filter(it -> !listing.problems().contains(it)).forEach(LOG::warn);
    LOG.info(
        "The commands in {} are the task types {}{}",
        folder,
        latest.commands().keySet(),
        latest.skipped().isEmpty()
            ? ""
            : ". Hidden files and subfolders are no commands: " + latest.skipped());
    Map<String, CommandTask> found = new TreeMap<>();
    if (runner != null) {
      latest
          .commands()
          .forEach((type, file) -> found.put(type, new CommandTask(type, file, runner)));
    }
    tasks = Collections.unmodifiableMap(found);
    listing = latest;
    logged = true;
  }

  private FolderListing list(boolean hasSlots, Map<String, String> taken) {
    if (supervisor == null) {
      return FolderListing.unusable(
          folder, "commands need /bin/sh, and setsid or perl; install the package util-linux");
    }
    return hasSlots
        ? FolderListing.of(folder, taken)
        : FolderListing.unusable(
            folder, "execute.capacity is 0; raise it, or set the folder only for workers");
  }

  /** Ends the commands that still run. */
  @Override
  public void close() {
    if (supervisor != null) {
      supervisor.close();
    }
  }
}
