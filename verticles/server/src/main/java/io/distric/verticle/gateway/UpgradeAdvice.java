package io.distric.verticle.gateway;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;

/**
 * Completes the refusals of engine level 8 for instances without a record of their effects. Their
 * texts cannot change in the engine, where older releases must get the same results.
 */
public final class UpgradeAdvice {

  private static final String DOUBT = "and has no record of its effects, so ";
  private static final String CONFIRMATION = "--accept-unrecorded-effects";

  private UpgradeAdvice() {}

  /** Returns a refusal that names the confirmation if it needs one; else its argument. */
  public static Problem addTo(Problem refusal) {
    String detail = refusal.detail();
    if (!refusal.code().equals(ProblemCode.NOT_POSSIBLE.code())
        || !detail.contains(DOUBT)
        || detail.contains(CONFIRMATION)) {
      return refusal;
    }
    return ProblemCode.NOT_POSSIBLE.problem(
        detail
            + ". A restart repeats the completed tasks. To continue the instance instead, run"
            + " 'distric cluster finish-upgrade', and then confirm with "
            + CONFIRMATION);
  }
}
