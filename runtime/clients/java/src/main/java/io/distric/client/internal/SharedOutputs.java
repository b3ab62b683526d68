package io.distric.client.internal;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the outputs of instances that have started together. One caller asks for all of them. After
 * any failure, each caller reads its own instance, and so gets the usual retries and errors.
 * Thread-safe.
 */
public final class SharedOutputs {
  /** Time after the start in which outputs are shared. */
  public static final Duration LIFETIME = Duration.ofSeconds(1);

  /** The node looks up all open instances for each request. */
  private static final int REQUESTS_MAX = 16;

  private final SharedStarts.Target target;
  private final long deadline = System.nanoTime() + LIFETIME.toNanos();
  private final Map<String, JsonMap> outputs = new HashMap<>();
  private List<String> open;
  private CompletableFuture<Boolean> request = CompletableFuture.completedFuture(true);
  private int requests;

  /** Asks a node for outputs once. */
  public interface Reader {
    /** Returns the body of the answer within a time. */
    String read(List<String> instances, Duration limit) throws IOException, InterruptedException;
  }

  SharedOutputs(SharedStarts.Target target, List<String> instances) {
    this.target = target;
    open = List.copyOf(instances);
  }

  /** Returns the node and the key of the starts. */
  public SharedStarts.Target target() {
    return target;
  }

  /** Returns the object with the {@code output} of an instance; null if it must be read alone. */
  public @Nullable JsonMap take(String instance, Reader reader) throws InterruptedException {
    for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
      CompletableFuture<Boolean> current;
      List<String> wanted = List.of();
      synchronized (this) {
        if (!open.contains(instance)) {
          return outputs.remove(instance);
        }
        if (request.isDone()) {
          request = new CompletableFuture<>();
          wanted = open;
        }
        current = request;
      }
      try {
        if (wanted.isEmpty()) {
          current.get(left, TimeUnit.NANOSECONDS);
        } else {
          read(wanted, reader, left, current);
        }
      } catch (IOException | IllegalArgumentException | ExecutionException | TimeoutException e) {
        return null;
      }
    }
    return null;
  }

  private long nanosLeft() {
    return deadline - System.nanoTime();
  }

  private void read(List<String> wanted, Reader reader, long nanos, CompletableFuture<Boolean> done)
      throws IOException, InterruptedException {
    Map<String, JsonMap> found = new HashMap<>();
    List<String> rest = List.of();
    try {
      JsonMap answer = Json.parseObject(reader.read(wanted, Duration.ofNanos(nanos)));
      answer
          .objects("outputs", it -> it)
          .forEach(it -> found.put(it.text("workflow_instance_id"), it));
      rest = answer.texts("open");
    } finally {
      synchronized (this) {
        outputs.putAll(found);
        requests++;
        open = rest.size() < wanted.size() && requests < REQUESTS_MAX ? rest : List.of();
      }
      done.complete(true);
    }
  }
}
