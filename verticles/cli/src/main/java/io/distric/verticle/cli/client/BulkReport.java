package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.BulkActions;
import io.distric.client.BulkRequest;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.model.BulkAction;
import io.distric.client.model.View;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Prints bulk actions and their progress. Confined to one thread. Each method returns an exit code.
 */
final class BulkReport {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Limits the wait for the count, because a held cluster does not count. */
  private static final long COUNT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Terminal terminal;
  private final OutputOption output;
  private final BulkActions actions;
  private long printedAt = System.nanoTime();

  BulkReport(Terminal terminal, OutputOption output, BulkActions actions) {
    this.terminal = terminal;
    this.output = output;
    this.actions = actions;
  }

  /** Shows the dry run on standard error, and starts the action if the user agrees. */
  int askAndStart(BulkRequest request, boolean detach) throws IOException {
    // The idempotency key belongs to the real action.
    BulkAction started = actions.start(request.dryRun().id(null));
    started.warnings().forEach(warning -> terminal.printError("warning: " + warning));
    BulkAction trial = await(started.id());
    Terminal errors = new Terminal(terminal.in(), terminal.err(), terminal.err(), false);
    var _ = new BulkReport(errors, output, actions).show(trial);
    if (!trial.status().equals("completed") || trial.done() + trial.deadLetters() == 0) {
      terminal.printError("nothing was changed");
      return exitCode(trial);
    }
    if (!agrees(trial)) {
      terminal.printError("nothing was changed, because the answer was not yes");
      return ExitCode.FAILED;
    }
    return start(request.confirms(trial.id()), detach);
  }

  private boolean agrees(BulkAction trial) throws IOException {
    String warning = cancels(trial) ? " A cancelled instance cannot be continued." : "";
    terminal
        .err()
        .printf(
            "%s %s?%s [y/N] ",
            trial.action().replace('_', ' '),
            instances(trial.done() + trial.deadLetters()),
            warning);
    terminal.err().flush();
    String answer =
        new BufferedReader(new InputStreamReader(terminal.in(), StandardCharsets.UTF_8)).readLine();
    if (answer == null || !terminal.interactive()) {
      terminal.err().println();
    }
    return answer != null && answer.strip().matches("(?i)y|yes");
  }

  int start(BulkRequest request, boolean detach) {
    BulkAction action = actions.start(request);
    action.warnings().forEach(warning -> terminal.printError("warning: " + warning));
    if (detach) {
      terminal.print(output.json() ? VisibleText.of(AnswerJson.of(action).encode()) : action.id());
    } else if (!action.isDryRun()) {
      terminal
          .err()
          .println(
              "the action goes on without this command; to stop it, run distric bulk stop "
                  + action.id());
    }
    if (cancels(action) && !action.isDryRun() && action.endedAt().isEmpty()) {
      count(action).ifPresent(total -> terminal.err().println("cancelling " + instances(total)));
    }
    return detach ? ExitCode.OK : watch(action.id());
  }

  private OptionalLong count(BulkAction started) {
    long began = System.nanoTime();
    BulkAction action = started;
    try {
      while (action.total().isEmpty()
          && action.endedAt().isEmpty()
          && System.nanoTime() - began < COUNT_NANOS) {
        LockSupport.parkNanos(POLL_NANOS);
        action = actions.get(action.id());
      }
    } catch (ProblemException | UnreachableException e) {
      terminal.printError(
          "warning: the action has started, but its count is unknown: " + e.getMessage());
    }
    return action.total();
  }

  private static boolean cancels(BulkAction action) {
    return action.action().equals("cancel");
  }

  private static String instances(long count) {
    return count + (count == 1 ? " instance" : " instances");
  }

  /**
   * Waits for the end. Fails unless the action has done what it was asked for with each instance.
   */
  int watch(String id) {
    BulkAction ended = await(id);
    var _ = show(ended);
    return exitCode(ended);
  }

  /** Returns an action when it has ended in any way. */
  BulkAction await(String id) {
    return ClientErrors.oneEvenIfIncomplete(
        () -> actions.await(id, this::progress), BulkAction::new);
  }

  private static int exitCode(BulkAction ended) {
    long unfinished = ended.isDryRun() ? 0 : ended.deadLetters() + ended.undoing();
    return ended.status().equals("completed") && ended.refused() + unfinished == 0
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
    return "%s%s, %s: %d%s %s%s%s, %d unchanged, %d refused%s"
        .formatted(
            action.isDryRun() ? "dry run of " : "",
            action.action(),
            action.status(),
            action.done(),
            action.total().isPresent() ? " of " + action.total().getAsLong() : "",
            action.isDryRun() ? "to change" : "done",
            action.deadLetters() == 0
                ? ""
                : ", " + action.deadLetters() + " ending as dead letters",
            action.undoing() == 0 ? "" : ", " + action.undoing() + " undoing",
            action.unchanged(),
            action.refused(),
            action.message().map(why -> "; " + why).orElse(""));
  }
}
