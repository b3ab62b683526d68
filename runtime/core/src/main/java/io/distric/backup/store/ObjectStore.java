package io.distric.backup.store;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/**
 * Stores small objects by names such as {@code a/b/c}. Each call sees the changes of all calls that
 * have returned, also on other machines. Thread-safe; all methods block. The messages of exceptions
 * give the reason and the remedy, but not the name.
 */
public interface ObjectStore extends Closeable {

  /** Maximum size of an object. */
  int OBJECT_BYTES_MAX = 64 << 20;

  /** Receives the objects of a listing. It may delete them. */
  @FunctionalInterface
  interface Listing {
    void object(String name, long bytes) throws IOException;
  }

  /** A time-out, a broken connection or a busy store. It says nothing about the object. */
  final class NoAnswerException extends IOException {
    private static final long serialVersionUID = 1L;

    public NoAnswerException(String message, Exception cause) {
      super(message, cause);
    }
  }

  /** Stores the first bytes of an array durably. The object appears completely or not at all. */
  void put(String name, byte[] content, int length) throws IOException;

  /**
   * Returns at most {@link #OBJECT_BYTES_MAX} bytes of an object; empty if it does not exist.
   *
   * @throws NoAnswerException if the failure must not count as damage of the object
   */
  Optional<byte[]> get(String name) throws IOException;

  /** Lists the objects in a folder, such as {@code a/b/}, and in its subfolders, in any order. */
  void list(String folder, Listing listing) throws IOException;

  /** Deletes an object, if it exists. */
  void delete(String name) throws IOException;
}
