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
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric bulk}. */
public final class BulkCommand implements CliCommand {

  /** The options of all verbs that start an action. */
  private static final String START =
      "node output filter failure --all --dry-run --ask --rate --detach --idempotency-key";

  enum Verb {
    @VerbSpec(
        description = {
          "Cancels open instances.",
          "Waits for their undos, and exits with 1 if one becomes a dead letter."
        },
        options = START + " --reason --now --accept-effects",
        example = "--workflow dunning --label customer:c-7 --ask")
    cancel,

    @VerbSpec(
        description = "Sends a signal to open instances.",
        arguments = "NAME",
        options = START + " data",
        optionTexts = {
          "--step Answer only the wait with this name.",
          "--body Payload of the signal; default: {}."
        },
        example = "paid --workflow dunning --ask")
    signal,

    @VerbSpec(
        description = {
          "Retries dead letters.",
          "With --status, it also starts compensated and cancelled instances again."
        },
        options = START + " --from --accept-effects --accept-unrecorded-effects",
        example = "--workflow order --error-code timeout --ask")
    retry,

    @VerbSpec(
        description = {
          "Starts ended instances again, each with its own input.",
          "The filter has to say how they have ended."
        },
        options = START + " --accept-effects",
        example = "--workflow order --status completed --ask")
    restart,

    @VerbSpec(
        description = "Discards dead letters.",
        options = START + " --accept-effects",
        example = "--workflow order --step charge --ask")
    discard,

    @VerbSpec(
        description = "Moves open instances and dead letters to another version of their workflow.",
        options =
            START + " --to --run --carry --retry --accept-effects --accept-unrecorded-effects",
        example = "--workflow order --dry-run")
    move,

    @VerbSpec(
        description = "Pauses open instances.",
        options = START + " --reason",
        example = "--label customer:c-7")
    pause,

    @VerbSpec(
        description = "Ends the pauses of open instances.",
        options = START,
        example = "--label customer:c-7")
    resume,

    @VerbSpec(description = "Lists the actions that were started.", options = "node output")
    list,

    @VerbSpec(
        description = "Shows an action.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    show,

    @VerbSpec(
        description = "Waits for the end of an action.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    watch,

    @VerbSpec(
        description = "Stops an action.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    stop
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final FilterOptions filter = new FilterOptions();
  @Mixin private final FailureOptions failure = new FailureOptions();
  @Mixin private final DataOption data = new DataOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME|ID", hidden = true)
  private @Nullable String name;

  @Option(names = "--all", description = "Select all instances; needed without a filter.")
  private boolean all;

  @Option(names = "--dry-run", description = "Only count the instances, refusals and effects.")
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

  @Option(names = "--reason", description = "A reason, which the instances show.")
  private @Nullable String reason;

  @Option(names = "--now", description = "Do not undo tasks.")
  private boolean now;

  @Option(
      names = "--from",
      paramLabel = "TASK",
      description = "Also run this task again, and all tasks after it.")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "Version of the workflow; default: latest.")
  private @Nullable String to;

  @Option(
      names = "--run",
      paramLabel = "STEP",
      split = ",",
      description = "Run these new steps, also if an instance has passed their place.")
  private List<String> run = new ArrayList<>();

  @Option(
      names = "--carry",
      paramLabel = RepairOptions.CARRY_LABEL,
      description = RepairOptions.CARRY_DESCRIPTION)
  private List<String> carry = new ArrayList<>();

  @Option(names = "--retry", description = "Select only dead letters, and also retry them.")
  private boolean retry;

  @Option(names = RepairOptions.ACCEPT, description = RepairOptions.ACCEPT_TEXT)
  private boolean accept;

  @Option(names = RepairOptions.ACCEPT_UNRECORDED, description = RepairOptions.ACCEPT_DESCRIPTION)
  private boolean acceptUnrecorded;

  private final Verb verb;

  private BulkCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
        Verb.values(),
        BulkCommand::new,
        "Applies an action to all instances that match a filter. The cluster runs it.");
  }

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
      case restart -> start(report, BulkRequest.restart());
      case discard -> start(report, BulkRequest.discard());
      case move -> start(report, BulkRequest.move(RepairOptions.move(to, run, carry, retry)));
      case pause -> start(report, BulkRequest.pause(reason));
      case resume -> start(report, BulkRequest.resume());
      case list -> report.list();
      case show -> report.show(actions.get(name("ID")));
      case watch -> report.watch(name("ID"));
      case stop -> report.show(report.await(actions.stop(name("ID")).id()));
    };
  }

  private void checkOptions() throws CliException {
    if (ask && dryRun) {
      throw CliException.usage("--ask begins with a dry run; leave out --ask or --dry-run");
    }
    if (ask && data.readsInput()) {
      throw CliException.usage(
          "--ask reads its answer from standard input; give the payload in --body or in a file");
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
    request = accept ? request.acceptEffects() : request;
    request = acceptUnrecorded ? request.acceptUnrecordedEffects() : request;
    request = rate == null ? request : request.rate(rate);
    return ask ? report.askAndStart(request, detach) : report.start(request, detach);
  }
}
