package io.distric.packages;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why an optional package cannot load its classes.
 *
 * @param what names the package, its folder and the class
 * @param advice what the operator has to do
 */
public record PackageFault(String what, String advice) {

  /** The name of the health check of a broken package is this, and the name of the package. */
  public static final String CHECK_PREFIX = "package-";

  /** Causes can form a cycle. */
  private static final int CAUSES_MAX = 20;

  private static final String INSTALL_AGAIN =
      "replace the jars of the package with all those of this release of DistriC, and restart the"
          + " node; see 'Optional packages' in docs/reference/packages.md";

  private static final String INSTALL_LIBRARY =
      "install the system library that this error names, such as libstdc++6, check that the folder"
          + " for temporary files allows programs (mount option exec), and restart the node";

  static PackageFault of(OptionalPackage broken, Throwable error) {
    Throwable shown = linkageError(error).orElse(error);
    if (shown instanceof UnsatisfiedLinkError) {
      return new PackageFault(
          "%s cannot load its native code: %s".formatted(subject(broken), shown), INSTALL_LIBRARY);
    }
    // The message of a failed initializer can quote a password, so only its type and place count.
    Throwable cause = shown.getCause();
    return shown instanceof ExceptionInInitializerError && cause != null
        ? of(broken, "%s in %s".formatted(cause.getClass().getName(), initializedClass(cause)))
        : of(broken, shown.toString());
  }

  static PackageFault of(OptionalPackage broken, String error) {
    return new PackageFault(
        "%s cannot load its classes: %s".formatted(subject(broken), error), INSTALL_AGAIN);
  }

  /** Returns the outermost error of the JVM about a class among an error and its causes. */
  static Optional<Throwable> linkageError(Throwable error) {
    return withCauses(error).stream().filter(LinkageError.class::isInstance).findFirst();
  }

  static List<Throwable> withCauses(Throwable error) {
    return Stream.iterate(error, it -> it.getCause() == null ? it : it.getCause())
        .limit(CAUSES_MAX)
        .distinct()
        .toList();
  }

  private static String subject(OptionalPackage broken) {
    return broken.folder().isEmpty()
        ? "the package '%s' on the class path".formatted(broken.name())
        : "the package '%s' in the folder '%s' (%s)"
            .formatted(broken.name(), Path.of(broken.folder()).toAbsolutePath(), broken.key());
  }

  private static String initializedClass(Throwable cause) {
    return Stream.of(cause.getStackTrace())
        .filter(frame -> frame.getMethodName().equals("<clinit>"))
        .map(StackTraceElement::getClassName)
        .findFirst()
        .orElse("the initializer of a class");
  }

  @Override
  public String toString() {
    return what + ". To repair this, " + advice;
  }
}
