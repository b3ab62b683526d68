package io.distric.task.run;

import io.distric.api.WorkerFeature;
import io.distric.config.ExecuteConfig;
import io.distric.config.NodeConfig;
import io.distric.config.ProxyConfig;
import io.distric.config.SecretsConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.job.Jobs;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.HttpNeeds;
import io.distric.secret.Secrets;
import io.distric.task.HiddenFiles;
import io.distric.task.HideableTask;
import io.distric.task.PluginFiles;
import io.distric.task.SendingTask;
import io.distric.task.api.SecretStore;
import io.distric.task.api.TaskPlugin;
import io.distric.task.api.TaskSignature;
import io.distric.task.command.CommandFolder;
import io.distric.task.command.CommandTask;
import io.distric.task.command.RootCommands;
import io.distric.task.http.HttpConnections;
import io.distric.task.http.HttpShortForm;
import io.distric.task.http.HttpTask;
import io.distric.task.http.PrivateAddresses;
import io.distric.task.isolation.IsolatedTask;
import io.distric.task.isolation.TaskIsolation;
import io.distric.task.mail.MailTask;
import io.distric.task.mail.MailTransport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The task types that a worker runs: built-in ones, those of plugins, and commands. */
public final class TaskRegistry {

  private static final Duration COMMANDS_PAUSE = Duration.ofSeconds(1);

  private final SequencedMap<String, TaskPlugin> plugins = new TreeMap<>();

  /** The file of each task type, or another origin. */
  private final Map<String, String> origins = new HashMap<>();

  /** The types that come with DistriC, and that a user's type replaces. */
  private final Set<String> hideable = new HashSet<>();

  /** The tasks that have connections to brokers. */
  private final List<SendingTask> senders = new ArrayList<>();

  private final Map<String, TaskSignature> signatures = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  private final List<SecretStore> stores = new ArrayList<>();
  private HttpConnections http = new HttpConnections(null, ProxyConfig.NONE);
  private Secrets secrets = Secrets.NONE;
  private final List<CommandFolder> commandFolders = new ArrayList<>();

  /** Null unless this is the registry of an agent. */
  private @Nullable RootCommands root;

  private final TaskIsolation isolation;

  private final CommandIsolation commands;

  /** The tasks that are part of DistriC. They run no code of users, and need no isolation. */
  private final Set<TaskPlugin> builtIn = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The jars' types that only a default isolates, in the form that runs in this process. */
  private final Map<String, Supplier<TaskPlugin>> unprotected = new HashMap<>();

  /** Whether an attempt of an instance with safe defaults has arrived, and one of an older one. */
  private volatile boolean hasNewAttempts;

  private volatile boolean hasOldAttempts;

  private TaskRegistry(ExecuteConfig config, HiddenFiles hidden) {
    this.isolation =
        new TaskIsolation(
            config.isolationRequired(),
            config.hasOwnCode()
                ? TaskIsolation.Support.ofThisSystem()
                : TaskIsolation.Support.NONE);
    this.commands = new CommandIsolation(config, isolation, hidden);
  }

  /** Loads the task types of a node, with its secrets and the secret stores of plugins. */
  public static TaskRegistry load(NodeConfig config) {
    return load(config, List.of(), false);
  }

  /** Also adds plugins of the application. Before an upgrade, jars load without the sandbox. */
  public static TaskRegistry load(NodeConfig config, List<TaskPlugin> more, boolean awaitsUpgrade) {
    TaskRegistry registry =
        load(config.execute(), config.proxy(), HiddenFiles.of(config), more, awaitsUpgrade);
    if (!config.scope().isDefault()) {
      registry.secrets = Secrets.ofNamespace(config.secrets(), config.scope().name());
      return registry;
    }
    try {
      ServiceLoader.load(SecretStore.class).forEach(registry::add);
    } catch (ServiceConfigurationError e) {
      registry.problem("cannot load a secret store: " + PluginFiles.reason(e));
    }
    registry.secrets = new Secrets(config.secrets(), SecretsConfig.variables(), registry.stores);
    return registry;
  }

  /**
   * Loads the built-in tasks and the plugins in {@code pluginsDir}. Plugins that cannot be loaded
   * are skipped and reported by {@link #problems}.
   */
  public static TaskRegistry load(ExecuteConfig config) {
    return load(config, List.of());
  }

  /**
   * Loads task types like {@link #load(ExecuteConfig)}, and adds others.
   *
   * @param more plugins of the application that contains the worker
   */
  public static TaskRegistry load(ExecuteConfig config, List<TaskPlugin> more) {
    return load(config, ProxyConfig.NONE, HiddenFiles.NONE, more, false);
  }

  private static TaskRegistry load(
      ExecuteConfig config,
      ProxyConfig proxy,
      HiddenFiles hidden,
      List<TaskPlugin> more,
      boolean awaitsUpgrade) {
    TaskRegistry registry = new TaskRegistry(config, hidden);
    List<TaskPlugin> builtIn = new ArrayList<>(BuiltInTasks.ALL);
    registry.http =
        new HttpConnections(
            config.httpPrivateAllowed() ? null : PrivateAddresses::resolveAllPublic,
            proxy,
            config.privateHostList());
    for (HttpTask.Kind kind : HttpTask.Kind.values()) {
      HttpTask task = new HttpTask(kind, config.resultBytesMax(), registry.http);
      builtIn.add(kind.isReserved() ? task : new HttpShortForm(task));
    }
    builtIn.add(new MailTask(config, InstantSource.system()));
    builtIn.forEach(registry::addBuiltIn);
    more.forEach(plugin -> registry.add(plugin, "the application"));
    if (!config.pluginsDir().isEmpty()) {
      new PluginFolder(config, hidden, awaitsUpgrade).load(registry);
    }
    if (!config.commandsDir().isEmpty()) {
      Map<String, String> taken = new HashMap<>(registry.origins);
      taken.keySet().removeAll(registry.hideable);
      registry.commandFolders.add(new CommandFolder(config, taken));
    }
    return registry;
  }

  /** Returns the registry of an agent, which has only commands. */
  public static TaskRegistry ofAgent(NodeConfig config, RootCommands root) {
    TaskRegistry registry = new TaskRegistry(config.execute(), HiddenFiles.of(config));
    registry.root = root;
    registry.secrets = new Secrets(config.secrets(), SecretsConfig.variables(), List.of());
    Map<String, String> reserved = BuiltInTasks.reservedTypes();
    CommandFolder asRoot = new CommandFolder(root, reserved);
    registry.commandFolders.add(asRoot);
    Supplier<Map<String, String>> taken =
        () -> {
          Map<String, String> all = new HashMap<>(reserved);
          asRoot.tasks().keySet().forEach(type -> all.put(type, "a root command"));
          return all;
        };
    if (!config.execute().commandsDir().isEmpty()) {
      registry.commandFolders.add(new CommandFolder(config.execute(), taken));
    }
    return registry;
  }

  /** Returns the root commands of an agent; empty for other workers. */
  public Optional<RootCommands> rootCommands() {
    return Optional.ofNullable(root);
  }

  /** Returns whether an attempt is a root command that has begun. It must not be refused. */
  public boolean hasBegun(Assignment assignment) {
    return root != null && root.hasBegun(new AttemptId(assignment.task(), assignment.attempt()));
  }

  /** Returns whether the attempts of a type outlive this process. */
  public boolean isDetached(String type) {
    CommandTask command = command(type);
    return command != null && command.isDetached();
  }

  /** Returns a registry with only these task types, which coordinators run themselves. */
  public static TaskRegistry of(List<? extends HideableTask> tasks) {
    TaskRegistry registry = new TaskRegistry(NodeConfig.defaults().execute(), HiddenFiles.NONE);
    tasks.forEach(registry::addBuiltIn);
    return registry;
  }

  /** Adds tasks that send to brokers. Call it before other threads use the registry. */
  public void addSenders(List<SendingTask> tasks) {
    for (SendingTask task : tasks) {
      senders.add(task);
      addBuiltIn(task);
    }
  }

  /**
   * Offers the commands in {@code commandsDir}, and follows the changes of this folder.
   *
   * @param resources gets what has to be closed after the attempts were interrupted
   */
  public void followCommands(BiConsumer<String, AutoCloseable> resources) {
    for (CommandFolder folder : commandFolders) {
      resources.accept("commands", folder);
      folder.read();
      new Jobs(resources).every("commands", COMMANDS_PAUSE, folder::read);
    }
  }

  private @Nullable CommandTask command(String type) {
    for (CommandFolder folder : commandFolders) {
      CommandTask command = folder.tasks().get(type);
      if (command != null) {
        return command;
      }
    }
    return null;
  }

  /** Gives the built-in {@code smtp.send} its transport. */
  public void sendMailWith(MailTransport transport) {
    if (plugins.get(TaskDescriptions.SMTP_SEND) instanceof MailTask task) {
      task.use(transport);
    }
  }

  /** Closes the connections to brokers. */
  public void closeSenders() {
    senders.forEach(SendingTask::close);
  }

  /** Returns the connections of the HTTP tasks. */
  public HttpConnections http() {
    return http;
  }

  /** Returns the secrets of this process. */
  public Secrets secrets() {
    return secrets;
  }

  /** Returns the plugin of a task type, or null. */
  public @Nullable TaskPlugin find(String type) {
    CommandTask command = command(type);
    return command == null ? plugins.get(type) : command;
  }

  /** Returns the plugin that runs an attempt with the isolation that it asks for, or null. */
  @Nullable TaskPlugin find(Assignment assignment) {
    if (root != null && hasBegun(assignment)) {
      return root.continuation(assignment.type());
    }
    TaskPlugin plugin = find(assignment.type());
    Isolation wanted = assignment.isolation();
    boolean safe = assignment.safeDefaults();
    if (safe) {
      hasNewAttempts = true;
    } else {
      hasOldAttempts = true;
    }
    if (plugin instanceof CommandTask command) {
      return commands.apply(command, assignment);
    }
    if (plugin == null) {
      return null;
    }
    if (wanted == null) {
      Supplier<TaskPlugin> earlier = unprotected.get(assignment.type());
      if (safe && (earlier != null || plugin instanceof IsolatedTask)) {
        return isolation.apply(plugin, Isolation.PROCESS, true);
      }
      return earlier == null ? plugin : earlier.get();
    }
    if (builtIn.contains(plugin)) {
      isolation.noteIgnored(plugin.name());
      return plugin;
    }
    return isolation.apply(plugin, wanted, safe);
  }

  /** Returns whether an attempt must be left to a worker with a sandbox. */
  public boolean declines(Assignment assignment) {
    return isolation.declines(assignment, () -> find(assignment));
  }

  /** Returns how many isolated tasks of a type can run at once; 0 if it cannot be isolated. */
  public int isolatedMax(String type) {
    return isolatedMax(type, hasNewAttempts);
  }

  private int isolatedMax(String type, boolean safeDefaults) {
    return find(type) instanceof CommandTask command
        ? commands.isolatedMax(command, safeDefaults)
        : isolation.runningMax(type);
  }

  /** Returns the kind of thread on which a task type runs. */
  public TaskThread thread(String type) {
    return switch (find(type)) {
      case InlineTask _ -> TaskThread.EVENT_LOOP;
      case BuiltInTasks.Sleep _ -> TaskThread.WAITING;
      case HttpTask _, HttpShortForm _ -> TaskThread.VIRTUAL;
      case MailTask _ -> TaskThread.VIRTUAL;
      case null -> TaskThread.EVENT_LOOP; // an unknown type fails at once
      case TaskPlugin _ -> TaskThread.PLATFORM;
    };
  }

  /** Returns how many tasks of a type can run at once, apart from the capacity of the worker. */
  public int runningMax(String type) {
    // Before an upgrade is finished, as many run at once as without isolation.
    boolean safe = hasNewAttempts || !hasOldAttempts;
    return switch (find(type)) {
      case null ->
          commandFolders.isEmpty() ? Integer.MAX_VALUE : 0; // its file can have been removed
      case TaskPlugin _ when isolation.hasDeclined(type) -> 0;
      case TaskPlugin _ when unprotected.containsKey(type) && canIsolate() ->
          safe ? isolation.runningMax(type) : Integer.MAX_VALUE;
      case IsolatedTask isolated -> isolated.runningMax();
      case CommandTask command -> commands.runningMax(command, safe);
      case TaskPlugin _ -> Integer.MAX_VALUE;
    };
  }

  /** Returns whether a type is built in, and a user's type with the same name replaces it. */
  public boolean isHideable(String type) {
    return hideable.contains(type) && command(type) == null;
  }

  /** Returns whether a type runs an executable file. */
  public boolean isCommand(String type) {
    return find(type) instanceof CommandTask;
  }

  /** Returns whether a type is one of the built-in HTTP tasks. */
  boolean isHttp(String type) {
    TaskPlugin plugin = find(type);
    return plugin instanceof HttpTask || plugin instanceof HttpShortForm;
  }

  /** Returns what this worker supports for the tasks of a type. */
  public List<WorkerFeature> features(String type) {
    List<WorkerFeature> features = new ArrayList<>(featuresOfPlugin(type));
    if (HttpNeeds.concerns(type)) {
      features.addAll(HttpNeeds.FEATURES);
    }
    if (isolation.takes(isolatedMax(type, true))) {
      features.add(WorkerFeature.ISOLATION);
    }
    boolean byDefault =
        find(type) instanceof CommandTask command
            ? commands.isAlwaysIsolated(command, true) && !commands.isAlwaysIsolated(command, false)
            : unprotected.containsKey(type);
    if (byDefault || isolation.hasDeclined(type)) {
      features.add(WorkerFeature.ISOLATED_BY_DEFAULT);
    }
    return features;
  }

  boolean canIsolate() {
    return isolation.isSupported();
  }

  private List<WorkerFeature> featuresOfPlugin(String type) {
    if (isDetached(type)) {
      return List.of(WorkerFeature.SECRETS, WorkerFeature.COMMAND, WorkerFeature.DETACHED);
    }
    if (isCommand(type)) {
      return List.of(WorkerFeature.SECRETS, WorkerFeature.COMMAND);
    }
    return isHttp(type)
        ? List.of(WorkerFeature.SECRETS, WorkerFeature.CONNECTIONS)
        : List.of(WorkerFeature.SECRETS);
  }

  /** Returns the parameters that the plugin of a type declares, or null. */
  public @Nullable TaskSignature signature(String type) {
    return command(type) != null ? CommandTask.SIGNATURE : signatures.get(type);
  }

  /** Returns all task types, sorted. */
  public List<String> types() {
    return Stream.concat(
            plugins.keySet().stream(),
            commandFolders.stream().flatMap(folder -> folder.tasks().keySet().stream()))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the errors while loading plugins, one sentence each. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  private void addBuiltIn(TaskPlugin plugin) {
    builtIn.add(plugin);
    add(plugin, "DistriC");
  }

  /**
   * Registers the isolated form of a plugin, unless another plugin has its name.
   *
   * @param earlier its form for instances without safe defaults; null unless a default isolates it
   */
  @SuppressWarnings("ReferenceEquality") // a plugin of another file can be equal
  void allowIsolation(
      TaskPlugin plugin, IsolatedTask isolated, @Nullable Supplier<TaskPlugin> earlier) {
    if (plugins.get(isolated.name()) == plugin) {
      isolation.add(isolated);
      if (earlier != null) {
        unprotected.put(isolated.name(), earlier);
      }
    }
  }

  void add(TaskPlugin plugin, String origin) {
    add(plugin, origin, plugin instanceof HideableTask);
  }

  /**
   * Adds a task type.
   *
   * @param yields whether a user's type with the same name replaces it
   */
  void add(TaskPlugin plugin, String origin, boolean yields) {
    String type = plugin.name();
    if (yields && plugins.containsKey(type)) {
      return;
    }
    if (yields) {
      hideable.add(type);
    } else if (hideable.remove(type)) {
      plugins.remove(type);
    }
    if (plugins.putIfAbsent(type, plugin) != null) {
      problem(
          "cannot load task type '%s' of %s, because %s already has this type; use another name"
              .formatted(type, origin, origins.get(type)));
    } else {
      origins.put(type, origin);
      readSignature(type, plugin);
    }
  }

  private void readSignature(String type, TaskPlugin plugin) {
    signatures.remove(type);
    try {
      plugin.signature().ifPresent(signature -> signatures.put(type, signature));
    } catch (RuntimeException | LinkageError e) {
      problem(
          "the parameters of task type '%s' are not checked, because its method signature threw %s"
              .formatted(type, e));
    }
  }

  void add(SecretStore store) {
    stores.add(store);
  }

  void problem(String sentence) {
    problems.add(sentence);
  }
}
