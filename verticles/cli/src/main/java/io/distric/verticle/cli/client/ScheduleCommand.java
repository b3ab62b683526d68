package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.model.Receipt;
import io.distric.time.TimeArgument;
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
import java.time.ZoneId;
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
      description = "A past time to run for, such as 2026-01-31 or 2026-01-31T02:30:00+01:00.")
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
      Client client = node.client();
      Receipt receipt =
          client.instances().runSchedule(schedule, idempotencyKey, past(client, schedule));
      terminal.print(
          output.json() ? AnswerJson.of(receipt).encode() : String.join(" ", receipt.instances()));
    } else {
      new ItemList("id", "cron", "zone", "workflow", "last_run", "skipped_runs", "paused")
          .print(terminal, output, node.client().catalog().schedules().list().pageSize(1000));
    }
    return ExitCode.OK;
  }

  /** A date begins in the zone of the schedule, so that the run gets it as its {@code day}. */
  private @Nullable Instant past(Client client, String schedule) throws CliException {
    if (plannedAt == null) {
      return null;
    }
    Instant time = PastMessages.time("--planned-at", plannedAt);
    if (TimeArgument.exact(plannedAt).isPresent()) {
      return time;
    }
    String zone = client.catalog().schedules().get(schedule).json().text("zone");
    return PastMessages.time("--planned-at", plannedAt, ZoneId.of(zone));
  }
}
