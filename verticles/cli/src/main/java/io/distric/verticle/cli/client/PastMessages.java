package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.model.StoredMessage;
import io.distric.client.model.StoredPage;
import io.distric.time.TimeArgument;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the messages that a node has stored. */
public final class PastMessages {

  private PastMessages() {}

  /** The command that reads the messages. */
  public enum Purpose {
    EXPORT,
    /** The messages have the values of their windows. */
    REPLAY,
    /** Reading stops at the first gap. */
    FILL
  }

  /**
   * Passes on the messages of a period, and shows the progress.
   *
   * @param since the value of {@code --since}
   */
  public static StoredPeriod read(
      Client client,
      String since,
      Purpose purpose,
      Terminal terminal,
      Consumer<StoredMessage> taker)
      throws CliException {
    Instant start = time("--since", since);
    Progress progress = new Progress(terminal, "read %d stored messages");
    StoredPeriod period = new StoredPeriod(taker);
    long work = 1;
    long count = 0;
    @Nullable String cursor = null;
    do {
      StoredPage page = client.messages().merged(start, purpose == Purpose.REPLAY, cursor);
      period.note(page);
      if (purpose == Purpose.FILL && period.hasGap()) {
        return period;
      }
      long left = page.json().number("left");
      work = Math.max(work, left);
      progress.show(count, 100 * (work - left) / work);
      for (StoredMessage message : page.items()) {
        period.add(message);
        count++;
      }
      cursor = page.next().orElse(null);
    } while (cursor != null);
    period.finish();
    return period;
  }

  /** Reads the value of an option: a time, a date in UTC, or a duration before now. */
  public static Instant time(String option, String text) throws CliException {
    return time(option, text, ZoneOffset.UTC);
  }

  static Instant time(String option, String text, ZoneId zone) throws CliException {
    return TimeArgument.parse(text, InstantSource.system().instant(), zone)
        .orElseThrow(() -> CliException.usage(TimeArgument.fault(option, text)));
  }

  /** Returns the time of an option for a filter, so that all pages and nodes get the same one. */
  static @Nullable String fixed(String option, @Nullable String text) throws CliException {
    return text == null || text.isEmpty() ? text : time(option, text).toString();
  }
}
