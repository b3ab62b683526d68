package io.distric.verticle.ingest.http;

import io.distric.verticle.http.Warnings;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The paths {@code /api/v1/workflows/ID/run} and {@code /api/v1/starts}, which start workflows
 * without a rule.
 */
public final class RunPath {

  /** Parameter with the business key of the instance. */
  static final String BUSINESS_KEY = "business_key";

  private static final String START = "/api/v1/workflows/";
  private static final String END = "/run";

  private RunPath() {}

  /** Returns whether a request starts one workflow or several. */
  public static boolean takes(HttpServerRequest request) {
    return isList(request) || workflow(request) != null;
  }

  static boolean isList(HttpServerRequest request) {
    return "/api/v1/starts".equals(request.path()) && HttpMethod.POST.equals(request.method());
  }

  /** Returns the id of the workflow that a request starts, or null for other requests. */
  static @Nullable String workflow(HttpServerRequest request) {
    String path = request.path();
    if (path == null
        || !HttpMethod.POST.equals(request.method())
        || !path.startsWith(START)
        || !path.endsWith(END)) {
      return null;
    }
    // In /api/v1/workflows/run, the last slash belongs to both constants.
    String id =
        path.substring(START.length(), Math.max(START.length(), path.length() - END.length()));
    return id.isEmpty() || id.indexOf('/') >= 0 ? null : decoded(id);
  }

  /** Returns the headers of a request with the workflow that it starts, if it starts one. */
  static MessageHeaders starting(MessageHeaders headers, HttpServerRequest request) {
    String workflow = workflow(request);
    if (workflow == null) {
      return headers;
    }
    String key = request.getParam(BUSINESS_KEY);
    if (key != null && key.isEmpty()) {
      Warnings warnings = new Warnings(request.response());
      warnings.add("business_key is empty, so the instance has no business key");
    }
    return headers.starting(
        new MessageHeaders.Start(workflow, key == null || key.isEmpty() ? null : key));
  }

  /** Returns null if the path is invalid. The REST routes then refuse the request. */
  private static @Nullable String decoded(String id) {
    try {
      // A '+' in a path is no space.
      return URLDecoder.decode(id.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
