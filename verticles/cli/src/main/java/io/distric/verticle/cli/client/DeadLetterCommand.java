package io.distric.verticle.cli.client;

import io.distric.client.DeadLetters;
import io.distric.client.model.DeadLetter;
import io.distric.client.model.DeadLetterCause;
import io.distric.client.model.OperationResult;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.distric.verticle.cli.work.DeadRequestVerbs;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric dead-letter list|show|redrive|discard}. */
public final class DeadLetterCommand implements CliCommand {

  private static final int BATCH = 100;
  private static final String INSTANCE = "instance";
  private static final String REQUESTS = "requests";
  private static final List<String> KINDS =
      List.of(INSTANCE, "signal", "cancellation", "start", "input", REQUESTS);

  /** The options that all verbs have. */
  private static final String FILTERS =
      "node output failure --workflow --error-code --end-reason --business-key --search --kind"
          + " --rule";

  enum Verb {
    @VerbSpec(description = "Groups the dead letters by their causes.", options = FILTERS)
    list,

    @VerbSpec(
        description = {
          "Lists the failed instances, or the dead letters of another kind.",
          "For the id of a signal, cancellation, start or input, prints its whole content."
        },
        arguments = "[ID...]",
        options = FILTERS,
        example = "--workflow order")
    show,

    @VerbSpec(
        description = {
          "Retries failed instances, or delivers other dead letters again, the oldest first.",
          "Prints a result for each one, and can be repeated after an interruption."
        },
        arguments = "[ID...]",
        options = FILTERS + " --all --rate --dry-run --accept-effects --accept-unrecorded-effects",
        example = "--workflow order --error-code timeout")
    redrive,

    @VerbSpec(
        description = {
          "Removes dead letters.",
          "Prints a result for each one, and can be repeated after an interruption."
        },
        arguments = "[ID...]",
        options = FILTERS + " --all --rate --dry-run --accept-effects",
        example = "--workflow order --step charge")
    discard
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final FailureOptions failure = new FailureOptions();

  @Parameters(index = "0..*", arity = "0..*", paramLabel = "ID", hidden = true)
  private List<String> ids = List.of();

  @Option(names = "--workflow", description = "Only instances of this workflow.")
  private @Nullable String workflow;

  @Option(
      names = "--error-code",
      description = "Only instances that failed with this error code, such as timeout.")
  private @Nullable String errorCode;

  @Option(
      names = "--end-reason",
      paramLabel = "KIND[:NAME]",
      description = FilterOptions.END_REASON)
  private @Nullable String endReason;

  @Option(names = "--business-key", description = "Only instances with this business key.")
  private @Nullable String businessKey;

  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Only instances with this id, or whose business key or label begins with TEXT.")
  private @Nullable String search;

  @Option(
      names = "--kind",
      description =
          "One of instance, signal, cancellation, start and input; requests: all but instances."
              + " Default: instance.")
  private String kind = INSTANCE;

  @Option(names = "--rule", description = "With --kind: only those of this rule.")
  private @Nullable String rule;

  @Option(names = "--all", description = "Select all instances.")
  private boolean all;

  @Option(names = "--dry-run", description = "Only print what would happen.")
  private boolean dryRun;

  @Option(names = RepairOptions.ACCEPT, description = RepairOptions.ACCEPT_TEXT)
  private boolean accept;

  @Option(names = RepairOptions.ACCEPT_UNRECORDED, description = RepairOptions.ACCEPT_DESCRIPTION)
  private boolean acceptUnrecorded;

  @Option(names = "--rate", description = "Maximum number of instances per second.")
  private int rate = Integer.MAX_VALUE;

  private final Verb verb;

  private DeadLetterCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            DeadLetterCommand::new,
            "Shows, retries or discards failed instances, and unused signals, starts and input.")
        .ignoring("--all --rate ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (rate < 1) {
      throw CliException.usage("--rate must be 1 or more");
    }
    if (!KINDS.contains(kind)) {
      throw CliException.usage("--kind must be one of " + String.join(", ", KINDS));
    }
    boolean namesRequests = ids.stream().anyMatch(DeadRequestVerbs::isId);
    if (namesRequests && !ids.stream().allMatch(DeadRequestVerbs::isId)) {
      throw CliException.usage("give the ids of instances and of other kinds in separate commands");
    }
    DeadLetters letters = node.client().deadLetters();
    DeadRequestVerbs requests = new DeadRequestVerbs(letters, terminal, output);
    if (namesRequests || !kind.equals(INSTANCE)) {
      return runForRequests(requests);
    }
    if (rule != null) {
      throw CliException.usage("--rule selects no instances; add --kind requests");
    }
    return switch (verb) {
      case list -> {
        String[] columns = {
          "workflow_id", "task_definition_id", "error_code", "count", "last_failed_at", "message"
        };
        new ItemList(columns).print(terminal, output, letters.causes(filter()));
        List<DeadLetterCause.OfRequests> others =
            output.json() || output.names() ? List.of() : letters.requestCauses(filter());
        if (!others.isEmpty()) {
          terminal.print("");
          requests.printCauses(others);
          terminal.printError("'distric dead-letter show --kind requests' lists the last table");
        }
        yield ExitCode.OK;
      }
      case show -> {
        if (!ids.isEmpty()) {
          terminal.printError(
              "warning: 'dead-letter show' ignores arguments that name instances; use"
                  + " 'distric instance show ID'");
        }
        new ItemList(
                "workflow_instance_id",
                "workflow_id",
                "task_definition_id",
                "failed_at",
                "business_key",
                "error")
            .print(terminal, output, letters.list(filter()).pageSize(1000));
        mentionOtherKinds(terminal, letters);
        yield ExitCode.OK;
      }
      case redrive, discard -> change(terminal, accept ? letters.acceptEffects() : letters);
    };
  }

  /** An empty list of instances must not suggest that nothing waits for an operator. */
  private void mentionOtherKinds(Terminal terminal, DeadLetters letters) throws CliException {
    if (!output.json() && !output.names() && !letters.requestCauses(filter()).isEmpty()) {
      terminal.printError(
          "signals, cancellations, starts or input also match; add --kind requests to select them");
    }
  }

  private int runForRequests(DeadRequestVerbs requests) throws CliException, InterruptedException {
    DeadLetters.Filter common =
        new DeadLetters.Filter(workflow, null, errorCode).businessKey(businessKey);
    if (!filter().equals(common)) {
      throw CliException.usage(
          "the kinds other than instance have only the filters --workflow, --rule, --error-code"
              + " and --business-key");
    }
    DeadLetters.Filter filter =
        common.where("kind", kind.equals(REQUESTS) ? null : kind).where("rule", rule);
    switch (verb) {
      case list ->
          requests.printCauses(
              requests.letters().requestCauses(common).stream()
                  .filter(it -> kind.equals(REQUESTS) || kind.equals(it.kind()))
                  .filter(it -> rule == null || rule.equals(it.ruleId().orElse(null)))
                  .toList());
      case show -> {
        if (ids.isEmpty()) {
          requests.printList(filter);
        }
        ids.forEach(requests::printWhole);
      }
      case redrive, discard -> {
        if (ids.isEmpty() && !all && rule == null && common.equals(DeadLetters.Filter.ALL)) {
          throw CliException.usage("nothing is selected; add ids, a filter or --all");
        }
        return changeRequests(requests, ids.isEmpty() ? requests.matching(filter) : ids);
      }
    }
    return ExitCode.OK;
  }

  private int changeRequests(DeadRequestVerbs requests, List<String> selected)
      throws InterruptedException {
    if (selected.isEmpty()) {
      requests.terminal().printError("no dead letter matches; see 'distric dead-letter list'");
    }
    if (dryRun && verb == Verb.discard) {
      selected.forEach(requests::printWhole);
      return ExitCode.OK;
    }
    boolean refused = false;
    for (List<String> some : batches(selected)) {
      refused |=
          dryRun ? requests.previewDelivery(some) : requests.change(some, verb == Verb.redrive);
      keepRate(some);
    }
    return refused ? ExitCode.FAILED : ExitCode.OK;
  }

  private List<List<String>> batches(List<String> selected) {
    return selected.stream().gather(Gatherers.windowFixed(Math.min(BATCH, rate))).toList();
  }

  private void keepRate(List<String> changed) throws InterruptedException {
    if (rate < Integer.MAX_VALUE && !dryRun) {
      TimeUnit.MILLISECONDS.sleep(TimeUnit.SECONDS.toMillis(changed.size()) / rate);
    }
  }

  private DeadLetters.Filter filter() throws CliException {
    return failure.addTo(
        new DeadLetters.Filter(workflow, null, errorCode)
            .endReason(endReason)
            .businessKey(businessKey)
            .search(search),
        DeadLetters.Filter::where);
  }

  private int change(Terminal terminal, DeadLetters letters)
      throws CliException, InterruptedException {
    if (!ids.isEmpty() && (all || !filter().equals(DeadLetters.Filter.ALL))) {
      terminal.printError(
          "warning: the ids select the instances, so filters and --all have no effect");
    }
    List<String> selected = ids.isEmpty() ? matching(letters) : ids;
    if (selected.isEmpty()) {
      terminal.printError(
          "no dead letter matches; 'distric dead-letter list' shows their workflows, steps and"
              + " error codes");
      mentionOtherKinds(terminal, letters);
    }
    boolean refused = false;
    for (List<String> some : batches(selected)) {
      refused |= change(terminal, letters, some);
    }
    return refused ? ExitCode.FAILED : ExitCode.OK;
  }

  private List<String> matching(DeadLetters letters) throws CliException {
    if (!all && filter().equals(DeadLetters.Filter.ALL)) {
      throw CliException.usage(
          "no instances are selected; add their ids from 'distric dead-letter show', or --workflow,"
              + " --step, --error-code or --all");
    }

    // The ids are read first, so that the command ends although new instances keep failing.
    return letters.listOldestFirst(filter()).pageSize(1000).stream()
        .map(DeadLetter::instanceId)
        .toList();
  }

  /** Changes some instances and prints the results. Returns whether one was refused. */
  private boolean change(Terminal terminal, DeadLetters letters, List<String> some)
      throws InterruptedException {
    boolean refused = false;
    for (OperationResult result :
        ClientErrors.evenIfIncomplete(() -> send(letters, some), OperationResult::new)) {
      refused |= result.error().isPresent();
      String why = result.error().map(error -> ": " + error.message()).orElse("");
      terminal.print(
          output.json()
              ? AnswerJson.of(result).encode()
              : result.instanceId() + " " + result.status() + why);
      if (dryRun && !output.json()) {
        result.effects().forEach(it -> terminal.print("  " + MoveEffectText.line(it)));
      }
      result
          .warnings()
          .forEach(it -> terminal.printError("warning: " + result.instanceId() + ": " + it));
    }
    keepRate(some);
    return refused;
  }

  private List<OperationResult> send(DeadLetters letters, List<String> some) {
    if (verb == Verb.discard) {
      return dryRun ? letters.previewDiscard(some) : letters.discard(some);
    }
    if (dryRun) {
      return acceptUnrecorded
          ? letters.previewRetryAcceptingUnrecordedEffects(some)
          : letters.previewRetry(some);
    }
    return acceptUnrecorded ? letters.retryAcceptingUnrecordedEffects(some) : letters.retry(some);
  }
}
