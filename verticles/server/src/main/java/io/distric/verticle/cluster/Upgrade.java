package io.distric.verticle.cluster;

import io.distric.api.Problem;
import org.jspecify.annotations.Nullable;

/** Ends an upgrade to a new release. Thread-safe. */
@FunctionalInterface
public interface Upgrade {
  /**
   * Lets the cluster use everything that is new in the release that all coordinators run. Older
   * releases cannot open the data after that.
   *
   * @param withCatalogs false to raise only the partitions. A catalog with entries that are neither
   *     corrected nor accepted then keeps its behaviour
   * @return why this was refused or is not complete; null if it is
   */
  @Nullable Problem finish(boolean withCatalogs) throws InterruptedException;
}
