package io.distric.verticle.cli.hosts;

import io.distric.access.VisibleText;
import io.distric.client.Client;
import io.distric.client.DistricException;
import io.distric.client.EventStream;
import io.distric.client.Subscription;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Event;
import io.distric.client.model.StreamItem;
import io.distric.client.model.Worker.HostRun;
import io.distric.verticle.cli.client.ClientErrors;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the outcome of each host of {@code distric task run} when it arrives. Used once. */
final class HostResults {

  private static final Pattern STEP = Pattern.compile("waves\\[(\\d+)]\\.hosts\\[(\\d+)]\\.run");
  private static final List<String> EVENTS =
      List.of(
          "task.completed",
          "task.failed",
          "instance.completed",
          "instance.failed",
          "instance.cancelled");
  private static final String OK = "ok";
  private static final String SELECTED = "selected";

  private final Terminal terminal;
  private final OutputOption output;
  private final HostRun run;
  private final List<String> hosts;
  private final Set<String> open;
  private final Map<String, Integer> counts = new LinkedHashMap<>();

  HostResults(Terminal terminal, OutputOption output, HostRun run) {
    this.terminal = terminal;
    this.output = output;
    this.run = run;
    this.hosts = run.hosts();
    this.open = new LinkedHashSet<>(hosts);
  }

  /** Returns the exit code, when the instance has ended. */
  int print(Client client) throws CliException {
    String instance = run.instanceId().orElse(null);
    String rest = instance == null ? SELECTED : follow(client, instance);
    open.forEach(host -> show(row(host, rest)));
    run.absent().forEach(host -> show(row(host, "absent")));
    run.withoutCommand().forEach(host -> show(row(host, "without_command")));
    terminal.printError(
        counts.entrySet().stream()
            .map(it -> it.getValue() + " " + it.getKey().replace('_', ' '))
            .collect(Collectors.joining(", ")));
    return Set.of(OK, SELECTED).containsAll(counts.keySet()) ? ExitCode.OK : ExitCode.FAILED;
  }

  /** Prints the results. Returns the status of the hosts that have none. */
  private String follow(Client client, String instance) throws CliException {
    terminal.printError("to stop the run: distric instance cancel " + instance);
    try (EventStream stream =
        client.events(Subscription.ALL.instance(instance).types(EVENTS).from(run.cursor()))) {
      for (StreamItem item : stream) {
        if (!(item instanceof Event event)) {
          break;
        }
        if (event.type().startsWith("instance.")) {
          return statusAfter(event.data());
        }
        showTask(event.data());
      }
    } catch (DistricException ended) {
      throw ClientErrors.ofStream(ended);
    }
    terminal.printError("this node lacks some results; see distric instance why " + instance);
    return "unknown";
  }

  private String statusAfter(JsonMap instance) {
    JsonMap error = instance.findObject("error").orElse(null);
    if (instance.text("status").equals("failed")
        && error != null
        && error.text("code").equals("hosts_failed")) {
      return "skipped";
    }
    if (error != null) {
      terminal.printError(VisibleText.of("the run has ended early: " + error.text("message")));
    }
    return "cancelled";
  }

  /** Prints the outcome in the event of a task, unless its host already has one. */
  void showTask(JsonMap task) {
    Matcher step = STEP.matcher(task.text("task_definition_id"));
    if (!step.find()) {
      return;
    }
    int wave = Integer.parseInt(step.group(1));
    String host = hosts.get(wave * (int) run.waveSize() + Integer.parseInt(step.group(2)));
    if (!open.remove(host)) {
      return;
    }
    // One host with a malformed result must not hide the others.
    Map<?, ?> result = task.get("result") instanceof Map<?, ?> fields ? fields : Map.of();
    JsonObject row = row(host, "failed").put("task_instance_id", task.text("task_instance_id"));
    if (result.get("exit_code") instanceof Number code) {
      row.put("status", code.intValue() == 0 ? OK : "failed").put("exit_code", code.intValue());
      List.of("stdout", "stderr")
          .forEach(name -> row.put(name, Objects.toString(result.get(name), "")));
    }
    task.findObject("error")
        .ifPresent(it -> row.put("error", it.text("code") + ": " + it.text("message")));
    show(row);
  }

  private static JsonObject row(String host, String status) {
    return new JsonObject().put("host", host).put("status", status);
  }

  private void show(JsonObject row) {
    String status = row.getString("status");
    counts.merge(status, 1, Integer::sum);
    if (output.json() || output.names()) {
      line(output.json() ? row.encode() : row.getString("host"));
      return;
    }
    String outcome =
        row.containsKey("exit_code")
            ? "exit " + row.getInteger("exit_code")
            : row.getString("error", status.replace('_', ' '));
    line(row.getString("host") + ": " + outcome);
    row.getString("stdout", "").lines().forEach(it -> line("  " + it));
    row.getString("stderr", "").lines().forEach(it -> line("! " + it));
    if (row.containsKey("error")) {
      line("  for its output: distric task logs " + row.getString("task_instance_id"));
    }
  }

  /** Keeps control characters of a host from the terminal, except tabs. */
  private void line(String text) {
    terminal.print(
        Stream.of(text.split("\t", -1)).map(VisibleText::of).collect(Collectors.joining("\t")));
  }
}
