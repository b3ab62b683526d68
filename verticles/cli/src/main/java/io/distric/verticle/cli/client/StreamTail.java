package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.DistricException;
import io.distric.client.EventStream;
import io.distric.client.Subscription;
import io.distric.client.model.Event;
import io.distric.client.model.StreamItem;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Terminal;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Prints the events of a stream.
 *
 * @param isLast returns whether an event is the last one to print
 * @param line returns the text to print for an event
 */
record StreamTail(Terminal terminal, Predicate<Event> isLast, Function<Event, String> line) {

  /** Prints each event as JSON. */
  StreamTail(Terminal terminal, Predicate<Event> isLast) {
    this(terminal, isLast, event -> event.json().toString());
  }

  /** Prints up to a number of events. The exit code is 1 if events were missing. */
  int run(Client client, Subscription subscription, long count) throws CliException {
    long left = count;
    boolean whole = true;
    try (EventStream stream = client.events(subscription.onRetry(this::reportRetry))) {
      for (StreamItem item : stream) {
        if (item instanceof Event event) {
          terminal.print(line.apply(event));
          if (--left == 0 || isLast.test(event)) {
            break;
          }
        } else {
          whole = false;
          terminal.printError(
              "events are missing here, because this node has deleted them, or never had them: "
                  + item.json());
        }
      }
      return whole ? ExitCode.OK : ExitCode.FAILED;
    } catch (DistricException ended) {
      throw ClientErrors.ofStream(ended);
    }
  }

  private void reportRetry(DistricException lost) {
    terminal.printError(
        ClientErrors.ofStream(lost).getMessage() + "; continuing at the next coordinator");
  }
}
