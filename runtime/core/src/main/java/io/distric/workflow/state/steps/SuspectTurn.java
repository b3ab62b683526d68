package io.distric.workflow.state.steps;

/**
 * The place of a task among those that have lost a worker together, when one of them may be the
 * cause. They are divided into teams, which take turns.
 *
 * @param group identifies the tasks that were lost together
 * @param team identifies those of them that can run at the same time
 * @param watchMillis an attempt keeps the other teams waiting for this time, or until its end
 * @param isPrime whether it is the prime suspect, which waits until no task of its group runs
 * @param singleLosses number of its last losses in which no other task had been lost before
 */
public record SuspectTurn(
    long group, long team, long watchMillis, boolean isPrime, int singleLosses) {}
