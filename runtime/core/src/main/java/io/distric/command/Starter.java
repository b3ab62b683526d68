package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields.Field;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds who started an instance in its fields. Nested instances inherit these fields. */
public final class Starter {

  /**
   * Client name of the messages that start a new instance as a retry. The same for all operators,
   * so that a repeated retry starts no further instance: ids are compared only within a client.
   */
  public static final String RETRIES = "retry";

  /** Name of the clients of a node that needs no key. */
  public static final String ANONYMOUS = "anonymous";

  /** The id of such a message is this text, and the id of the ended instance. */
  public static final String RETRY_PREFIX = "retry-";

  private static final Pattern RETRY_ID =
      Pattern.compile(RETRY_PREFIX + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private Starter() {}

  /** Returns the value of {@code instance.started_by}; null for an instance of a schedule. */
  public static @Nullable String of(TaggedFields instance) {
    String first = instance.text(Field.STARTED_BY);
    if (first != null) {
      return first.isEmpty() ? null : first;
    }
    return instance.text(Field.PLANNED_TIME) == null ? instance.text(Field.CLIENT) : null;
  }

  /** Returns the starter, the senders of the other items of a batch, and those of restarts. */
  public static List<String> all(TaggedFields instance) {
    return Stream.concat(Stream.ofNullable(of(instance)), others(instance).stream()).toList();
  }

  private static List<String> others(TaggedFields instance) {
    byte[] stored = instance.bytes(Field.BATCH_SENDERS);
    if (stored == null) {
      return List.of();
    }
    WireReader in = new WireReader(stored);
    return in.list(1, in::text);
  }

  /** Returns the fields of a batch to which the starter of another instance has added an item. */
  public static TaggedFields joined(TaggedFields batch, TaggedFields item) {
    return joined(batch, of(item), isUnidentified(item));
  }

  /** Returns the fields of an instance with a further sender who has chosen some of its input. */
  public static TaggedFields joined(
      TaggedFields instance, @Nullable String sender, boolean unidentified) {
    TaggedFields fields = instance.with(Field.STARTER_UNIDENTIFIED, unidentified ? "" : null);
    if (sender == null || all(instance).contains(sender)) {
      return fields;
    }
    List<String> known = others(instance);
    WireWriter out = new WireWriter(64);
    out.varint(known.size() + 1);
    known.forEach(out::text);
    out.text(sender);
    return fields.withBytes(Field.BATCH_SENDERS, out.toByteArray());
  }

  /**
   * Returns whether only one client has sent the input of an instance, and so may read its data.
   * Restarts from older releases do not name their starter, so {@link #RETRIES} owns nothing.
   */
  public static boolean isOwner(String client, TaggedFields instance) {
    return client.equals(of(instance))
        && !client.equals(RETRIES)
        && instance.bytes(Field.BATCH_SENDERS) == null;
  }

  /** Returns whether a name tells a client from others. Without keys, all have the same one. */
  public static boolean isNamed(String client) {
    return !client.equals(ANONYMOUS);
  }

  /** Returns whether the starter can also have another name. */
  public static boolean isUnidentified(TaggedFields instance) {
    return instance.text(Field.STARTER_UNIDENTIFIED) != null;
  }

  /** Returns the ended instance that a message starts again; empty for other messages. */
  public static Optional<UUID> repeatedBy(String messageId, TaggedFields run) {
    return run.text(Field.RETRIED_BY) != null ? endedIn(messageId) : Optional.empty();
  }

  /** Returns the ended instance in the message id of a restart; empty for other ids. */
  public static Optional<UUID> endedIn(String messageId) {
    return RETRY_ID.matcher(messageId).matches()
        ? Optional.of(UUID.fromString(messageId.substring(RETRY_PREFIX.length())))
        : Optional.empty();
  }

  /**
   * Returns the fields of a start that repeats an ended instance. The new instance has the same
   * starter, who could otherwise approve the own request after a retry.
   */
  public static TaggedFields ofRetry(TaggedFields ended, String retriedBy) {
    String starter = of(ended);
    TaggedFields fields =
        TaggedFields.NONE
            .with(Field.STARTED_BY, starter == null ? "" : starter)
            .with(Field.STARTER_UNIDENTIFIED, ended.text(Field.STARTER_UNIDENTIFIED))
            .with(Field.RETRIED_BY, retriedBy);
    for (Field field :
        List.of(
            Field.PROTECTIONS,
            Field.BATCH_SENDERS,
            Field.DETACHED_STARTS,
            Field.KEY_OWNER,
            Field.ENCODED_KEYS,
            Field.HOME_PARTITION,
            Field.SIGNAL_EFFECTS,
            Field.UNDONE_KEYS,
            Field.UNTRACED_SIGNALS)) {
      byte[] value = ended.bytes(field);
      fields = value == null ? fields : fields.withBytes(field, value);
    }
    return fields;
  }
}
