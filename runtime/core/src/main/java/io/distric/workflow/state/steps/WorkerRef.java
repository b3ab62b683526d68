package io.distric.workflow.state.steps;

/**
 * One run of a worker process.
 *
 * @param worker id of the worker's node
 * @param session id of the run; changes at each start
 */
public record WorkerRef(String worker, String session) {}
