package io.distric.worker;

import io.distric.worker.spi.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Worker}. A setting that no method sets comes from its variable. Not
 * thread-safe.
 */
public final class WorkerBuilder {

  private static final int SLOTS = 64;
  private static final int GRACE_SECONDS = 25;
  private static final AtomicInteger UNNAMED = new AtomicInteger();

  /** The methods replace the values of the variables, so that both get the same checks. */
  private final Map<String, String> variables;

  private @Nullable Map<String, String> labels;
  private @Nullable Duration grace;

  WorkerBuilder(Map<String, String> variables) {
    this.variables = new TreeMap<>(variables);
  }

  /**
   * Sets {@code DISTRIC_COORDINATORS}. The worker finds the other coordinators of the cluster.
   *
   * @param addresses gRPC addresses, separated by commas. Default: {@code 127.0.0.1:9090}
   */
  public WorkerBuilder coordinators(String addresses) {
    return set("DISTRIC_COORDINATORS", addresses);
  }

  /** Sets {@code DISTRIC_KEY}. Default: the content of the file {@code DISTRIC_HTTP_KEY_FILE}. */
  public WorkerBuilder key(String key) {
    return set("DISTRIC_KEY", key);
  }

  /**
   * Sets {@code DISTRIC_NAMESPACE}: the namespace whose tasks the worker runs. Default: that of its
   * key or certificate.
   */
  public WorkerBuilder namespace(String name) {
    return set("DISTRIC_NAMESPACE", name);
  }

  /** Sets {@code DISTRIC_WORKER_NAME}, which must be unique. Default: host and process id. */
  public WorkerBuilder name(String name) {
    return set("DISTRIC_WORKER_NAME", name);
  }

  /** Sets {@code DISTRIC_WORKER_SLOTS}: tasks of one type at the same time. Default: 64. */
  public WorkerBuilder slots(int slots) {
    return set("DISTRIC_WORKER_SLOTS", slots);
  }

  /** Sets {@code DISTRIC_WORKER_LABELS}, by which tasks choose workers. */
  public WorkerBuilder labels(Map<String, String> labels) {
    this.labels = Map.copyOf(labels);
    return this;
  }

  /** Sets {@code DISTRIC_WORKER_ZONE}. */
  public WorkerBuilder zone(String zone) {
    return set("DISTRIC_WORKER_ZONE", zone);
  }

  /** Sets {@code DISTRIC_WORKER_GRACE}: time for tasks to finish at a stop. Default: 25 s. */
  public WorkerBuilder grace(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the grace time is negative: " + time);
    }
    grace = time;
    return this;
  }

  /**
   * Sets {@code DISTRIC_WORKER_ISOLATION_REQUIRED}: whether a task that asks for isolation fails.
   * By default, it runs without isolation, and the worker logs a warning.
   */
  public WorkerBuilder isolationRequired(boolean required) {
    return set("DISTRIC_WORKER_ISOLATION_REQUIRED", required);
  }

  /**
   * Sets {@code DISTRIC_AUTHORITIES}, which turns TLS on.
   *
   * @param file PEM file with the authorities that signed the certificates of the coordinators
   */
  public WorkerBuilder authorities(Path file) {
    return set("DISTRIC_AUTHORITIES", file);
  }

  /**
   * Sets {@code DISTRIC_TLS_CERTIFICATE_FILE} and {@code DISTRIC_TLS_KEY_FILE}.
   *
   * @param certificate PEM file with the certificate of the worker
   * @param privateKey PEM file with its key in PKCS #8
   */
  public WorkerBuilder certificate(Path certificate, Path privateKey) {
    return set("DISTRIC_TLS_CERTIFICATE_FILE", certificate).set("DISTRIC_TLS_KEY_FILE", privateKey);
  }

  /** Sets {@code DISTRIC_SECRETS_DIR}: a folder with one file for each secret. */
  public WorkerBuilder secrets(Path folder) {
    return set("DISTRIC_SECRETS_DIR", folder);
  }

  private WorkerBuilder set(String variable, Object value) {
    variables.put(variable, value.toString());
    return this;
  }

  /**
   * Creates the worker. It connects when it starts.
   *
   * @throws IllegalArgumentException if a setting is unusable
   */
  public Worker build() {
    return buildIn(Host.NONE);
  }

  /** Creates a worker that runs in a framework. */
  public Worker buildIn(Host host) {
    Credentials credentials =
        new Credentials(
            text("DISTRIC_KEY").orElseGet(this::keyInFile),
            namespaceName(),
            path("DISTRIC_AUTHORITIES"),
            path("DISTRIC_TLS_CERTIFICATE_FILE"),
            path("DISTRIC_TLS_KEY_FILE"));
    var unused = credentials.channel();
    return new Worker(
        new Settings(
            addresses(),
            text("DISTRIC_WORKER_NAME").map(host::name).orElseGet(WorkerBuilder::uniqueName),
            credentials,
            number("DISTRIC_WORKER_SLOTS", 1, SLOTS),
            labels == null ? labelsInVariable() : labels,
            text("DISTRIC_WORKER_ZONE").orElse(""),
            grace == null
                ? Duration.ofSeconds(number("DISTRIC_WORKER_GRACE", 0, GRACE_SECONDS))
                : grace,
            flag("DISTRIC_WORKER_ISOLATION_REQUIRED"),
            new Secrets(path("DISTRIC_SECRETS_DIR"), variables),
            host));
  }

  private List<String> addresses() {
    String all = text("DISTRIC_COORDINATORS").orElse("127.0.0.1:9090");
    List<String> addresses = Stream.of(all.split(",", -1)).map(String::strip).distinct().toList();
    if (!addresses.stream().allMatch(Link::isAddress)) {
      throw unusable(
          "DISTRIC_COORDINATORS", "gRPC addresses such as 127.0.0.1:9090, separated by commas");
    }
    return addresses;
  }

  private String namespaceName() {
    String name = text("DISTRIC_NAMESPACE").orElse("");
    if (!name.matches("([a-z][a-z0-9-]{0,39})?")) {
      throw unusable(
          "DISTRIC_NAMESPACE",
          "up to 40 lower-case letters, digits and hyphens that begin with a letter");
    }
    return name;
  }

  private String keyInFile() {
    Path file = path("DISTRIC_HTTP_KEY_FILE");
    try {
      return file == null ? "" : Files.readString(file).strip();
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read the key in DISTRIC_HTTP_KEY_FILE: " + e, e);
    }
  }

  private Map<String, String> labelsInVariable() {
    Map<String, String> read = new TreeMap<>();
    for (String label :
        text("DISTRIC_WORKER_LABELS").map(all -> List.of(all.split(",", -1))).orElse(List.of())) {
      String[] parts = label.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank()) {
        throw unusable("DISTRIC_WORKER_LABELS", "labels such as gpu=yes,disk=ssd");
      }
      read.put(parts[0].strip(), parts[1].strip());
    }
    return read;
  }

  private static String uniqueName() {
    String host;
    try {
      host = InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      host = "worker-" + Long.toHexString(System.nanoTime());
    }
    int number = UNNAMED.incrementAndGet();
    return host + "-" + ProcessHandle.current().pid() + (number == 1 ? "" : "-" + number);
  }

  private int number(String variable, int min, int standard) {
    String digits = text(variable).orElse(Integer.toString(standard));
    if (!digits.matches("[0-9]{1,6}") || Integer.parseInt(digits) < min) {
      throw unusable(variable, "a whole number from " + min + " to 999999");
    }
    return Integer.parseInt(digits);
  }

  private boolean flag(String variable) {
    String word = text(variable).orElse("false");
    if (!word.matches("(?i)true|false")) {
      throw unusable(variable, "true or false");
    }
    return Boolean.parseBoolean(word);
  }

  private @Nullable Path path(String variable) {
    return text(variable).map(Path::of).orElse(null);
  }

  private Optional<String> text(String variable) {
    return Optional.ofNullable(variables.get(variable))
        .map(String::strip)
        .filter(it -> !it.isEmpty());
  }

  private IllegalArgumentException unusable(String variable, String expected) {
    return new IllegalArgumentException(
        "the setting %s is '%s'; give %s".formatted(variable, variables.get(variable), expected));
  }
}
