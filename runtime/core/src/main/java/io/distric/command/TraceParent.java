package io.distric.command;

import io.distric.message.Xxh64;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Refers to a span in the form of the HTTP header {@code traceparent}: version, id of the trace, id
 * of the span, and flags. Only messages that are traced have one.
 */
public final class TraceParent {

  private static final int TRACE_AT = "00-".length();
  private static final int TRACE_END = TRACE_AT + 32;
  private static final int SPAN_AT = TRACE_END + 1;
  private static final int SPAN_END = SPAN_AT + 16;
  private static final int LENGTH = SPAN_END + "-01".length();

  private TraceParent() {}

  /**
   * Returns the reference to the span of a workflow instance. The span is written when the instance
   * ends, but its tasks refer to it before, also on other nodes. So its id is a hash.
   *
   * @param parent refers to the parent of the span; returned as it is if it has another form
   */
  public static String ofInstance(String parent, UUID instance) {
    if (parent.length() != LENGTH) {
      return parent;
    }
    byte[] ids = (parent + instance).getBytes(StandardCharsets.US_ASCII);
    long span = Xxh64.hash(ids, 0, ids.length);
    // 0 is not a valid id.
    return parent.substring(0, SPAN_AT)
        + HexFormat.of().toHexDigits(span == 0 ? 1 : span)
        + parent.substring(SPAN_END);
  }

  /** Returns the id of the trace. */
  public static String trace(String reference) {
    return reference.substring(TRACE_AT, TRACE_END);
  }

  /** Returns the id of the span. */
  public static String span(String reference) {
    return reference.substring(SPAN_AT, SPAN_END);
  }
}
