package io.distric.config;

import io.distric.codec.MailName;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Running tasks. Section {@code execute}.
 *
 * @param capacity maximum number of tasks of each type that this worker runs at the same time,
 *     except for {@code core.sleep}. 0: the node runs no tasks; default of {@code distric
 *     coordinator}
 * @param instances factor for {@code capacity} when the worker starts: with 3, it runs up to three
 *     times as many tasks. {@code distric worker scale} changes it
 * @param pluginsDir folder with the JAR files and shared libraries of task plugins; empty: only
 *     built-in tasks
 * @param commandsDir folder in which each executable file is a task type, named as the file without
 *     an ending such as {@code .sh}. Commands run as the user of this process; empty: no commands
 * @param isolatedJars whether the tasks in JAR files run in a sandbox, as those in shared libraries
 *     do. {@code false} marks {@code pluginsDir} as trusted: only tasks that ask for it are
 *     isolated
 * @param isolatedCommands which commands run in a sandbox, where they can write no file, and read
 *     only their folder and the system's programs: {@code all}, {@code requested} for tasks with
 *     the option {@code isolation} or {@code limits}, or {@code none}. The last two mark {@code
 *     commandsDir} as trusted
 * @param isolatedTasks maximum number of isolated tasks of each type that run at the same time.
 *     Each runs in a process of its own
 * @param isolatedBytesMax maximum memory of the process of an isolated task. The JVM in it needs
 *     about 64 MiB
 * @param isolationRequired whether this worker refuses tasks that it cannot isolate as they need.
 *     If false, they run without the protection, and the log has a warning
 * @param timeout time limit of a task attempt if the workflow does not set one
 * @param heartbeat interval at which a worker sends heartbeats. A coordinator gives no new tasks to
 *     a worker that is silent for 2.5 s more than this, and at least 3.5 s. If five are missing and
 *     gossip declares the worker failed, its tasks start again on other workers
 * @param grace how long running tasks can finish after SIGTERM; the others start again
 * @param resultBytesMax maximum size of a task's result; with a larger one, the task fails
 * @param httpPrivateAllowed whether HTTP and mail tasks can call the loopback and private addresses
 *     that authors have written, and those in {@code privateHosts}
 * @param privateHosts hosts that data and redirects can name although they are not public, such as
 *     {@code crm.internal:8080,*.corp.example}; {@code *}: all
 * @param mailHostName name with which {@code smtp.send} greets mail servers in EHLO, such as {@code
 *     shop.example.com} or {@code [192.0.2.1]}; empty: the name of this machine if it has a domain,
 *     else the local address of the connection
 * @param labels labels of this worker, such as {@code gpu=yes,disk=ssd}, by which tasks choose
 *     workers with the option {@code locality}. The label {@code zone} is {@code node.zone}
 */
public record ExecuteConfig(
    @Default("4096") int capacity,
    @Default("1") int instances,
    @Default("") String pluginsDir,
    @Default("") String commandsDir,
    @Default("true") Safeguard isolatedJars,
    @Default("all") Safeguard isolatedCommands,
    @Default("4") int isolatedTasks,
    @Default("256Mi") long isolatedBytesMax,
    @Default("true") Safeguard isolationRequired,
    @Default("5m") Duration timeout,
    @Default("1s") Duration heartbeat,
    @Default("25s") Duration grace,
    @Default("1Mi") int resultBytesMax,
    @Default("true") boolean httpPrivateAllowed,
    @Default("") String privateHosts,
    @Default("") String mailHostName,
    @Default("") String labels) {

  /**
   * A setting whose default protects only instances that have started at engine level 13. A value
   * that the operator has written holds for all instances.
   */
  public record Safeguard(String value, boolean isDefault) {

    static Safeguard parse(String text) {
      return new Safeguard(text.toLowerCase(Locale.ROOT), false);
    }

    /** Returns whether it has its safe value. */
    public boolean isOn() {
      return value.equals("true") || value.equals("all");
    }

    /** Returns whether it protects an attempt. */
    public boolean protects(boolean safeDefaults) {
      return isOn() && (safeDefaults || !isDefault);
    }

    @Override
    public String toString() {
      return value;
    }
  }

  private static final int HEARTBEATS_MISSED_MAX = 5;

  /** The protocol allows this interval to every worker, whatever {@code heartbeat} says. */
  private static final Duration PROTOCOL_HEARTBEAT = Duration.ofSeconds(1);

  /** A pause of 2 s, and some time for the network. */
  private static final Duration TOLERATED_DELAY = Duration.ofMillis(2500);

  private static final String LABEL = "[A-Za-z_][A-Za-z0-9_]*=[^=]+";

  private static final long ISOLATED_BYTES_MIN = 128 << 20;

  /** Maximum number of instances of a worker. */
  public static final int INSTANCES_MAX = 1000;

  public ExecuteConfig {
    new Constraints()
        .notNegative("capacity", capacity)
        .within("instances", instances, 0, INSTANCES_MAX)
        .oneOf("isolatedJars", isolatedJars.value(), "true", "false")
        .oneOf("isolatedCommands", isolatedCommands.value(), "none", "requested", "all")
        .oneOf("isolationRequired", isolationRequired.value(), "true", "false")
        .positive("isolatedTasks", isolatedTasks)
        .require(
            isolatedBytesMax >= ISOLATED_BYTES_MIN, "isolatedBytesMax", "must be at least 128Mi")
        .positive("timeout", timeout)
        .positive("heartbeat", heartbeat)
        .require(!grace.isNegative(), "grace", "must not be negative")
        .positive("resultBytesMax", resultBytesMax)
        .require(
            ValueParser.list(privateHosts).stream()
                .allMatch(it -> it.matches("\\*|" + SecretsConfig.HOST)),
            "privateHosts",
            "must be a list such as crm.internal:8080,*.corp.example")
        .require(
            mailHostName.isEmpty() || MailName.isValid(mailHostName),
            "mailHostName",
            "must be a host name with its domain, such as shop.example.com, or an address such as"
                + " [192.0.2.1] or [IPv6:2001:db8::1]")
        .require(
            ValueParser.list(labels).stream()
                .allMatch(label -> label.matches(LABEL) && !label.startsWith("zone=")),
            "labels",
            "must be name=value, separated by commas, e.g. gpu=yes,disk=ssd; set node.zone instead"
                + " of a label zone")
        .verify();
  }

  /** Returns the entries of {@code privateHosts} in lower case. */
  public List<String> privateHostList() {
    return ValueParser.list(privateHosts.toLowerCase(Locale.ROOT));
  }

  /**
   * Returns the time without a heartbeat after which a worker is lost if gossip has declared it
   * failed. A busy machine can pause a worker for a few seconds, and its tasks must not start again
   * on other workers because of that.
   */
  public Duration silenceMax() {
    return heartbeat.multipliedBy(HEARTBEATS_MISSED_MAX);
  }

  /** Returns the time without a message after which a worker gets no new tasks. */
  public Duration silentAfter() {
    boolean longer = heartbeat.compareTo(PROTOCOL_HEARTBEAT) > 0;
    return (longer ? heartbeat : PROTOCOL_HEARTBEAT).plus(TOLERATED_DELAY);
  }

  /** Returns whether the worker has a folder with plugins or commands. */
  public boolean hasOwnCode() {
    return !pluginsDir.isEmpty() || !commandsDir.isEmpty();
  }

  /** Returns the values in {@code labels} by name. */
  public Map<String, String> labelMap() {
    return ValueParser.map(labels);
  }
}
