package io.distric.workflow;

import io.distric.api.Event;
import io.distric.cause.Cause;
import io.distric.codec.WireWriter;
import io.distric.command.LogLines;
import io.distric.command.TaggedFields;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the whole content of some values, such as the results of log entries and snapshots.
 * Empty components of records do not count, so a later release can add one that old levels leave
 * empty. Neither do the names of classes and components.
 */
public final class Fingerprint {

  private long hash;

  public void add(@Nullable Object value) {
    hash = mix(hash, of(value));
  }

  public long value() {
    return hash;
  }

  /** Returns 0 for an empty value. */
  private static long of(@Nullable Object value) {
    return switch (value) {
      case null -> 0;
      case Boolean flag -> flag ? 1 : 0;
      case Number number -> number.longValue();
      case String text -> text.hashCode();
      // Older releases have no causes. The bytes of a snapshot show a stored one.
      case Cause _ -> 0;
      case Enum<?> constant -> constant.name().hashCode();
      case UUID id -> mix(id.getMostSignificantBits(), id.getLeastSignificantBits());
      case byte[] bytes -> Arrays.hashCode(bytes);
      case int[] numbers -> Arrays.hashCode(numbers);
      case Optional<?> optional -> of(optional.orElse(null));
      case Collection<?> items ->
          items.stream().mapToLong(it -> of(it) + 1).reduce(0, Fingerprint::mix);
      case Map<?, ?> map -> mix(of(map.keySet()), of(map.values()));
      case TaggedFields fields -> of(bytes(fields));
      case LogLines lines -> of(lines.lines());
      case Record record -> ofComponents(record);
      default -> throw new AssertionError("no fingerprint for " + value.getClass());
    };
  }

  private static byte[] bytes(TaggedFields fields) {
    WireWriter out = new WireWriter(64);
    TaggedFields.write(out, fields);
    return out.toByteArray();
  }

  private static long ofComponents(Record record) {
    return Arrays.stream(record.getClass().getRecordComponents())
        .filter(component -> !isOnlyForTrials(record, component))
        .mapToLong(component -> of(read(record, component)))
        .filter(part -> part != 0)
        .reduce(0, Fingerprint::mix);
  }

  /** No node stores or sends the signal of this event. Only {@code distric test} reads it. */
  private static boolean isOnlyForTrials(Record record, RecordComponent component) {
    return record instanceof Event.TaskChanged && component.getName().equals("signal");
  }

  private static @Nullable Object read(Record record, RecordComponent component) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read " + component, e);
    }
  }

  private static long mix(long before, long next) {
    return Long.rotateLeft(before * 0x9E37_79B9_7F4A_7C15L, 29) + next;
  }
}
