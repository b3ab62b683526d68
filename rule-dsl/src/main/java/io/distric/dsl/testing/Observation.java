package io.distric.dsl.testing;

import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The result of evaluating the rules for one message of a test.
 *
 * @param message the original message
 * @param type schema of the message, if the test names one
 * @param sender sender of the message
 * @param now receive time of the message, in milliseconds since the epoch
 * @param facts the values of windows, and the rows of live tables
 * @param matched ids of the rules that matched, in the order of evaluation
 * @param shadows ids of the shadow rules that matched
 * @param runs the workflows that were started
 * @param emits the events that were published
 * @param signals the signals that were sent
 * @param signalStarts the starts of these signals, by their positions
 * @param cancels the cancellations
 * @param reply the reply, if a rule has given one
 * @param scores the totals of all scores
 * @param after the message with all changes that rules made
 * @param refusal the first field that violates a declaration {@code message}
 */
record Observation(
    byte[] message,
    Optional<String> type,
    Sender sender,
    long now,
    Facts facts,
    List<String> matched,
    List<String> shadows,
    List<Sent> runs,
    List<Sent> emits,
    List<Matches.Signal> signals,
    Map<Integer, Sent> signalStarts,
    List<Matches.Cancel> cancels,
    Optional<Value.Fields> reply,
    Map<String, Value> scores,
    byte[] after,
    Optional<Violation> refusal) {

  /** Excuses all fields, see {@link MessageView#excuse}. */
  static final List<String> ALL_FIELDS = List.of("");

  /**
   * A started workflow or a published event.
   *
   * @param name id of the workflow, or topic of the event
   * @param data input of the workflow, or data of the event
   * @param rule id of the rule that started or published it
   * @param options options of the workflow; not used for events
   */
  record Sent(String name, Value.Fields data, String rule, Options options) {}

  /** Evaluates rules for data that does not enter a node, and is therefore never refused. */
  static Observation of(
      Matcher matcher, byte[] message, Optional<String> type, Sender sender, long now, Facts facts)
      throws MalformedMessage {
    return of(matcher, message, type, sender, now, facts, matcher.newMatches(), ALL_FIELDS);
  }

  /** Evaluates the rules for a message, and leaves their results in {@code matches}. */
  static Observation of(
      Matcher matcher,
      byte[] message,
      Optional<String> type,
      Sender sender,
      long now,
      Facts facts,
      Matches matches,
      List<String> excused)
      throws MalformedMessage {
    MessageView view = matcher.newView();
    view.readJson(message, 0, message.length, now, type.orElse(null));
    view.setSender(sender);
    view.excuse(excused);
    view.setFacts(facts);
    matcher.match(view, matches);
    List<Sent> runs = new ArrayList<>();
    for (int i = 0; i < matches.runs(); i++) {
      runs.add(sent(matches.run(i)));
    }
    List<Sent> emits = new ArrayList<>();
    for (int i = 0; i < matches.emits(); i++) {
      Matches.Emit emit = matches.emit(i);
      emits.add(new Sent(emit.topic(), fields(emit.data()), emit.ruleId(), Options.NONE));
    }
    return new Observation(
        message,
        type,
        sender,
        now,
        facts,
        IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList(),
        IntStream.range(0, matches.shadows()).mapToObj(matches::shadowId).toList(),
        runs,
        emits,
        matches.signals(),
        signalStarts(matches),
        matches.cancels(),
        Optional.ofNullable(matches.reply()).map(Observation::fields),
        Map.copyOf(matches.scores()),
        matches.payload().clone(),
        view.isRefused() ? Optional.of(view.violations().getFirst()) : Optional.empty());
  }

  private static Map<Integer, Sent> signalStarts(Matches matches) {
    Map<Integer, Sent> starts = new TreeMap<>();
    IntStream.range(0, matches.signals().size())
        .forEach(i -> matches.startOfSignal(i).ifPresent(run -> starts.put(i, sent(run))));
    return starts;
  }

  private static Sent sent(Matches.Run run) {
    return new Sent(run.workflow(), fields(run.input()), run.ruleId(), run.options());
  }

  private static Value.Fields fields(byte[] json) {
    return (Value.Fields) Json.trusted(json);
  }
}
