package io.distric.client.internal;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Collects the simultaneous starts of a client in lists. The first caller of a list sends it, so
 * the client needs no thread. Thread-safe.
 */
public final class SharedStarts {
  /** Longer starts gain little from a list. */
  public static final int ITEM_SIZE_MAX = 4096;

  /** With fewer simultaneous starts, none waits for others. */
  private static final int BUSY_STARTS = 4;

  /** Starts come in bursts, and the first ones of the next burst should share a request too. */
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long GATHER_MILLIS = 2;
  private static final Duration REFUSED_TIME = Duration.ofMinutes(1);
  private static final int TOO_LARGE = 413;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Set<Integer> UNAVAILABLE = Set.of(502, 503, 504);

  /**
   * A proxy without the route can look like a node that is down, whose successor needs lists soon.
   */
  private static final Duration UNAVAILABLE_TIME = Duration.ofSeconds(3);

  /** An invalid key or start says nothing about the next list. */
  private static final Set<Integer> CALLER_ERRORS = Set.of(401, 422);

  private final AtomicInteger running = new AtomicInteger();
  private final Map<Target, Batch> gathering = new HashMap<>();
  private final ListLimits limits = new ListLimits();
  private volatile long busyUntil = System.nanoTime();

  /** Only starts with equal targets share a request. */
  public record Target(URI node, @Nullable String key, @Nullable String namespace) {
    /** Leaves out the key, so that logs do not get it. */
    @Override
    public String toString() {
      return node.toString();
    }
  }

  /** Sends a list of starts once. */
  public interface Sender {
    /** Returns the answer, with any status. */
    HttpResponse<String> send(String list) throws IOException, InterruptedException;
  }

  /** The result of the attempt for one start. */
  public sealed interface Outcome {}

  /** The node has given a receipt, or an item with an error. */
  public record Answered(URI url, JsonMap item, SharedOutputs outputs) implements Outcome {}

  /** The whole list was refused for a reason that can pass. */
  public record Refused(HttpResponse<String> answer) implements Outcome {}

  /** The request got no answer. */
  public record Lost(IOException cause) implements Outcome {}

  /** The start needs a request of its own. */
  public record Alone(boolean mayBeAccepted) implements Outcome {}

  private static final class Batch {
    final List<String> items = new ArrayList<>();
    final CountDownLatch full = new CountDownLatch(1);
    final CompletableFuture<IntFunction<Outcome>> outcomes = new CompletableFuture<>();
  }

  /** Counts a start until {@link #leave}, and returns whether it should {@link #join} others. */
  public boolean enter() {
    long now = System.nanoTime();
    if (running.incrementAndGet() >= BUSY_STARTS) {
      busyUntil = now + BUSY_NANOS;
    }
    return now - busyUntil < 0;
  }

  /** Ends the count of {@link #enter}. */
  public void leave() {
    running.decrementAndGet();
  }

  /** Adds a start to the next list, and waits for its outcome. */
  public Outcome join(Target target, String item, Sender sender) throws InterruptedException {
    int itemsMax = limits.of(target);
    if (itemsMax == 1) {
      return new Alone(false);
    }
    Batch batch;
    int index;
    synchronized (gathering) {
      batch = gathering.computeIfAbsent(target, unused -> new Batch());
      index = batch.items.size();
      batch.items.add(item);
      if (batch.items.size() >= itemsMax) {
        gathering.remove(target);
        batch.full.countDown();
      }
    }
    if (index == 0) {
      try {
        gather(target, batch);
        batch.outcomes.complete(send(target, batch.items, sender));
      } finally {
        // An interrupt of this caller must not end the calls of the others.
        batch.outcomes.complete(any -> new Alone(true));
      }
    }
    try {
      return batch.outcomes.get().apply(index);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the outcomes of starts never fail", e);
    }
  }

  private void gather(Target target, Batch batch) throws InterruptedException {
    try {
      var unused = batch.full.await(GATHER_MILLIS, TimeUnit.MILLISECONDS);
    } finally {
      synchronized (gathering) {
        gathering.remove(target, batch);
      }
    }
  }

  private IntFunction<Outcome> send(Target target, List<String> items, Sender sender)
      throws InterruptedException {
    if (items.size() == 1) {
      return any -> new Alone(false);
    }
    try {
      HttpResponse<String> answer = sender.send("[" + String.join(",", items) + "]");
      if (answer.statusCode() < 300) {
        return outcomes(target, answer);
      }
      Outcome outcome = refused(target, items.size(), answer);
      return any -> outcome;
    } catch (IOException e) {
      limits.lower(target, 1, UNAVAILABLE_TIME, 0, e.toString());
      return any -> new Lost(e);
    } catch (IllegalArgumentException notFromNode) {
      limits.lower(target, 1, REFUSED_TIME, HttpURLConnection.HTTP_OK, "the answer is not a list");
      return any -> new Alone(true);
    }
  }

  private Outcome refused(Target target, int items, HttpResponse<String> answer) {
    int status = answer.statusCode();
    if (status == TOO_MANY_REQUESTS) {
      return new Refused(answer);
    }
    if (UNAVAILABLE.contains(status)) {
      limits.lower(target, 1, UNAVAILABLE_TIME, status, reason(answer));
      return new Refused(answer);
    }
    if (!CALLER_ERRORS.contains(status)) {
      // A proxy may refuse the route.
      limits.lower(
          target, status == TOO_LARGE ? items / 2 : 1, REFUSED_TIME, status, reason(answer));
    }
    return new Alone(status >= 500);
  }

  private static String reason(HttpResponse<String> answer) {
    String status = "status " + answer.statusCode();
    try {
      return status
          + Json.parseObject(answer.body()).findText("detail").map(it -> ": " + it).orElse("");
    } catch (IllegalArgumentException notFromNode) {
      return status;
    }
  }

  private static IntFunction<Outcome> outcomes(Target target, HttpResponse<String> answer) {
    Map<Long, JsonMap> items = new HashMap<>();
    List<String> instances = new ArrayList<>();
    for (Object each : Json.convert(Json.parse(answer.body()), List.class)) {
      JsonMap item = Json.convert(each, JsonMap.class);
      items.put(item.number("index"), item);
      instances.addAll(item.texts("instances"));
    }
    SharedOutputs outputs = new SharedOutputs(target, instances);
    return index -> {
      JsonMap item = items.get((long) index);
      return item == null ? new Alone(true) : new Answered(answer.uri(), item, outputs);
    };
  }
}
