package io.distric.catalog.runs;

import io.distric.access.Client;
import io.distric.command.KeyText;
import io.distric.command.MessageSignals;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.dsl.match.Matches;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the signals of a command, from the rules that have matched a message. */
public final class MatchedSignals {

  private MatchedSignals() {}

  /**
   * Converts the signals of a message.
   *
   * @param sender the client that has sent the message; null: the signals have no roles
   * @param keptBytesMax memory that the kept signals of a partition may take
   */
  public static MessageSignals of(Matches matches, @Nullable Client sender, long keptBytesMax) {
    List<Matches.Signal> signals = matches.signals();
    return signals.isEmpty()
        ? MessageSignals.NONE
        : new MessageSignals(
            signals.stream().map(MatchedSignals::of).toList(),
            sender == null ? List.of() : sender.roleWords(),
            keptBytesMax);
  }

  /** Converts one signal. */
  public static RuleSignal of(Matches.Signal signal) {
    return new RuleSignal(
        signal.ruleId(),
        signal.workflow(),
        signal.name(),
        KeyText.of(signal.key()),
        signal.payload(),
        signal.keep().toMillis());
  }
}
