package io.distric.verticle.cli.client;

import io.distric.verticle.cli.session.CliException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select dead letters by their failure. */
final class FailureOptions {
  @Option(names = "--step", description = "Only instances that failed in this task.")
  private @Nullable String step;

  @Option(
      names = "--error-text",
      paramLabel = "TEXT",
      description = "Only instances whose error message contains this text.")
  private @Nullable String errorText;

  @Option(
      names = "--failed-from",
      paramLabel = "TIME",
      description =
          "Only instances that failed at this time or later: 24h, 2026-01-31, or"
              + " 2026-01-31T08:00:00Z.")
  private @Nullable String failedFrom;

  @Option(
      names = "--failed-before",
      paramLabel = "TIME",
      description = "Only instances that failed before this time.")
  private @Nullable String failedBefore;

  /** Sets a parameter of the HTTP API in a filter. */
  interface Setter<F> {
    F set(F filter, String parameter, String value);
  }

  /** Returns the option {@code --step}, which then selects no instances. */
  @Nullable String takeStep() {
    String given = step;
    step = null;
    return given;
  }

  /** Returns a filter with the options that were given. */
  <F> F addTo(F filter, Setter<F> setter) throws CliException {
    F result = step == null ? filter : setter.set(filter, "step", step);
    result = errorText == null ? result : setter.set(result, "error_text", errorText);
    String from = PastMessages.fixed("--failed-from", failedFrom);
    String before = PastMessages.fixed("--failed-before", failedBefore);
    result = from == null ? result : setter.set(result, "failed_from", from);
    return before == null ? result : setter.set(result, "failed_before", before);
  }
}
