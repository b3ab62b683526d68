package io.distric.backup.store;

import io.distric.backup.store.UnusableObjectException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.zip.CRC32C;

/**
 * How far a cluster has read its target back. Each object has a fixed place on a circle, and a hand
 * goes round at least once in a period. So the work is spread evenly, and objects that come and go
 * change the turn of no other.
 *
 * @param hand the first place that was not read
 * @param time the hand has moved as far as it had to until this time
 */
record CheckProgress(long hand, Instant time) {

  static final long CIRCLE = 1L << Integer.SIZE;

  private static final int FORMAT = 1;

  /**
   * Returns the stored progress, which is at most one period behind.
   *
   * @param last replaces a time that is lost, or in the future
   */
  static CheckProgress read(ClusterBackups backups, Instant now, Instant last, Duration period)
      throws IOException {
    CheckProgress stored = stored(backups, last);
    Instant time = stored.time.isAfter(now) ? last : stored.time;
    boolean overdue = Duration.between(time, now).compareTo(period) > 0;
    return new CheckProgress(stored.hand, overdue ? now.minus(period) : time);
  }

  private static CheckProgress stored(ClusterBackups backups, Instant last) throws IOException {
    try {
      ByteBuffer in = ByteBuffer.wrap(backups.target().get(name(backups)));
      return in.getInt() == FORMAT
          ? new CheckProgress(in.getLong(), Instant.ofEpochMilli(in.getLong()))
          : new CheckProgress(0, last);
    } catch (UnusableObjectException unusable) {
      if (unusable.reason() == Reason.OTHER_KEY) {
        throw unusable;
      }
      return new CheckProgress(0, last);
    }
  }

  void write(ClusterBackups backups) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES);
    out.putInt(FORMAT).putLong(hand).putLong(time.toEpochMilli());
    backups.target().put(name(backups), out.array());
  }

  private static String name(ClusterBackups backups) {
    return BackupName.CHECKS + backups.cluster() + "/progress";
  }

  /** Returns how far the hand is from an object. */
  long distanceTo(String object) {
    CRC32C place = new CRC32C();
    place.update(object.getBytes(StandardCharsets.UTF_8));
    return Math.floorMod(place.getValue() - hand, CIRCLE);
  }

  /** Returns how far the hand has to move. */
  long due(Instant now, Duration period) {
    double share = (double) Duration.between(time, now).toMillis() / period.toMillis();
    return Math.min(CIRCLE, (long) Math.ceil(share * CIRCLE));
  }

  /** Moves the hand. If it moves further than it has to, the next move is not shorter. */
  CheckProgress moved(long distance, Instant now, Duration period) {
    long millis = (long) ((double) distance / CIRCLE * period.toMillis());
    return new CheckProgress(
        (hand + distance) % CIRCLE, distance >= due(now, period) ? now : time.plusMillis(millis));
  }
}
