package io.distric.dsl.window;

import org.jspecify.annotations.Nullable;

/**
 * Reads one key of a window for a message, and possibly counts the message first.
 *
 * @param keyHigh first half of the keyed hash of the key; for a calendar window the hash includes
 *     the period
 * @param keyLow second half of that hash
 * @param periodEnd end of the calendar period in milliseconds since the epoch; 0 for a sliding
 *     window
 * @param inputs the encoded values of the message for the aggregates, or null if the message is not
 *     counted; must not be changed
 * @param ownTime the valid result of the window's {@code time} in milliseconds since the epoch, or
 *     {@link #NO_TIME}
 */
public record WindowAccess(
    WindowShape window,
    long keyHigh,
    long keyLow,
    long periodEnd,
    byte @Nullable [] inputs,
    long ownTime) {

  /** The message counts at its receipt. */
  public static final long NO_TIME = Long.MIN_VALUE;

  /** Creates an access at the time of the receipt. */
  public WindowAccess(
      WindowShape window, long keyHigh, long keyLow, long periodEnd, byte @Nullable [] inputs) {
    this(window, keyHigh, keyLow, periodEnd, inputs, NO_TIME);
  }

  /** Returns this access for a message with its own time. */
  public WindowAccess at(long timeMillis) {
    return new WindowAccess(window, keyHigh, keyLow, periodEnd, inputs, timeMillis);
  }

  /** Returns the time at which the window sees a message that was received at a time. */
  public long time(long receivedAt) {
    return ownTime == NO_TIME ? receivedAt : ownTime;
  }

  /** Whether the message counts at its receipt, although the window has a {@code time}. */
  public boolean lacksTime() {
    return counts() && window.hasTime() && ownTime == NO_TIME;
  }

  /** Whether the message enters the window. */
  public boolean counts() {
    return inputs != null;
  }

  /** Whether another access has the same window and key. */
  public boolean hasKeyOf(WindowAccess other) {
    return keyHigh == other.keyHigh && keyLow == other.keyLow && window.id() == other.window.id();
  }
}
