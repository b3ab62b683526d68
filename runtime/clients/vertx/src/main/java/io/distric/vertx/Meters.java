package io.distric.vertx;

import io.vertx.core.Vertx;
import java.time.Duration;

/** The meters of a worker. The default methods are for an application without Micrometer. */
interface Meters {

  static Meters of(Vertx vertx, String worker) {
    return isPresent("io.micrometer.core.instrument.MeterRegistry")
        ? new RegistryMeters(vertx, worker)
        : new Meters() {};
  }

  static boolean isPresent(String className) {
    try {
      Class.forName(className, false, Meters.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException absent) {
      return false;
    }
  }

  default void connected(int coordinators) {}

  default void load(String type, int running, int slots) {}

  default void attemptEnded(String type, String outcome, Duration time) {}

  /** Removes the gauges. */
  default void close() {}
}
