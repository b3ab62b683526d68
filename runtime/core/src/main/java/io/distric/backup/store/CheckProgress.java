package io.distric.backup.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * How far a cluster has read its target back. Each object has a fixed place on a circle, and a hand
 * goes round at least once in a period. So the work is spread evenly, and objects that come and go
 * change the turn of no other.
 *
 * <p>The progress is the name of an empty object. So it cannot be damaged, and no object is
 * replaced.
 *
 * @param hand the first place that was not read
 * @param time the hand has moved as far as it had to until this time
 */
record CheckProgress(long hand, Instant time) {

  static final long CIRCLE = 1L << Integer.SIZE;

  /** A serial number, the hand and the time. */
  private static final Pattern NAME = Pattern.compile(".*/(\\d{12})-(\\d{1,10})-(\\d{1,15})");

  /** A store that locks its objects for weeks has many names that cannot be deleted yet. */
  private static final int REFUSALS_MAX = 3;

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
    List<Matcher> names = names(backups);
    return names.isEmpty()
        ? new CheckProgress(0, last)
        : new CheckProgress(
            Long.parseLong(names.getLast().group(2)),
            Instant.ofEpochMilli(Long.parseLong(names.getLast().group(3))));
  }

  void write(ClusterBackups backups) throws IOException {
    List<Matcher> earlier = names(backups);
    long serial = earlier.isEmpty() ? 0 : Long.parseLong(earlier.getLast().group(1)) + 1;
    String name = String.format(Locale.ROOT, "%012d-%d-%d", serial, hand, time.toEpochMilli());
    backups.target().put(folder(backups) + name, new byte[0]);
    for (int i = 0, refusals = 0; i < earlier.size() && refusals < REFUSALS_MAX; i++) {
      try {
        backups.target().delete(earlier.get(i).group());
      } catch (IOException _) {
        // Only the last name counts, and the next round tries again.
        refusals++;
      }
    }
  }

  /** Returns the stored names, the oldest first. */
  private static List<Matcher> names(ClusterBackups backups) throws IOException {
    return backups.target().names(folder(backups)).stream()
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .toList();
  }

  private static String folder(ClusterBackups backups) {
    return BackupName.CHECKS + backups.cluster() + "/progress/";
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
