package io.distric.catalog.runs;

import io.distric.access.Client;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.command.KeyText;
import io.distric.command.MessageSignals;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.dsl.ast.Label;
import io.distric.dsl.match.Matches;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the signals of a command, from the rules that have matched a message. */
public final class MatchedSignals {

  private static final long KEEP_MILLIS_MAX = Duration.ofDays(365).toMillis();

  private MatchedSignals() {}

  /**
   * Converts the signals of a message, and after them its cancellations.
   *
   * @param runs see {@link MatchedRuns#possible}
   * @param sender the client that has sent the message; null: the signals have no roles
   * @param keptBytesMax memory that the kept signals of a partition may take
   */
  public static MessageSignals of(
      Matches matches, List<Command.Run> runs, @Nullable Client sender, long keptBytesMax) {
    List<Matches.Signal> signals = matches.signals();
    List<Matches.Cancel> cancels = matches.cancels();
    if (signals.isEmpty() && cancels.isEmpty()) {
      return MessageSignals.NONE;
    }
    List<RuleSignal> all = new ArrayList<>();
    int next = matches.runs();
    for (int i = 0; i < signals.size(); i++) {
      RuleSignal signal = of(signals.get(i));
      all.add(matches.startOfSignal(i).isPresent() ? signal.starting(runs.get(next++)) : signal);
    }
    cancels.forEach(cancel -> all.add(of(cancel)));
    return new MessageSignals(all, sender == null ? List.of() : sender.roleWords(), keptBytesMax);
  }

  /** Converts one signal. */
  public static RuleSignal of(Matches.Signal signal) {
    return new RuleSignal(
        signal.ruleId(),
        signal.workflow(),
        signal.name(),
        KeyText.of(signal.key()),
        signal.payload(),
        keepMillis(signal),
        signal.labels().isEmpty() ? Reach.ONE : Reach.of(false, signal.labels()),
        null,
        signal.drop());
  }

  /** A message with an invalid value is refused before, see {@link #check}. */
  private static long keepMillis(Matches.Signal signal) {
    try {
      Long computed = computedKeep(signal);
      return computed == null ? signal.keep().toMillis() : Math.min(computed, KEEP_MILLIS_MAX);
    } catch (InvalidStartException _) {
      return 0;
    }
  }

  /** Refuses signals whose {@code keep} has a value that is no duration. */
  public static void check(List<Matches.Signal> signals) throws InvalidStartException {
    for (Matches.Signal signal : signals) {
      var _ = computedKeep(signal);
    }
  }

  private static @Nullable Long computedKeep(Matches.Signal signal) throws InvalidStartException {
    return StartFields.millis("keep", signal.computedKeep());
  }

  /** Converts one cancellation. */
  public static RuleSignal of(Matches.Cancel cancel) {
    return new RuleSignal(
        cancel.ruleId(),
        cancel.workflow(),
        "",
        KeyText.of(cancel.key()),
        new byte[] {'{', '}'},
        0,
        Reach.of(true, cancel.labels()),
        null,
        cancel.drop());
  }

  /** Writes the field {@code start} of the signal at a position, if it has that option. */
  public static void start(JsonText out, Matches matches, int position) {
    matches.startOfSignal(position).ifPresent(run -> out.name("start").raw(run.input()));
  }

  /** Writes the field {@code labels} of an action that has some. An invalid value is null. */
  public static void labels(JsonText out, Map<String, Value> labels) {
    if (!labels.isEmpty()) {
      out.name("labels").object();
      labels.forEach((name, value) -> out.name(name).text(Label.text(value)));
      out.endObject();
    }
  }
}
