package io.distric.verticle.cli.client;

import io.distric.client.BulkActions;
import io.distric.client.ErasureRequest;
import io.distric.client.model.BulkAction;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric erase}. */
@Command(
    description = {
      "Erases the instances and messages of a person. Returns when the data is hidden.",
      "The coordinators then remove it from their disks; distric bulk watch ID waits for that.",
      "Example: distric erase --label customer:c-7 --dry-run"
    })
public final class EraseCommand implements CliCommand {

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Option(names = "--label", paramLabel = "NAME:VALUE", description = "Instances with this label.")
  private @Nullable String label;

  @Option(
      names = "--business-key",
      paramLabel = "KEY",
      description = "Instances and signals with this business key; needs --workflow.")
  private @Nullable String businessKey;

  @Option(names = "--workflow", description = "For --business-key: the workflow.")
  private @Nullable String workflow;

  @Option(
      names = "--message",
      paramLabel = "ID",
      description = "The message with this id, and the instances that it has started.")
  private @Nullable String message;

  @Option(names = "--client", description = "For --message: its sender; default: all clients.")
  private @Nullable String client;

  @Option(
      names = "--subject",
      paramLabel = "VALUE",
      description = "Messages with this subject, their instances, window keys and live rows.")
  private @Nullable String subject;

  @Option(names = "--cancel", description = "Cancel open instances, and wait for their undos.")
  private boolean cancel;

  @Option(names = "--dry-run", description = "Only show what is stored, and what would be left.")
  private boolean dryRun;

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "A repeated command with the same key starts no second erasure.")
  private @Nullable String idempotencyKey;

  @Override
  public int run(Session session) throws CliException, IOException {
    ErasureRequest request = selector().id(idempotencyKey);
    request = cancel ? request.cancel() : request;
    BulkActions actions = node.client().bulkActions();
    BulkReport report = new BulkReport(session.terminal(), output, actions);
    String id = actions.erase(dryRun ? request.dryRun() : request).id();
    if (!dryRun) {
      session.terminal().err().println("erasure " + id + " has begun; Ctrl-C does not stop it");
    }
    BulkAction result =
        ClientErrors.oneEvenIfIncomplete(
            () -> actions.awaitHidden(id, report::progress), BulkAction::new);
    var _ = report.show(result);
    return result.status().equals("running") || result.status().equals("completed")
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  private ErasureRequest selector() throws CliException {
    if (Stream.of(label, businessKey, message, subject).filter(Objects::nonNull).count() != 1) {
      throw CliException.usage(
          "give exactly one of --label, --business-key, --message and --subject");
    }
    if (workflow != null && businessKey == null) {
      throw CliException.usage("--workflow is only for --business-key; leave it out");
    }
    if (client != null && message == null) {
      throw CliException.usage("--client is only for --message; leave it out");
    }
    if (label != null) {
      int colon = label.indexOf(':');
      if (colon < 0) {
        throw CliException.usage("--label needs the form NAME:VALUE, such as customer:c-7");
      }
      return ErasureRequest.label(label.substring(0, colon), label.substring(colon + 1));
    }
    if (businessKey != null) {
      return ErasureRequest.businessKey(
          CliException.required(workflow, "--business-key needs --workflow"), businessKey);
    }
    return message != null
        ? ErasureRequest.message(message, client)
        : ErasureRequest.subject(Objects.requireNonNull(subject));
  }
}
