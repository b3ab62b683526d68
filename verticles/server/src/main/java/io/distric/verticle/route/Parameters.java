package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads headers and parameters of catalog requests, and refuses invalid ones. */
public final class Parameters {

  private static final int LIMIT = 100;
  private static final int LIMIT_MAX = 1_000;

  private Parameters() {}

  /** Returns the version in {@code If-Match}. */
  public static OptionalLong ifMatch(HttpServerRequest request) {
    String header = request.getHeader(HttpHeaders.IF_MATCH);
    if (header == null) {
      return OptionalLong.empty();
    }
    if (header.strip().equals("*")) {
      return OptionalLong.of(CatalogChange.ANY_VERSION);
    }
    String version = header.strip().replaceFirst("^W/", "").replace("\"", "");
    return OptionalLong.of(number(version, "If-Match must be a version such as \"3\""));
  }

  /** Returns the catalog version in {@code If-Match} or in {@code if_version}. */
  public static OptionalLong catalogVersion(HttpServerRequest request) {
    OptionalLong header = ifMatch(request);
    String text = request.getParam("if_version");
    if (text == null) {
      return header;
    }
    long parameter = number(text, "if_version must be a version number");
    if (header.isPresent() && header.getAsLong() != parameter) {
      throw bad("If-Match and if_version are different; use only one of them");
    }
    return OptionalLong.of(parameter);
  }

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

  /**
   * Refuses invalid values of the parameter {@code wait}. Valid ones have no effect: the response
   * comes when this node uses the change.
   */
  public static void checkWait(HttpServerRequest request) {
    String wait = request.getParam("wait");
    if (wait != null && !wait.equals("all") && !wait.equals("this")) {
      throw bad("wait must be 'all' or 'this', not '%s'".formatted(wait));
    }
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
}
