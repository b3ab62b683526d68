package io.distric.job;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;

/** Reads the header {@code Retry-After} of HTTP responses. */
public final class RetryAfter {

  private static final Duration MAX = Duration.ofDays(1);

  private RetryAfter() {}

  /**
   * Returns the requested delay. The header contains a number of seconds or a date.
   *
   * @return at most one day; zero if the header is empty, invalid or in the past
   */
  public static Duration of(String header, Instant now) {
    String value = header.strip();
    if (value.isEmpty()) {
      return Duration.ZERO;
    }
    if (value.matches("\\d+")) {
      return value.length() > 6 ? MAX : min(Duration.ofSeconds(Long.parseLong(value)));
    }
    try {
      Instant date = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(value));
      return date.isAfter(now) ? min(Duration.between(now, date)) : Duration.ZERO;
    } catch (DateTimeException _) {
      return Duration.ZERO;
    }
  }

  private static Duration min(Duration wait) {
    return wait.compareTo(MAX) < 0 ? wait : MAX;
  }
}
