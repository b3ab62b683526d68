package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.verticle.authoring.AssumedSender;
import io.distric.verticle.cli.session.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The sender of the messages in a file. */
final class SenderOption {

  @Option(
      names = "--endpoint",
      paramLabel = "NAME",
      description = "Endpoint for which from_endpoint() is true; default: none.")
  private @Nullable String endpoint;

  @Option(
      names = "--roles",
      paramLabel = "ROLE",
      split = ",",
      description = "Roles for which from_role() is true; default: those of --endpoint, or none.")
  private List<String> roles = new ArrayList<>();

  @Option(names = "--from-workflow", description = "Make from_workflow() true.")
  private boolean fromWorkflow;

  /** Returns the sender. Throws if these rules can have no such sender. */
  Sender sender(Model model) throws CliException {
    AssumedSender sender = new AssumedSender(endpoint, roles, fromWorkflow);
    Optional<String> fault = sender.fault(model);
    if (fault.isPresent()) {
      throw CliException.usage(fault.get());
    }
    return sender.in(model);
  }

  boolean isGiven() {
    return endpoint != null || !roles.isEmpty() || fromWorkflow;
  }
}
