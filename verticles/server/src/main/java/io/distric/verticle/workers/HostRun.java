package io.distric.verticle.workers;

import io.distric.command.KeyText;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.JsonBody;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The wish to run a command on many hosts.
 *
 * @param parallel maximum number of hosts that run it at once
 * @param failuresMax no further wave starts after this number of failed hosts; 0: no limit
 */
record HostRun(
    String command,
    Map<String, String> labels,
    Value.Fields parameters,
    int parallel,
    int failuresMax,
    Duration timeout) {

  static final Set<String> KEYS =
      Set.of("command", "labels", "parameters", "parallel", "max_failures", "timeout", "dry_run");

  /** The limit of a {@code foreach}. */
  private static final int PARALLEL_MAX = 1000;

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration TIMEOUT_MAX = Duration.ofDays(7);

  /** Names become a part of the workflow's text, so they must not contain quotes. */
  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,127}");

  static HostRun of(JsonBody body) {
    Map<String, Value> given = body.fields().fields();
    String command = name(body.text("command"), "command");
    if (!TaskDescriptions.canBeCommand(command)) {
      throw RefusedException.badParameter(
          "'%s' is a task of DistriC; name a command of the agents, such as host.uptime"
              .formatted(command),
          "command");
    }
    if (!(given.getOrDefault("parameters", new Value.Fields(new LinkedHashMap<>()))
        instanceof Value.Fields parameters)) {
      throw RefusedException.badParameter("the parameters must be a JSON object", "parameters");
    }
    parameters.fields().keySet().forEach(key -> name(key, "parameters"));
    int failuresMax = count(given, "max_failures", 0);
    return new HostRun(
        command,
        labels(given.get("labels")),
        parameters,
        count(given, "parallel", failuresMax == 0 ? PARALLEL_MAX : 1),
        failuresMax,
        given.containsKey("timeout") ? timeout(body.text("timeout")) : TIMEOUT);
  }

  /** Returns the number of hosts after which the failures are counted. */
  int waveSize(int hosts) {
    return failuresMax == 0 ? Math.max(1, hosts) : parallel;
  }

  /** Returns the text for the audit log. The instance is null if none has started. */
  String outcome(boolean dryRun, int hosts, @Nullable String instance) {
    String run = "run %s on %d hosts with the labels %s".formatted(command, hosts, labels);
    if (instance == null) {
      return (dryRun ? "dry run: " : "not started: ") + run;
    }
    return "done: " + run + ", as instance " + instance;
  }

  private static String name(String name, String key) {
    if (!NAME.matcher(name).matches()) {
      throw RefusedException.badParameter(
          "the name '%s' must have 1 to 128 letters, digits, '_', '-' or '.'".formatted(name), key);
    }
    return name;
  }

  private static Map<String, String> labels(@Nullable Value given) {
    if (!(given instanceof Value.Fields(var fields))
        || !fields.values().stream().allMatch(Value.Text.class::isInstance)) {
      throw RefusedException.badParameter(
          "the body needs \"labels\", an object of texts such as {\"role\": \"web\"}; {} selects"
              + " all hosts",
          "labels");
    }
    Map<String, String> labels = new TreeMap<>();
    fields.forEach((name, value) -> labels.put(name, Objects.requireNonNull(KeyText.of(value))));
    return labels;
  }

  private static int count(Map<String, Value> given, String key, int fallback) {
    Value value = given.get(key);
    if (value == null) {
      return fallback;
    }
    if (value instanceof Value.Num(BigDecimal number)
        && number.signum() > 0
        && number.compareTo(BigDecimal.valueOf(PARALLEL_MAX)) <= 0
        && number.stripTrailingZeros().scale() <= 0) {
      return number.intValue();
    }
    throw RefusedException.badParameter(
        "%s must be a whole number from 1 to %d, not %s"
            .formatted(key, PARALLEL_MAX, Json.text(value)),
        key);
  }

  private static Duration timeout(String text) {
    return Times.duration(text)
        .filter(it -> it.isPositive() && it.compareTo(TIMEOUT_MAX) <= 0)
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    "the timeout must be a duration such as 30s or 2h, up to 7d, not '%s'"
                        .formatted(text),
                    "timeout"));
  }
}
