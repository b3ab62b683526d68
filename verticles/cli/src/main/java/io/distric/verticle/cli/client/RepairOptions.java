package io.distric.verticle.cli.client;

import io.distric.client.InstanceHandle;
import io.distric.client.Move;
import io.distric.client.json.Json;
import io.distric.client.model.Instance;
import io.distric.client.model.MoveEffect;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which an instance is moved, retried or repaired. */
final class RepairOptions {

  @Option(
      names = "--from",
      paramLabel = "TASK",
      description = "For retry: also run this task again, and all tasks after it.")
  private @Nullable String from;

  @Option(
      names = "--skip",
      paramLabel = "STEP",
      description = "For retry: skip this failed step, and go on after it.")
  private @Nullable String skip;

  @Option(
      names = "--complete",
      paramLabel = "STEP",
      description = "For retry: give this failed step the result in --body or --file.")
  private @Nullable String complete;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "For move: version of the workflow; default: latest.")
  private @Nullable String to;

  @Option(
      names = "--run",
      paramLabel = "STEP",
      split = ",",
      description = "For move: run these new steps, also if the instance has passed their place.")
  private List<String> run = new ArrayList<>();

  @Option(names = "--retry", description = "For move: also retry the failed instance.")
  private boolean retry;

  @Option(
      names = "--undo",
      description = "For restart: first undo the effects of the failed instance.")
  private boolean undo;

  /** Refuses options that would have no effect, unless released versions have ignored them. */
  void check(boolean isMove, boolean isRetry, boolean isRestart) throws CliException {
    if (undo && !isRestart) {
      throw CliException.usage("--undo is only for 'distric instance restart'");
    }
    if (!isMove && (retry || !run.isEmpty())) {
      throw CliException.usage("--run and --retry are only for 'distric instance move'");
    }
    if (!isRetry && (skip != null || complete != null)) {
      throw CliException.usage("--skip and --complete are only for 'distric instance retry'");
    }
    if (retry && from != null) {
      throw CliException.usage(
          "move the instance first, and then run 'distric instance retry ID --from TASK'");
    }
    if (Stream.of(from, skip, complete).filter(Objects::nonNull).count() > 1) {
      throw CliException.usage("use only one of --from, --skip and --complete");
    }
  }

  Move move() {
    Move move = Move.to(to == null ? "latest" : to).run(run);
    return retry ? move.andRetry() : move;
  }

  boolean isRepair() {
    return skip != null || complete != null;
  }

  /** Returns the effects of a repair. */
  List<MoveEffect> preview(InstanceHandle instance, DataOption data, Terminal terminal)
      throws CliException, IOException {
    checkRepair(data);
    return complete == null
        ? instance.previewSkip(Objects.requireNonNull(skip))
        : instance.previewComplete(complete, Json.raw(data.read(terminal)));
  }

  private void checkRepair(DataOption data) throws CliException {
    if (complete != null && !data.isGiven()) {
      throw CliException.usage("--complete needs the result of the step in --body or --file");
    }
    if (skip != null && data.isGiven()) {
      throw CliException.usage("a skipped step has no result; use --complete instead of --skip");
    }
    if (to != null && isRepair()) {
      throw CliException.usage("a repair does not change the version; move the instance first");
    }
  }

  Instance retry(InstanceHandle instance, DataOption data, Terminal terminal)
      throws CliException, IOException {
    checkRepair(data);
    if (to != null) {
      terminal.printError(
          "warning: a retry ignores --to; for another version, run 'distric instance move ID"
              + " --retry'");
    }
    if (complete == null && data.isGiven()) {
      terminal.printError(
          "warning: a retry ignores --body and --file; for a result, add --complete STEP; for"
              + " another input, run 'distric instance restart'");
    }
    if (complete != null) {
      return instance.complete(complete, Json.raw(data.read(terminal)));
    }
    if (skip != null) {
      return instance.skip(skip);
    }
    return from == null ? instance.retry() : instance.retryFrom(from);
  }

  Instance restart(InstanceHandle instance, DataOption data, Terminal terminal)
      throws CliException, IOException {
    if (!data.isGiven()) {
      throw CliException.usage("give the whole new input with --body or --file");
    }
    Json.Raw input = Json.raw(data.read(terminal));
    return undo ? instance.undoAndRestart(input) : instance.restart(input);
  }
}
