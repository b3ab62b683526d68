package io.distric.protocol;

/**
 * The session of the detached attempts of a worker. It is never lost. The connected process of this
 * worker and installation gets its orders.
 */
public final class HostSession {

  private static final String RUN = "+host";

  private HostSession() {}

  /** Returns the id of a run with the installation that knows which attempts have begun. */
  public static String run(String run, String installation) {
    return run + RUN + '-' + installation;
  }

  /** Returns the host session that belongs to the session of a process. */
  public static String of(String session) {
    String worker = WorkerHello.workerOf(session);
    int mark = session.indexOf(RUN, worker.length());
    return WorkerHello.session(
        worker, mark < 0 ? RUN + WorkerHello.scopeOf(session) : session.substring(mark));
  }

  /** Returns whether a session is a result of {@link #of}. */
  public static boolean is(String session) {
    return session.contains(RUN) && session.equals(of(session));
  }
}
