package io.distric.verticle.bulk;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.erasure.copies.Mentions;
import io.distric.workflow.state.views.DeadLetter;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** How far a bulk action has come. Not thread-safe: each reader decodes its own copy. */
final class BulkProgress {
  private static final int MESSAGE_LENGTH_MAX = 500;
  private static final int FIRST_MAX = 20;

  private BulkState state = BulkState.RUNNING;
  private String message = "";
  private long endedAt;
  private long total = -1;
  private long done;
  private long unchanged;
  private BulkTally tally = new BulkTally();

  private BulkPosition reached;

  /** Has a value of its own, because of its size. */
  private PendingUndos undos = new PendingUndos();

  /** The instances that were selected, and whose outcome is not stored yet. */
  private List<Target> inflight = List.of();

  /** The first instances that matched. They link the action to a customer whom it does not name. */
  private List<UUID> first = List.of();

  /**
   * A selected instance.
   *
   * @param failedAt end of a dead letter, which tells it from a later failure; 0: it is open
   */
  record Target(UUID id, long failedAt) {}

  BulkProgress(UUID before) {
    this.reached = new BulkPosition(before, null);
  }

  BulkState state() {
    return state;
  }

  /** Returns why the action waits or has ended early; empty if it does neither. */
  String message() {
    return message;
  }

  /** Returns the end in milliseconds since the epoch; 0 while the action runs. */
  long endedAt() {
    return endedAt;
  }

  /** Returns the number of instances that matched at the start; -1 until they are counted. */
  long total() {
    return total;
  }

  /** Returns the number of instances that were changed, or that a dry run would change. */
  long done() {
    return done;
  }

  /** Returns how many of those that are {@link #done} a cancellation makes dead letters. */
  long deadLetters(BulkOperation operation) {
    return operation instanceof BulkOperation.Cancel ? tally.deadLetters() : 0;
  }

  /** Returns the number of instances that needed no change. */
  long unchanged() {
    return unchanged;
  }

  /** Returns the instances whose outcome was not known when the action ended. */
  List<UUID> unknown() {
    return state == BulkState.RUNNING ? List.of() : inflight.stream().map(Target::id).toList();
  }

  /** Returns the refusals, and the effects that a dry run has found. */
  BulkTally tally() {
    return tally;
  }

  /** Returns those of the instances that are {@link #done} whose undos have not ended. */
  PendingUndos undos() {
    return undos;
  }

  void setUndos(PendingUndos stored) {
    undos = stored;
  }

  BulkPosition reached() {
    return reached;
  }

  List<Target> inflight() {
    return inflight;
  }

  void counted(long matching, BulkPosition start) {
    total = matching;
    reached = start;
  }

  void matched(List<UUID> instances) {
    first = Stream.concat(first.stream(), instances.stream()).distinct().limit(FIRST_MAX).toList();
  }

  List<UUID> first() {
    return first;
  }

  void selected(List<Target> targets, int needless, BulkPosition last) {
    inflight = List.copyOf(targets);
    unchanged += needless;
    reached = last;
  }

  /**
   * Notes the outcomes of the selected instances.
   *
   * @param open those whose command has to be sent again
   * @param why the cause of this, or an empty text
   */
  void acted(int changed, List<Target> open, String why) {
    done += changed;
    inflight = List.copyOf(open);
    message = StoredText.shortened(why, MESSAGE_LENGTH_MAX);
  }

  void end(BulkState last, String why, long now) {
    state = last;
    message = StoredText.shortened(why, MESSAGE_LENGTH_MAX);
    endedAt = now;
    undos.stopFollowing();
  }

  /** Does the same as {@link BulkTally#erase}, also for the message. */
  boolean erase(Mentions mentions, boolean all) {
    boolean inMessage = mentions.isIn(message);
    message = inMessage ? BulkTally.ERASED : message;
    return tally.erase(mentions, all) || inMessage;
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(512);
    out.uuid(reached.before());
    out.text(state.name());
    out.text(message);
    LongStream.of(endedAt, total, done, unchanged).forEach(out::signed);
    out.varint(inflight.size());
    for (Target target : inflight) {
      out.uuid(target.id);
      out.varint(target.failedAt);
    }
    tally.writeTo(out);
    DeadLetter.Creation after = reached.after();
    if (after != null || !first.isEmpty()) {
      DeadLetter.Creation written = after == null ? DeadLetter.Creation.START : after;
      out.uuid(written.instance());
      out.varint(written.sequence());
    }
    String closed = reached.closed();
    if (!first.isEmpty() || closed != null) {
      out.flag(after != null);
      out.varint(first.size());
      first.forEach(out::uuid);
    }
    if (closed != null) {
      out.text(closed);
    }
    return out.toByteArray();
  }

  static BulkProgress read(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    BulkProgress progress = new BulkProgress(in.uuid());
    progress.state = BulkState.valueOf(in.text());
    progress.message = in.text();
    progress.endedAt = in.signed();
    progress.total = in.signed();
    progress.done = in.signed();
    progress.unchanged = in.signed();
    progress.inflight = in.list(1, () -> new Target(in.uuid(), in.varint()));
    progress.tally = BulkTally.read(in);
    if (in.remaining() > 0) {
      DeadLetter.Creation after = new DeadLetter.Creation(in.uuid(), in.varint());
      boolean hasFirst = in.remaining() > 0;
      if (!hasFirst || in.flag()) {
        progress.reached = new BulkPosition(progress.reached.before(), after);
      }
      progress.first = hasFirst ? in.list(1, in::uuid) : List.of();
      if (in.remaining() > 0) {
        progress.reached = new BulkPosition(progress.reached.before(), after, in.text());
      }
    }
    return progress;
  }
}
