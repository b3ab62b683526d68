package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.verticle.cli.client.PastMessages;
import io.distric.verticle.cli.session.CliException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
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

  @Mixin private final SenderOption from = new SenderOption();

  /** Result of {@code now()} in milliseconds since the epoch. */
  long now() throws CliException {
    return at == null ? System.currentTimeMillis() : PastMessages.time("--at", at).toEpochMilli();
  }

  @Nullable String type() {
    return type;
  }

  boolean isGiven() {
    return at != null || hasMoreThanTime();
  }

  boolean hasMoreThanTime() {
    return type != null || from.isGiven();
  }

  /** Returns the sender of the messages. Throws if these rules can have no such sender. */
  Sender sender(Model model) throws CliException {
    return from.sender(model);
  }

  /** Throws an exception if one of the options is given. */
  void expectNone(String why) throws CliException {
    if (at != null || type != null) {
      throw CliException.usage("--at and --type cannot be used with --message-id: " + why);
    }
    if (from.isGiven()) {
      throw CliException.usage(
          "--endpoint, --roles and --from-workflow cannot be used with --message-id: the node knows"
              + " the sender");
    }
  }
}
