package io.distric.dsl.task;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects requests of a connection in a test: {@code POST /charges}, or {@code /charges} for all
 * methods. The segment {@code *} matches exactly one segment of a path.
 *
 * @param method empty for all methods
 */
public record RequestPattern(String method, String path) {

  /** The parts of a request that a test can expect. */
  public static final List<String> PARTS =
      List.of("url", "query", "headers", "body", "form", "bytes");

  private static final Pattern FORM =
      Pattern.compile("(?:(GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE) )?(/[^?#\\s]*)");

  /** Reads a pattern; empty if it is invalid. */
  public static Optional<RequestPattern> parse(String text) {
    Matcher form = FORM.matcher(text);
    return form.matches()
        ? Optional.of(new RequestPattern(form.group(1) == null ? "" : form.group(1), form.group(2)))
        : Optional.empty();
  }

  /** Whether a request has this method and path. The path has no query. */
  public boolean matches(String sentMethod, String sentPath) {
    return (method.isEmpty() || method.equals(sentMethod))
        && Arrays.equals(
            path.split("/", -1),
            sentPath.split("/", -1),
            (wanted, sent) -> wanted.equals("*") ? 0 : wanted.compareTo(sent));
  }
}
