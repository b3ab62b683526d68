package io.distric.task.isolation;

import io.distric.config.ExecuteConfig.Safeguard;
import io.distric.dsl.ast.Isolation;
import io.distric.protocol.Assignment;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.host.Sandbox;
import io.distric.task.host.SystemCallFilter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how a worker runs attempts that ask for isolation. Thread-safe after the plugins are
 * loaded.
 */
public final class TaskIsolation {

  /** Error code of an attempt that the worker cannot isolate as the task asks. */
  private static final String UNAVAILABLE = "isolation_unavailable";

  private static final Logger LOG = LoggerFactory.getLogger(TaskIsolation.class);

  /** The isolation that the operating system offers. */
  public enum Support {
    NONE,
    /** Processes that can use all files of their user, because Linux has no Landlock. */
    OPEN_FILES,
    /** Processes with limits for memory, processor time and files. */
    PROCESSES,
    /** The system can also deny the network and other programs. */
    FILTERS;

    public static Support ofThisSystem() {
      if (!System.getProperty("os.name").equals("Linux")) {
        return NONE;
      }
      if (!Sandbox.hidesFiles()) {
        return OPEN_FILES;
      }
      return SystemCallFilter.isSupported() ? FILTERS : PROCESSES;
    }

    /** Returns whether tasks cannot read the files of the worker. */
    public boolean hidesFiles() {
      return this != NONE && this != OPEN_FILES;
    }
  }

  private final Safeguard required;
  private final Support support;

  /** The types that come from files, in the form that runs in processes. */
  private final Map<String, IsolatedTask> tasks = new HashMap<>();

  /** The types of which the log has warned. */
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  private final Set<String> declined = ConcurrentHashMap.newKeySet();

  /**
   * Creates an instance without task types.
   *
   * @param required whether an attempt fails if its isolation is not available
   */
  public TaskIsolation(Safeguard required, Support support) {
    this.required = required;
    this.support = support;
  }

  public void add(IsolatedTask task) {
    if (support != Support.NONE) {
      tasks.put(task.name(), task);
    }
  }

  /** Returns how many isolated attempts of a type can run at once; 0 if none can. */
  public int runningMax(String type) {
    IsolatedTask task = tasks.get(type);
    return task == null ? 0 : task.runningMax();
  }

  /** Returns the plugin that runs an attempt in place of a user's plugin. */
  public TaskPlugin apply(TaskPlugin plugin, Isolation wanted, boolean safeDefaults) {
    IsolatedTask task = tasks.get(plugin.name());
    if (task == null) {
      return fallBack(
          plugin,
          "run it in a process of its own",
          support == Support.NONE
              ? "use a worker on Linux"
              : "put the plugin into a jar in execute.pluginsDir",
          safeDefaults);
    }
    return restrict(task::with, wanted, safeDefaults);
  }

  /** Returns whether the worker takes attempts that ask for isolation, given its slots for them. */
  public boolean takes(int isolatedMax) {
    return !required.isOn() || (isolatedMax > 0 && support.hidesFiles());
  }

  /**
   * Returns whether this system lacks the sandbox that an attempt gets without asking for it. Only
   * an attempt shows a worker that the upgrade is finished.
   *
   * @param plugin finds what would run the attempt
   */
  public boolean declines(Assignment attempt, Supplier<@Nullable TaskPlugin> plugin) {
    if (support.hidesFiles()
        || !attempt.safeDefaults()
        || attempt.isolation() != null
        || !(plugin.get() instanceof Refusal)) {
      return false;
    }
    declined.add(attempt.type());
    return true;
  }

  /** Returns whether the worker has declined an attempt of a type, and so has no slots for it. */
  public boolean hasDeclined(String type) {
    return declined.contains(type);
  }

  /** Returns whether this system can isolate tasks at all. */
  public boolean isSupported() {
    return support != Support.NONE;
  }

  /**
   * Returns a task with the wanted limits, as far as this system has them.
   *
   * @param isolated creates the task with limits
   */
  public TaskPlugin restrict(
      Function<Isolation, TaskPlugin> isolated, Isolation wanted, boolean safeDefaults) {
    boolean filters =
        support == Support.FILTERS
            || (support == Support.OPEN_FILES && SystemCallFilter.isSupported());
    if (!filters && (wanted.denyNetwork() || wanted.denyProcesses())) {
      return fallBack(
          isolated.apply(new Isolation(wanted.memoryBytes(), wanted.cpuMillis(), false, false)),
          "deny it the network or other programs",
          "use a worker on Linux with seccomp, on x86-64 or ARM64",
          safeDefaults);
    }
    if (safeDefaults && !support.hidesFiles()) {
      return fallBack(
          isolated.apply(wanted), "hide its files", "use Linux 5.13 or later with Landlock", true);
    }
    return isolated.apply(wanted);
  }

  /**
   * Returns the plugin for an attempt that this worker cannot isolate as it asks.
   *
   * @param missing what the worker cannot do
   */
  public TaskPlugin fallBack(
      TaskPlugin weaker, String missing, String advice, boolean safeDefaults) {
    boolean refuses = required.protects(safeDefaults);
    String type = weaker.name();
    String problem =
        "%s needs isolation, but this worker cannot %s; %s".formatted(type, missing, advice);
    if (warned.add(type)) {
      LOG.warn(
          "The task {}. Such tasks {}, because execute.isolationRequired is {}",
          problem,
          refuses ? "do not run here" : "run without this protection",
          refuses);
    }
    return refuses
        ? new Refusal(type, problem + ", or set execute.isolationRequired to false")
        : weaker;
  }

  /** Reports once that a built-in type has ignored the options. It runs no code of users. */
  public void noteIgnored(String type) {
    if (warned.add(type)) {
      LOG.warn(
          "The task {} is built in, and ignores the options isolation and limits; write isolation:"
              + " \"jvm\" at the task",
          type);
    }
  }

  /** Fails each attempt. */
  private record Refusal(String name, String message) implements TaskPlugin {
    @Override
    public TaskOutcome execute(TaskContext context) {
      return TaskOutcome.rejected(UNAVAILABLE, message);
    }
  }
}
