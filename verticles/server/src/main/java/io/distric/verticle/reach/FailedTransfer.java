package io.distric.verticle.reach;

import java.time.Duration;

/**
 * A transfer of a leadership that has failed. Each transfer holds up the entries of its log, so the
 * next one waits for a pause.
 *
 * @param failedAt time of the failure, in nanoseconds
 * @param known the links that were broken when the transfer began
 */
public record FailedTransfer(long failedAt, Links known) {

  public static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * Whether the next transfer has to wait. A newly broken link ends the pause, because the clients
   * of a member that is cut off wait for another leader.
   */
  public boolean delaysNext(Links broken, long now) {
    return now - failedAt < PAUSE.toNanos() && known.failed().containsAll(broken.failed());
  }
}
