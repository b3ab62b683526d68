package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.DecisionQuery;
import io.distric.client.model.DecisionPage;
import io.distric.client.model.PastDecision;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that only {@code distric message list} has. */
final class DecisionOptions {

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description = "Where to end, written like --since.")
  private @Nullable String before;

  @Option(
      names = "--rule",
      paramLabel = "ID",
      description = "Only messages that this rule has matched.")
  private @Nullable String rule;

  @Option(
      names = "--reply",
      paramLabel = "TEXT",
      description = "Only messages whose reply contains this text.")
  private @Nullable String reply;

  @Option(
      names = "--text",
      paramLabel = "TEXT",
      description = "Only messages that contain this text.")
  private @Nullable String text;

  @Option(
      names = "--window",
      paramLabel = "NAME",
      description = "Only messages that have used the --window-key of this window.")
  private @Nullable String window;

  @Option(
      names = "--window-key",
      paramLabel = "VALUE",
      description = "Key of --window, such as a card; repeat it for each field.")
  private List<String> key = new ArrayList<>();

  /** Adds the conditions of these options to a query. */
  DecisionQuery narrow(DecisionQuery query) throws CliException {
    if (window == null && !key.isEmpty()) {
      throw CliException.usage("--window-key needs --window, the name of its window");
    }
    return (window == null ? query : query.key(window, key))
        .before(before == null ? null : PastMessages.time("--before", before))
        .rule(rule)
        .reply(reply)
        .text(text);
  }

  /** Prints up to {@code count} decisions, one per line, and then the notes. */
  static void print(Client client, DecisionQuery query, long count, Terminal terminal) {
    Set<String> notes = new LinkedHashSet<>();
    long left = count;
    @Nullable String cursor = null;
    do {
      DecisionPage page = client.messages().decisions(query, (int) Math.min(left, 1000), cursor);
      for (PastDecision decision : page.items()) {
        terminal.print(decision.json().toString());
        left--;
      }
      if (cursor == null) {
        page.completeSince()
            .ifPresent(time -> notes.add("this search sees all messages since " + time));
      }
      notes.addAll(page.notes());
      cursor = page.next().orElse(null);
    } while (cursor != null && left > 0);
    notes.forEach(note -> terminal.err().println("note: " + note));
  }
}
