package io.distric.worker;

import io.distric.grpc.v1.Acknowledgement;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.WorkerMessage;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The reports that the worker has to deliver. Their number is limited by the number of assigned
 * tasks. Confined to the loop.
 *
 * <p>A proxy can limit the bytes of a whole stream. So the batches of a broken stream are halved,
 * and the parts are sent one at a time, also those of different partitions.
 */
final class Outbox {

  private static final System.Logger LOG = System.getLogger(Worker.class.getName());

  /** A message has only one report if that report is larger. */
  private static final int MESSAGE_BYTES = 1 << 20;

  /** For each partition. */
  private static final int UNACKNOWLEDGED_MAX = 4;

  /** Large reports are last, because it takes seconds to find that one cannot pass. */
  private static final Comparator<Batch> TURNS =
      Comparator.comparing(Batch::isOneLargeReport)
          .thenComparingInt(batch -> batch.message().getSerializedSize());

  private final LongSupplier clock;
  private final Map<Integer, Deque<Report>> waiting = new HashMap<>();
  private final Map<Long, Batch> batches = new LinkedHashMap<>();
  private long lastId;

  /**
   * Has no reports yet.
   *
   * @param clock returns nanoseconds, as {@link System#nanoTime} does
   */
  Outbox(LongSupplier clock) {
    this.clock = clock;
  }

  void add(int partition, Report report) {
    waiting(partition).add(report);
  }

  boolean isEmpty() {
    return batches.isEmpty() && waiting.values().stream().allMatch(Deque::isEmpty);
  }

  /** Whether the stream to the leader of these partitions must carry only one batch at a time. */
  boolean hasSuspects(Collection<Integer> partitions) {
    return batches(partitions).stream().anyMatch(Batch::isSuspect);
  }

  /**
   * Sends the new reports, and repeats those that are due.
   *
   * @param partitions all partitions whose leader is at the other end of the stream
   */
  void flush(Collection<Integer> partitions, StreamUsage stream, Consumer<WorkerMessage> sender) {
    List.copyOf(batches.values()).stream().filter(Batch::noteBreak).forEach(this::divide);
    long now = clock.getAsLong();
    List<Batch> due =
        hasSuspects(partitions)
            ? nextSuspect(partitions, stream, now)
            : all(partitions, stream, now);
    for (Batch batch : due) {
      batch.sent(stream, now);
      sender.accept(WorkerMessage.newBuilder().setReports(batch.message()).build());
    }
  }

  private void divide(Batch broken) {
    int partition = broken.message().getPartition();
    List<Report> reports = broken.message().getReportsList();
    if (reports.size() > 1) {
      batches.remove(broken.message().getId());
      addBatch(partition, reports.subList(0, reports.size() / 2), true);
      addBatch(partition, reports.subList(reports.size() / 2, reports.size()), true);
    } else if (broken.isTooLarge()) {
      batches.remove(broken.message().getId());
      Report failure = broken.failure();
      LOG.log(
          Level.WARNING,
          "Task %s fails: %s"
              .formatted(Attempt.text(failure.getTask()), failure.getFailed().getMessage()));
      addBatch(partition, List.of(failure), true);
      admitWaiting();
    } else if (broken.isOneLargeReport() && !broken.needsOwnStream()) {
      admitWaiting();
    }
  }

  /** Lets the reports that have arrived meanwhile take their turns before a large suspect. */
  private void admitWaiting() {
    waiting.forEach((number, queue) -> pack(number, Integer.MAX_VALUE, true));
  }

  private List<Batch> nextSuspect(Collection<Integer> partitions, StreamUsage stream, long now) {
    List<Batch> suspects = batches(partitions).stream().filter(Batch::isSuspect).toList();
    if (suspects.stream().anyMatch(batch -> batch.isInFlight(stream, now))) {
      return List.of();
    }
    return suspects.stream().min(TURNS).filter(batch -> batch.mayUse(stream, now)).stream()
        .toList();
  }

  private List<Batch> all(Collection<Integer> partitions, StreamUsage stream, long now) {
    for (int partition : partitions) {
      if (!waiting(partition).isEmpty()) {
        pack(partition, UNACKNOWLEDGED_MAX - batches(List.of(partition)).size(), false);
      }
    }
    return batches(partitions).stream().filter(batch -> !batch.isInFlight(stream, now)).toList();
  }

  /** Moves waiting reports into new batches. */
  private void pack(int partition, int batchesMax, boolean suspect) {
    Deque<Report> queue = waiting(partition);
    for (int i = 0; i < batchesMax && !queue.isEmpty(); i++) {
      Deque<Report> reports = new ArrayDeque<>();
      int bytes = 0;
      do {
        bytes += queue.element().getSerializedSize();
        reports.add(queue.remove());
      } while (!queue.isEmpty() && bytes + queue.element().getSerializedSize() <= MESSAGE_BYTES);
      addBatch(partition, reports, suspect);
    }
  }

  private void addBatch(int partition, Collection<Report> reports, boolean suspect) {
    Reports message =
        Reports.newBuilder().setId(++lastId).setPartition(partition).addAllReports(reports).build();
    batches.put(message.getId(), new Batch(message, suspect));
  }

  /** Returns the reports that an acknowledgement confirms. */
  List<Report> acknowledged(Acknowledgement answer) {
    Batch batch = batches.get(answer.getId());
    if (batch == null) {
      return List.of();
    }
    if (!answer.getStored()) {
      batch.refused(clock.getAsLong());
      return List.of();
    }
    batches.remove(answer.getId());
    return batch.message().getReportsList();
  }

  private Deque<Report> waiting(int partition) {
    return waiting.computeIfAbsent(partition, unused -> new ArrayDeque<>());
  }

  private List<Batch> batches(Collection<Integer> partitions) {
    return batches.values().stream()
        .filter(batch -> partitions.contains(batch.message().getPartition()))
        .toList();
  }
}
