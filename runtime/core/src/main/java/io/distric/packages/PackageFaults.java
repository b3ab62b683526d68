package io.distric.packages;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The optional packages of this process that cannot load their classes. Thread-safe.
 *
 * <p>The JVM loads a class at its first use, so such an error can occur on any thread and at any
 * time. Its stack trace names the class loader, and so the package. The JVM never tries the class
 * again, so a fault stays until the process ends.
 */
public final class PackageFaults {

  private static final Logger LOG = LoggerFactory.getLogger(PackageFaults.class);

  private static final AtomicInteger NUMBERS = new AtomicInteger();
  private static final Map<OptionalPackage, String> LOADER_NAMES = new ConcurrentHashMap<>();
  private static final Map<OptionalPackage, PackageFault> FAULTS = new ConcurrentHashMap<>();

  private PackageFaults() {}

  /** Returns the name that the class loader of a package must have. */
  public static String watch(OptionalPackage watched) {
    return LOADER_NAMES.computeIfAbsent(watched, it -> it.name() + "-" + NUMBERS.incrementAndGet());
  }

  /**
   * Reports an error if a class of an optional package is its cause.
   *
   * @return the text for the operator; empty for all other errors
   */
  public static Optional<String> note(Throwable error) {
    return PackageFault.linkageError(error)
        .flatMap(PackageFaults::origin)
        .map(broken -> note(broken, error));
  }

  /** Reports why a package cannot load its classes, and returns the text for the operator. */
  public static String note(OptionalPackage broken, Throwable error) {
    return add(broken, PackageFault.of(broken, error));
  }

  /** Reports the error of a package that runs in a process of its own. */
  public static String note(OptionalPackage broken, String error) {
    return add(broken, PackageFault.of(broken, error));
  }

  /** Like {@link #note(Throwable)}, but returns the message of any other error. */
  public static String message(Throwable error) {
    return note(error).orElseGet(() -> String.valueOf(error.getMessage()));
  }

  /** Handles an error that nothing has caught on an event loop of a package. */
  public static void uncaught(Throwable error) {
    if (note(error).isEmpty()) {
      LOG.error("An event loop of an optional package has an unhandled error", error);
    }
  }

  /** Returns the faults, by the names of their health checks. */
  public static Map<String, PackageFault> checks() {
    Map<String, PackageFault> checks = new TreeMap<>();
    FAULTS.forEach((broken, fault) -> checks.put(PackageFault.CHECK_PREFIX + broken.name(), fault));
    return checks;
  }

  /** Keeps the first fault: the following ones are often only its consequences. */
  private static String add(OptionalPackage broken, PackageFault fault) {
    PackageFault first = FAULTS.putIfAbsent(broken, fault);
    if (first == null) {
      LOG.error("A package is broken: {}", fault);
    }
    return Objects.requireNonNullElse(first, fault).toString();
  }

  private static Optional<OptionalPackage> origin(Throwable error) {
    return Stream.of(error.getStackTrace())
        .flatMap(
            frame ->
                LOADER_NAMES.entrySet().stream()
                    .filter(loader -> loader.getValue().equals(frame.getClassLoaderName())))
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
