package io.distric.verticle.cli.client;

import io.distric.client.IncompleteException;
import io.distric.client.Instances;
import io.distric.client.Move;
import io.distric.client.model.MoveResult;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands for all instances of a workflow: {@code instance count} and {@code move --all}. */
record WorkflowInstances(Terminal terminal, OutputOption output, Instances instances) {

  /** Prints a row for each workflow. */
  void count(@Nullable String workflow) {
    new ItemList("workflow_id", "pending", "running", "compensating", "dead_letters")
        .print(terminal, output, instances.count(workflow).workflows());
  }

  /** Prints a line for each instance, and a summary. Returns whether none was refused. */
  boolean move(String workflow, Move move, boolean dryRun) {
    Map<String, Integer> counts = new TreeMap<>();
    Set<String> kinds = new TreeSet<>();
    Consumer<MoveResult> printer =
        result -> {
          counts.merge(result.status(), 1, Integer::sum);
          terminal.print(line(result));
          if (!output.json() && !output.names()) {
            result.effects().forEach(it -> terminal.print("  " + MoveEffectText.line(it)));
            result.effects().forEach(it -> kinds.add(it.kind()));
          }
        };
    long number;
    try {
      number = instances.moveAll(workflow, move, dryRun, printer);
    } catch (IncompleteException refused) {
      number = refused.items(json -> json.number("workflow_version")).getFirst();
    }
    terminal
        .err()
        .println(
            "%s to version %d: %d, unchanged: %d, refused: %d"
                .formatted(
                    dryRun ? "would be moved" : "moved",
                    number,
                    counts.getOrDefault(dryRun ? "possible" : "done", 0),
                    counts.getOrDefault("unchanged", 0),
                    counts.getOrDefault("refused", 0)));
    MoveEffectText.explain(terminal, kinds.stream());
    return !counts.containsKey("refused");
  }

  private String line(MoveResult result) {
    if (output.json()) {
      return result.json().toString();
    }
    String why = result.error().map(error -> ": " + error.message()).orElse("");
    return output.names() ? result.instanceId() : result.instanceId() + " " + result.status() + why;
  }
}
