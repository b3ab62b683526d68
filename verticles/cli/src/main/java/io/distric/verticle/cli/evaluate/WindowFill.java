package io.distric.verticle.cli.evaluate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.client.Client;
import io.distric.client.Windows;
import io.distric.client.json.JsonMap;
import io.distric.client.model.FillResult;
import io.distric.client.model.StoredMessage;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.Uncounts;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.cli.client.PastMessages;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Fills a window from a file or from stored messages. Confined to one thread; used once. */
final class WindowFill {

  private final Client client;
  private final String window;
  private final Windows.Fill fill;
  private final Terminal terminal;
  private final Progress progress;
  private long first = Long.MAX_VALUE;
  private long last;
  private long sent;

  WindowFill(Client client, String window, Terminal terminal) {
    this.client = client;
    this.window = window;
    this.fill = client.windows().fill(window);
    this.terminal = terminal;
    this.progress = new Progress(terminal, "sent %d messages");
  }

  FillResult fromStored(String since) throws CliException {
    Instant start = PastMessages.time("--since", since);
    StoredPeriod period =
        PastMessages.read(
            client,
            start.toString(),
            PastMessages.Purpose.FILL,
            terminal,
            message -> {
              fill.addStored(message);
              sent++;
            });
    if (period.hasGap()) {
      throw CliException.usage(
          "the stored messages do not reach back to %s: %s. Give a shorter --since, or use -m FILE"
              .formatted(start, String.join(". ", period.notes())));
    }
    period.notes().forEach(this::warn);
    sendRest();
    return finish(start);
  }

  /** Reads the whole file first, so that a wrong line changes nothing. */
  FillResult fromFile(
      Path file, @Nullable String timeField, @Nullable String type, SenderOption from)
      throws CliException, IOException {
    if (from.isGiven()) {
      Sender sender = from.sender(model());
      fill.setSender(sender.name(), sender.roles());
    }
    try (InputStream in = file.toString().equals("-") ? terminal.in() : Files.newInputStream(file);
        Spool spool = new Spool()) {
      MessageLines lines = new MessageLines(in);
      while (lines.next()) {
        byte[] line = lines.copy();
        long time = check(line, timeField, type, "line " + lines.number() + " of " + file);
        first = Math.min(first, time);
        last = Math.max(last, time);
        spool.add(time, line);
      }
      if (spool.size() == 0) {
        throw CliException.usage(file + " has no messages, so the window is unchanged");
      }
      for (int position : spool.sorted()) {
        add(spool.get(position), spool.key(position), timeField, type);
      }
    }
    sendRest();
    FillResult result = finish(Instant.ofEpochMilli(first));
    if (last < result.until().toEpochMilli()) {
      warn(
          "the file ends at %s, and the window counts since %s; it lacks any messages in between"
              .formatted(Instant.ofEpochMilli(last), result.until()));
    } else if (timeField != null && result.tooNew() > 0) {
      warn(
          "the fill ends at %s; the window has later messages only if it has counted them itself"
              .formatted(result.until()));
    }
    return result;
  }

  /** Returns the time of a valid line. */
  private static long check(
      byte[] line, @Nullable String timeField, @Nullable String type, String place)
      throws CliException {
    try {
      if (MessageFormat.envelope(line) != null) {
        if (timeField != null || type != null) {
          throw CliException.usage(
              place + " is from 'message export'; leave out --time-field and --type");
        }
        return stored(new String(line, UTF_8)).time().toEpochMilli();
      }
      if (!(Json.parse(line) instanceof Value.Fields)) {
        throw CliException.usage(place + " is not a JSON object");
      }
      if (timeField == null) {
        throw CliException.usage(place + " has no stored time; name its field with --time-field");
      }
      return FactOptions.time(timeField, line, line.length);
    } catch (MalformedJson | MalformedMessage | RuntimeException invalid) {
      throw CliException.usage(place + " is invalid: " + invalid.getMessage());
    }
  }

  private void add(byte[] line, long time, @Nullable String timeField, @Nullable String type) {
    String text = new String(line, UTF_8);
    if (timeField == null) {
      fill.addStored(stored(text));
    } else {
      fill.addJson(text, Instant.ofEpochMilli(time), type);
    }
    progress.show(++sent);
  }

  private static StoredMessage stored(String line) {
    JsonMap fields = io.distric.client.json.Json.parseObject(line);
    return new StoredMessage(fields);
  }

  /** Reports what became of the messages, while the earlier fill is still in force. */
  private void sendRest() {
    FillResult counts = fill.flush();
    report(counts.tooNew(), "are from the time since the window began to count");
    report(counts.withoutKey(), "have no key");
    if (counts.invalid() > 0) {
      warn(
          "%d of %d messages violate their schema, so the window can lack them or their values"
              .formatted(counts.invalid(), sent));
    }
  }

  private FillResult finish(Instant since) {
    boolean uncounted = Uncounts.windows(model()).contains(window);
    FillResult result = fill.finish(since);
    if (result.counted() == 0) {
      warn("no message entered the window; check its 'on' and 'where'");
    } else if (uncounted) {
      warn(
          ("a rule uncounts window '%s', but a fill runs no rule, so it also counts denied"
                  + " messages; if it had any, fill again from a file without them")
              .formatted(window));
    }
    return result;
  }

  private Model model() {
    long version = client.catalog().currentVersion();
    if (version == 0) {
      return Model.EMPTY;
    }
    String content = client.catalog().version(version).content().toString();
    return new SourceReader().read(new SourceText("catalog.json", content)).model();
  }

  private void report(long messages, String reason) {
    if (messages > 0) {
      warn("left out %d of %d messages, which %s".formatted(messages, sent, reason));
    }
  }

  private void warn(String text) {
    terminal.printError("warning: " + text);
  }
}
