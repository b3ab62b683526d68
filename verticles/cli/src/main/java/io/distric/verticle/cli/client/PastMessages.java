package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.task.run.TaskDuration;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Reads the messages that a node has stored. */
public final class PastMessages {

  private PastMessages() {}

  /**
   * Reads the messages of a period.
   *
   * @param since the value of {@code --since}
   */
  public static StoredPeriod read(Client client, String since, Terminal terminal)
      throws CliException {
    Instant start = time("--since", since);
    Progress progress = new Progress(terminal, "read %d stored messages");
    long room = Runtime.getRuntime().maxMemory() / 3;
    return StoredPeriod.read(
            cursor -> client.messages().stored(start, cursor), room, progress::show)
        .orElseThrow(
            () ->
                CliException.usage(
                    "the messages since %s do not fit into memory; give a shorter --since, or Java a larger -Xmx"
                        .formatted(start)));
  }

  /** Reads the value of an option: a time, or a duration before now. */
  public static Instant time(String option, String text) throws CliException {
    Optional<Duration> length = TaskDuration.parse(text);
    try {
      return length.isPresent()
          ? InstantSource.system().instant().minus(length.get())
          : Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw CliException.usage(
          option + " must be a duration such as 24h, or a time such as 2026-01-15T12:00:00Z");
    }
  }
}
