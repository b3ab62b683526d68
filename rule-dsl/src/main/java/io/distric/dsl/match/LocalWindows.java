package io.distric.dsl.match;

import io.distric.dsl.value.Value;
import io.distric.dsl.window.FewFields;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import io.distric.dsl.window.WindowState;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/**
 * Confined to one thread. Windows in memory, for programs that evaluate a sequence of messages
 * without a node. They compute the same values as a node.
 */
public final class LocalWindows {

  private static final long BYTES_MAX = 512L << 20;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final WindowState state = new WindowState();
  private final WindowHasher hasher;
  private final long bytesMax;
  private final Set<Long> counted = new HashSet<>();
  private long evicted;
  private boolean late;
  private List<String> withoutKey = List.of();
  private WindowRequest last = WindowRequest.NONE;
  private long lastTime;

  /** Whether the state lacks the last message, because the rules can still refuse it. */
  private boolean deferred;

  private List<String> withoutTime = List.of();

  /** Creates empty windows that may take 512 MiB, or a third of the heap if that is less. */
  public LocalWindows() {
    this(Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / 3));
  }

  /** Creates empty windows with a limit of their memory, see {@link WindowState#evict}. */
  public LocalWindows(long bytesMax) {
    byte[] secret = new byte[16];
    RANDOM.nextBytes(secret);
    this.hasher = new WindowHasher(secret);
    this.bytesMax = bytesMax;
  }

  /**
   * Counts a message, and returns the values for {@link io.distric.dsl.window.Facts}.
   *
   * @param message a view of the matcher that has read the message, which was not matched yet
   * @param timeMillis the time of receipt, or that of a record of Kafka
   */
  public Value.Fields count(Matcher matcher, MessageView message, long timeMillis) {
    return countIn(matcher.windows(), message, timeMillis);
  }

  /** Does the same for {@linkplain WindowPlan#only some windows} of a matcher. */
  public Value.Fields countIn(WindowPlan plan, MessageView message, long timeMillis) {
    countDeferred();
    WindowRequest request = plan.request(message, hasher, timeMillis);
    withoutKey = plan.withoutKey(message, request);
    last = request;
    lastTime = timeMillis;
    withoutTime = new ArrayList<>();
    late = false;
    for (WindowAccess access : request.accesses()) {
      if (access.counts()) {
        counted.add(access.window().id());
        late |= state.isTooLate(access, timeMillis);
      }
      if (access.lacksTime()) {
        withoutTime.add(access.window().name());
      }
    }
    deferred = plan.isSuspect(message);
    return deferred ? peek(request, timeMillis) : apply(request, timeMillis);
  }

  private void countDeferred() {
    if (deferred) {
      deferred = false;
      var _ = apply(last, lastTime);
    }
  }

  private Value.Fields apply(WindowRequest request, long timeMillis) {
    List<Function<WindowCodec, Value.Fields>> results = new ArrayList<>(request.accesses().size());
    for (WindowAccess access : request.accesses()) {
      results.add(state.applyLazily(access, timeMillis));
    }
    SequencedMap<String, Value> values = FewFields.withRoomFor(request.names().size());
    for (WindowRequest.Named named : request.names()) {
      values.put(named.name(), results.get(named.access()).apply(named.window()));
    }
    // Expired keys stay while there is room, because later messages can have earlier times.
    while (state.bytes() > bytesMax) {
      if (state.expire(timeMillis, 1) == 0) {
        evicted += state.evict(bytesMax);
      }
    }
    return new Value.Fields(values);
  }

  /**
   * Notes that the rules have refused the last message. As on a node, it then counts in no window
   * if it {@linkplain WindowPlan#isSuspect has a wrong or missing value}.
   */
  public void refuse() {
    if (deferred) {
      deferred = false;
      last = WindowRequest.NONE;
    }
  }

  /**
   * Takes the last counted message out of windows. A second call has no effect.
   *
   * @param windows the result of {@link Matches#uncounts} for this message
   */
  public void uncount(List<String> windows) {
    countDeferred();
    last.countingIn(windows).forEach(access -> state.uncount(access, lastTime));
    last = WindowRequest.NONE;
  }

  /** Returns the same values as {@link #count}, but changes nothing. */
  public Value.Fields peek(Matcher matcher, MessageView message, long timeMillis) {
    countDeferred();
    return peek(matcher.windows().request(message, hasher, timeMillis), timeMillis);
  }

  private Value.Fields peek(WindowRequest request, long timeMillis) {
    return request.values(
        request.accesses().stream().map(it -> state.peek(it, timeMillis)).toList());
  }

  /** Whether a window left out the last message, because it was older than the whole window. */
  public boolean wasLate() {
    return late;
  }

  /** Returns whether a window has counted the last message, until {@link #uncount} is called. */
  public boolean wasCounted() {
    return last.accesses().stream().anyMatch(WindowAccess::counts);
  }

  /** Returns the names of the windows that left out the last message, because it had no key. */
  public List<String> withoutKey() {
    return withoutKey;
  }

  /** Returns the names of the windows whose {@code time} was not valid for the last message. */
  public List<String> withoutTime() {
    return withoutTime;
  }

  /** Whether any message has entered a window. */
  public boolean hasCounted(WindowShape window) {
    return counted.contains(window.id());
  }

  /** Returns the number of keys that were dropped early because of the limit. */
  public long evicted() {
    return evicted;
  }
}
