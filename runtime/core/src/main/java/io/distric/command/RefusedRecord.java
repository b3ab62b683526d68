package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A record of a source that is not a valid message.
 *
 * @param part part of the source, see {@link SourceOffset}
 * @param offset number of the record
 * @param at engine time of the refusal in milliseconds since the epoch; 0 until it is stored
 * @param code error code, see {@code ProblemCode}
 */
public record RefusedRecord(String part, long offset, long at, String code, String detail) {

  /** Returns a copy with the time of the refusal. */
  public RefusedRecord stored(long now) {
    return new RefusedRecord(part, offset, now, code, detail);
  }

  public void writeTo(WireWriter out) {
    out.text(part);
    out.varint(offset);
    out.signed(at);
    out.text(code);
    out.text(detail);
  }

  /** Reads a record that {@link #writeTo} has written. */
  public static RefusedRecord readFrom(WireReader in) {
    return new RefusedRecord(in.text(), in.varint(), in.signed(), in.text(), in.text());
  }

  /**
   * A record of a broker, or an element of a webhook, that its sender will not repeat although it
   * is not a valid message.
   *
   * @param client name of the source or of the endpoint as a sender
   * @param origin where the input has come from, and why it was refused
   * @param id its message id, or null
   * @param key its partition key, or null
   * @param contentType format of the content; null: JSON
   * @param content null if the content is lost, as for records that a broker has deleted
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record InvalidInput(
      String client,
      RefusedRecord origin,
      @Nullable String id,
      @Nullable String key,
      @Nullable String contentType,
      @Nullable MessageContext context,
      byte @Nullable [] content) {

    public void writeTo(WireWriter out) {
      out.text(client);
      origin.writeTo(out);
      out.textOrNull(id);
      out.textOrNull(key);
      out.textOrNull(contentType);
      out.flag(context != null);
      if (context != null) {
        out.textOrNull(context.source());
        out.textOrNull(context.time());
        out.varint(context.headers().size());
        context
            .headers()
            .forEach(
                (name, value) -> {
                  out.text(name);
                  out.text(value);
                });
      }
      out.bytesOrNull(content);
    }

    /** Reads an input that {@link #writeTo} has written. */
    public static InvalidInput readFrom(WireReader in) {
      return new InvalidInput(
          in.text(),
          RefusedRecord.readFrom(in),
          in.textOrNull(),
          in.textOrNull(),
          in.textOrNull(),
          in.flag() ? new MessageContext(in.textOrNull(), in.textOrNull(), headers(in)) : null,
          in.bytesOrNull());
    }

    private static Map<String, String> headers(WireReader in) {
      Map<String, String> headers = new TreeMap<>();
      for (int left = in.count(2); left > 0; left--) {
        headers.put(in.text(), in.text());
      }
      return headers;
    }
  }
}
