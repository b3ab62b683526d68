package io.distric.protocol;

import io.distric.access.Client;
import io.distric.access.Sha256;
import io.distric.command.MessageContext;
import io.distric.command.TaggedFields;
import io.distric.message.Xxh64;
import org.jspecify.annotations.Nullable;

/**
 * A received message whose payload was not parsed yet.
 *
 * @param correlation number by which the HTTP server finds the waiting request
 * @param client name of the client's API key, or {@code anonymous}
 * @param idempotencyKey message id from a header, used if the payload has no {@code message_id}
 * @param type declared message type
 * @param key partition key
 * @param sender IP address of the client, or null if it is unknown
 * @param bytes array that contains the payload; must not be changed
 * @param offset position of the payload in the array
 * @param length length of the payload in bytes
 * @param workflow id of a workflow that the client starts without a rule, with the payload as its
 *     input; null: the rules decide
 * @param start fields of the message, such as {@link TaggedFields.Field#TRACE}, and of the instance
 *     that is started without a rule, such as its business key
 * @param format format of the payload
 * @param context source, time and headers of the message; null if it has none
 * @param fixedId whether {@code idempotencyKey} is the id even if the payload has a {@code
 *     message_id}, which is then an ordinary field
 * @param recordTime time of the record of a source as ISO 8601, at which windows count the message;
 *     null: they use the time of receipt
 * @param identity the client with its roles; null if it has none, as a schedule
 * @param generatedId whether a node has generated {@code idempotencyKey}, and evaluates the message
 *     again
 * @param connection number of the connection or source within this node, whose messages keep their
 *     order; {@link #ALONE} if there is none
 * @param repeated whether a source passes a refused record again, which metrics have counted
 * @param idScope the topic within which the id of the sender counts; null: it counts for the client
 */
public record InboundMessage(
    long correlation,
    String client,
    @Nullable String idempotencyKey,
    @Nullable String type,
    @Nullable String key,
    @Nullable String sender,
    byte[] bytes,
    int offset,
    int length,
    @Nullable String workflow,
    TaggedFields start,
    Format format,
    @Nullable MessageContext context,
    boolean fixedId,
    @Nullable String recordTime,
    @Nullable Client identity,
    boolean generatedId,
    int connection,
    boolean repeated,
    @Nullable IdScope idScope) {

  /** The {@link #connection} of a message that has no order with others. */
  public static final int ALONE = 0;

  /**
   * Returns the number of a connection. Two of them rarely have the same number, and then keep a
   * common order.
   */
  public static int numberOf(Object connection) {
    return System.identityHashCode(connection) | Integer.MIN_VALUE;
  }

  /**
   * Returns the number of one attempt of a source. It contains all records that wait, in their
   * order, so it has no order with other attempts.
   */
  public static int numberOfAttempt(Object attempt) {
    return Math.max(1, System.identityHashCode(attempt) & Integer.MAX_VALUE);
  }

  /** Returns whether a {@link #connection} is an attempt of a source. */
  public static boolean isAttempt(int connection) {
    return connection > 0;
  }

  /** Formats of payloads. */
  public enum Format {
    JSON,
    MESSAGE_PACK,
    PROTOBUF,
    /** Any bytes, which rules cannot read. */
    BYTES
  }

  /** Returns a copy with another payload in JSON. */
  public InboundMessage withJson(byte[] json, int size, @Nullable String declaredType) {
    return new InboundMessage(
        correlation,
        client,
        idempotencyKey,
        declaredType,
        key,
        sender,
        json,
        0,
        size,
        workflow,
        start,
        Format.JSON,
        context,
        fixedId,
        recordTime,
        identity,
        generatedId,
        connection,
        repeated,
        idScope);
  }

  /** Returns a copy that has an id if its payload has none. */
  public InboundMessage withId(String id, boolean generated) {
    return new InboundMessage(
        correlation,
        client,
        id,
        type,
        key,
        sender,
        bytes,
        offset,
        length,
        workflow,
        start,
        format,
        context,
        fixedId,
        recordTime,
        identity,
        generated,
        connection,
        repeated,
        idScope);
  }

  /** Returns a reference to the span of the message, or null if the message is not traced. */
  public @Nullable String trace() {
    return start.size() == 0 ? null : start.text(TaggedFields.Field.TRACE);
  }

  /**
   * Returns the number of its evaluator. One connection has one evaluator, and so keeps its order.
   */
  public int evaluator(int evaluators) {
    return Math.floorMod(connection == ALONE ? correlation : connection, evaluators);
  }

  /** Returns a hash of the payload's bytes. */
  public long hash() {
    return Xxh64.hash(bytes, offset, length);
  }

  /**
   * The topic of a broker within which the id of a message counts.
   *
   * @param coversKey whether this also applies to {@link InboundMessage#idempotencyKey}, and not
   *     only to the field {@code message_id}
   * @param globalUntil engine time up to which the source can have passed ids without their topics
   */
  public record IdScope(String topic, boolean coversKey, long globalUntil) {

    private static final int LENGTH_MAX = 128;

    /** Returns {@code TOPIC:ID}, or its hash if that is too long for an id. */
    public static String join(String topic, String id) {
      // The first colon must end the topic.
      String both = topic.replace("%", "%25").replace(":", "%3A") + ":" + id;
      return both.length() <= LENGTH_MAX ? both : Sha256.hex(both);
    }
  }
}
