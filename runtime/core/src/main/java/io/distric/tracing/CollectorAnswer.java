package io.distric.tracing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;

/**
 * The body of a collector's response. The numbers in this class are those of the Protobuf fields.
 *
 * @param rejected number of spans that the collector has rejected despite a successful status
 * @param reason the collector's explanation; can be empty
 */
record CollectorAnswer(long rejected, String reason) {

  /** Reads an {@code ExportTraceServiceResponse}. Any other body rejects no span. */
  static CollectorAnswer ofSuccess(ByteString body) {
    UnknownFieldSet partial = fields(bytes(fields(body), 1));
    List<Long> rejected = partial.getField(1).getVarintList();
    return new CollectorAnswer(
        rejected.isEmpty() ? 0 : rejected.getLast(), bytes(partial, 2).toStringUtf8());
  }

  /** Reads a {@code google.rpc.Status}, or a text such as the error page of a proxy. */
  static CollectorAnswer ofError(ByteString body) {
    ByteString message = bytes(fields(body), 2);
    return new CollectorAnswer(0, (message.isEmpty() ? body : message).toStringUtf8());
  }

  private static UnknownFieldSet fields(ByteString message) {
    try {
      return UnknownFieldSet.parseFrom(message);
    } catch (InvalidProtocolBufferException otherFormat) {
      return UnknownFieldSet.getDefaultInstance();
    }
  }

  private static ByteString bytes(UnknownFieldSet fields, int number) {
    List<ByteString> values = fields.getField(number).getLengthDelimitedList();
    return values.isEmpty() ? ByteString.EMPTY : values.getLast();
  }
}
