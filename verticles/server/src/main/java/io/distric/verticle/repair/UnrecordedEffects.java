package io.distric.verticle.repair;

import io.distric.api.ProblemCode;
import io.distric.command.EngineFeature;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;

/** The confirmation of a retry or a move that is in doubt because effects have no record. */
public final class UnrecordedEffects {

  /** The name of the parameter. */
  public static final String ACCEPT = "accept_unrecorded_effects";

  private UnrecordedEffects() {}

  /** Refuses a confirmation while a replica could not read it. */
  public static void requireLevel(boolean given, InstanceQueries queries) {
    if (given && !queries.supports(EngineFeature.CONFIRMED_RETRIES)) {
      throw new RefusedException(
          ProblemCode.UPGRADE_UNFINISHED.problem(
              ACCEPT
                  + " needs a finished upgrade; leave it out, or run 'distric cluster"
                  + " finish-upgrade'"));
    }
  }

  /** Returns the words for an audit record. */
  public static String forAudit(boolean accepted) {
    return accepted ? ", accepting unrecorded effects" : "";
  }
}
