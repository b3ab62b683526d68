package io.distric.verticle.authoring;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.Uncounts;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.WindowShape;
import io.distric.verticle.authoring.ReplaySide.Decision;
import io.distric.verticle.authoring.ReplaySide.Failure;
import io.distric.verticle.authoring.ReplaySide.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a sequence of messages with two catalogs, each with its own windows, and compares the
 * decisions. Windows are counted only where no stored values apply. It has no effect on a node.
 * Confined to one thread.
 */
public final class Replay {

  /** The parts of a decision. */
  private static final List<String> PARTS = List.of("reply", "workflows", "signals", "events");

  private final ReplaySide before;
  private final ReplaySide after;
  private final int examplesMax;
  private final StoredWindows stored;

  /** These windows always count, because they need their messages once they have diverged. */
  private final Set<String> uncountable = new HashSet<>();

  /** The names of the windows that are the same in both catalogs. */
  private final Set<String> unchanged;

  /** The unchanged windows whose stored values are not used, see {@link #compareUncounts}. */
  private final Set<String> diverged = new HashSet<>();

  private final Map<String, Long> changes = new LinkedHashMap<>();
  private final Map<String, Long> lost = new TreeMap<>();
  private final List<ReplayReport.Example> examples = new ArrayList<>();
  private final MessageCount unreadable = new MessageCount();
  private final MessageCount disagreeing = new MessageCount();
  private final MessageCount withoutValues = new MessageCount();
  private final LongSummaryStatistics receipts = new LongSummaryStatistics();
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
   * @param seen the values that windows really had
   * @param version the catalog version that computed these values if they are complete; else -1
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
      long version,
      @Nullable List<String> matched) {

    /** Returns the message with another time, for which the results on the node do not hold. */
    public Input at(long millis) {
      return new Input(
          name, json, type, sender, millis, millis, lost, Facts.NONE.windows(), -1, null);
    }

    boolean hasAllValues() {
      return version >= 0;
    }
  }

  /** A catalog and its compiled rules. Endpoints have the roles that the model declares. */
  public record Rules(Model model, Matcher matcher) {}

  /**
   * Creates a replay whose windows are empty.
   *
   * @param windowBytesMax memory for the windows of each catalog
   * @param versions returns a catalog version of the node, or an empty model if it was deleted
   */
  public Replay(
      Rules before,
      Rules after,
      LiveRows rows,
      int examplesMax,
      long windowBytesMax,
      LongFunction<Model> versions) {
    this.before = new ReplaySide(before, rows, windowBytesMax);
    this.after = new ReplaySide(after, rows, windowBytesMax);
    this.stored = new StoredWindows(List.of(before.model(), after.model()), versions);
    uncountable.addAll(Uncounts.windows(before.model()));
    uncountable.addAll(Uncounts.windows(after.model()));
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
    addAll(List.of(input), Runnable::run);
  }

  /**
   * Has the same result as {@link #add} for each message.
   *
   * @param second evaluates one of the catalogs, while this thread evaluates the other
   */
  public void addAll(List<Input> inputs, Executor second) {
    boolean canDiverge = true;
    for (Input input : inputs) {
      if (input.hasAllValues() && !stored.hasMet(input.version())) {
        evaluate(second);
        stored.meet(input.version(), input.time());
        Set<String> counted = new HashSet<>(uncountable);
        counted.addAll(stored.recounted().keySet());
        before.recountOnly(counted);
        after.recountOnly(counted);
      }
      before.cases.add(input);
      after.cases.add(input);
      // While a window can diverge, both results decide which values the next message gets.
      canDiverge = canDiverge && !Collections.disjoint(unchanged, uncountable);
      if (canDiverge) {
        evaluate(Runnable::run);
      }
    }
    evaluate(second);
  }

  private void evaluate(Executor second) {
    while (!before.cases.isEmpty() || !after.cases.isEmpty()) {
      CompletableFuture<Void> other =
          CompletableFuture.runAsync(() -> after.evaluate(this::isUsable), second);
      before.evaluate(this::isUsable);
      other.join();
      while (!before.results.isEmpty() && !after.results.isEmpty()) {
        Result old = before.results.remove();
        Result fresh = after.results.remove();
        if (old instanceof Decision one && fresh instanceof Decision two) {
          compare(one, two);
        } else {
          unreadable.add(((Failure) (old instanceof Failure ? old : fresh)).cause());
        }
      }
    }
  }

  private void compare(Decision old, Decision fresh) {
    Input input = old.input();
    if (old.lacksValues()) {
      withoutValues.add(input.name());
    }
    messages++;
    first = Math.min(first, input.time());
    receipts.accept(input.now());
    input.lost().forEach(field -> lost.merge(field, 1L, Long::sum));
    compareUncounts(old.uncounts(), fresh.uncounts());
    if (input.matched() != null && !input.matched().equals(old.matched())) {
      disagreeing.add(input.name());
    }
    if (!Arrays.equals(old.text(), fresh.text())) {
      compare(input, old.outcome(), fresh.outcome());
    }
  }

  private void compare(Input input, Value.Fields old, Value.Fields fresh) {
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

  /** Whether stored values hold for both catalogs. Nothing changes this while they evaluate. */
  private boolean isUsable(Input input, String read) {
    // A read by a key has a name such as failures[user].
    int bracket = read.indexOf('[');
    return hasStoredValues(input, bracket < 0 ? read : read.substring(0, bracket));
  }

  /** A message whose key a rule has removed cannot be counted again. */
  private boolean hasStoredValues(Input input, String window) {
    return (input.hasAllValues() && !isRecounted(window))
        || (!input.lost().isEmpty() && unchanged.contains(window));
  }

  private boolean isRecounted(String window) {
    return !stored.isUsed() || stored.recounted().containsKey(window) || diverged.contains(window);
  }

  /** Stored values do not show what a window holds after the catalogs uncount differently. */
  private void compareUncounts(List<String> old, List<String> fresh) {
    if (old.equals(fresh)) {
      return;
    }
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

  /** Returns the number of messages whose decision differs. */
  public long changed() {
    return changed;
  }

  /** Whether the windows have lost keys, because they exceeded their memory. */
  public boolean hasEvicted() {
    boolean counts = !stored.isUsed() || !stored.recounted().isEmpty() || !diverged.isEmpty();
    return counts && before.windows.evicted() + after.windows.evicted() > 0;
  }

  /** Whether a message was older than its whole window. */
  public boolean hasLateMessages() {
    return before.gaps.hasLateMessages() || after.gaps.hasLateMessages();
  }

  /**
   * Returns the results so far.
   *
   * @param sourceNotes what the caller knows about missing messages and about the live rows
   * @param completeSince see {@link ReplayReport.Period}
   */
  public ReplayReport report(List<String> sourceNotes, long completeSince) {
    List<String> notes = new ArrayList<>(sourceNotes);
    noteWindows(notes);
    if (messages == 0) {
      notes.add("no message was compared");
    } else if (before.rules().isEmpty() && after.rules().isEmpty()) {
      notes.add("no rule matched any message, so check that the messages have the expected fields");
    }
    lost.forEach(
        (field, count) ->
            notes.add(
                "a rule removed or overwrote %s in %d messages; rules, live tables and new or changed windows do not see its original value"
                    .formatted(field, count)));
    disagreeing.report("matched other rules on the node than the same catalog does here", notes);
    before.refused.report("are refused by the old catalog", notes);
    after.refused.report("are refused by the new catalog", notes);
    unreadable.report("could not be read", notes);
    if (hasEvicted()) {
      notes.add("the windows exceeded their memory, so some values are too low");
    }
    Map<String, ReplayReport.Counts> rules = new TreeMap<>();
    Stream.of(before, after)
        .flatMap(side -> side.rules().stream())
        .forEach(id -> rules.put(id, new ReplayReport.Counts(before.count(id), after.count(id))));
    return new ReplayReport(
        messages,
        unreadable.count(),
        changed,
        new LinkedHashMap<>(changes),
        rules,
        List.copyOf(examples),
        notes,
        new ReplayReport.Period(
            messages == 0 ? 0 : receipts.getMin(), Math.max(0, receipts.getMax()), completeSince));
  }

  private void noteWindows(List<String> notes) {
    if (messages > 0) {
      Stream.of(before, after)
          .flatMap(side -> side.matcher.windows().shapes().stream())
          .filter(window -> isRecounted(window.name()))
          .filter(window -> !stored.isUsed() || !diverged.contains(window.name()))
          .map(this::incomplete)
          .distinct()
          .forEach(notes::add);
    }
    Stream.of(before, after)
        .flatMap(
            side ->
                Stream.concat(
                    side.gaps.notes().stream(), side.gaps.unused(this::isRecounted).stream()))
        .distinct()
        .forEach(notes::add);
    if (!diverged.isEmpty()) {
      notes.add(
          "the catalogs uncount different messages in %s '%s', so from the first difference on, the values lack all messages before %s"
              .formatted(
                  diverged.size() == 1 ? "window" : "windows",
                  String.join("', '", new TreeSet<>(diverged)),
                  Instant.ofEpochMilli(first)));
    }
    if (stored.isUsed()) {
      withoutValues.report("have no stored values of windows, so theirs can be too low", notes);
    }
  }

  private String incomplete(WindowShape window) {
    long start =
        uncountable.contains(window.name())
            ? first
            : stored.recounted().getOrDefault(window.name(), first);
    return "window '%s' starts empty at %s, so it can be incomplete until %s"
        .formatted(
            window.name(),
            Instant.ofEpochMilli(start),
            window.lengthMillis() == 0
                ? "its next period begins"
                : Instant.ofEpochMilli(start + window.lengthMillis()));
  }

  private static Value part(Value.Fields decision, String name) {
    return decision.fields().getOrDefault(name, Value.Missing.MISSING);
  }
}
