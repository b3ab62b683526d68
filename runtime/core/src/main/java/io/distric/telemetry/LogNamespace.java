package io.distric.telemetry;

import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Names a namespace other than {@code default} in the log lines of its threads. */
public final class LogNamespace {

  /** Name of the field in log lines. */
  public static final String KEY = "namespace";

  private LogNamespace() {}

  /** Returns the namespace of the calling thread; null for {@code default}. */
  public static @Nullable String current() {
    return MDC.get(KEY);
  }

  /** Names a namespace in all further lines of this thread; null names none. */
  public static void set(@Nullable String namespace) {
    if (namespace == null) {
      MDC.remove(KEY);
    } else {
      MDC.put(KEY, namespace);
    }
  }

  /** Returns the work for a new thread, which then has the namespace of the calling thread. */
  public static Runnable inherit(Runnable work) {
    String namespace = MDC.get(KEY);
    return namespace == null ? work : in(namespace, work);
  }

  /** Returns a factory whose threads have the namespace of the calling thread. */
  public static ThreadFactory inheriting(ThreadFactory threads) {
    String namespace = MDC.get(KEY);
    return namespace == null ? threads : work -> threads.newThread(in(namespace, work));
  }

  private static Runnable in(String namespace, Runnable work) {
    return () -> {
      set(namespace);
      work.run();
    };
  }
}
