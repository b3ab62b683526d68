package io.distric.verticle.cli.session;

/** Exit codes of the process. */
public final class ExitCode {

  public static final int OK = 0;

  /** The command failed, or found errors. */
  public static final int FAILED = 1;

  /** Invalid arguments or configuration. */
  public static final int USAGE = 2;

  /** The linter has findings, data or a backup is partial, or a change waits for approval. */
  public static final int FINDINGS = 3;

  public static final int NOT_FOUND = 4;
  public static final int CONFLICT = 5;

  /** The key is missing or not valid, or an agent was revoked. */
  public static final int NOT_ALLOWED = 6;

  /** The node does not answer, or cannot process the request at the moment. */
  public static final int UNAVAILABLE = 7;

  /** The node stopped after an error and must be restarted. */
  public static final int BROKEN = 8;

  /** The data folder is damaged, so that a restart does not help. */
  public static final int DAMAGED = 9;

  static final int TIMED_OUT = 124;

  private ExitCode() {}

  /** Returns the exit code for the HTTP status of an error. */
  public static int ofStatus(int status) {
    return switch (status) {
      case 404 -> NOT_FOUND;
      case 409, 412 -> CONFLICT;
      case 401, 403 -> NOT_ALLOWED;
      case 429, 502, 503 -> UNAVAILABLE;
      case 504 -> TIMED_OUT;
      default -> FAILED;
    };
  }
}
