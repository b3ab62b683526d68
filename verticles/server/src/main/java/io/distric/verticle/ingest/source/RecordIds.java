package io.distric.verticle.ingest.source;

import io.distric.access.Sha256;
import io.distric.config.KafkaConfig;
import io.distric.verticle.ingest.body.MessageHeaders;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Says which parts of a record identify its message. Without any, the source gives it an id.
 *
 * @param ignoresField whether the field {@code message_id} is ordinary data
 * @param scope where the id in a header is unique
 */
public record RecordIds(boolean ignoresField, Scope scope) {

  /** The values of {@code kafka.headerIds}. */
  public enum Scope {
    GLOBAL,
    PER_TOPIC,
    IGNORED
  }

  public static RecordIds of(KafkaConfig kafka) {
    return new RecordIds(
        kafka.ignoreMessageId(),
        Scope.valueOf(kafka.headerIds().replace('-', '_').toUpperCase(Locale.ROOT)));
  }

  /** Takes ids as their senders wrote them. */
  public static RecordIds global(boolean ignoresField) {
    return new RecordIds(ignoresField, Scope.GLOBAL);
  }

  MessageHeaders applyTo(MessageHeaders headers, @Nullable String topic) {
    String id = headers.idempotencyKey();
    return switch (scope) {
      case GLOBAL -> headers;
      // An empty id stays invalid.
      case PER_TOPIC ->
          id == null || id.isEmpty() ? headers : headers.withId(fit(topic + ":" + id));
      case IGNORED -> headers.withId(null);
    };
  }

  private static String fit(String id) {
    return id.length() <= MessageHeaders.LENGTH_MAX ? id : Sha256.hex(id);
  }
}
