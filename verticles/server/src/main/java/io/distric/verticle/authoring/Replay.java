package io.distric.verticle.authoring;

import io.distric.catalog.runs.MatchedSignals;
import io.distric.codec.JsonText;
import io.distric.command.KeyText;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.WindowShape;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a sequence of messages with two catalogs, each with its own windows, and compares the
 * decisions. It has no effect on a node. Confined to one thread.
 */
public final class Replay {

  /** The parts of a decision. */
  private static final List<String> PARTS = List.of("reply", "workflows", "signals", "events");

  private final Side before;
  private final Side after;
  private final LiveRows rows;
  private final int examplesMax;

  /** The names of the windows that are the same in both catalogs. */
  private final Set<String> unchanged;

  /** The unchanged windows whose stored values are not used, see {@link #compareUncounts}. */
  private final Set<String> diverged = new TreeSet<>();

  private final Map<String, Long> changes = new LinkedHashMap<>();
  private final Map<String, Long> lost = new TreeMap<>();
  private final List<ReplayReport.Example> examples = new ArrayList<>();
  private final MessageCount unreadable = new MessageCount();
  private final MessageCount disagreeing = new MessageCount();
  private long messages;
  private long changed;
  private long first = Long.MAX_VALUE;

  /**
   * A message to evaluate.
   *
   * @param name identifies the message in the report
   * @param now result of {@code now()}, in milliseconds since the epoch
   * @param time time at which windows count the message
   * @param lost JSON pointers of the fields whose original values are unknown
   * @param seen the values that windows really had, if lost fields may keep them from being
   *     computed
   * @param matched the rules of the old catalog that really matched; null if this is unknown
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Input(
      String name,
      byte[] json,
      @Nullable String type,
      Sender sender,
      long now,
      long time,
      List<String> lost,
      Value.Fields seen,
      @Nullable List<String> matched) {

    /** Returns the message with another time, for which the results on the node do not hold. */
    public Input at(long millis) {
      return new Input(name, json, type, sender, millis, millis, lost, Facts.NONE.windows(), null);
    }
  }

  /** A catalog and its compiled rules. Endpoints have the roles that the model declares. */
  public record Rules(Model model, Matcher matcher) {}

  /**
   * Creates a replay whose windows are empty.
   *
   * @param windowBytesMax memory for the windows of each catalog
   */
  public Replay(Rules before, Rules after, LiveRows rows, int examplesMax, long windowBytesMax) {
    this.before = new Side(before, windowBytesMax);
    this.after = new Side(after, windowBytesMax);
    this.rows = rows;
    Set<Long> ids =
        before.matcher().windows().shapes().stream()
            .map(WindowShape::id)
            .collect(Collectors.toSet());
    this.unchanged =
        after.matcher().windows().shapes().stream()
            .filter(it -> ids.contains(it.id()))
            .map(WindowShape::name)
            .collect(Collectors.toCollection(HashSet::new));
    this.examplesMax = examplesMax;
    PARTS.forEach(part -> changes.put(part, 0L));
  }

  /** Evaluates the next message. */
  public void add(Input input) {
    try {
      before.read(input);
      after.read(input);
    } catch (MalformedMessage e) {
      skip(input.name(), e);
      return;
    }
    try {
      compare(input);
    } catch (ValueTooLargeException e) {
      unreadable.add(input.name() + ": " + e.getMessage());
    }
  }

  private void compare(Input input) {
    Map<String, Value> seen = new HashMap<>(input.seen().fields());
    // A read by a key has a name such as failures[user].
    seen.keySet().removeIf(read -> !unchanged.contains(read.replaceFirst("(?s)\\[.*", "")));
    Value.Fields old = before.decide(input, seen, rows);
    Value.Fields fresh = after.decide(input, seen, rows);
    messages++;
    first = Math.min(first, input.time());
    input.lost().forEach(field -> lost.merge(field, 1L, Long::sum));
    compareUncounts();
    if (input.matched() != null && !input.matched().equals(before.matched())) {
      disagreeing.add(input.name());
    }
    List<String> parts =
        PARTS.stream().filter(it -> !part(old, it).equals(part(fresh, it))).toList();
    if (!parts.isEmpty()) {
      changed++;
      // A rare kind of change gets an example even if the list is full.
      boolean isFirst = parts.stream().anyMatch(it -> changes.getOrDefault(it, 0L) == 0);
      parts.forEach(it -> changes.merge(it, 1L, Long::sum));
      if (examples.size() < examplesMax || (isFirst && examplesMax > 0)) {
        examples.add(
            new ReplayReport.Example(
                input.name(), input.sender().name(), input.now(), parts, old, fresh));
      }
    }
  }

  /** Stored values do not show what a window holds after the catalogs uncount differently. */
  private void compareUncounts() {
    List<String> old = before.matches.uncounts();
    List<String> fresh = after.matches.uncounts();
    Stream.concat(old.stream(), fresh.stream())
        .filter(window -> old.contains(window) != fresh.contains(window))
        .forEach(
            window -> {
              if (unchanged.remove(window)) {
                diverged.add(window);
              }
            });
  }

  /** Counts a message that cannot be evaluated. */
  public void skip(String name, MalformedMessage why) {
    unreadable.add(name + ": " + why.getMessage());
  }

  /** Returns the number of evaluated messages. */
  public long messages() {
    return messages;
  }

  /** Whether the windows have lost keys, because they exceeded their memory. */
  public boolean hasEvicted() {
    return before.windows.evicted() + after.windows.evicted() > 0;
  }

  /** Whether a message was older than its whole window. */
  public boolean hasLateMessages() {
    return before.gaps.hasLateMessages() || after.gaps.hasLateMessages();
  }

  /**
   * Returns the results so far.
   *
   * @param sourceNotes what the caller knows about missing messages and about the live rows
   */
  public ReplayReport report(List<String> sourceNotes) {
    List<String> notes = new ArrayList<>(sourceNotes);
    if (messages > 0) {
      Stream.of(before, after)
          .flatMap(side -> side.matcher.windows().shapes().stream())
          .map(this::incomplete)
          .distinct()
          .forEach(notes::add);
    }
    Stream.of(before, after)
        .flatMap(side -> Stream.concat(side.gaps.notes().stream(), side.gaps.unused().stream()))
        .distinct()
        .forEach(notes::add);
    for (String window : diverged) {
      notes.add(
          "the catalogs uncount different messages in window '"
              + window
              + "', so from the first of them on it holds only the replayed messages");
    }
    if (messages == 0) {
      notes.add("no message was compared");
    } else if (before.counts.isEmpty() && after.counts.isEmpty()) {
      notes.add("no rule matched any message, so check that the messages have the expected fields");
    }
    lost.forEach(
        (field, count) ->
            notes.add(
                "a rule removed or overwrote %s in %d messages; rules, live tables and new or changed windows do not see its original value"
                    .formatted(field, count)));
    disagreeing.report("matched other rules on the node than the same catalog does here", notes);
    unreadable.report("could not be read", notes);
    if (hasEvicted()) {
      notes.add("the windows exceeded their memory, so some values are too low");
    }
    Map<String, ReplayReport.Counts> rules = new TreeMap<>();
    Stream.of(before, after)
        .flatMap(side -> side.counts.keySet().stream())
        .forEach(id -> rules.put(id, new ReplayReport.Counts(before.count(id), after.count(id))));
    return new ReplayReport(
        messages,
        unreadable.count(),
        changed,
        new LinkedHashMap<>(changes),
        rules,
        List.copyOf(examples),
        notes);
  }

  private String incomplete(WindowShape window) {
    return "window '%s' starts empty at %s, so it can be incomplete until %s"
        .formatted(
            window.name(),
            Instant.ofEpochMilli(first),
            window.lengthMillis() == 0
                ? "its next period begins"
                : Instant.ofEpochMilli(first + window.lengthMillis()));
  }

  private static Value part(Value.Fields decision, String name) {
    return decision.fields().getOrDefault(name, Value.Missing.MISSING);
  }

  /** One of the two catalogs. */
  private static final class Side {

    private final Model model;
    private final Matcher matcher;
    private final MessageView view;
    private final Matches matches;
    private final LocalWindows windows;
    private final WindowGaps gaps;
    private final Map<String, Long> counts = new TreeMap<>();
    private final JsonText out = new JsonText(1 << 10);

    Side(Rules rules, long windowBytesMax) {
      this.model = rules.model();
      this.matcher = rules.matcher();
      this.windows = new LocalWindows(windowBytesMax);
      this.gaps = new WindowGaps(matcher, windows);
      this.view = matcher.newView();
      this.matches = matcher.newMatches();
    }

    long count(String rule) {
      return counts.getOrDefault(rule, 0L);
    }

    void read(Input input) throws MalformedMessage {
      view.readData(input.json(), 0, input.json().length, input.now(), input.type());
      view.setSender(EndpointSettings.withDeclaredRoles(input.sender(), model));
    }

    List<String> matched() {
      return IntStream.range(0, matches.size()).mapToObj(matches::ruleId).toList();
    }

    /** Effects do not name their rules, so that renaming a rule changes no decision. */
    Value.Fields decide(Input input, Map<String, Value> seen, LiveRows rows) {
      Value.Fields values =
          matcher.windows().isEmpty()
              ? Facts.NONE.windows()
              : windows.count(matcher, view, input.time());
      // A message whose key a rule has removed has the values that the node saw.
      gaps.add(input.name(), seen.keySet());
      LinkedHashMap<String, Value> all = new LinkedHashMap<>(values.fields());
      all.putAll(seen);
      view.setFacts(new Facts(new Value.Fields(all), rows));
      matcher.match(view, matches);
      windows.uncount(matches.uncounts());
      List<String> matched = matched();
      Stream.concat(
              matched.stream(), IntStream.range(0, matches.shadows()).mapToObj(matches::shadowId))
          .forEach(id -> counts.merge(id, 1L, Long::sum));
      out.clear();
      out.object().name("matched").texts(matched);
      if (matches.reply() != null) {
        out.name("reply").raw(matches.reply());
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
      return (Value.Fields) Json.trusted(out.endList().endObject().toBytes());
    }
  }
}
