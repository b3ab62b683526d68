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
 */
public record WindowAccess(
    WindowShape window, long keyHigh, long keyLow, long periodEnd, byte @Nullable [] inputs) {

  /** Whether the message enters the window. */
  public boolean counts() {
    return inputs != null;
  }

  /** Whether another access has the same window and key. */
  public boolean hasKeyOf(WindowAccess other) {
    return keyHigh == other.keyHigh && keyLow == other.keyLow && window.id() == other.window.id();
  }
}
