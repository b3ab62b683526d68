package io.distric.workflow.state.steps;

/**
 * The place of a task among those that have lost a worker together, when one of them may be the
 * cause. They are divided into teams, which take turns.
 *
 * @param group identifies the tasks that were lost together
 * @param team identifies those of them that can run at the same time
 * @param watchMillis an attempt keeps the other teams waiting for this time, or until its end
 * @param singleLosses number of its last losses in which it was the only suspect
 */
public record SuspectTurn(long group, long team, long watchMillis, int singleLosses) {}
