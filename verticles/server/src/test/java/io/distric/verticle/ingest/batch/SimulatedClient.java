package io.distric.verticle.ingest.batch;

import java.util.ArrayList;
import java.util.List;

/** A client of {@link SimulatedEntrances}, with its load and its replies. Times are in ms. */
final class SimulatedClient {

  static final int UNLIMITED = Integer.MAX_VALUE;

  final String name;
  final double perSecond;
  final int batch;
  int connections = UNLIMITED;
  int from;
  int until = UNLIMITED;

  /** The only entrance that it uses; negative: all. */
  int entrance = -1;

  /** Whether the log that its messages need has no leader. */
  boolean isStalled;

  double owed;
  int open;
  int requests;
  long sent;
  long answered;
  long refused;
  long refusedAtOnce;
  int lastRefusalAt = -1;
  final List<Wait> waits = new ArrayList<>();

  record Wait(int sentAt, int millis) {}

  SimulatedClient(String name, double perSecond, int batch) {
    this.name = name;
    this.perSecond = perSecond;
    this.batch = batch;
  }

  /** Returns a client that sends so many requests at once, and then nothing. */
  static SimulatedClient burst(int requests, int batch) {
    return new SimulatedClient("burst", 1e6 * batch, batch).over(requests).between(0, 1);
  }

  /** Lets it wait for replies when so many requests are open. */
  SimulatedClient over(int connectionsMax) {
    connections = connectionsMax;
    return this;
  }

  SimulatedClient between(int first, int end) {
    from = first;
    until = end;
    return this;
  }

  SimulatedClient at(int onlyEntrance) {
    entrance = onlyEntrance;
    return this;
  }

  /**
   * Returns the 99th percentile of the waits of the accepted requests that were sent after a time.
   */
  int p99(int after) {
    int[] millis =
        waits.stream().filter(it -> it.sentAt >= after).mapToInt(Wait::millis).sorted().toArray();
    return millis.length == 0 ? 0 : millis[(int) (0.99 * (millis.length - 1))];
  }

  /** Returns the messages per second that were accepted between two times. */
  double rate(int first, int end) {
    long replies =
        waits.stream()
            .map(it -> it.sentAt + it.millis)
            .filter(at -> at >= first && at < end)
            .count();
    return 1000.0 * batch * replies / (end - first);
  }

  @Override
  public String toString() {
    return "%s (%.0f/s in batches of %d): %d sent, %d answered, %d refused, the last at %d ms; p99 %d ms"
        .formatted(name, perSecond, batch, sent, answered, refused, lastRefusalAt, p99(3000));
  }
}
