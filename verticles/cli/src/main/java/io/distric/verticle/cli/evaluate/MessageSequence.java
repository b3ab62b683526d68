package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Sender;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.verticle.authoring.Replay;
import io.distric.verticle.authoring.WindowGaps;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;

/** Confined to one thread. Reads messages one after the other, and counts them in windows. */
final class MessageSequence {

  private final Matcher matcher;
  private final MessageView view;
  private final FactOptions options;
  private final MessageFormat format;
  private final LiveRows rows;
  private final LocalWindows windows = new LocalWindows();
  private final WindowGaps gaps;
  private final Set<String> lost = new TreeSet<>();
  private boolean checksId = true;
  private Facts facts = Facts.NONE;

  MessageSequence(OfflineModel loaded, StampOption stamp, FactOptions options)
      throws IOException, CliException {
    this.matcher = loaded.compile();
    this.view = matcher.newView();
    this.options = options;
    this.rows = options.rows(loaded.model());
    this.format = new MessageFormat(loaded, stamp, options, -1);
    this.gaps = new WindowGaps(matcher, windows);
  }

  Matcher matcher() {
    return matcher;
  }

  /** Brings lines into the order in which the windows must count them. */
  void sort(OrderedLines lines) throws IOException {
    if (!matcher.windows().isEmpty() && !options.keepsOrder()) {
      lines.sort(format);
    }
  }

  /** Counts the message of a line. Afterwards {@link #view} is ready to be matched. */
  MessageFormat.Message next(long number, byte[] line) throws MalformedMessage {
    MessageFormat.Message message = format.read(number, line);
    Replay.Input input = message.input();
    if (checksId && !message.exported()) {
      view.readJson(input.json(), 0, input.json().length, input.now(), input.type());
    } else {
      view.readData(input.json(), 0, input.json().length, input.now(), input.type());
    }
    view.setSender(sender(input));
    view.excuse(input.lost());
    lost.addAll(input.lost());
    facts = new Facts(Facts.NONE.windows(), rows);
    if (!matcher.windows().isEmpty()) {
      facts = new Facts(windows.count(matcher, view, input.time()), rows);
      gaps.add(input.name(), _ -> false);
    }
    view.setFacts(facts);
    return message;
  }

  /** Evaluates the rules for the last message, and takes it out of the windows that they name. */
  void match(Matches matches) {
    matcher.match(view, matches);
    if (view.isRefused()) {
      windows.refuse();
    }
    windows.uncount(matches.uncounts());
  }

  /** Returns the sender that the rules see for a message. */
  Sender sender(Replay.Input input) {
    return format.sender(input);
  }

  /** Accepts any value in the field {@code message_id} of the following messages. */
  void ignoreIds() {
    checksId = false;
  }

  /** The last message. */
  MessageView view() {
    return view;
  }

  /** The values of the windows for the last message, and the live rows. */
  Facts facts() {
    return facts;
  }

  /** Whether the windows have left out messages that a node would have counted. */
  boolean isIncomplete() {
    return windows.evicted() > 0 || (options.keepsOrder() && gaps.hasLateMessages());
  }

  /** Warns of messages and fields that the windows and rules did not see. */
  void reportGaps(Terminal terminal) {
    gaps.notes().forEach(note -> terminal.printError("warning: " + note));
    if (!lost.isEmpty()) {
      terminal.printError(
          "warning: the export lacks the original values of %s, which rules removed or overwrote"
              .formatted(String.join(", ", lost)));
    }
    if (windows.evicted() > 0) {
      terminal.printError(
          "warning: the windows exceeded their memory and lost %d keys, so some values are too low; use fewer messages"
              .formatted(windows.evicted()));
    }
  }
}
