package io.distric.catalog.runs;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.match.Matches;
import io.distric.protocol.RuleUse;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Counts the matches of each rule on this node, and keeps examples of shadow rules. Thread-safe.
 */
public final class RuleCounts {

  private static final int TAGS_MAX = 500;

  /** The tag of all rules beyond the limit. */
  private static final String OTHER = "(other)";

  private static final int EXAMPLE_BYTES_MAX = 8 << 10;
  private static final int ALL_EXAMPLES_BYTES_MAX = 8 << 20;

  /** Memory of an example besides its message, with the longest id. */
  private static final int EXAMPLE_OVERHEAD = 384;

  /** The counts of so many deleted rules may stay. */
  private static final int DELETED_MAX = 1000;

  /** Maximum number of minutes of rules that wait for {@link #drain}. */
  private static final int UNDRAINED_MAX = 200_000;

  private static final long MINUTE_MILLIS = 60_000;

  private final Queue<Minute> undrained = new LinkedBlockingQueue<>(UNDRAINED_MAX);
  private final MeterRegistry registry;
  private final boolean keepsMessages;
  private final LongSupplier hiddenUntil;
  private final Map<String, Count> counts = new ConcurrentHashMap<>();

  /** Guarded by itself. */
  private final Map<String, Counter> tags = new HashMap<>();

  /** Guarded by this object, like the examples. */
  private int exampleBytes;

  /** Matches of a rule within one minute. The times are in milliseconds since the epoch. */
  public record Minute(String rule, long matches, long first, long last) {}

  private static final class Count {
    final Counter metric;
    final LongAdder matches = new LongAdder();
    final Deque<RuleUse.Example> examples = new ArrayDeque<>(0);
    volatile long lastMatch;
    volatile long lastExample;

    /** The time of the first match in the current minute. */
    volatile long minuteFirst;

    /** The matches that are part of a {@link Minute}. Guarded by this object. */
    long taken;

    Count(Counter metric) {
      this.metric = metric;
    }
  }

  /**
   * Creates the counts of a node.
   *
   * @param keepsMessages whether examples have their message, or only its id
   * @param hiddenUntil returns the time up to which examples have expired or are erased. An erasure
   *     hides all earlier ones, because an example does not tell whom it is about
   */
  public RuleCounts(MeterRegistry registry, boolean keepsMessages, LongSupplier hiddenUntil) {
    this.hiddenUntil = hiddenUntil;
    this.registry = registry;
    this.keepsMessages = keepsMessages;
  }

  /** Counts the rules that have matched a message. */
  public void add(Matches matches, String messageId, long now) {
    for (int i = 0; i < matches.size(); i++) {
      var _ = add(matches.ruleId(i), now);
    }
    for (int i = 0; i < matches.shadows(); i++) {
      Count count = add(matches.shadowId(i), now);
      // One example in a millisecond is enough, and keeps a busy shadow rule cheap.
      if (count.lastExample != now) {
        count.lastExample = now;
        byte[] message = keepsMessages ? matches.payload() : null;
        boolean fits = message != null && message.length <= EXAMPLE_BYTES_MAX;
        keep(count, new RuleUse.Example(messageId, now, fits ? message : null));
      }
    }
  }

  private Count add(String rule, long now) {
    Count count = counts.get(rule);
    if (count == null) {
      count = counts.computeIfAbsent(rule, id -> new Count(metric(id)));
    }
    if (count.minuteFirst / MINUTE_MILLIS != now / MINUTE_MILLIS) {
      synchronized (count) {
        take(rule, count);
        count.minuteFirst = now;
      }
    }
    count.metric.increment();
    count.matches.increment();
    if (count.lastMatch < now) {
      count.lastMatch = now;
    }
    return count;
  }

  private void take(String rule, Count count) {
    synchronized (count) {
      long fresh = count.matches.sum() - count.taken;
      long first = count.minuteFirst;
      long last =
          Math.clamp(count.lastMatch, first, (first / MINUTE_MILLIS + 1) * MINUTE_MILLIS - 1);
      if (fresh > 0 && undrained.offer(new Minute(rule, fresh, first, last))) {
        count.taken += fresh;
      }
    }
  }

  /** Passes on the matches since the last call. Event loops must not call it. */
  public void drain(Consumer<Minute> receiver) {
    // A second caller must not return before the receiver has all matches.
    synchronized (undrained) {
      counts.forEach(this::take);
      for (Minute next = undrained.poll(); next != null; next = undrained.poll()) {
        receiver.accept(next);
      }
    }
  }

  private Counter metric(String rule) {
    synchronized (tags) {
      return tags.computeIfAbsent(
          tags.containsKey(rule) || tags.size() < TAGS_MAX ? rule : OTHER,
          tag -> registry.counter(Metrics.RULE_HITS, Metrics.RULE, tag));
    }
  }

  private synchronized void keep(Count count, RuleUse.Example example) {
    if (count.examples.size() == RuleUse.EXAMPLES_MAX) {
      exampleBytes -= bytes(count.examples.removeLast());
    }
    if (exampleBytes + bytes(example) <= ALL_EXAMPLES_BYTES_MAX) {
      exampleBytes += bytes(example);
      count.examples.addFirst(example);
    }
  }

  private static int bytes(RuleUse.Example example) {
    byte[] message = example.message();
    return EXAMPLE_OVERHEAD + (message == null ? 0 : message.length);
  }

  /** Forgets deleted rules, if there are many. */
  public synchronized void retain(List<Rule> rules) {
    if (counts.size() > rules.size() + DELETED_MAX || exampleBytes > ALL_EXAMPLES_BYTES_MAX / 2) {
      counts.forEach(this::take);
      counts.keySet().retainAll(rules.stream().map(Rule::id).collect(Collectors.toSet()));
      exampleBytes =
          counts.values().stream()
              .flatMap(it -> it.examples.stream())
              .mapToInt(RuleCounts::bytes)
              .sum();
    }
  }

  /** Answers a {@link RuleUse.Query}. */
  public synchronized byte[] answer(byte[] question) {
    RuleUse.Query query = RuleUse.Query.of(question);
    long hidden = query.examples() ? hiddenUntil.getAsLong() : 0;
    return RuleUse.toBytes(
        query.rules().stream().map(rule -> use(rule, query.examples(), hidden)).toList());
  }

  private RuleUse use(String rule, boolean withExamples, long hidden) {
    Count count = counts.get(rule);
    if (count == null) {
      return RuleUse.NONE;
    }
    return new RuleUse(
        count.matches.sum(),
        count.lastMatch,
        withExamples
            ? count.examples.stream().filter(it -> it.time() > hidden).toList()
            : List.of());
  }
}
