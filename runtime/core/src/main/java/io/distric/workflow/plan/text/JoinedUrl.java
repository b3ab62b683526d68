package io.distric.workflow.plan.text;

import io.distric.codec.DotSegment;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A complete URL. No value may add an empty segment, {@code .} or {@code ..} to its path.
 *
 * @param values positions of the characters that come from values, or that follow a value
 * @param empty positions of empty values
 */
public record JoinedUrl(String text, BitSet values, BitSet empty) {

  /** Servers also resolve encoded dots, and some ignore parameters after a semicolon. */
  private static final Pattern DOT_SEGMENT =
      Pattern.compile("(?<=[/\\\\])(?:\\.|%2[eE]){1,2}(?=[/\\\\;]|$)");

  /** How far the segments of the path are protected from values. It depends on the engine level. */
  public enum Protection {
    NONE,
    /** In the path as it is sent. */
    AS_SENT,
    /** Also in the path as servers decode it. */
    DECODED
  }

  /** Returns the error message if a value in a parameter changes the path, or null. */
  public @Nullable String fault(String parameter, Protection protection) {
    String change = change(protection);
    return change == null
        ? null
        : "a value in '"
            + parameter
            + "' "
            + change
            + ", which would lead to another address; the request was not sent."
            + " Correct the value";
  }

  /** Returns how a value changes the path in a way that is not allowed, or null. */
  private @Nullable String change(Protection protection) {
    if (protection == Protection.NONE) {
      return null;
    }
    String dots = dotSegment();
    if (dots == null && protection == Protection.DECODED) {
      dots = decodedDotSegment();
    }
    if (dots != null) {
      return "adds the segment '" + dots + "' to the path";
    }
    return empty.stream().anyMatch(this::isEmptySegment)
        ? "is empty, and leaves an empty segment in the path"
        : null;
  }

  private boolean isEmptySegment(int at) {
    int end = pathEnd(text);
    return at <= end
        && text.startsWith("/", at - 1)
        && (at == end || text.charAt(at) == '/')
        && hasPath(text.substring(0, at));
  }

  /** Returns a segment {@code .} or {@code ..} to which a value has contributed, or null. */
  private @Nullable String dotSegment() {
    Matcher dots = DOT_SEGMENT.matcher(text).region(0, pathEnd(text));
    while (dots.find()) {
      if (!values.get(dots.start(), dots.end() + 1).isEmpty()) {
        return dots.group();
      }
    }
    return null;
  }

  private @Nullable String decodedDotSegment() {
    for (DotSegment dots : DotSegment.in(text.substring(0, pathEnd(text)))) {
      if (!values.get(dots.start(), dots.end() + 1).isEmpty()) {
        return text.substring(dots.start(), dots.end());
      }
    }
    return null;
  }

  /** Whether the beginning of a URL reaches its path. */
  public static boolean hasPath(String url) {
    int host = url.indexOf("//");
    return url.indexOf('/', host < 0 ? 0 : host + 2) >= 0;
  }

  /** Returns the position of the query or fragment, or else the length. */
  public static int pathEnd(String url) {
    int end = 0;
    while (end < url.length() && url.charAt(end) != '?' && url.charAt(end) != '#') {
      end++;
    }
    return end;
  }
}
