package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.task.SchedulingOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of a task that the engine follows. Each option comes from the task itself, else from the
 * action of the rule, else from the defaults of the workflow.
 *
 * @param timeoutMillis time limit of an attempt; 0: the limit of the engine
 * @param retry retries after a failed attempt
 * @param priority priority in the ready queue, 0 to 9; a higher one starts first
 * @param locality labels of the workers, from engine level 4 on; null: any worker
 * @param exclusive whether two attempts must never run at the same time, from engine level 5 on
 * @param isolation the process in which the task has to run; null: that of the worker will do
 * @param computesScheduling whether one of the {@link SchedulingOptions} has to be computed
 */
public record TaskPolicy(
    long timeoutMillis,
    Options.Retry retry,
    int priority,
    @Nullable Locality locality,
    boolean exclusive,
    @Nullable Isolation isolation,
    boolean computesScheduling) {

  public static final int PRIORITIES = 10;

  private static final int PRIORITY = 5;
  private static final long FOREVER = Long.MAX_VALUE / 4;
  private static final Options.Retry ONCE =
      new Options.Retry(1, new Options.Backoff(Duration.ZERO, Duration.ZERO, 100), 0, List.of());

  /** The retries of {@link Options#AUTO_RETRY}. The ten delays add up to at most 303 seconds. */
  private static final Options.Retry AUTOMATIC =
      new Options.Retry(
          11,
          new Options.Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1), 200),
          200,
          List.of("connect_failed", "connect_timeout", "http_429", "http_503"));

  /**
   * Combines the options of a step.
   *
   * @param isolable whether the step is a task that a plugin can run
   */
  static TaskPolicy of(Options own, Options run, Options defaults, boolean isolable) {
    long timeout =
        first(own.timeout(), run.timeout(), defaults.timeout()).map(TaskPolicy::millis).orElse(0L);
    Options.Retry retry =
        first(own.retry(), run.retry(), defaults.retry())
            .orElse(defaults.isSet(Options.AUTO_RETRY) ? AUTOMATIC : ONCE);
    int priority = first(own.priority(), run.priority(), defaults.priority()).orElse(PRIORITY);
    Optional<Locality> locality = first(own.locality(), run.locality(), defaults.locality());
    return new TaskPolicy(
        timeout,
        retry,
        Math.clamp(priority, 0, PRIORITIES - 1),
        locality.orElse(null),
        first(own.exclusive(), run.exclusive(), defaults.exclusive()).orElse(false),
        isolable ? Isolation.of(List.of(own, run, defaults)).orElse(null) : null,
        Stream.of(own, run, defaults).anyMatch(it -> !SchedulingOptions.computed(it).isEmpty()));
  }

  /** Returns the policy with the value of one of the {@link ComputedTimes}. */
  public TaskPolicy with(String name, Duration value) {
    long timeout = name.equals(ComputedTimes.TIMEOUT) ? millis(value) : timeoutMillis;
    return new TaskPolicy(
        timeout,
        ComputedTimes.with(retry, name, value),
        priority,
        locality,
        exclusive,
        isolation,
        computesScheduling);
  }

  /** Returns the time limit of the whole instance, or {@link Long#MAX_VALUE}. */
  public static long deadlineMillis(Options run, Options defaults) {
    return run.deadline().or(defaults::deadline).map(TaskPolicy::millis).orElse(Long.MAX_VALUE);
  }

  /** Returns whether the retries are those of {@link Options#AUTO_RETRY}. */
  @SuppressWarnings("ReferenceEquality") // an author can write an equal option
  public boolean retriesAutomatically() {
    return retry == AUTOMATIC;
  }

  /**
   * Returns whether a failed attempt can be retried.
   *
   * @param code error code that users see
   * @param exactCode detailed error code, or {@code code} again
   * @param retryable what the task recommends; ignored if {@code retry.on} is set
   */
  public boolean retries(String code, String exactCode, boolean retryable) {
    return retry.on().isEmpty()
        ? retryable
        : retry.on().stream()
            .anyMatch(named -> named.equals(code) || TaskError.selects(named, exactCode));
  }

  /**
   * Returns whether a failed attempt can be retried, without {@link
   * EngineFeature#RETRY_BY_ERROR_CODE}.
   */
  public boolean retries(String code) {
    return retry.on().isEmpty() || retry.on().contains(code);
  }

  /**
   * Returns the delay before the next attempt: the backoff, reduced by a random part of the jitter.
   *
   * @param failures number of failed attempts, at least 1
   * @param entropy any random number
   */
  public long waitMillis(int failures, long entropy) {
    return waitMillis(retry, failures, entropy);
  }

  /**
   * Does the same after an answer that says that the server is busy. There can be more of them than
   * attempts, so the delays beyond the attempts are at least the automatic ones.
   */
  public long busyWaitMillis(int failures, long entropy) {
    long own = waitMillis(failures, entropy);
    return failures < retry.attempts()
        ? own
        : Math.max(own, waitMillis(AUTOMATIC, failures, entropy));
  }

  private static long waitMillis(Options.Retry retry, int failures, long entropy) {
    long max = millisOrZero(retry.backoff().max());
    long wait = Math.min(millisOrZero(retry.backoff().first()), max);
    for (int i = 1; i < failures && wait < max && wait > 0; i++) {
      long grown = Mix.scaled(wait, retry.backoff().factorPercent(), 100);
      if (grown == wait) {
        break;
      }
      wait = Math.min(grown, max);
    }
    // The jitter is in thousandths.
    long drawn = Mix.scaled(wait, retry.jitter(), 1000);
    return wait - drawn + Long.remainderUnsigned(entropy, drawn + 1);
  }

  private static <T> Optional<T> first(Optional<T> own, Optional<T> run, Optional<T> defaults) {
    return own.or(() -> run).or(() -> defaults);
  }

  /** Returns a time limit in milliseconds: at least 1, and safe to add to a time. */
  public static long millis(Duration duration) {
    return Math.max(1, millisOrZero(duration));
  }

  private static long millisOrZero(Duration duration) {
    if (duration.isNegative()) {
      return 0;
    }
    // The limit prevents an overflow when a duration is added to a time.
    return duration.toSeconds() > FOREVER / 1000 ? FOREVER : duration.toMillis();
  }
}
