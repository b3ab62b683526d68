package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.BulkActions;
import io.distric.client.BulkRequest;
import io.distric.client.model.BulkAction;
import io.distric.client.model.View;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Prints bulk actions and their progress. Confined to one thread. Each method returns an exit code.
 */
final class BulkReport {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Terminal terminal;
  private final OutputOption output;
  private final BulkActions actions;
  private long printedAt = System.nanoTime();

  BulkReport(Terminal terminal, OutputOption output, BulkActions actions) {
    this.terminal = terminal;
    this.output = output;
    this.actions = actions;
  }

  int start(BulkRequest request, boolean detach) {
    BulkAction action = actions.start(request);
    action.warnings().forEach(warning -> terminal.printError("warning: " + warning));
    if (detach) {
      terminal.print(output.json() ? VisibleText.of(AnswerJson.of(action).encode()) : action.id());
      return ExitCode.OK;
    }
    if (!action.isDryRun()) {
      terminal
          .err()
          .println(
              "the action goes on without this command; to stop it, run distric bulk stop "
                  + action.id());
    }
    return watch(action.id());
  }

  /** Waits for the end. Fails unless the action has completed without a refusal. */
  int watch(String id) {
    BulkAction ended = actions.await(id, this::progress);
    var _ = show(ended);
    return ended.status().equals("completed") && ended.refused() == 0
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  void progress(BulkAction action) {
    if (System.nanoTime() - printedAt >= PROGRESS_NANOS) {
      printedAt = System.nanoTime();
      terminal.err().println(VisibleText.of(summary(action)));
    }
  }

  int list() {
    new ItemList(
            "bulk_action_id",
            "action",
            "dry_run",
            "status",
            "total",
            "done",
            "refused",
            "created_by",
            "created_at",
            "filter")
        .print(terminal, output, actions.list());
    return ExitCode.OK;
  }

  int show(BulkAction action) {
    if (output.json() || output.names()) {
      terminal.print(output.json() ? VisibleText.of(AnswerJson.of(action).encode()) : action.id());
      return ExitCode.OK;
    }
    terminal.print(VisibleText.of(summary(action)));
    action.erasure().stream()
        .flatMap(erasure -> ErasureText.details(erasure).stream())
        .forEach(line -> terminal.print(VisibleText.of(line)));
    table(action.effects(), "count", "kind", "step", "detail", "examples");
    MoveEffectText.explain(terminal, action.effects().stream().map(it -> it.kind()));
    table(action.refusals(), "count", "code", "message", "examples");
    action.unknown().forEach(id -> terminal.print(id + " may have been changed"));
    return ExitCode.OK;
  }

  private void table(List<? extends View> rows, String... columns) {
    if (!rows.isEmpty()) {
      terminal.print("");
      new ItemList(columns).print(terminal, output, rows);
    }
  }

  private static String summary(BulkAction action) {
    if (action.erasure().isPresent()) {
      return ErasureText.summary(action, action.erasure().get());
    }
    return "%s%s, %s: %d%s %s, %d unchanged, %d refused%s"
        .formatted(
            action.isDryRun() ? "dry run of " : "",
            action.action(),
            action.status(),
            action.done(),
            action.total().isPresent() ? " of " + action.total().getAsLong() : "",
            action.isDryRun() ? "to change" : "done",
            action.unchanged(),
            action.refused(),
            action.message().map(why -> "; " + why).orElse(""));
  }
}
