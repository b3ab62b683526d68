package io.distric.verticle.cli.load;

import io.distric.codec.JsonText;
import io.distric.verticle.cli.session.Terminal;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measurements of a load test. Used by one thread at a time. */
final class LoadResult {

  private static final double[] PERCENTILES = {50, 75, 90, 95, 99, 99.9, 99.99, 100};
  private static final int TOO_MANY_REQUESTS = 429;

  private final LoadPlan plan;
  private final Histogram micros = histogram();

  /** Times from the actual sending, of requests with a status 2xx and of those with 429. */
  private final Histogram acceptedMicros = histogram();

  private final Histogram refusedMicros = histogram();
  private final long[] statuses = new long[600];
  private long refused;
  private long accepted;

  /** Number of requests that were sent during the measurement, whenever they were planned. */
  long sent;

  /** Number of lost connections. */
  long broken;

  /** Number of requests without a response. */
  long unanswered;

  /** Number of planned requests that were not sent, because no connection was free. */
  long unsent;

  private long lastAnswer;

  LoadResult(LoadPlan plan) {
    this.plan = plan;
  }

  private static Histogram histogram() {
    return new Histogram(TimeUnit.MINUTES.toMicros(5), 3);
  }

  /**
   * Adds a response.
   *
   * @param status status of the response
   * @param refusals refused messages of a batch
   * @param now time of the response, by {@link System#nanoTime}
   * @param begin beginning of the measurement
   */
  void answered(int status, int refusals, SendTime time, long now, long begin) {
    record(micros, now - time.planned());
    if (status / 100 == 2) {
      accepted += plan.batch() - refusals;
    }
    statuses[Math.clamp(status, 0, statuses.length - 1)]++;
    refused += refusals;
    lastAnswer = now - begin;
  }

  /** Adds the time from the actual sending of a request until its response. */
  void took(int status, long nanos) {
    if (status / 100 == 2) {
      record(acceptedMicros, nanos);
    } else if (status == TOO_MANY_REQUESTS) {
      record(refusedMicros, nanos);
    }
  }

  private static void record(Histogram times, long nanos) {
    long took = TimeUnit.NANOSECONDS.toMicros(nanos);
    times.recordValue(Math.min(took, times.getHighestTrackableValue()));
  }

  void add(LoadResult other) {
    micros.add(other.micros);
    acceptedMicros.add(other.acceptedMicros);
    refusedMicros.add(other.refusedMicros);
    Arrays.setAll(statuses, status -> statuses[status] + other.statuses[status]);
    refused += other.refused;
    accepted += other.accepted;
    sent += other.sent;
    broken += other.broken;
    unanswered += other.unanswered;
    unsent += other.unsent;
    lastAnswer = Math.max(lastAnswer, other.lastAnswer);
  }

  boolean allSucceeded() {
    long good = Arrays.stream(statuses, 200, 300).sum();
    return requests() > 0
        && refused == 0
        && broken == 0
        && unanswered == 0
        && unsent == 0
        && good == requests();
  }

  void print(Terminal terminal) {
    double seconds = plan.length().toMillis() / 1000.0;
    String mode =
        plan.rate() == 0 ? "maximum rate" : "%,.0f messages/s planned".formatted(plan.rate());
    terminal.print(
        "%s for %.0f s, %d connections with up to %d requests at once, %d messages per request"
            .formatted(mode, seconds, plan.connections(), plan.pipelined(), plan.batch()));
    terminal.print("  requests  %,d  (%,.0f/s)".formatted(requests(), requests() / secondsTaken()));
    terminal.print(
        "  messages  %,d  (%,.0f/s)"
            .formatted(requests() * plan.batch(), requests() * plan.batch() / secondsTaken()));
    if (accepted < requests() * plan.batch()) {
      terminal.print("  accepted  %,d  (%,d/s)".formatted(accepted, acceptedPerSecond()));
    }
    StringBuilder line = new StringBuilder("  status   ");
    for (int status = 0; status < statuses.length; status++) {
      if (statuses[status] > 0) {
        line.append(" %d: %,d".formatted(status, statuses[status]));
      }
    }
    terminal.print(line.toString());
    if (refused > 0) {
      terminal.print("  refused   %,d of these messages".formatted(refused));
    }
    if (broken + unanswered > 0) {
      terminal.print("  broken connections %d, no response %d".formatted(broken, unanswered));
    }
    if (unsent > 0) {
      terminal.print(
          "  not sent  %,d planned requests; the times below do not include them"
              .formatted(unsent));
    }
    terminal.print(
        plan.rate() == 0
            ? "  response time in ms"
            : "  response time in ms, from the planned time of sending");
    for (double percentile : PERCENTILES) {
      terminal.print(
          "    %6.2f %%  %10.3f"
              .formatted(percentile, micros.getValueAtPercentile(percentile) / 1000.0));
    }
    terminal.print("      mean    %10.3f".formatted(micros.getMean() / 1000.0));
    if (refusedMicros.getTotalCount() > 0) {
      terminal.print("  response time in ms, from the actual time of sending");
      terminal.print("    accepted  " + summary(acceptedMicros));
      terminal.print("    refused   " + summary(refusedMicros));
    }
  }

  private static String summary(Histogram times) {
    return "median %.3f, longest %.3f"
        .formatted(times.getValueAtPercentile(50) / 1000.0, times.getMaxValue() / 1000.0);
  }

  /** Prints the throughput in relation to that of an echo server. */
  void compare(LoadResult echo, Terminal terminal) {
    terminal.print("%.2f times the throughput of a minimal server".formatted(ratio(echo)));
  }

  private double ratio(LoadResult echo) {
    return (double) acceptedPerSecond() / Math.max(1, echo.messagesPerSecond());
  }

  private long acceptedPerSecond() {
    return (long) (accepted / secondsTaken());
  }

  private long sentPerSecond() {
    return (long) (1e9 * sent * plan.batch() / plan.length().toNanos());
  }

  private long messagesPerSecond() {
    return (long) (requests() * plan.batch() / secondsTaken());
  }

  /**
   * Returns the measurements as a JSON object.
   *
   * @param echo result of an echo server for comparison, or null
   */
  String json(@Nullable LoadResult echo) {
    JsonText out = new JsonText(512);
    out.object().name("requests").number(requests());
    out.name("messages").number(requests() * plan.batch());
    out.name("seconds").number(plan.length().toSeconds());
    out.name("messages_per_second").number(messagesPerSecond());
    out.name("accepted_per_second").number(acceptedPerSecond());
    out.name("sent_per_second").number(sentPerSecond());
    if (echo != null) {
      out.name("echo_messages_per_second").number(echo.messagesPerSecond());
      out.name("percent_of_echo").number(Math.round(100 * ratio(echo)));
    }
    out.name("refused").number(refused);
    out.name("broken").number(broken).name("unanswered").number(unanswered);
    out.name("unsent").number(unsent);
    out.name("status").object();
    for (int status = 0; status < statuses.length; status++) {
      if (statuses[status] > 0) {
        out.name(Integer.toString(status)).number(statuses[status]);
      }
    }
    out.endObject();
    write(out.name("micros"), micros);
    write(out.name("accepted_micros"), acceptedMicros);
    write(out.name("refused_micros"), refusedMicros);
    return out.endObject().toString();
  }

  private static void write(JsonText out, Histogram times) {
    out.object();
    for (double percentile : PERCENTILES) {
      out.name("p" + (percentile == (long) percentile ? "" + (long) percentile : "" + percentile))
          .number(times.getValueAtPercentile(percentile));
    }
    out.endObject();
  }

  /** Returns the duration of the measurement, including late responses. */
  private double secondsTaken() {
    return Math.max(plan.length().toNanos(), lastAnswer) / 1e9;
  }

  private long requests() {
    return micros.getTotalCount();
  }
}
