package io.distric.verticle.gateway;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.cause.Cause;

/**
 * Completes the refusals of engine level 8 for instances without a record of their effects. Their
 * texts cannot change in the engine, where older releases must get the same results.
 */
public final class UpgradeAdvice {

  private UpgradeAdvice() {}

  /** Returns a refusal that names the confirmation if it needs one; else its argument. */
  public static Problem addTo(Problem refusal) {
    if (refusal.cause() != Cause.UNRECORDED_EFFECTS_BEFORE_UPGRADE) {
      return refusal;
    }
    return ProblemCode.NOT_POSSIBLE.problem(
        refusal.detail()
            + ". A restart repeats the completed tasks. To continue the instance instead, run"
            + " 'distric cluster finish-upgrade', and then confirm with"
            + " --accept-unrecorded-effects");
  }
}
