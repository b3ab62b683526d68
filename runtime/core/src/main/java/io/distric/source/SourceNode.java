package io.distric.source;

import io.distric.api.Problem;
import io.distric.api.Reply;
import io.distric.command.RefusedRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Interface through which a {@link Source} passes records to its node, and stores how far it has
 * read. Thread-safe.
 */
public interface SourceNode {

  /**
   * Returns a text for operators if the source cannot read yet, for example because the catalog has
   * no rules; empty if it can read.
   */
  String missing();

  /** Returns whether the operator has to say where a topic begins that was never read. */
  default boolean requiresStart() {
    return false;
  }

  /**
   * Returns whether this node has to read a part of a source. One coordinator of the cluster reads
   * each part. This can change at any time.
   */
  boolean reads(String part);

  /** Returns the offset of the next record of a part; -1 if the part was never read. */
  long position(String part);

  /**
   * Returns the offset after the highest record of a part that the cluster has taken; -1 if the
   * part was never read. It can be above the position, which is stored less often.
   */
  long takenEnd(String part);

  /**
   * Returns a mark: a number that a source stores beside the position of a part, and that only
   * grows. Returns -1 if the mark was never raised.
   */
  long mark(String part, String name);

  /** Stores a mark, which must not be negative. A value below the stored one has no effect. */
  CompletableFuture<Void> raiseMark(String part, String name, long value);

  /**
   * Processes records. Records that were accepted before have no effect.
   *
   * @return one reply for each record, when the accepted ones are stored safely
   */
  CompletableFuture<List<Reply>> take(List<SourceRecord> records);

  /**
   * Adds a record that is not a valid message to the dead letters.
   *
   * @return an empty value when it is stored safely, or else why it was not stored
   */
  default CompletableFuture<Optional<Problem>> keep(SourceRecord record, Problem why) {
    return CompletableFuture.completedFuture(Optional.of(why));
  }

  /**
   * Returns how many refused records a reader may keep while it reads on, because later records can
   * make room for them. Returns 0 unless a partition is full for this source, and all leaders keep
   * the order of refused records.
   */
  default int backlogMax() {
    return 0;
  }

  /**
   * Stores that all records of a part before an offset were processed.
   *
   * @param refused refused records before the offset, with the reasons
   */
  CompletableFuture<Void> advance(String part, long next, List<RefusedRecord> refused);
}
