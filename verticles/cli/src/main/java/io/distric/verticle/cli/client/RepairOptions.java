package io.distric.verticle.cli.client;

import io.distric.client.InstanceHandle;
import io.distric.client.InstanceHandle.RestartOption;
import io.distric.client.Move;
import io.distric.client.json.Json;
import io.distric.client.model.Instance;
import io.distric.client.model.MoveEffect;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which an instance is moved, retried or repaired. */
final class RepairOptions {

  static final String CARRY_LABEL = "LOOP.NAME=EXPRESSION";
  static final String CARRY_DESCRIPTION =
      "A value that the new version adds to a loop, computed in the old version; null"
          + " drops a value. Can be repeated.";

  static final String ACCEPT = "--accept-effects";
  static final String ACCEPT_TEXT =
      "Go on although the dry run shows that an effect is repeated or abandoned.";
  static final String ACCEPT_UNRECORDED = "--accept-unrecorded-effects";
  static final String ACCEPT_DESCRIPTION =
      "Accept the doubts about an instance from before engine level 8, whose effects have no"
          + " record.";

  @Option(
      names = "--from",
      paramLabel = "TASK",
      description = "Also run this task again, and all tasks after it.")
  private @Nullable String from;

  @Option(
      names = "--skip",
      paramLabel = "STEP",
      description = "Skip this failed step, and go on after it.")
  private @Nullable String skip;

  @Option(
      names = "--complete",
      paramLabel = "STEP",
      description = "Give this failed step the result in --body or --file.")
  private @Nullable String complete;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "Version of the workflow; default: latest.")
  private @Nullable String to;

  @Option(
      names = "--run",
      paramLabel = "STEP",
      split = ",",
      description = "Run these new steps, also if the instance has passed their place.")
  private List<String> run = new ArrayList<>();

  @Option(names = "--carry", paramLabel = CARRY_LABEL, description = CARRY_DESCRIPTION)
  private List<String> carry = new ArrayList<>();

  @Option(names = "--retry", description = "Also retry the failed instance.")
  private boolean retry;

  @Option(names = "--undo", description = "First undo the effects of the failed instance.")
  private boolean undo;

  @Option(
      names = "--keep-detached",
      description = "Let detached instances stay, although they depend on changed input.")
  private boolean keepDetached;

  @Option(
      names = "--resend-signals",
      description = "Also take the repeated signals whose effects stand.")
  private boolean resendSignals;

  @Option(names = ACCEPT, description = ACCEPT_TEXT)
  private boolean accept;

  @Option(names = ACCEPT_UNRECORDED, description = ACCEPT_DESCRIPTION)
  private boolean acceptUnrecorded;

  /** Refuses options that contradict each other. */
  void check() throws CliException {
    if (retry && from != null) {
      throw CliException.usage(
          "move the instance first, and then run 'distric instance retry ID --from TASK'");
    }
    if (Stream.of(from, skip, complete).filter(Objects::nonNull).count() > 1) {
      throw CliException.usage("use only one of --from, --skip and --complete");
    }
  }

  Move move() throws CliException {
    Move move = move(to, run, carry, retry);
    return acceptUnrecorded ? move.acceptUnrecordedEffects() : move;
  }

  /** Returns the move of several instances. */
  Move moveOfAll() throws CliException {
    return accept ? move().acceptEffects() : move();
  }

  /** Returns a handle that accepts what the options accept. */
  InstanceHandle accepting(InstanceHandle handle) {
    return accept ? handle.acceptEffects() : handle;
  }

  /** Returns the move for the options of a command. */
  static Move move(@Nullable String to, List<String> run, List<String> carry, boolean retry)
      throws CliException {
    Move move = Move.to(to == null ? "latest" : to).run(run);
    Set<String> names = new HashSet<>();
    for (String pair : carry) {
      int sign = pair.indexOf('=');
      if (sign < 0) {
        throw CliException.usage("write --carry '%s', but got '%s'".formatted(CARRY_LABEL, pair));
      }
      String name = pair.substring(0, sign).strip();
      if (!names.add(name)) {
        throw CliException.usage("--carry gives '%s' twice; give it once".formatted(name));
      }
      move = move.carry(name, pair.substring(sign + 1));
    }
    return retry ? move.andRetry() : move;
  }

  private boolean isRepair() {
    return skip != null || complete != null;
  }

  /** Prints the effects of a retry or a repair. */
  void previewRetry(InstanceHandle handle, DataOption data, Terminal terminal, OutputOption output)
      throws CliException, IOException {
    checkRetry(data, terminal);
    InstanceHandle instance = acceptUnrecorded ? handle.acceptUnrecordedEffects() : handle;
    if (!isRepair()) {
      MoveEffectText.print(terminal, output, instance.previewRetry(from), "retried");
      return;
    }
    List<MoveEffect> effects =
        complete == null
            ? instance.previewSkip(Objects.requireNonNull(skip))
            : instance.previewComplete(complete, Json.raw(data.read(terminal)));
    MoveEffectText.print(terminal, output, effects, "repaired");
  }

  private void checkRetry(DataOption data, Terminal terminal) throws CliException {
    if (complete != null && !data.isGiven()) {
      throw CliException.usage("--complete needs the result of the step in --body or --file");
    }
    if (skip != null && data.isGiven()) {
      throw CliException.usage("a skipped step has no result; use --complete instead of --skip");
    }
    if (to != null && isRepair()) {
      throw CliException.usage("a repair does not change the version; move the instance first");
    }
    if (complete == null && data.isGiven()) {
      terminal.printError(
          "warning: a retry ignores --body and --file; for a result, add --complete STEP; for"
              + " another input, run 'distric instance restart'");
    }
  }

  Instance retry(InstanceHandle handle, DataOption data, Terminal terminal)
      throws CliException, IOException {
    checkRetry(data, terminal);
    InstanceHandle instance = acceptUnrecorded ? handle.acceptUnrecordedEffects() : handle;
    if (complete != null) {
      return instance.complete(complete, Json.raw(data.read(terminal)));
    }
    if (skip != null) {
      return instance.skip(skip);
    }
    if (from != null) {
      return instance.retryFrom(from);
    }
    return instance.retry();
  }

  Instance restart(InstanceHandle instance, DataOption data, Terminal terminal)
      throws CliException, IOException {
    return instance.restart(input(data, terminal), restartOptions());
  }

  /** Prints the effects of a restart. */
  void previewRestart(
      InstanceHandle instance, DataOption data, Terminal terminal, OutputOption output)
      throws CliException, IOException {
    List<MoveEffect> effects = instance.previewRestart(input(data, terminal), restartOptions());
    MoveEffectText.print(terminal, output, effects, "restarted");
  }

  private static Json.@Nullable Raw input(DataOption data, Terminal terminal)
      throws CliException, IOException {
    return data.isGiven() ? Json.raw(data.read(terminal)) : null;
  }

  private Set<RestartOption> restartOptions() {
    Set<RestartOption> options = EnumSet.noneOf(RestartOption.class);
    if (undo) {
      options.add(RestartOption.UNDO);
    }
    if (keepDetached) {
      options.add(RestartOption.KEEP_DETACHED);
    }
    if (resendSignals) {
      options.add(RestartOption.RESEND_SIGNALS);
    }
    return options;
  }
}
