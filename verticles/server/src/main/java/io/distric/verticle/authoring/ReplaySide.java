package io.distric.verticle.authoring;

import io.distric.catalog.runs.MatchedSignals;
import io.distric.codec.JsonText;
import io.distric.command.KeyText;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LazyFields;
import io.distric.dsl.window.LiveRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** One of the two catalogs of a {@link Replay}, with its windows. Used by one thread at a time. */
final class ReplaySide {

  private static final int OUTCOME_BYTES_MAX = 1 << 20;

  final Matcher matcher;
  final LocalWindows windows;
  final WindowGaps gaps;
  final MessageCount refused = new MessageCount();

  final Queue<Replay.Input> cases = new ArrayDeque<>();
  final Queue<Result> results = new ArrayDeque<>();

  private final Model model;
  private final LiveRows rows;
  private final Matches matches;
  private final MessageView view;
  private final Map<String, long[]> counts = new HashMap<>();
  private final JsonText out = new JsonText(1 << 10);

  /** The windows that count the messages with stored values. */
  private WindowPlan recounted;

  /** The values of windows for a message. Usable stored ones replace the computed ones. */
  private record Values(
      Replay.Input input, BiPredicate<Replay.Input, String> usable, Value.Fields computed)
      implements LazyFields.Source {

    @Override
    public @Nullable Value field(String name) {
      Value stored = stored(name);
      return stored == null ? computed.fields().get(name) : stored;
    }

    @Override
    public SequencedMap<String, Value> all() {
      SequencedMap<String, Value> all = new LinkedHashMap<>(input.seen().fields());
      all.keySet().removeIf(name -> !isStored(name));
      computed.fields().forEach(all::putIfAbsent);
      return all;
    }

    boolean isStored(String name) {
      return stored(name) != null;
    }

    private @Nullable Value stored(String name) {
      return usable.test(input, name) ? input.seen().fields().get(name) : null;
    }
  }

  sealed interface Result {}

  record Failure(String cause) implements Result {}

  /**
   * An evaluated message.
   *
   * @param text the outcome as JSON. Outcomes with different texts can still be equal
   * @param lacksValues whether the message used windows, and was not stored with their values
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Decision(
      Replay.Input input,
      List<String> matched,
      List<String> uncounts,
      byte[] text,
      boolean lacksValues)
      implements Result {

    /** Returns the matched rules and the parts of the decision. */
    Value.Fields outcome() {
      SequencedMap<String, Value> all = new LinkedHashMap<>();
      all.put("matched", new Value.Items(matched.stream().<Value>map(Value.Text::new).toList()));
      all.putAll(((Value.Fields) Json.trusted(text)).fields());
      return new Value.Fields(all);
    }
  }

  ReplaySide(Replay.Rules rules, LiveRows rows, long windowBytesMax) {
    this.rows = rows;
    this.model = rules.model();
    this.matcher = rules.matcher();
    this.windows = new LocalWindows(windowBytesMax);
    this.gaps = new WindowGaps(matcher, windows);
    this.view = matcher.newView();
    this.matches = matcher.newMatches();
    this.recounted = matcher.windows();
  }

  void recountOnly(Set<String> names) {
    recounted = matcher.windows().only(names);
  }

  /** Returns the rules that have matched any message. */
  Set<String> rules() {
    return counts.keySet();
  }

  long count(String rule) {
    return counts.getOrDefault(rule, new long[1])[0];
  }

  /** Turns {@link #cases} into {@link #results}, up to a size, once the last results were taken. */
  void evaluate(BiPredicate<Replay.Input, String> usable) {
    long room = results.isEmpty() ? OUTCOME_BYTES_MAX : 0;
    while (room > 0 && !cases.isEmpty()) {
      Replay.Input next = cases.remove();
      try {
        results.add(decide(next, usable));
        room -= out.size();
      } catch (MalformedMessage | ValueTooLargeException e) {
        results.add(new Failure(next.name() + ": " + e.getMessage()));
      }
    }
  }

  private Decision decide(Replay.Input input, BiPredicate<Replay.Input, String> usable)
      throws MalformedMessage {
    view.readData(input.json(), 0, input.json().length, input.now(), input.type());
    view.setSender(EndpointSettings.withDeclaredRoles(input.sender(), model));
    view.excuse(input.lost());
    WindowPlan plan = input.hasAllValues() ? recounted : matcher.windows();
    Value.Fields computed =
        plan.isEmpty() ? Facts.NONE.windows() : windows.countIn(plan, view, input.time());
    Values values = new Values(input, usable, computed);
    if (!plan.isEmpty()) {
      gaps.add(input.name(), values::isStored);
    }
    view.setFacts(new Facts(LazyFields.from(values), rows));
    matcher.match(view, matches);
    if (view.isRefused()) {
      windows.refuse();
      refused.add(input.name() + ", at " + view.violations().getFirst().pointer());
    }
    List<String> uncounts = matches.uncounts();
    windows.uncount(uncounts);
    for (int i = 0; i < matches.size(); i++) {
      counts.computeIfAbsent(matches.ruleId(i), _ -> new long[1])[0]++;
    }
    for (int i = 0; i < matches.shadows(); i++) {
      counts.computeIfAbsent(matches.shadowId(i), _ -> new long[1])[0]++;
    }
    writeOutcome();
    boolean lacksValues =
        !input.hasAllValues() && !computed.fields().keySet().stream().allMatch(values::isStored);
    return new Decision(input, matched(), uncounts, out.toBytes(), lacksValues);
  }

  private List<String> matched() {
    List<String> ids = new ArrayList<>(matches.size());
    for (int i = 0; i < matches.size(); i++) {
      ids.add(matches.ruleId(i));
    }
    return ids;
  }

  /** Effects do not name their rules, so that renaming a rule changes no decision. */
  private void writeOutcome() {
    out.clear();
    out.object();
    byte[] reply = matches.reply();
    if (reply != null) {
      out.name("reply").raw(reply);
    }
    out.name("workflows").list();
    for (int i = 0; i < matches.runs(); i++) {
      out.object().name("workflow").text(matches.run(i).workflow());
      out.name("input").raw(matches.run(i).input()).endObject();
    }
    out.endList().name("signals").list();
    int position = 0;
    for (Matches.Signal signal : matches.signals()) {
      out.object().name("workflow").text(signal.workflow()).name("signal").text(signal.name());
      out.name("key").text(KeyText.of(signal.key()));
      MatchedSignals.labels(out, signal.labels());
      MatchedSignals.start(out, matches, position++);
      out.name("payload").raw(signal.payload()).endObject();
    }
    for (Matches.Cancel cancel : matches.cancels()) {
      out.object().name("workflow").text(cancel.workflow()).name("cancel").bool(true);
      out.name("key").text(KeyText.of(cancel.key()));
      MatchedSignals.labels(out, cancel.labels());
      out.endObject();
    }
    out.endList().name("events").list();
    for (int i = 0; i < matches.emits(); i++) {
      out.object().name("topic").text(matches.emit(i).topic());
      out.name("data").raw(matches.emit(i).data()).endObject();
    }
    out.endList().endObject();
  }
}
