package io.distric.verticle.cli.client;

import io.distric.client.model.Receipt;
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
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric schedule list|run}. */
public final class ScheduleCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = {
          "Lists the schedules with their last runs and pauses.",
          "'distric get schedules ID' prints one."
        },
        options = "node output")
    list,

    @VerbSpec(
        description = "Starts the workflow of a schedule at once.",
        arguments = "ID",
        options = "node output --idempotency-key --planned-at",
        example = "nightly")
    run
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "ID", hidden = true)
  private @Nullable String id;

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "A repetition with the same key starts nothing.")
  private @Nullable String idempotencyKey;

  @Option(
      names = "--planned-at",
      paramLabel = "TIME",
      description = "A past time to run for, such as 2026-01-31T02:30:00+01:00.")
  private @Nullable String plannedAt;

  private final Verb verb;

  private ScheduleCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
        Verb.values(), ScheduleCommand::new, "Lists the schedules, or runs one at once.");
  }

  @Override
  public int run(Session session) throws CliException {
    Terminal terminal = session.terminal();
    if (verb == Verb.run) {
      String schedule = CliException.required(id, "give a schedule: distric schedule run ID");
      Receipt receipt = node.client().instances().runSchedule(schedule, idempotencyKey, past());
      terminal.print(
          output.json() ? AnswerJson.of(receipt).encode() : String.join(" ", receipt.instances()));
    } else {
      new ItemList("id", "cron", "zone", "workflow", "last_run", "skipped_runs", "paused")
          .print(terminal, output, node.client().catalog().schedules().list().pageSize(1000));
    }
    return ExitCode.OK;
  }

  private @Nullable Instant past() throws CliException {
    try {
      return plannedAt == null ? null : OffsetDateTime.parse(plannedAt).toInstant();
    } catch (DateTimeParseException invalid) {
      throw CliException.usage(
          "--planned-at needs a time with a time zone, such as 2026-01-31T08:00:00Z, not '%s'"
              .formatted(plannedAt));
    }
  }
}
