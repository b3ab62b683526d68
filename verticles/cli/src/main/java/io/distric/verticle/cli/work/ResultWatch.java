package io.distric.verticle.cli.work;

import io.distric.api.ProblemCode;
import io.distric.client.Client;
import io.distric.client.WaitTimeoutException;
import io.distric.client.json.Json;
import io.distric.client.model.Instance;
import io.distric.client.model.Receipt;
import io.distric.client.model.Result;
import io.distric.client.model.Status;
import io.distric.config.ValueParser;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Waits for the results that a node has not sent with its receipts. Confined to one thread. */
public final class ResultWatch {

  /** The description of the option {@code --timeout}. */
  public static final String TIMEOUT_TEXT =
      "With --wait: stop waiting after this time, such as 10m, and exit with 124. The workflows"
          + " go on. Default: no limit.";

  /** How long the watch asks again while no coordinator answers. */
  public static final Duration RETRY_TIME = Duration.ofSeconds(30);

  private static final Duration REQUEST_WAIT_MAX = Duration.ofSeconds(30);
  private static final Duration NO_LIMIT = Duration.ofDays(36_500);
  private static final List<String> RESULT_FIELDS =
      List.of("workflow_instance_id", "workflow_id", "status", "output", "error");
  private static final List<String> LOST_SIGNALS = List.of("unmatched", "refused");

  private final Client client;
  private final Terminal terminal;
  private final @Nullable Duration limit;
  private final long began = System.nanoTime();

  /**
   * Starts the time limit.
   *
   * @param timeout the value of {@code --timeout}; null: no limit
   */
  public ResultWatch(Client client, Terminal terminal, @Nullable String timeout)
      throws CliException {
    this.client = client;
    this.terminal = terminal;
    try {
      this.limit = timeout == null ? null : ValueParser.duration(timeout);
    } catch (IllegalArgumentException e) {
      throw CliException.usage("--timeout '" + timeout + "' is not valid: it " + e.getMessage());
    }
    if (limit != null && !limit.isPositive()) {
      throw CliException.usage("--timeout must be longer than 0s");
    }
  }

  /** Returns how long the first request may wait; empty if the node decides. */
  public Optional<Duration> requestWait() {
    return Optional.ofNullable(limit)
        .map(it -> it.compareTo(REQUEST_WAIT_MAX) < 0 ? it : REQUEST_WAIT_MAX);
  }

  /** Returns a receipt with the results of all its instances that end within the time limit. */
  public Receipt complete(Receipt receipt) {
    List<String> open = withoutResult(receipt);
    if (open.isEmpty()) {
      return receipt;
    }
    Client reader = receipt.position().map(client::after).orElse(client);
    List<Map<String, @Nullable Object>> results = new ArrayList<>();
    receipt.results().forEach(it -> results.add(it.json()));
    for (String id : open) {
      await(reader, id).map(ResultWatch::resultOf).ifPresent(results::add);
    }
    List<String> order = receipt.instances();
    results.sort(
        Comparator.comparingInt(
            it -> order.indexOf(String.valueOf(it.get("workflow_instance_id")))));
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(receipt.json());
    fields.put("results", results);
    return new Receipt(Json.parseObject(Json.write(fields)));
  }

  private static List<String> withoutResult(Receipt receipt) {
    List<String> ended = receipt.results().stream().map(Result::instanceId).toList();
    return receipt.instances().stream().filter(id -> !ended.contains(id)).distinct().toList();
  }

  private Optional<Instance> await(Client reader, String id) {
    Duration left = (limit == null ? NO_LIMIT : limit).minusNanos(System.nanoTime() - began);
    if (!left.isPositive()) {
      return Optional.of(reader.instance(id).get()).filter(it -> it.completedAt().isPresent());
    }
    terminal.err().println("waiting for instance " + id + "; Ctrl-C does not stop it");
    try {
      return Optional.of(reader.instance(id).await(left));
    } catch (WaitTimeoutException _) {
      return Optional.empty();
    }
  }

  private static Map<String, @Nullable Object> resultOf(Instance instance) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    RESULT_FIELDS.forEach(name -> result.put(name, instance.json().get(name)));
    return result;
  }

  /**
   * Returns the exit code for receipts that {@link #complete} has returned.
   *
   * @throws CliException if an instance has not ended, and nothing has failed
   */
  public static int exitCode(List<Receipt> receipts) throws CliException {
    for (Receipt receipt : receipts) {
      if (receipt.error().isPresent()
          || receipt.signals().stream()
              .anyMatch(it -> LOST_SIGNALS.contains(it.status()) || it.refused().orElse(0) > 0)
          || receipt.cancellations().stream()
              .anyMatch(it -> it.status().equals("refused") || it.refused() > 0)
          || receipt.results().stream().anyMatch(it -> it.status() != Status.COMPLETED)) {
        return ExitCode.FAILED;
      }
    }
    Optional<String> open = receipts.stream().flatMap(it -> withoutResult(it).stream()).findFirst();
    if (open.isPresent()) {
      throw CliException.of(
          ProblemCode.TIMED_OUT,
          "instance %1$s has not ended within --timeout, and goes on; to wait again, run 'distric workflow watch %1$s'"
              .formatted(open.get()));
    }
    return ExitCode.OK;
  }
}
