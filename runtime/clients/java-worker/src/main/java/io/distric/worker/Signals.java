package io.distric.worker;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles SIGTERM and SIGINT. Used by one thread.
 *
 * <p>A shutdown hook would run at the same time as the hooks that close the logs and databases of
 * the tasks, and the exit code would be 143. The compiler has no access to {@code sun.misc.Signal}
 * with the option {@code --release}, so this class uses reflection.
 */
final class Signals {

  private static final System.Logger LOG = System.getLogger(Worker.class.getName());

  /** The earlier handlers, by the name of the signal. */
  private final Map<String, Object> replaced = new LinkedHashMap<>();

  private Signals() {}

  static Signals handle(Runnable action) {
    Signals signals = new Signals();
    try {
      MethodHandle run =
          MethodHandles.publicLookup()
              .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
              .bindTo(action);
      Object handler =
          MethodHandleProxies.asInterfaceInstance(
              Class.forName("sun.misc.SignalHandler"),
              MethodHandles.dropArguments(run, 0, Object.class));
      for (String name : List.of("TERM", "INT")) {
        signals.replaced.put(name, install(name, handler));
      }
    } catch (ReflectiveOperationException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The worker cannot handle signals, so tasks get no grace time. Add the module"
              + " jdk.unsupported to the JVM, or call stop() in a shutdown hook",
          e);
    }
    return signals;
  }

  void restore() {
    try {
      for (Map.Entry<String, Object> earlier : replaced.entrySet()) {
        install(earlier.getKey(), earlier.getValue());
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot restore the handlers of signals", e);
    }
  }

  /** Returns the earlier handler. */
  private static Object install(String name, Object handler) throws ReflectiveOperationException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    return signal
        .getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
        .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
  }
}
