package io.distric.command;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The headers {@code traceparent} and {@code tracestate} in one text: the first, and if there is a
 * state, a line break and the second.
 */
public final class TraceContext {

  /** W3C Trace Context asks to pass on at least this many characters of a state. */
  private static final int STATE_LENGTH_MAX = 512;

  private static final char SEPARATOR = '\n';
  private static final Pattern PRINTABLE = Pattern.compile("[\\t -~]*");

  private TraceContext() {}

  /**
   * Joins the two headers. Leaves out a state that no header can contain, and the last entries of a
   * long one.
   *
   * @return null without a parent, because a state alone has no meaning
   */
  public static @Nullable String of(@Nullable String parent, @Nullable String state) {
    if (parent == null || parent.isEmpty() || parent.indexOf(SEPARATOR) >= 0) {
      return null;
    }
    String kept = state == null ? "" : state.strip();
    if (kept.length() > STATE_LENGTH_MAX) {
      kept = kept.substring(0, Math.max(0, kept.lastIndexOf(',', STATE_LENGTH_MAX)));
    }
    return kept.isEmpty() || !PRINTABLE.matcher(kept).matches()
        ? parent
        : parent + SEPARATOR + kept;
  }

  /**
   * Returns the context for the tasks of an instance, or null.
   *
   * @param span refers to the span of the instance; null if it is not traced
   * @param client the context that came with the message, or null
   */
  public static @Nullable String ofTasks(@Nullable String span, @Nullable String client) {
    return span == null ? client : of(span, state(client));
  }

  /** Adds the state of a message's client to a reference to a span. */
  public static String withState(String span, TaggedFields message) {
    String state = state(message.text(TaggedFields.Field.CLIENT_TRACE));
    return state.isEmpty() ? span : span + SEPARATOR + state;
  }

  /** Returns the header {@code traceparent}; empty without a context. */
  public static String parent(@Nullable String context) {
    if (context == null) {
      return "";
    }
    int end = context.indexOf(SEPARATOR);
    return end < 0 ? context : context.substring(0, end);
  }

  /** Returns the header {@code tracestate}; empty if there is none. */
  public static String state(@Nullable String context) {
    return context == null || context.indexOf(SEPARATOR) < 0
        ? ""
        : context.substring(context.indexOf(SEPARATOR) + 1);
  }
}
