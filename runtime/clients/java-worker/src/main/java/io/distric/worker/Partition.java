package io.distric.worker;

import io.distric.grpc.v1.Acknowledgement;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.WorkerMessage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a partition as the worker knows it, and the reports that the worker has to deliver
 * there. The number of reports is limited by the number of assigned tasks. Confined to the loop.
 */
final class Partition {

  /** A message has only one report if that report is larger. */
  private static final int MESSAGE_BYTES = 1 << 20;

  private static final int UNACKNOWLEDGED_MAX = 4;
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** A stream of a link. */
  private record Route(Link link, int stream) {
    Route(Link link) {
      this(link, link.streamNumber());
    }
  }

  /** A message that is sent again at a time, or as soon as the leader has another route. */
  private record Sent(Reports message, Route route, long repeatAt) {}

  private final int number;
  private final LongSupplier messageIds;
  private final Deque<Report> waiting = new ArrayDeque<>();
  private final Map<Long, Sent> unacknowledged = new LinkedHashMap<>();
  private @Nullable Link leader;
  private @Nullable Route termSource;
  private long term;
  private long heardAt = System.nanoTime();
  private long reachedAt = System.nanoTime();

  Partition(int number, LongSupplier messageIds) {
    this.number = number;
    this.messageIds = messageIds;
  }

  int number() {
    return number;
  }

  /** Returns whether assignments come from the latest leader, and remembers it. */
  boolean accepts(Link link, long sentTerm) {
    // The term of one coordinator only falls if it has started again with an empty data folder.
    boolean recreated =
        termSource != null && termSource.link().equals(link) && !termSource.equals(new Route(link));
    if (sentTerm < term && !recreated) {
      return false;
    }
    term = sentTerm;
    termSource = new Route(link);
    leader = link;
    heardAt = System.nanoTime();
    return true;
  }

  /** Notes a message from a coordinator. */
  void heard(Link link, boolean hasBecomeLeader) {
    if (hasBecomeLeader) {
      leader = link;
    }
    if (link.equals(leader) && link.leads(number)) {
      heardAt = System.nanoTime();
    }
  }

  /** Finds the leader among the links. Call it several times a second. */
  void check(Collection<Link> links, boolean leaderMayBeElsewhere) {
    if (leader == null || !leader.leads(number)) {
      leader = links.stream().filter(link -> link.leads(number)).findFirst().orElse(null);
    }
    if (leader != null || !leaderMayBeElsewhere) {
      reachedAt = System.nanoTime();
    }
  }

  /** Whether no message of the leader has arrived for a lease. */
  boolean isSilent(long leaseNanos) {
    return System.nanoTime() - heardAt > leaseNanos;
  }

  /** Whether a leader may have existed for a lease, without a stream to this worker. */
  boolean isCutOff(long leaseNanos) {
    return System.nanoTime() - reachedAt > leaseNanos;
  }

  void forgetTerm() {
    term = 0;
  }

  void add(Report report) {
    waiting.add(report);
  }

  boolean hasReports() {
    return !waiting.isEmpty() || !unacknowledged.isEmpty();
  }

  /** Sends the new reports, and repeats those that are due. */
  void flush() {
    Link link = leader;
    if (link == null || !link.leads(number)) {
      return;
    }
    for (Sent sent : List.copyOf(unacknowledged.values())) {
      if (!sent.route().equals(new Route(link)) || System.nanoTime() - sent.repeatAt() >= 0) {
        send(link, sent.message());
      }
    }
    while (!waiting.isEmpty() && unacknowledged.size() < UNACKNOWLEDGED_MAX) {
      Reports.Builder message =
          Reports.newBuilder().setId(messageIds.getAsLong()).setPartition(number);
      int bytes = 0;
      do {
        bytes += waiting.element().getSerializedSize();
        message.addReports(waiting.remove());
      } while (!waiting.isEmpty()
          && bytes + waiting.element().getSerializedSize() <= MESSAGE_BYTES);
      send(link, message.build());
    }
  }

  private void send(Link link, Reports message) {
    link.send(WorkerMessage.newBuilder().setReports(message).build());
    unacknowledged.put(
        message.getId(), new Sent(message, new Route(link), System.nanoTime() + ANSWER_NANOS));
  }

  /** Returns the reports of this partition that an acknowledgement confirms. */
  List<Report> acknowledged(Acknowledgement answer) {
    Sent sent = unacknowledged.get(answer.getId());
    if (sent == null) {
      return List.of();
    }
    if (!answer.getStored()) {
      unacknowledged.put(
          answer.getId(), new Sent(sent.message(), sent.route(), System.nanoTime() + RETRY_NANOS));
      return List.of();
    }
    unacknowledged.remove(answer.getId());
    return sent.message().getReportsList();
  }
}
