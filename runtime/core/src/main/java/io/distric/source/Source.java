package io.distric.source;

/** A broker from which the node reads messages. Thread-safe. */
public interface Source extends AutoCloseable {

  /** Returns the current state for operators, with the last error if reading has stopped. */
  String state();

  /** Returns whether an error prevents the source from reading everything that it has to read. */
  boolean isFailing();

  /** Returns the number of records that this node has not read yet, as far as it is known. */
  long lag();

  /** Returns the number of messages that were received and dropped, and are not sent again. */
  long dropped();

  /** Returns the number of skipped records that only delete a key from a compacted topic. */
  long tombstones();

  /** Stops reading. Records that were not confirmed are read again by the next reader. */
  @Override
  void close();
}
