package io.distric.verticle.ingest.source;

import io.distric.config.KafkaConfig;
import io.distric.protocol.InboundMessage.IdScope;
import io.distric.verticle.ingest.body.MessageHeaders;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Says which parts of a record identify its message. Without any, the source gives it an id.
 *
 * @param ignoresField whether the field {@code message_id} is ordinary data
 * @param scope where an id is unique
 */
public record RecordIds(boolean ignoresField, Scope scope) {

  /** The values of {@code kafka.headerIds}. */
  public enum Scope {
    DEFAULT,
    GLOBAL,
    PER_TOPIC,
    IGNORED
  }

  public static RecordIds of(KafkaConfig kafka) {
    String name = kafka.headerIds().replace('-', '_').toUpperCase(Locale.ROOT);
    return new RecordIds(
        kafka.ignoreMessageId(), name.isEmpty() ? Scope.DEFAULT : Scope.valueOf(name));
  }

  /** Takes ids as their senders wrote them. */
  public static RecordIds global(boolean ignoresField) {
    return new RecordIds(ignoresField, Scope.GLOBAL);
  }

  MessageHeaders applyTo(MessageHeaders headers, @Nullable String topic) {
    String id = headers.idempotencyKey();
    return switch (scope) {
      case DEFAULT, GLOBAL -> headers;
      // An empty id stays invalid.
      case PER_TOPIC ->
          id == null || id.isEmpty() || topic == null
              ? headers
              : headers.withId(IdScope.join(topic, id));
      case IGNORED -> headers.withId(null);
    };
  }

  /**
   * Returns whether an id still lacks its topic.
   *
   * @param id the id from a header or from a CloudEvent, or null
   * @param applied the result of {@link #applyTo}
   */
  boolean lacksTopic(@Nullable String id, MessageHeaders applied) {
    return id != null && !(scope == Scope.PER_TOPIC && id.equals(applied.idempotencyKey()));
  }
}
