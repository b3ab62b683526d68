package io.distric.workflow.state.steps;

/**
 * One run of a worker process.
 *
 * @param worker id of the worker's node
 * @param session id of the run; changes at each start
 * @param leaseMillis its lease if it confirms the ends of attempts, else 0. Snapshots have it only
 *     for running attempts
 */
public record WorkerRef(String worker, String session, long leaseMillis) {

  /** Creates a worker that confirms no ends. */
  public WorkerRef(String worker, String session) {
    this(worker, session, 0);
  }

  public boolean confirmsEnds() {
    return leaseMillis > 0;
  }

  public WorkerRef withLease(long millis) {
    return millis == leaseMillis ? this : new WorkerRef(worker, session, millis);
  }
}
