package io.distric.dsl.ast;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The error codes of the engine and of the built-in tasks. Retries, mocks, expectations of tests
 * and the documentation use these codes. Plugins may add codes of their own.
 *
 * <p>Some errors have an exact code beside the general one that results show: {@code http_503} for
 * {@code http_5xx}, {@code connection_lost} for {@code io_error} and {@code connect_timeout} for
 * {@code timeout}.
 *
 * <p>The workflow engine uses this class for its decisions, which must be the same on all replicas.
 * A change of the codes or their properties therefore needs a new engine level: a version of the
 * engine's behaviour, to which all coordinators change together.
 */
public enum TaskError {
  /** The attempt did not end within its time limit. */
  TIMEOUT("timeout", true),
  /** The server answered with a status from 400 to 499. */
  HTTP_4XX("http_4xx", false),
  /** The server answered with a status from 500 to 599. */
  HTTP_5XX("http_5xx", true),
  /** The server could not be reached. */
  CONNECT_FAILED("connect_failed", true),
  /** The connection failed. See also {@link #CONNECTION_LOST}. */
  IO_ERROR("io_error", true),
  /** An {@link #IO_ERROR} after the request was sent: the server may have acted on it. */
  CONNECTION_LOST("connection_lost", true),
  /** A {@link #TIMEOUT} before the request was sent: the server did not accept a connection. */
  CONNECT_TIMEOUT("connect_timeout", true),
  /** The plugin threw an exception. */
  PLUGIN_ERROR("plugin_error", true),
  /** {@code core.fail} without a code. */
  FAILED("failed", true),
  /** The worker does not have a secret, or cannot read it. */
  SECRET_MISSING("secret_missing", true),
  /** The catalog does not have the connection, or its settings cannot be used. */
  BAD_CONNECTION("bad_connection", true),
  /** The connection got no access token. */
  AUTH_FAILED("auth_failed", true),
  /** The task cannot use its parameters. */
  BAD_INPUT("bad_input", false),
  /** The configuration does not allow the address. */
  FORBIDDEN("forbidden", false),
  /** The server's answer is larger than the configured limit. */
  TOO_LARGE("too_large", false),
  /** The result is larger than the configured limit. */
  RESULT_TOO_LARGE("result_too_large", false),
  /** The worker has no such task type. */
  UNKNOWN_TYPE("unknown_type", false),
  /** The task has probably caused the loss of several workers. */
  WORKER_LOST("worker_lost", false),
  /** The task failed after it may have had its effect, for example with an unreadable result. */
  EFFECT_UNKNOWN("effect_unknown", false);

  /** The code of a command that has failed is this text and its exit code. */
  public static final String EXIT = "exit_";

  private static final Pattern HTTP_STATUS = Pattern.compile("http_[45][0-9][0-9]");

  /**
   * Statuses from 400 to 499 after which another attempt can succeed: time-out, too early, too many
   * requests.
   */
  private static final List<String> TEMPORARY = List.of("http_408", "http_425", "http_429");

  /** Statuses from 500 to 599 with which a server says that it has not processed the request. */
  private static final Pattern UNPROCESSED = Pattern.compile("http_5(0[135-9]|1[01])");

  private static final Set<TaskError> UNDONE =
      EnumSet.of(
          TIMEOUT, WORKER_LOST, CONNECTION_LOST, RESULT_TOO_LARGE, TOO_LARGE, EFFECT_UNKNOWN);

  private final String code;
  private final boolean retryable;

  TaskError(String code, boolean retryable) {
    this.code = code;
    this.retryable = retryable;
  }

  /** The code as rules and results spell it. */
  public String code() {
    return code;
  }

  /** All codes, without those of single HTTP statuses. */
  public static List<String> codes() {
    return Arrays.stream(values()).map(TaskError::code).toList();
  }

  /** The error with a code; {@code http_503} is {@link #HTTP_5XX}. Empty for codes of plugins. */
  public static Optional<TaskError> of(String code) {
    String known = HTTP_STATUS.matcher(code).matches() ? general(code) : code;
    return Arrays.stream(values()).filter(error -> error.code.equals(known)).findFirst();
  }

  /** The code that results show for an exact code: {@code http_5xx} for {@code http_503}. */
  public static String general(String code) {
    if (HTTP_STATUS.matcher(code).matches()) {
      return code.substring(0, 6) + "xx";
    }
    return switch (code) {
      case "connection_lost" -> IO_ERROR.code;
      case "connect_timeout" -> TIMEOUT.code;
      default -> code;
    };
  }

  /**
   * Whether a code in {@code retry.on} selects an error.
   *
   * @param named in the rule; {@code http_5xx} selects every error from 500 to 599
   */
  public static boolean selects(String named, String code) {
    return named.equals(code) || named.equals(general(code));
  }

  /** Whether a task that failed with this exact code may have done its work all the same. */
  public static boolean leavesEffectUnknown(String code) {
    return of(code).filter(UNDONE::contains).isPresent();
  }

  /**
   * Whether this exact code leaves a possible effect only with {@link Options#STRICT_EFFECTS}.
   * These are an unexpected exception, 500, 502, 504, and the statuses above 511 that gateways
   * define.
   */
  public static boolean mayHideEffect(String code) {
    return code.equals(PLUGIN_ERROR.code)
        || (general(code).equals(HTTP_5XX.code) && !UNPROCESSED.matcher(code).matches());
  }

  /** Whether another attempt can succeed. True for unknown codes, such as those of plugins. */
  public static boolean isRetryable(String code) {
    return TEMPORARY.contains(code) || of(code).map(error -> error.retryable).orElse(true);
  }
}
