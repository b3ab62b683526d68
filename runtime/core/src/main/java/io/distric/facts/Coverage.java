package io.distric.facts;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The time for which a window has all messages. Times are milliseconds since the epoch.
 *
 * @param began when the window began to count; it has counted no message that was received earlier
 * @param earliest the window has counted no message with an earlier time; at most {@code began}
 * @param fillable false if the window counted before its beginning was recorded
 * @param filledSince the time from which the fill has no gap; the maximum if there is no fill
 * @param lostAt when the window last lost keys because of its memory, or 0
 */
public record Coverage(long began, long earliest, boolean fillable, long filledSince, long lostAt) {

  static Coverage beginning(long time, boolean fillable) {
    return new Coverage(time, time, fillable, Long.MAX_VALUE, 0);
  }

  /** The time from which the window has all messages. */
  public long completeSince() {
    return Math.max(lostAt, Math.min(began, filledSince));
  }

  /**
   * Whether the window cannot have counted a message already. A time in the future never passes,
   * because its key would then treat all new messages as too late.
   */
  boolean precedes(WindowCommand.PastMessage message) {
    return message.receivedAt() == WindowCommand.NOT_RECEIVED
        ? message.access().time(message.time()) < earliest
        : Math.max(message.receivedAt(), message.time()) < began;
  }

  /**
   * Returns the time after a message that a fill leaves out, although the window may not have
   * counted it. Returns 0 for all other messages.
   */
  long gapEnd(WindowCommand.PastMessage message) {
    long time = message.access().time(message.time());
    boolean inGap =
        message.receivedAt() == WindowCommand.NOT_RECEIVED && time >= earliest && time < began;
    return inGap ? time + 1 : 0;
  }

  Coverage counting(long receivedAt, long time) {
    return new Coverage(
        Math.min(began, receivedAt),
        Math.min(earliest, Math.min(receivedAt, time)),
        fillable,
        filledSince,
        lostAt);
  }

  Coverage filled(long since) {
    return new Coverage(began, earliest, fillable, since, lostAt);
  }

  Coverage losing(long time) {
    return new Coverage(began, earliest, fillable, filledSince, time);
  }

  void write(DataOutput out) throws IOException {
    out.writeLong(began);
    out.writeLong(earliest);
    out.writeBoolean(fillable);
    out.writeLong(filledSince);
    out.writeLong(lostAt);
  }

  static Coverage read(DataInput in) throws IOException {
    return new Coverage(
        in.readLong(), in.readLong(), in.readBoolean(), in.readLong(), in.readLong());
  }
}
