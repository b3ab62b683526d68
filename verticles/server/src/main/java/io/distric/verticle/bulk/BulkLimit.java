package io.distric.verticle.bulk;

import io.distric.api.ProblemCode;
import io.distric.verticle.refusal.RefusedException;

/**
 * The counts of a confirmed dry run, which its action must not exceed.
 *
 * @param matches number of instances that matched
 * @param targets number of instances that needed a change, including those that refused it
 */
record BulkLimit(long matches, long targets) {

  static final BulkLimit NONE = new BulkLimit(Long.MAX_VALUE, Long.MAX_VALUE);

  static BulkLimit of(BulkProgress progress) {
    return new BulkLimit(progress.total(), progress.done() + progress.tally().refused());
  }

  /** Throws unless an action may change some further instances. */
  void require(BulkProgress progress, int further) {
    BulkLimit used = of(progress);
    if (used.matches > matches || used.targets + further > targets) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "more instances match than in the confirmed dry run; confirm a new one"));
    }
  }
}
