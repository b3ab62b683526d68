package io.distric.verticle.cli.session;

import io.distric.api.ProblemCode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ends a command with a message for the user and an exit code. */
public final class CliException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  @SuppressWarnings("serial") // never serialized
  private final List<JsonObject> diagnostics;

  private CliException(String message, int exitCode, List<JsonObject> diagnostics) {
    super(message);
    this.exitCode = exitCode;
    this.diagnostics = List.copyOf(diagnostics);
  }

  public static CliException of(ProblemCode code, String sentence) {
    return of(code, sentence, ExitCode.ofStatus(code.status()));
  }

  /** Creates the error for invalid arguments. */
  public static CliException usage(String sentence) {
    return of(ProblemCode.USAGE, sentence, ExitCode.USAGE);
  }

  public static CliException of(ProblemCode code, String sentence, int exitCode) {
    return new CliException(code.code() + ": " + sentence, exitCode, List.of());
  }

  /** Returns an argument, or throws a usage error with this advice if the user did not give it. */
  public static <T> T required(@Nullable T argument, String advice) throws CliException {
    if (argument == null) {
      throw usage(advice);
    }
    return argument;
  }

  /**
   * Creates an error with the errors and warnings of rule files.
   *
   * @param message begins with an error code
   */
  public static CliException withDiagnostics(
      String message, int exitCode, List<JsonObject> diagnostics) {
    return new CliException(message, exitCode, diagnostics);
  }

  /** Errors and warnings of rule files. */
  public List<JsonObject> diagnostics() {
    return diagnostics;
  }

  public int exitCode() {
    return exitCode;
  }

  /** Returns the same error for a line of a file. */
  public CliException at(Path file, int line) {
    return new CliException("%s:%d: %s".formatted(file, line, getMessage()), exitCode, diagnostics);
  }
}
