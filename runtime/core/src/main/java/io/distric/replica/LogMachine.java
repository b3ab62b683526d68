package io.distric.replica;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state to which a replicated log is applied. Calls never overlap, and each sees the effects of
 * earlier ones. They come from the apply thread of the group, except for {@link #reset}, {@link
 * #snapshot} and the end of a leadership, which can come from other threads.
 */
public interface LogMachine {

  /**
   * Restores the initial state. Called when the log is opened: at the start of the node, and again
   * after a fault. Then the last snapshot is restored and later entries are applied.
   *
   * @throws IOException if files of the machine cannot be opened; the log is opened again later
   */
  void reset() throws IOException;

  /**
   * Applies a committed entry. Must not throw an exception because of the content of an entry. An
   * exception stops the group on this node, because its state could otherwise differ from the other
   * replicas. If its cause is an {@link IOException}, the log is opened again.
   *
   * @param entry the bytes as submitted, read-only
   * @return passed by reference to the submitter, if the entry was submitted on this replica
   */
  Object apply(long index, ByteBuffer entry);

  /**
   * Returns an immutable view of the state within milliseconds. Another thread writes it to disk.
   */
  Snapshot snapshot();

  /** Replaces the state by a snapshot, which contains all entries up to an index. */
  void restore(long index, InputStream in) throws IOException;

  /**
   * Does the same with the files that {@link Snapshot#store} has written, the newest first. There
   * is only one, unless the snapshots of this machine have a {@link Snapshot#mark}.
   */
  default void restoreFiles(long index, List<InputStream> files) throws IOException {
    if (files.size() > 1) {
      throw new IOException(
          "this release cannot read a snapshot of this log that has several files; use the newer"
              + " release that wrote it");
    }
    restore(index, files.getFirst());
  }

  /**
   * Called when this replica becomes the leader or stops being the leader, after all entries of
   * earlier terms were applied.
   */
  void leading(boolean leads, long term);

  /** The reason why the machine cannot apply further entries; empty if it can. Any thread. */
  default String fault() {
    return "";
  }

  /** Returns how entries are joined; null if each sender needs an entry of its own. Any thread. */
  default @Nullable EntrySharing sharing() {
    return null;
  }

  /** An entry needs a newer release. Skipping it would not help. */
  final class NewerDataException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message of the cause tells operators what to do. */
    public NewerDataException(RuntimeException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** An immutable view of the state. */
  @FunctionalInterface
  interface Snapshot {
    /** Writes the whole view. Before that, forces all other files to disk that the view needs. */
    void writeTo(OutputStream out) throws IOException;

    /**
     * Writes the view as a file of the log, and forces the same files as {@link #writeTo}.
     *
     * @param since a mark that {@link #knowsChangesSince} accepts: writes only the changes since
     *     that view; null: writes all
     */
    default void store(OutputStream out, @Nullable Object since) throws IOException {
      writeTo(out);
    }

    /** Returns a small value by which later views know this one; null if they cannot. */
    default @Nullable Object mark() {
      return null;
    }

    /** Returns whether the view can write only the changes since an earlier one. */
    default boolean knowsChangesSince(Object mark) {
      return false;
    }

    /** Frees the files that the view needs. It cannot be written afterwards. Can be repeated. */
    default void release() {}
  }
}
