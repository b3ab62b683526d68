package io.distric.secret;

import io.distric.config.SecretsConfig;
import io.distric.dsl.ast.SecretName;
import io.distric.task.api.SecretStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The secrets of this process. It looks in {@code secrets.dir}, in the environment, and then in the
 * stores of plugins. An empty value counts as missing. Thread-safe.
 */
public final class Secrets {

  /** Maximum size of a secret. */
  public static final int BYTES_MAX = 64 << 10;

  /** Has no secrets. */
  public static final Secrets NONE = new Secrets(new SecretsConfig("", ""), Map.of(), List.of());

  private static final Duration CACHED = Duration.ofSeconds(1);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

  private final SecretsConfig config;

  /** Empty, unless these are the secrets of a namespace inside a coordinator. */
  private final String namespace;

  private final SecretHosts hosts;
  private final List<SecretStore> stores = new ArrayList<>();

  /** The reads that run, or that ended less than {@link #CACHED} ago. */
  private final Map<String, CompletableFuture<Optional<String>>> recent = new ConcurrentHashMap<>();

  /**
   * Creates the lookup.
   *
   * @param variables environment variables
   * @param plugins further stores, in the order in which they are asked
   */
  public Secrets(SecretsConfig config, Map<String, String> variables, List<SecretStore> plugins) {
    this(config, variables, plugins, "");
  }

  private Secrets(
      SecretsConfig config,
      Map<String, String> variables,
      List<SecretStore> plugins,
      String namespace) {
    this.namespace = namespace;
    this.config = config;
    this.hosts = new SecretHosts(config.hostMap());
    if (!config.dir().isEmpty()) {
      stores.add(new SecretFolder(Path.of(config.dir())));
    }
    stores.add(name -> Optional.ofNullable(variables.get(SecretName.variable(name))));
    stores.addAll(plugins);
  }

  /**
   * Returns the secrets of a namespace inside a coordinator. They are only in its folder, because
   * the variables and stores of the process belong to {@code default}.
   */
  public static Secrets ofNamespace(SecretsConfig config, String namespace) {
    return new Secrets(config, Map.of(), List.of(), namespace);
  }

  /**
   * Returns the current value of a secret. Blocks.
   *
   * @throws IOException if a store cannot be read; the message is for users, and has no value
   */
  public Optional<String> read(String name) throws IOException, InterruptedException {
    if (!SecretName.isValid(name)) {
      return Optional.empty();
    }
    for (SecretStore store : stores) {
      Optional<String> value = read(store, name);
      if (value.isPresent()) {
        return value;
      }
    }
    return Optional.empty();
  }

  private static Optional<String> read(SecretStore store, String name)
      throws IOException, InterruptedException {
    String problem = "cannot read the secret '" + name + "': ";
    Optional<String> value;
    try {
      value = store.read(name).filter(text -> !text.isEmpty());
    } catch (IOException e) {
      throw new IOException(problem + e.getMessage(), e);
    } catch (RuntimeException | LinkageError e) {
      // The message of an unexpected exception can quote the value.
      throw new IOException(
          problem + store.getClass().getName() + " threw " + e.getClass().getName());
    }
    if (value.isPresent() && value.get().length() > BYTES_MAX) {
      throw new IOException(problem + "it has more than " + BYTES_MAX + " bytes");
    }
    return value;
  }

  /**
   * Reads a secret on another thread, for callers on an event loop. The result, or the failure, is
   * reused for a second. The future fails after 10 seconds without an answer.
   */
  public CompletableFuture<Optional<String>> readAsync(String name) {
    CompletableFuture<Optional<String>> started = new CompletableFuture<>();
    CompletableFuture<Optional<String>> known = recent.putIfAbsent(name, started);
    if (known != null) {
      return known;
    }
    Thread reader = Thread.ofVirtual().name("secret-read").start(() -> complete(started, name));
    var _ =
        started
            .orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .whenCompleteAsync(
                (_, _) -> {
                  reader.interrupt();
                  recent.remove(name, started);
                },
                CompletableFuture.delayedExecutor(CACHED.toMillis(), TimeUnit.MILLISECONDS));
    return started;
  }

  private void complete(CompletableFuture<Optional<String>> result, String name) {
    try {
      result.complete(read(name));
    } catch (IOException | InterruptedException e) {
      result.completeExceptionally(e);
    }
  }

  /** Returns a sentence for each of these secrets that cannot be read, by name. Never blocks. */
  public CompletableFuture<Map<String, String>> problems(List<String> names) {
    Map<String, String> problems = new ConcurrentHashMap<>();
    CompletableFuture<?>[] checks =
        names.stream()
            .map(
                name ->
                    readAsync(name)
                        .thenApply(value -> value.isPresent() ? "" : missing(name))
                        .exceptionally(failure -> unreadable(name, failure.getCause()))
                        .thenAccept(problem -> problems.put(name, problem)))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(checks)
        .thenApply(
            _ -> {
              problems.values().removeIf(String::isEmpty);
              return problems;
            });
  }

  private static String unreadable(String name, @Nullable Throwable cause) {
    return cause instanceof IOException
        ? String.valueOf(cause.getMessage())
        : "cannot read the secret '" + name + "': its store does not answer";
  }

  /** Returns the hosts to which the operator has restricted secrets. */
  public SecretHosts hosts() {
    return hosts;
  }

  /** Returns the sentence that tells an operator how to supply a secret that is missing. */
  public String missing(String name) {
    if (!namespace.isEmpty()) {
      return "the secret '%s' is missing or empty; %s"
          .formatted(
              name,
              config.dir().isEmpty()
                  ? "set secrets.dir, and create the file '%s/%s' in it".formatted(namespace, name)
                  : "create the file " + Path.of(config.dir()).resolve(name));
    }
    String file =
        config.dir().isEmpty()
            ? "put the file '" + name + "' into a folder and set secrets.dir"
            : "create the file " + Path.of(config.dir()).resolve(name);
    return "the secret '%s' is missing or empty; %s, or set the variable %s"
        .formatted(name, file, SecretName.variable(name));
  }
}
