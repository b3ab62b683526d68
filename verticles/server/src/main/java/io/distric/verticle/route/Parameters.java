package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.time.TimeArgument;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Reads the parameters and headers that many routes have, and refuses invalid ones. */
public final class Parameters {

  private static final int LIMIT = 100;
  private static final int LIMIT_MAX = 1_000;
  private static final String KEY_HEADER = "Idempotency-Key";
  private static final int KEY_LENGTH_MAX = 128;

  private Parameters() {}

  public static long number(@Nullable String text, String rule) {
    try {
      long number = Long.parseLong(String.valueOf(text));
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Refused below, like a negative number.
    }
    throw bad("%s, not '%s'".formatted(rule, text));
  }

  /** Reads a time. A date begins in UTC. */
  public static Instant time(String parameter, String text) {
    return time(parameter, text, InstantSource.system().instant(), ZoneOffset.UTC);
  }

  /** Reads a time, a date that begins in a zone, or a duration before {@code now}. */
  public static Instant time(String parameter, String text, Instant now, ZoneId zone) {
    return TimeArgument.parse(text, now, zone)
        .orElseThrow(
            () -> RefusedException.badParameter(TimeArgument.fault(parameter, text), parameter));
  }

  public static boolean flag(HttpServerRequest request, String parameter) {
    return flag(parameter, request.getParam(parameter));
  }

  /** Reads the value of such a parameter. */
  public static boolean flag(String parameter, @Nullable String text) {
    if (text == null || text.equals("false")) {
      return false;
    }
    if (text.equals("true") || text.isEmpty()) {
      return true;
    }
    throw bad("%s must be true or false, not '%s'".formatted(parameter, text));
  }

  /** Like {@link #limit}, but its refusal has the code for pages. */
  public static int pageLimit(HttpServerRequest request) {
    String text = request.getParam("limit");
    if (text == null) {
      return LIMIT;
    }
    try {
      int limit = Integer.parseInt(text);
      if (limit >= 1 && limit <= LIMIT_MAX) {
        return limit;
      }
    } catch (NumberFormatException e) {
      // Refused below, like numbers outside the range.
    }
    throw new RefusedException(
        ProblemCode.BAD_PAGE.at(
            "limit must be a number from 1 to 1000, not '" + text + "'", "limit"));
  }

  public static int limit(HttpServerRequest request) {
    String text = request.getParam("limit");
    String rule = "limit must be a number from 1 to 1000";
    long limit = text == null ? LIMIT : number(text, rule);
    if (limit < 1 || limit > LIMIT_MAX) {
      throw bad("%s, not %s".formatted(rule, text));
    }
    return (int) limit;
  }

  /** Returns the last id of the page before; empty for the first page. */
  public static String after(HttpServerRequest request) {
    String cursor = request.getParam("cursor");
    if (cursor == null || cursor.isEmpty()) {
      return "";
    }
    try {
      return new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(
          ProblemCode.BAD_PAGE.problem(
              "cursor must be the value of \"next\" of the previous page"));
    }
  }

  /** Returns the last number of the page before; {@code first} for the first page. */
  public static long after(HttpServerRequest request, long first) {
    String cursor = after(request);
    String rule = "cursor must be the value of \"next\" in the page before";
    return cursor.isEmpty() ? first : number(cursor, rule);
  }

  public static String cursor(String id) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(id.getBytes(StandardCharsets.UTF_8));
  }

  public static RefusedException bad(String detail) {
    return new RefusedException(ProblemCode.BAD_CATALOG_REQUEST.problem(detail));
  }

  /** Returns the idempotency key of a request, or null. */
  public static @Nullable String idempotencyKey(HttpServerRequest request) {
    String key = request.getHeader(KEY_HEADER);
    if (key != null && (key.isEmpty() || key.length() > KEY_LENGTH_MAX)) {
      throw RefusedException.badParameter(
          KEY_HEADER + " must have 1 to " + KEY_LENGTH_MAX + " characters", KEY_HEADER);
    }
    return key;
  }
}
