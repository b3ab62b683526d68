package io.distric.catalog.runs;

import io.distric.api.Event;
import io.distric.config.Scope;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Keeps the latest messages that matched no rule in memory, so that rule authors can ask for the
 * reason. These messages are neither written to the log nor deduplicated. Thread-safe.
 */
public final class UnmatchedMessages {

  /** Estimated memory for a message without its content, in bytes. */
  private static final long OVERHEAD = 512;

  private static final int MESSAGES_PER_SECOND = 1000;

  private final long bytesMax;
  private final Scope scope;
  private final SequencedMap<String, Event.MessageAccepted> byId = new LinkedHashMap<>();
  private long bytes;
  private long second;
  private int acceptedInSecond;

  /**
   * Creates an empty store for a namespace, which has a part of the node's limit.
   *
   * @param bytesMax memory limit in bytes; 0 keeps no messages
   */
  public UnmatchedMessages(long bytesMax, Scope scope) {
    this.bytesMax = bytesMax;
    this.scope = scope;
  }

  /**
   * Returns whether to store the next message. The number in each second is limited, because
   * storing a flood of messages would take more time than matching them.
   *
   * @param millis time of the message, in milliseconds since the epoch
   */
  public boolean accepts(long millis) {
    if (bytesMax == 0) {
      return false;
    }
    synchronized (this) {
      long now = TimeUnit.MILLISECONDS.toSeconds(millis);
      acceptedInSecond = now == second ? acceptedInSecond + 1 : 1;
      second = now;
      return acceptedInSecond <= MESSAGES_PER_SECOND;
    }
  }

  /** Stores a message. Removes the oldest ones if there is not enough room. */
  public synchronized void add(Event.MessageAccepted message) {
    Event.MessageAccepted replaced = byId.remove(message.messageId());
    bytes += size(message) - (replaced == null ? 0 : size(replaced));
    byId.put(message.messageId(), message);
    Iterator<Event.MessageAccepted> oldest = byId.values().iterator();
    while (bytes > scope.memory(bytesMax)) {
      bytes -= size(oldest.next());
      oldest.remove();
    }
  }

  /** Removes the messages that arrived before a time, in milliseconds since the epoch. */
  public synchronized void expire(long before) {
    while (!byId.isEmpty() && byId.firstEntry().getValue().time() < before) {
      bytes -= size(byId.pollFirstEntry().getValue());
    }
  }

  /** Returns the latest message with an id. */
  public synchronized Optional<Event.MessageAccepted> find(String messageId) {
    return Optional.ofNullable(byId.get(messageId));
  }

  private static long size(Event.MessageAccepted message) {
    return OVERHEAD + Objects.requireNonNull(message.message()).payload().length;
  }

  /** Removes the messages that meet a condition. It is tested without the lock. */
  public void removeIf(Predicate<Event.MessageAccepted> erased) {
    List<Event.MessageAccepted> all;
    synchronized (this) {
      all = List.copyOf(byId.values());
    }
    all.stream().filter(erased).forEach(this::remove);
  }

  private synchronized void remove(Event.MessageAccepted message) {
    if (byId.remove(message.messageId(), message)) {
      bytes -= size(message);
    }
  }
}
