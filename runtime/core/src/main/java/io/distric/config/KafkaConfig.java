package io.distric.config;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;

/**
 * Messages from Kafka topics. Section {@code kafka}. All coordinators of a cluster need the same
 * values. See {@code docs/connect/kafka.md}.
 *
 * @param servers addresses of Kafka brokers, separated by commas, such as {@code
 *     kafka1.example.com:9092,kafka2.example.com:9092}; empty: off
 * @param topics topics to read, separated by commas
 * @param sendTopics topics to which the task {@code kafka.send} may write on this node or worker,
 *     separated by commas; {@code orders.*} allows all names that begin with {@code orders.}
 * @param packageDir folder with the jars of the Kafka package; empty: the package is on the class
 *     path
 * @param propertiesFile file with further settings of the Kafka client, for example for TLS and
 *     SASL
 * @param startTime where a topic begins that was never read: older records are skipped. A new topic
 *     waits for this setting. {@code 1970-01-01T00:00:00Z} reads all records
 * @param contentType format of records without a header {@code content-type}, such as {@code
 *     application/x-protobuf}; empty: JSON
 * @param ignoreMessageId treat the field {@code message_id} of a record as ordinary data, not as
 *     the id of the message
 * @param headerIds where the id of a record is unique: {@code per-topic} in its own topic, or
 *     {@code global} in all. With {@code ignored}, the headers {@code idempotency-key} and {@code
 *     ce_id} give no id; empty: {@code per-topic}, but {@code global} until an upgrade is finished
 * @param name name of the client that events show as the sender of the messages. Positions are
 *     stored under this name: after a change, the topics are read again, as if for the first time
 * @param roles roles of your own that the source has as the sender of its messages, separated by
 *     commas. Rules read them with {@code from_role}
 */
public record KafkaConfig(
    @Default("") String servers,
    @Default("") String topics,
    @Default("") String sendTopics,
    @Default("") String packageDir,
    @Default("") String propertiesFile,
    @Default("") String startTime,
    @Default("") String contentType,
    @Default("false") boolean ignoreMessageId,
    @Default("") String headerIds,
    @Default("kafka") String name,
    @Default("") String roles) {

  public KafkaConfig {
    new Constraints()
        .require(
            servers.isBlank()
                || !ValueParser.list(topics).isEmpty()
                || !ValueParser.list(sendTopics).isEmpty(),
            "topics",
            "must be set, because kafka.servers is set")
        .require(
            topics.isBlank() || !servers.isBlank(),
            "servers",
            "must be set, because kafka.topics is set")
        .require(
            sendTopics.isBlank() || !servers.isBlank(),
            "servers",
            "must be set, because kafka.sendTopics is set")
        .require(
            startTime.isEmpty() || isTime(startTime),
            "startTime",
            "must be a time since 1970, such as 2026-01-31T08:00:00Z")
        .oneOf(
            "headerIds",
            headerIds.isEmpty() ? "per-topic" : headerIds,
            "global",
            "per-topic",
            "ignored")
        .clientName("name", name)
        .namedRoles("roles", roles)
        .verify();
  }

  private static boolean isTime(String text) {
    try {
      return Instant.parse(text).toEpochMilli() >= 0;
    } catch (DateTimeException | ArithmeticException e) {
      return false;
    }
  }

  /** Whether the node reads from Kafka. */
  public boolean enabled() {
    return !topicNames().isEmpty();
  }

  /** Returns the names in {@code topics}. */
  public List<String> topicNames() {
    return ValueParser.list(topics);
  }

  /** Returns the names in {@code roles}. */
  public List<String> roleNames() {
    return ValueParser.list(roles);
  }

  /** Returns the names in {@code sendTopics}. */
  public List<String> sendTopicNames() {
    return ValueParser.list(sendTopics);
  }
}
