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
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric schedule list|run}. */
@Command(
    description = {
      "Lists the schedules with their last runs and pauses, or starts the workflow of one at once.",
      "Example: distric schedule run nightly"
    })
public final class ScheduleCommand implements CliCommand {

  enum Verb {
    list,
    run
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ID",
      description = "For run: the schedule.")
  private @Nullable String id;

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "For run: a repetition with the same key starts nothing.")
  private @Nullable String idempotencyKey;

  @Option(
      names = "--planned-at",
      paramLabel = "TIME",
      description = "For run: a past time to run for, such as 2026-01-31T02:30:00+01:00.")
  private @Nullable String plannedAt;

  @Override
  public int run(Session session) throws CliException {
    Terminal terminal = session.terminal();
    if (verb == Verb.run) {
      String schedule = CliException.required(id, "give a schedule: distric schedule run ID");
      Receipt receipt = node.client().instances().runSchedule(schedule, idempotencyKey, past());
      terminal.print(
          output.json() ? AnswerJson.of(receipt).encode() : String.join(" ", receipt.instances()));
    } else if (id != null || idempotencyKey != null || plannedAt != null) {
      throw CliException.usage(
          "'schedule list' takes no id, key or time; for one schedule, use 'distric get schedules"
              + " ID'");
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
