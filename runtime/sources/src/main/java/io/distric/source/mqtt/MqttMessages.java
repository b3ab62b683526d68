package io.distric.source.mqtt;

import io.distric.access.Sha256;
import io.distric.command.MessageContext;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.source.SourceRecord;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** Converts messages of MQTT. */
final class MqttMessages {

  /** Maximum length of a message key. */
  private static final int KEY_LENGTH_MAX = 128;

  /** The last level contains the rest of a topic with more levels. */
  private static final int LEVELS_MAX = 16;

  private static final int HASH_BYTES = 8;

  /** Longer topics are cut, because the cluster keeps refused messages in memory. */
  private static final int TOPIC_LENGTH_MAX = 200;

  private MqttMessages() {}

  /** Returns the packet id, and a hash of the topic and the content. */
  static String fingerprint(MqttPublishMessage message) {
    MessageDigest digest = Sha256.digest();
    digest.update(message.topicName().getBytes(StandardCharsets.UTF_8));
    digest.update((byte) 0);
    digest.update(message.payload().getBytes());
    String hash = HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES);
    return message.messageId() + "/" + hash;
  }

  /**
   * Converts a message that is not empty.
   *
   * @param id id for the message, if it has none of its own
   * @param contentType format of the content; empty: JSON
   */
  static SourceRecord convert(
      MqttPublishMessage message, SourceOffset offset, String id, String contentType) {
    String topic = message.topicName();
    return new SourceRecord(
        offset,
        id,
        topic.length() > KEY_LENGTH_MAX ? Sha256.hex(topic) : topic,
        contentType.isEmpty() ? null : contentType,
        new MessageContext(topic, null, levels(topic)),
        message.payload().getBytes());
  }

  /** Returns the levels of a topic, so that rules can read them. */
  private static Map<String, String> levels(String topic) {
    Map<String, String> levels = new TreeMap<>();
    for (String level : topic.split("/", LEVELS_MAX)) {
      levels.put("level" + (levels.size() + 1), level);
    }
    return levels;
  }

  /** Names the topic of a message whose content is not stored. */
  static RefusedRecord describe(RefusedRecord refused, MqttPublishMessage message, String source) {
    String topic = message.topicName();
    return new RefusedRecord(
        source + "/" + topic.substring(0, Math.min(topic.length(), TOPIC_LENGTH_MAX)),
        refused.offset(),
        refused.at(),
        refused.code(),
        refused.detail());
  }
}
