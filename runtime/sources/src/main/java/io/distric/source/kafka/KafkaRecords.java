package io.distric.source.kafka;

import io.distric.access.Sha256;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.MessageContext;
import io.distric.command.SourceOffset;
import io.distric.source.SourceRecord;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Converts Kafka records to {@link SourceRecord}s. */
final class KafkaRecords {

  private static final String CONTENT_TYPE = "content-type";

  /** Each CloudEvent in binary mode has this header. */
  private static final String EVENT_VERSION = "ce_specversion";

  /** Header by which rules read the key. */
  private static final String KEY = "key";

  /** Maximum length of a message key. */
  private static final int KEY_LENGTH_MAX = 128;

  private KafkaRecords() {}

  /** The meaning of a record. */
  sealed interface Converted {}

  /** A record for the node. */
  record Message(SourceRecord record) implements Converted {}

  /** A record without a value, which deletes its key from a compacted topic. */
  record Tombstone() implements Converted {}

  /**
   * Converts a record.
   *
   * @param part name of its partition, see {@link KafkaTopics}
   * @param done offset of the first record that may still have to be processed
   * @param defaultType format of records without a header for it; empty: JSON
   */
  static Converted convert(
      ConsumerRecord<byte[], byte[]> record, String part, long done, String defaultType) {
    Map<String, String> headers = new TreeMap<>();
    String contentType = defaultType.isEmpty() ? null : defaultType;
    for (Header header : record.headers()) {
      String value = header.value() == null ? null : text(header.value());
      if (header.key().equalsIgnoreCase(CONTENT_TYPE)) {
        contentType = value;
      } else if (value != null) {
        headers.put(header.key(), value);
      }
    }
    // A CloudEvent can have any data, or none.
    boolean isEvent = headers.containsKey(EVENT_VERSION);
    if (record.value() == null && !isEvent) {
      return new Tombstone();
    }
    byte[] value = record.value() == null ? new byte[0] : record.value();
    byte[] content = SchemaPrefix.strip(value, contentType);
    String key = key(record.key());
    if (key != null) {
      headers.put(KEY, key);
    }
    String time =
        record.timestamp() < 0 ? null : Instant.ofEpochMilli(record.timestamp()).toString();
    return new Message(
        new SourceRecord(
            new SourceOffset(part, done, record.offset()),
            null, // no id, because the cluster recognizes the record by its offset
            key,
            contentType,
            new MessageContext(record.topic(), time, headers),
            content == null ? value : content,
            content == null && !isEvent ? otherFormat(SchemaPrefix.schemaId(value)) : null));
  }

  private static Problem otherFormat(int schemaId) {
    String detail =
        ("the record begins with the prefix of a schema registry (schema id %d), but the rest does"
                + " not have the expected format; set kafka.contentType, for example to"
                + " application/x-protobuf, or to application/avro to pass the bytes on unread")
            .formatted(schemaId);
    return ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(detail);
  }

  /** Returns the key as text, or its hash if it is binary or too long. */
  private static @Nullable String key(byte @Nullable [] key) {
    if (key == null || key.length == 0) {
      return null;
    }
    String text = text(key);
    return text == null || text.length() > KEY_LENGTH_MAX ? Sha256.hex(key) : text;
  }

  /** Returns the text, or null if the bytes are not UTF-8. */
  private static @Nullable String text(byte[] bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException binary) {
      return null;
    }
  }
}
