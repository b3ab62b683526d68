package io.distric.verticle.cli.client;

import io.distric.client.BulkActions;
import io.distric.client.BulkRequest;
import io.distric.client.InstanceFilter;
import io.distric.client.Signal;
import io.distric.client.json.Json;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code distric bulk}. */
@Command(
    description = {
      "Applies an action to all instances that match a filter. The cluster runs it.",
      "cancel, signal NAME, pause, resume: for open instances.",
      "signal NAME --step STEP: answers only the wait with this name.",
      "retry, discard, move --retry: for dead letters. move: for both.",
      "list, show ID, watch ID, stop ID: for actions that were started.",
      "Example: distric bulk cancel --workflow dunning --label customer:c-7 --ask"
    })
public final class BulkCommand implements CliCommand {
  /** The options that do not select instances, with the verbs for which they are. */
  private static final Map<String, Set<Verb>> OWN_OPTIONS =
      Map.of(
          "--reason",
          Set.of(Verb.cancel, Verb.pause),
          "--now",
          Set.of(Verb.cancel),
          "--body",
          Set.of(Verb.signal),
          "--file",
          Set.of(Verb.signal),
          "--from",
          Set.of(Verb.retry),
          "--to",
          Set.of(Verb.move),
          "--run",
          Set.of(Verb.move),
          "--carry",
          Set.of(Verb.move),
          "--retry",
          Set.of(Verb.move),
          RepairOptions.ACCEPT_UNRECORDED,
          Set.of(Verb.retry, Verb.move));

  enum Verb {
    cancel,
    signal,
    retry,
    discard,
    move,
    pause,
    resume,
    list,
    show,
    watch,
    stop
  }

  @Spec private @Nullable CommandSpec spec;
  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final FilterOptions filter = new FilterOptions();
  @Mixin private final FailureOptions failure = new FailureOptions();
  @Mixin private final DataOption data = new DataOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME|ID",
      description = "Name of the signal, or id of the action.")
  private @Nullable String name;

  @Option(names = "--all", description = "Select all instances; needed without a filter.")
  private boolean all;

  @Option(
      names = "--dry-run",
      description =
          "Only count the instances; for move also refusals and effects, for retry what it"
              + " forgets.")
  private boolean dryRun;

  @Option(names = "--ask", description = "Show the dry run, and start only after the answer yes.")
  private boolean ask;

  @Option(names = "--rate", description = "Maximum number of instances per second; default: 100.")
  private @Nullable Integer rate;

  @Option(
      names = "--detach",
      description = "Print the id of the action, and do not wait for its end.")
  private boolean detach;

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "A repeated command with the same key starts no second action.")
  private @Nullable String idempotencyKey;

  @Option(
      names = "--reason",
      description = "For cancel and pause: a reason, which the instances show.")
  private @Nullable String reason;

  @Option(names = "--now", description = "For cancel: do not undo tasks.")
  private boolean now;

  @Option(
      names = "--from",
      paramLabel = "TASK",
      description = "For retry: also run this task again, and all tasks after it.")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "For move: version of the workflow; default: ${DEFAULT-VALUE}.")
  private String to = "latest";

  @Option(
      names = "--run",
      paramLabel = "STEP",
      split = ",",
      description = "For move: run these new steps, also if an instance has passed their place.")
  private List<String> run = new ArrayList<>();

  @Option(
      names = "--carry",
      paramLabel = RepairOptions.CARRY_LABEL,
      description = RepairOptions.CARRY_DESCRIPTION)
  private List<String> carry = new ArrayList<>();

  @Option(
      names = "--retry",
      description = "For move: select only dead letters, and also retry them.")
  private boolean retry;

  @Option(
      names = RepairOptions.ACCEPT_UNRECORDED,
      description = "For retry and move: " + RepairOptions.ACCEPT_DESCRIPTION)
  private boolean acceptUnrecorded;

  @Override
  public int run(Session session) throws CliException, IOException {
    checkOptions();
    Terminal terminal = session.terminal();
    BulkActions actions = node.client().bulkActions();
    BulkReport report = new BulkReport(terminal, output, actions);
    return switch (verb) {
      case cancel ->
          start(report, now ? BulkRequest.cancelNow(reason) : BulkRequest.cancel(reason));
      case signal ->
          start(
              report,
              BulkRequest.signal(
                  new Signal(name("NAME"), Json.raw(data.read(terminal)))
                      .step(failure.takeStep())));
      case retry -> start(report, BulkRequest.retry(from));
      case discard -> start(report, BulkRequest.discard());
      case move -> start(report, BulkRequest.move(RepairOptions.move(to, run, carry, retry)));
      case pause -> start(report, BulkRequest.pause(reason));
      case resume -> start(report, BulkRequest.resume());
      case list -> report.list();
      case show -> report.show(actions.get(name("ID")));
      case watch -> report.watch(name("ID"));
      case stop -> report.show(actions.await(actions.stop(name("ID")).id(), _ -> {}));
    };
  }

  /** Refuses arguments that would have no effect. */
  private void checkOptions() throws CliException {
    boolean starts = verb.compareTo(Verb.list) < 0;
    if (name != null && verb != Verb.signal && (starts || verb == Verb.list)) {
      throw CliException.usage("'bulk %s' takes no argument, but got '%s'".formatted(verb, name));
    }
    if (ask && dryRun) {
      throw CliException.usage("--ask begins with a dry run; leave out --ask or --dry-run");
    }
    if (ask && data.readsInput()) {
      throw CliException.usage(
          "--ask reads its answer from standard input; give the payload in --body or in a file");
    }
    CommandSpec command = Objects.requireNonNull(spec);
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      Set<Verb> verbs = OWN_OPTIONS.get(option.longestName());
      boolean general =
          Stream.of("node", "output")
              .anyMatch(
                  it ->
                      Objects.requireNonNull(command.mixins().get(it))
                              .findOption(option.longestName())
                          != null);
      if (verbs == null ? !starts && !general : !verbs.contains(verb)) {
        throw CliException.usage(
            "%s is not for 'distric bulk %s'".formatted(option.longestName(), verb));
      }
    }
  }

  private String name(String label) throws CliException {
    return CliException.required(
        name, "add an argument: distric bulk %s %s".formatted(verb, label));
  }

  private int start(BulkReport report, BulkRequest action) throws CliException, IOException {
    InstanceFilter selected = failure.addTo(filter.filter(), InstanceFilter::where);
    if (!all && selected.isAll()) {
      throw CliException.usage(
          "no instances are selected; add a filter such as --workflow, or --all");
    }
    BulkRequest request = action.where(selected).id(idempotencyKey);
    request = all ? request.all() : request;
    request = dryRun ? request.dryRun() : request;
    request = acceptUnrecorded ? request.acceptUnrecordedEffects() : request;
    request = rate == null ? request : request.rate(rate);
    return ask ? report.askAndStart(request, detach) : report.start(request, detach);
  }
}
