package io.distric.workflow.state.messages;

import io.distric.message.FirstCopy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link DedupWindow} for threads other than the apply thread. Thread-safe.
 *
 * <p>An event loop must not read the disk. So {@link #contains}, {@link #firstCopy} and {@link
 * #acceptedAt} see an id on disk only if it was loaded recently: ask {@link #needsLoad} first, and
 * call {@link #load} on another thread. The engine's own look-ups load an id too.
 */
public final class RememberedIds {

  /** Several times the messages of a log entry. */
  private static final int LOADED_MAX = 8192;

  private final DedupWindow window;

  /** The ids by their clients and texts, the least recently used first. */
  private final LinkedHashMap<List<String>, Known> loaded = new LinkedHashMap<>();

  private volatile long erasures;

  private record Known(int days, long since, long time, FirstCopy copy) {

    static Known of(MovedIds.Entry entry) {
      DedupRecord id = entry.id();
      return new Known(
          entry.days(),
          entry.since(),
          id.time(),
          new FirstCopy(id.bodyHash(), id.receipt().catalogVersion()));
    }
  }

  RememberedIds(DedupWindow window) {
    this.window = window;
  }

  /** Returns whether any id is on disk. */
  public boolean hasMoved() {
    return window.moved.hasAny();
  }

  /** Returns whether only the disk can tell if an id was accepted. Never blocks. */
  public boolean needsLoad(String client, String messageId) {
    if (!hasMoved()) {
      return false;
    }
    long before = erasures;
    MovedIds.Entry inHeap = window.inHeap(client, messageId);
    if (inHeap != null) {
      // It can move before the caller asks for it.
      note(client, messageId, inHeap, before);
      return false;
    }
    return recent(client, messageId) == null && window.mayBeOnDisk(client, messageId);
  }

  /** Loads an id, and returns whether it was accepted. Blocks. */
  public boolean load(String client, String messageId) {
    return window.find(client, messageId) != null;
  }

  /** Returns whether a message with this id was accepted. Never blocks. */
  public boolean contains(String client, String messageId) {
    return known(client, messageId) != null;
  }

  /** Returns the accepted message with an id, or null. Never blocks. */
  public @Nullable FirstCopy firstCopy(String client, String messageId) {
    Known known = known(client, messageId);
    return known == null ? null : known.copy;
  }

  /** Returns the engine time at which a message was accepted, or 0. Never blocks. */
  public long acceptedAt(String client, String messageId) {
    Known known = known(client, messageId);
    return known == null ? 0 : known.time;
  }

  /** Returns the signal that was sent with a key, if it is still known. Blocks. */
  public Optional<SentSignal> sentSignal(SentSignal.Key key) {
    return Optional.ofNullable(window.find(SentSignal.client(key.sender()), key.id()))
        .map(SentSignal::of);
  }

  /** Returns the restart of an instance, if it is still known. Blocks. */
  public Optional<UUID> restartOf(UUID ended) {
    return new RestartLinks(window).restart(ended);
  }

  /** Returns the engine time of the last id that was forgotten early, below level 13, or 0. */
  public long lastForgotten() {
    return window.lastForgotten;
  }

  private @Nullable Known known(String client, String messageId) {
    MovedIds.Entry inHeap = window.inHeap(client, messageId);
    if (inHeap != null) {
      return Known.of(inHeap);
    }
    return hasMoved() ? recent(client, messageId) : null;
  }

  private synchronized @Nullable Known recent(String client, String messageId) {
    List<String> key = List.of(client, messageId);
    Known known = loaded.get(key);
    if (known == null || !window.moved.horizons().keeps(known.days, known.since)) {
      return null;
    }
    loaded.putLast(key, known);
    return known;
  }

  /** Returns the number to pass to {@link #note}. Read it before the record. */
  long erasures() {
    return erasures;
  }

  /** Keeps a record, unless an erasure can have changed it since it was read. */
  synchronized void note(String client, String messageId, MovedIds.Entry found, long before) {
    if (erasures == before) {
      loaded.putLast(List.of(client, messageId), Known.of(found));
    }
    if (loaded.size() > LOADED_MAX) {
      loaded.pollFirstEntry();
    }
  }

  /** Call it after an erasure has changed records. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // the lock guards the writes
  synchronized void erased() {
    erasures++;
    loaded.clear();
  }
}
