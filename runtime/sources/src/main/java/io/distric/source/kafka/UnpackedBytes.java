package io.distric.source.kafka;

import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Limits the unpacked bytes of a poll. Confined to the thread of its consumer.
 *
 * <p>The settings of the client limit only compressed bytes. But if a deserializer fails, the poll
 * returns the records before that one, and the next poll begins with it.
 */
final class UnpackedBytes {

  /** A poll ends with the record that exceeds this number. */
  static final int POLL_BYTES_MAX = 8 << 20;

  private long bytes;

  /** The headers of the current record, whose key and value are passed one after the other. */
  private Object current = this;

  /** Call this before each poll. */
  void reset() {
    bytes = 0;
    current = this;
  }

  /** Returns a deserializer for keys or values that leaves them unchanged. */
  Deserializer<byte[]> deserializer() {
    return new Deserializer<>() {
      @Override
      public byte[] deserialize(String topic, byte[] data) {
        return data;
      }

      @Override
      public byte[] deserialize(String topic, Headers headers, byte[] data) {
        count(headers, data.length);
        return data;
      }
    };
  }

  @SuppressWarnings("ReferenceEquality") // two records can have equal headers
  private void count(Headers headers, int length) {
    if (headers != current) {
      if (bytes > POLL_BYTES_MAX) {
        throw new SerializationException("the poll is full");
      }
      current = headers;
      for (Header header : headers) {
        bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
      }
    }
    bytes += length;
  }
}
