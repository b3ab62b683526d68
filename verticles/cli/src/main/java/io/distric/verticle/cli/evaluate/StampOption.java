package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.verticle.authoring.AssumedSender;
import io.distric.verticle.cli.session.CliException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Time, type and sender of messages, which a node would set when it receives them. */
final class StampOption {

  @Option(
      names = "--at",
      paramLabel = "INSTANT",
      description = "Result of now(), such as 2026-01-15T12:00:00Z; default: the current time.")
  private @Nullable String at;

  @Option(
      names = "--type",
      paramLabel = "SCHEMA",
      description =
          "Schema of the messages, such as Payment; default: the one whose 'match' is true.")
  private @Nullable String type;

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

  /** Result of {@code now()} in milliseconds since the epoch. */
  long now() throws CliException {
    try {
      return at == null ? System.currentTimeMillis() : Instant.parse(at).toEpochMilli();
    } catch (DateTimeParseException e) {
      throw CliException.usage("--at must be an instant such as 2026-01-15T12:00:00Z");
    }
  }

  @Nullable String type() {
    return type;
  }

  boolean isGiven() {
    return at != null || hasMoreThanTime();
  }

  boolean hasMoreThanTime() {
    return type != null || hasSender();
  }

  /** Returns the sender of the messages. Throws if these rules can have no such sender. */
  Sender sender(Model model) throws CliException {
    AssumedSender sender = new AssumedSender(endpoint, roles, fromWorkflow);
    Optional<String> fault = sender.fault(model);
    if (fault.isPresent()) {
      throw CliException.usage(fault.get());
    }
    return sender.in(model);
  }

  private boolean hasSender() {
    return endpoint != null || !roles.isEmpty() || fromWorkflow;
  }

  /** Throws an exception if one of the options is given. */
  void expectNone(String why) throws CliException {
    if (at != null || type != null) {
      throw CliException.usage("--at and --type cannot be used with --message-id: " + why);
    }
    if (hasSender()) {
      throw CliException.usage(
          "--endpoint, --roles and --from-workflow cannot be used with --message-id: the node knows"
              + " the sender");
    }
  }
}
