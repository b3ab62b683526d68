package io.distric.verticle.cli.client;

import io.distric.client.DeadLetters;
import io.distric.client.model.DeadLetter;
import io.distric.client.model.OperationResult;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric dead-letter list|show|redrive|discard}. */
@Command(
    description = {
      "Shows, retries or discards failed workflow instances.",
      "list: groups them by workflow, task and error code.",
      "show: lists the instances.",
      "redrive: retries instances, the oldest first. discard: removes them from this list.",
      "redrive and discard print a result for each instance, and can be repeated after an"
          + " interruption."
    })
public final class DeadLetterCommand implements CliCommand {

  private static final int BATCH = 100;

  enum Verb {
    list,
    show,
    redrive,
    discard
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final FailureOptions failure = new FailureOptions();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "ID",
      description = "Instances to redrive or discard.")
  private List<String> ids = List.of();

  @Option(names = "--workflow", description = "Only instances of this workflow.")
  private @Nullable String workflow;

  @Option(
      names = "--error-code",
      description = "Only instances that failed with this error code, such as timeout.")
  private @Nullable String errorCode;

  @Option(names = "--business-key", description = "Only instances with this business key.")
  private @Nullable String businessKey;

  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Only instances with this id, or whose business key or label begins with TEXT.")
  private @Nullable String search;

  @Option(names = "--all", description = "Redrive or discard all instances.")
  private boolean all;

  @Option(
      names = RepairOptions.ACCEPT_UNRECORDED,
      description = "For redrive: " + RepairOptions.ACCEPT_DESCRIPTION)
  private boolean acceptUnrecorded;

  @Option(
      names = "--rate",
      description = "Redrive or discard at most this number of instances per second.")
  private int rate = Integer.MAX_VALUE;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (rate < 1) {
      throw CliException.usage("--rate must be 1 or more");
    }
    if (acceptUnrecorded && verb != Verb.redrive) {
      throw CliException.usage(
          RepairOptions.ACCEPT_UNRECORDED + " is only for 'distric dead-letter redrive'");
    }
    DeadLetters letters = node.client().deadLetters();
    return switch (verb) {
      case list -> {
        String[] columns = {
          "workflow_id", "task_definition_id", "error_code", "count", "last_failed_at", "message"
        };
        new ItemList(columns).print(terminal, output, letters.causes(filter()));
        yield ExitCode.OK;
      }
      case show -> {
        new ItemList(
                "workflow_instance_id",
                "workflow_id",
                "task_definition_id",
                "failed_at",
                "business_key",
                "error")
            .print(terminal, output, letters.list(filter()).pageSize(1000));
        yield ExitCode.OK;
      }
      case redrive, discard -> change(terminal, letters);
    };
  }

  private DeadLetters.Filter filter() {
    return failure.addTo(
        new DeadLetters.Filter(workflow, null, errorCode).businessKey(businessKey).search(search),
        DeadLetters.Filter::where);
  }

  private int change(Terminal terminal, DeadLetters letters)
      throws CliException, InterruptedException {
    List<String> selected = ids.isEmpty() ? matching(letters) : ids;
    if (selected.isEmpty()) {
      terminal.printError(
          "no dead letter matches; 'distric dead-letter list' shows their workflows, steps and"
              + " error codes");
    }
    int size = Math.min(BATCH, rate);
    boolean refused = false;
    for (int from = 0; from < selected.size(); from += size) {
      List<String> some = selected.subList(from, Math.min(selected.size(), from + size));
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
        verb == Verb.redrive ? retry(letters, some) : letters.discard(some)) {
      refused |= result.error().isPresent();
      String why = result.error().map(error -> ": " + error.message()).orElse("");
      terminal.print(
          output.json()
              ? AnswerJson.of(result).encode()
              : result.instanceId() + " " + result.status() + why);
      result
          .warnings()
          .forEach(it -> terminal.printError("warning: " + result.instanceId() + ": " + it));
    }
    if (rate < Integer.MAX_VALUE) {
      TimeUnit.MILLISECONDS.sleep(TimeUnit.SECONDS.toMillis(some.size()) / rate);
    }
    return refused;
  }

  private List<OperationResult> retry(DeadLetters letters, List<String> some) {
    return acceptUnrecorded ? letters.retryAcceptingUnrecordedEffects(some) : letters.retry(some);
  }
}
