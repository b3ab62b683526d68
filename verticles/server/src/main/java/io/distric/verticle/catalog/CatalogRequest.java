package io.distric.verticle.catalog;

import io.distric.access.VisibleText;
import io.distric.catalog.change.CatalogChange;
import io.distric.verticle.route.Parameters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.OptionalLong;

/** Reads the headers and parameters of changes of the catalog, and refuses invalid ones. */
final class CatalogRequest {

  private static final int COMMENT_CHARS_MAX = 500;

  private CatalogRequest() {}

  /** Returns the version in {@code If-Match}. */
  static OptionalLong ifMatch(HttpServerRequest request) {
    String header = request.getHeader(HttpHeaders.IF_MATCH);
    if (header == null) {
      return OptionalLong.empty();
    }
    if (header.strip().equals("*")) {
      return OptionalLong.of(CatalogChange.ANY_VERSION);
    }
    String version = header.strip().replaceFirst("^W/", "").replace("\"", "");
    return OptionalLong.of(Parameters.number(version, "If-Match must be a version such as \"3\""));
  }

  /** Returns the catalog version in {@code If-Match} or in {@code if_version}. */
  static OptionalLong catalogVersion(HttpServerRequest request) {
    OptionalLong header = ifMatch(request);
    String text = request.getParam("if_version");
    if (text == null) {
      return header;
    }
    long parameter = Parameters.number(text, "if_version must be a version number");
    if (header.isPresent() && header.getAsLong() != parameter) {
      throw Parameters.bad("If-Match and if_version are different; use only one of them");
    }
    return OptionalLong.of(parameter);
  }

  /**
   * Refuses invalid values of the parameter {@code wait}. Valid ones have no effect: the response
   * comes when this node uses the change.
   */
  static void checkWait(HttpServerRequest request) {
    String wait = request.getParam("wait");
    if (wait != null && !wait.equals("all") && !wait.equals("this")) {
      throw Parameters.bad("wait must be 'all' or 'this', not '%s'".formatted(wait));
    }
  }

  /** Returns the reason for a change or a decision; empty if there is none. */
  static String comment(HttpServerRequest request) {
    String comment = request.getParam("comment");
    return comment == null ? "" : line(comment, "comment");
  }

  /** Returns a text for the audit log, whose records are lines. */
  static String line(String text, String name) {
    if (text.length() > COMMENT_CHARS_MAX) {
      throw Parameters.bad(
          "'%s' can have at most %d characters".formatted(name, COMMENT_CHARS_MAX));
    }
    return VisibleText.of(text.strip().replaceAll("[\\s\\p{Cntrl}]+", " "));
  }
}
