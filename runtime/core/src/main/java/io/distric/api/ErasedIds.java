package io.distric.api;

import io.distric.command.ErasureTarget;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * The ids of erased instances and messages that files or databases may still have. No read may
 * return their records or events. Immutable; each change gives another object.
 */
public final class ErasedIds {

  public static final ErasedIds NONE = new ErasedIds(new UUID[0]);

  /** Instance ids have their time in higher bits, so they are above the ids of all messages. */
  private static final long MESSAGE_TIME_MAX = 1L << 48;

  private final UUID[] sorted;

  private ErasedIds(UUID[] sorted) {
    this.sorted = sorted;
  }

  /** Returns the id that hides the events of a message at one engine time. */
  public static UUID ofMessage(String messageId, long time) {
    return ErasureTarget.idOf(time, messageId);
  }

  public boolean isEmpty() {
    return sorted.length == 0;
  }

  public int size() {
    return sorted.length;
  }

  /** Returns whether an instance, or a result of {@link #ofMessage}, is erased. */
  public boolean contains(UUID id) {
    return Arrays.binarySearch(sorted, id) >= 0;
  }

  /** Returns whether an event belongs to an erased instance or message. */
  public boolean hides(Event event) {
    if (isEmpty()) {
      return false;
    }
    UUID instance = event.instance();
    boolean ofMessage =
        event instanceof Event.MessageAccepted
            || event instanceof Event.RuleEmitted
            || event instanceof Event.SignalChanged;
    return (instance != null && contains(instance))
        || (ofMessage && contains(ofMessage(event.messageId(), event.time())));
  }

  /** Returns the ids of the instances, in ascending order. */
  public List<UUID> instances() {
    return Arrays.stream(sorted)
        .filter(id -> id.getMostSignificantBits() >= MESSAGE_TIME_MAX)
        .toList();
  }

  /** Returns a copy with more ids. */
  public ErasedIds with(Collection<UUID> more) {
    List<UUID> added = more.stream().filter(id -> !contains(id)).distinct().toList();
    UUID[] all = Arrays.copyOf(sorted, sorted.length + added.size());
    for (int i = 0; i < added.size(); i++) {
      all[sorted.length + i] = added.get(i);
    }
    Arrays.sort(all);
    return added.isEmpty() ? this : new ErasedIds(all);
  }

  /** Returns a copy without the ids of another set. */
  public ErasedIds without(ErasedIds others) {
    return new ErasedIds(
        Arrays.stream(sorted).filter(id -> !others.contains(id)).toArray(UUID[]::new));
  }

  /** Returns the ids of instances and messages, in ascending order. */
  public List<UUID> all() {
    return List.of(sorted);
  }
}
