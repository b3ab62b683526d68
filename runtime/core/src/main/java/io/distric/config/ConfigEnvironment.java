package io.distric.config;

import io.distric.dsl.source.Suggestion;
import io.distric.dsl.source.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads configuration values from environment variables. If the name of a variable ends with {@code
 * _FILE}, it names a file that contains the value.
 */
final class ConfigEnvironment {

  private static final String PREFIX = "DISTRIC_";
  private static final String FILE = "_FILE";

  /** An empty file would let a node use an older key, a new one, or none. */
  private static final Set<String> KEYS = Set.of("http.key", "gossip.keys");

  /** Variables of the start script, of client commands and of workers in other languages. */
  private static final Set<String> FOREIGN =
      Set.of(
          "DISTRIC_JAVA_OPTS",
          "DISTRIC_AOT",
          "DISTRIC_SEED",
          "DISTRIC_HOME",
          "DISTRIC_JAR",
          "DISTRIC_CONFIG",
          "DISTRIC_URL",
          "DISTRIC_KEY",
          "DISTRIC_NAMESPACE",
          "DISTRIC_AUTHORITIES",
          "DISTRIC_PROTO",
          "DISTRIC_WORKER",
          "DISTRIC_COORDINATORS");

  /** Variables that a task gives its command, which can itself run {@code distric}. */
  private static final Pattern OF_COMMANDS =
      Pattern.compile(
          "DISTRIC_(INPUT_.*|TASK_ID|INSTANCE_ID|ATTEMPT|IDEMPOTENCY_KEY|PROCESS_MARK)");

  /**
   * Variables with parts of an address, which Kubernetes and Docker set for each service whose name
   * begins with {@code distric}.
   */
  private static final Pattern SERVICE_PART =
      Pattern.compile(
          ".*_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)");

  /**
   * Value of their variable {@code NAME_PORT}. For the service distric-http, a key has this name.
   */
  private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.+:\\d+");

  /** Standard variables of OpenTelemetry. They apply to keys without a value. */
  private static final Map<String, String> STANDARD =
      Map.of(
          TracingConfig.ENDPOINT_VARIABLE, "tracing.endpoint",
          TracingConfig.HEADERS_VARIABLE, "tracing.headers",
          TracingConfig.SERVICE_VARIABLE, "tracing.service");

  private final Map<String, String> environment;
  private final ConfigSettings settings;

  ConfigEnvironment(Map<String, String> environment, ConfigSettings settings) {
    this.environment = new TreeMap<>(environment);
    this.settings = settings;
  }

  /** Reads the variables, and then the flags, which override them. */
  void read(Map<String, String> flags) {
    environment.forEach(
        (name, value) -> {
          if (name.startsWith(PREFIX)
              && !FOREIGN.contains(name)
              && !OF_COMMANDS.matcher(name).matches()
              && !name.startsWith(SecretsConfig.VARIABLE_PREFIX)
              && !isServiceLink(name, value)) {
            variable(name, value);
          }
        });
    STANDARD.forEach(this::standard);
    flags.forEach((key, text) -> settings.set(key, text, new Origin(Origin.Kind.FLAG, "--" + key)));
    dropHeadersOfOtherCollector();
  }

  /** The standard headers contain the login for the collector that the standard variables name. */
  private void dropHeadersOfOtherCollector() {
    List<String> named =
        Stream.of(TracingConfig.ENDPOINT_VARIABLE, "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
            .map(name -> environment.getOrDefault(name, ""))
            .filter(endpoint -> !endpoint.isBlank())
            .map(TracingConfig::collector)
            .toList();
    Origin standard = new Origin(Origin.Kind.ENVIRONMENT, TracingConfig.HEADERS_VARIABLE);
    if (settings.get("tracing.headers").origin().equals(standard)
        && !named.isEmpty()
        && !named.contains(TracingConfig.collector(settings.get("tracing.endpoint").value()))) {
      settings.set("tracing.headers", "", Origin.DEFAULT);
    }
  }

  private static boolean isServiceLink(String name, String value) {
    return SERVICE_PART.matcher(name).matches()
        || (name.endsWith("_PORT") && SERVICE_URL.matcher(value).matches());
  }

  private void standard(String name, String key) {
    String value = environment.getOrDefault(name, "");
    if (!value.isEmpty() && isUsable(key, value) && settings.get(key).value().isEmpty()) {
      settings.set(key, value, new Origin(Origin.Kind.ENVIRONMENT, name));
    }
  }

  /** Values that only other programs understand must not prevent the start of a node. */
  private static boolean isUsable(String key, String value) {
    return switch (key) {
      case "tracing.endpoint" -> TracingConfig.isEndpoint(value);
      case "tracing.headers" -> TracingConfig.areHeaders(value);
      default -> true;
    };
  }

  private void variable(String name, String value) {
    Origin origin = new Origin(Origin.Kind.ENVIRONMENT, name);
    ConfigKey key = ConfigKeys.findByVariable(name);
    if (key != null) {
      settings.set(key.dotted(), value, origin);
      return;
    }
    String direct = name.endsWith(FILE) ? name.substring(0, name.length() - FILE.length()) : "";
    ConfigKey named = ConfigKeys.findByVariable(direct);
    if (named == null) {
      unknown(name, origin);
    } else if (environment.containsKey(direct)) {
      String sentence = "is also set by " + direct + "; remove one of them";
      settings.fault(named.dotted(), sentence, origin.toString());
    } else {
      file(named, value, origin);
    }
  }

  private void file(ConfigKey key, String path, Origin origin) {
    settings.addPrivate(path);
    try {
      String value = TextFiles.decode(Files.readAllBytes(Path.of(path)), path).strip();
      if (value.isEmpty() && KEYS.contains(key.dotted())) {
        String sentence =
            "file '%s' is empty; write the key into it, or remove the variable".formatted(path);
        settings.fault(key.dotted(), sentence, origin.toString());
      } else {
        settings.set(key.dotted(), value, origin);
      }
    } catch (IOException e) {
      String sentence = "file '%s' %s".formatted(path, UnreadableFile.reason(e));
      settings.fault(key.dotted(), sentence, origin.toString());
    }
  }

  private void unknown(String name, Origin origin) {
    List<String> names = ConfigKeys.all().stream().map(ConfigKey::environmentName).toList();
    Optional<String> meant =
        Suggestion.nearest(name, names).map(ConfigKeys::findByVariable).map(ConfigKey::dotted);
    String subject =
        name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replaceFirst("_", ".");
    settings.unknown(subject, meant, origin);
  }
}
