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
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.FewFields;
import io.distric.dsl.window.LiveRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/** One of the two catalogs of a {@link Replay}, with its windows. Confined to one thread. */
final class ReplaySide {

  final Matcher matcher;
  final Matches matches;
  final LocalWindows windows;
  final WindowGaps gaps;

  private final Model model;
  private final MessageView view;
  private final Map<String, long[]> counts = new HashMap<>();
  private final JsonText out = new JsonText(1 << 10);

  /** The windows that count the messages with stored values. */
  private WindowPlan recounted;

  ReplaySide(Replay.Rules rules, long windowBytesMax) {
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

  void read(Replay.Input input) throws MalformedMessage {
    view.readData(input.json(), 0, input.json().length, input.now(), input.type());
    view.setSender(EndpointSettings.withDeclaredRoles(input.sender(), model));
  }

  /**
   * Evaluates the message that was read. Returns whether it computed values of windows.
   *
   * @param seen stored values, which replace computed ones
   */
  boolean decide(Replay.Input input, Value.Fields seen, LiveRows rows) {
    WindowPlan plan = input.hasAllValues() ? recounted : matcher.windows();
    Value.Fields values = seen;
    if (!plan.isEmpty()) {
      values = merge(windows.countIn(plan, view, input.time()), seen);
      gaps.add(input.name(), seen.fields()::containsKey);
    }
    view.setFacts(new Facts(values, rows));
    matcher.match(view, matches);
    windows.uncount(matches.uncounts());
    for (int i = 0; i < matches.size(); i++) {
      counts.computeIfAbsent(matches.ruleId(i), _ -> new long[1])[0]++;
    }
    for (int i = 0; i < matches.shadows(); i++) {
      counts.computeIfAbsent(matches.shadowId(i), _ -> new long[1])[0]++;
    }
    writeOutcome();
    return values.fields().size() > seen.fields().size();
  }

  private static Value.Fields merge(Value.Fields computed, Value.Fields seen) {
    SequencedMap<String, Value> all =
        FewFields.withRoomFor(computed.fields().size() + seen.fields().size());
    computed.fields().forEach(all::put);
    seen.fields().forEach(all::put);
    return new Value.Fields(all);
  }

  List<String> matched() {
    List<String> ids = new ArrayList<>(matches.size());
    for (int i = 0; i < matches.size(); i++) {
      ids.add(matches.ruleId(i));
    }
    return ids;
  }

  /** Compares without parsing. Outcomes with different texts can still be equal. */
  boolean hasTextOf(ReplaySide other) {
    return Arrays.equals(out.array(), 0, out.size(), other.out.array(), 0, other.out.size());
  }

  /** Returns the matched rules and the parts of the last decision. */
  Value.Fields outcome() {
    SequencedMap<String, Value> all = new LinkedHashMap<>();
    all.put("matched", new Value.Items(matched().stream().<Value>map(Value.Text::new).toList()));
    all.putAll(((Value.Fields) Json.trusted(out.toBytes())).fields());
    return new Value.Fields(all);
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
