package io.distric.verticle.workers;

import io.distric.codec.JsonText;
import io.distric.command.Entry;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.verticle.refusal.RefusedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Writes the workflow of a {@link HostRun}. It goes into the log, but not into the catalog. */
final class HostRunWorkflow {

  static final String ID = "distric.task-run";

  private HostRunWorkflow() {}

  /** Returns the definition. Its version is a hash, so that equal runs share one plan. */
  static Entry.Definition definition(HostRun run) {
    String parameters =
        run.parameters().fields().keySet().stream()
            .map(it -> "\"%s\": input.parameters[\"%1$s\"]".formatted(it))
            .collect(Collectors.joining(", "));
    List<Integer> codes = IntStream.rangeClosed(1, TaskSettings.EXIT_CODE_MAX).boxed().toList();
    String text = text(run, parameters, codes);
    ReadResult read = new SourceReader().read(new SourceText("run.distric", text));
    if (read.diagnostics().stream().anyMatch(it -> it.severity() == Severity.ERROR)) {
      throw RefusedException.badParameter(
          "no workflow can run this command: " + read.diagnostics().getFirst().message(),
          "command");
    }
    String json = Json.text(ModelPrinter.model(read.model()));
    long first = Entry.Definition.HOST_RUN_VERSION_MIN;
    long hash =
        UUID.nameUUIDFromBytes(json.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    return Entry.Definition.of(ID, first + Math.floorMod(hash, first), json, Optional.empty());
  }

  private static String text(HostRun run, String parameters, List<Integer> codes) {
    return """
    workflow "%s" {
      labels { command: input.command }
      repeat waves: until waves.round >= length(input.waves) or waves.failed >= input.max_failures
        with { every: 1ms, max: 100000 } {
        carry failed: 0 then waves.failed + count(hosts.result, it => (it.run.exit_code ?? 1) != 0)
        foreach hosts: host in input.waves[waves.round - 1] with { parallel: %d } {
          task run: "%s" { %s } with {
            locality: require(host: host),
            timeout: 1ms * input.timeout_millis,
            start_timeout: 1m,
            at_most_once: true,
            optional: true,
            ok: %s
          }
        }
      }
      fail check: "hosts_failed" after waves if waves.failed + length(input.missed) > 0 with {
        message: "failed hosts: ${waves.failed}; absent or without the command: ${length(input.missed)}"
      }
    }
    """
        .formatted(ID, run.parallel(), run.command(), parameters, codes);
  }

  /**
   * Returns the input of the instance.
   *
   * @param missed the selected hosts that cannot run the command
   */
  static byte[] input(HostRun run, List<String> hosts, List<String> missed) {
    JsonText out = new JsonText(1024).object().name("command").text(run.command());
    out.name("parameters").raw(Json.write(run.parameters()));
    out.name("timeout_millis").number(Math.max(1, run.timeout().toMillis()));
    out.name("max_failures").number(run.failuresMax() == 0 ? hosts.size() : run.failuresMax());
    write(out.name("missed"), missed);
    out.name("waves").list();
    hosts.stream()
        .gather(Gatherers.windowFixed(run.waveSize(hosts.size())))
        .forEach(wave -> write(out, wave));
    return out.endList().endObject().toBytes();
  }

  static void write(JsonText out, List<String> names) {
    out.list();
    names.forEach(out::text);
    out.endList();
  }
}
