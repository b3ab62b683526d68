package io.distric.protocol;

/**
 * The session of the detached attempts of a worker. It is never lost: it stands for whichever
 * process of this worker is connected.
 */
public final class HostSession {

  private static final String RUN = "+host";

  private HostSession() {}

  /** Returns the host session that belongs to the session of a process. */
  public static String of(String session) {
    return WorkerHello.session(WorkerHello.workerOf(session), RUN + WorkerHello.scopeOf(session));
  }

  /** Returns whether a session is a result of {@link #of}. */
  public static boolean is(String session) {
    return session.contains(RUN) && session.equals(of(session));
  }
}
