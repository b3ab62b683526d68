package io.distric.verticle.coordinate;

import io.distric.command.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Commands that wait for a log entry. Task results and commands of the leader go before messages,
 * because they finish work that has begun. Confined to the partition's context.
 */
final class CommandQueue {

  private final Deque<Pending> urgent = new ArrayDeque<>();
  private final Deque<Pending> messages = new ArrayDeque<>();
  private int size;
  private long resultBytes;
  private long receivedBytes;

  /** Commands of which the first ones may already be in a log entry. */
  private static final class Pending {
    private final Work work;

    /** Position of the first command that still waits. */
    private int position;

    Pending(Work work) {
      this.work = work;
    }

    Slice rest() {
      return new Slice(work, position, work.size());
    }
  }

  /** Takes commands from the head of the queue. */
  @FunctionalInterface
  interface Taker {
    /** Takes a command, or returns false if the log entry is full. */
    boolean take(Work work, int position);
  }

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Bytes of the task results and logs that wait. */
  long resultBytes() {
    return resultBytes;
  }

  /**
   * Bytes of the task results and logs as the workers have sent them. A batch stays in memory until
   * its last report has left the queue, also if failures have replaced its results.
   */
  long receivedBytes() {
    return receivedBytes;
  }

  void add(Work work) {
    receivedBytes += receivedBytesOf(work);
    queue(work).addLast(new Pending(work));
    size += work.size();
    if (work instanceof Work.Reports) {
      work.commands().forEach(report -> resultBytes += resultBytes(report));
    }
  }

  /** Puts messages back at the head, because they have to be proposed again. */
  void addFirst(Work.Messages work) {
    queue(work).addFirst(new Pending(work));
    size += work.size();
  }

  /** Removes commands until the taker is full. Returns the removed commands in order. */
  List<Slice> take(Taker taker) {
    List<Slice> slices = new ArrayList<>();
    if (drain(urgent, taker, slices)) {
      drain(messages, taker, slices);
    }
    return slices;
  }

  /** Removes the messages that arrived before a time. */
  List<Slice> takeMessagesBefore(long nanos) {
    List<Slice> taken = new ArrayList<>();
    Pending head = messages.peekFirst();
    while (head != null && arrivedBefore(head.work, nanos)) {
      taken.addAll(takeFirstMessages());
      head = messages.peekFirst();
    }
    return taken;
  }

  private static boolean arrivedBefore(Work work, long nanos) {
    return (work instanceof Work.Messages batch && batch.arrivedNanos() - nanos < 0)
        || (work instanceof Work.KeyCommands keys && keys.arrivedNanos() - nanos < 0);
  }

  /** Removes the oldest batch of messages. Empty if no messages wait. */
  List<Slice> takeFirstMessages() {
    Pending head = messages.pollFirst();
    if (head == null) {
      return List.of();
    }
    Slice rest = head.rest();
    size -= rest.size();
    return List.of(rest);
  }

  List<Slice> takeAll() {
    return take((work, position) -> true);
  }

  /** Returns whether the queue is empty afterwards. */
  private boolean drain(Deque<Pending> queue, Taker taker, List<Slice> slices) {
    Pending head = queue.peekFirst();
    while (head != null) {
      int from = head.position;
      while (head.position < head.work.size() && taker.take(head.work, head.position)) {
        resultBytes -= resultBytes(head.work.command(head.position));
        head.position++;
      }
      if (head.position > from) {
        slices.add(new Slice(head.work, from, head.position));
        size -= head.position - from;
      }
      if (head.position < head.work.size()) {
        return false;
      }
      queue.removeFirst();
      receivedBytes -= receivedBytesOf(head.work);
      head = queue.peekFirst();
    }
    return true;
  }

  private static long receivedBytesOf(Work work) {
    long bytes = 0;
    if (work instanceof Work.Reports reports) {
      for (Command report : reports.received().reports()) {
        bytes += resultBytes(report);
      }
    }
    return bytes;
  }

  private static int resultBytes(Command command) {
    int log = command instanceof Command.EndAttempt ended ? ended.log().size() : 0;
    return log + (command instanceof Command.CompleteTask done ? done.result().length : 0);
  }

  private Deque<Pending> queue(Work work) {
    return switch (work) {
      case Work.Messages _, Work.KeyCommands _ -> messages;
      case Work.Reports _, Work.Operations _, Work.LeaderCommands _ -> urgent;
    };
  }

  /**
   * Consecutive commands.
   *
   * @param work the commands that arrived together, of which these are a part
   * @param from position of the first command
   * @param to position after the last command
   */
  record Slice(Work work, int from, int to) {
    int size() {
      return to - from;
    }
  }
}
