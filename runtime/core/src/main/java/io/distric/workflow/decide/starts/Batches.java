package io.distric.workflow.decide.starts;

import io.distric.command.Batch;
import io.distric.command.BatchInput;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.ViolationText;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.match.Violation;
import io.distric.message.StartKeys;
import io.distric.workflow.state.instance.InstanceHeader;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds items to a batch. A batch is a delayed instance, and each run describes a batch with one
 * item.
 */
final class Batches {

  /** Maximum size of an input with several items. Tasks and outputs must be able to repeat it. */
  static final int INPUT_BYTES_MAX = 512 << 10;

  /** Maximum number of different senders. Each event of the instance contains their names. */
  static final int SENDERS_MAX = 100;

  /** Maximum number of violations that a batch stores. */
  private static final int VIOLATIONS_MAX = 100;

  private static final String ITEM = "/" + StartOptions.ITEMS + "/";

  private Batches() {}

  /** Returns a new batch with the time of its start. */
  static InstanceHeader opened(InstanceHeader item, long now) {
    return item.startingAt(batch(item).startsAt(now, now), item.input, item.fields);
  }

  /** Returns a batch that takes no more items, and is due. */
  static InstanceHeader closed(InstanceHeader open, long now) {
    return open.startingAt(Math.min(now, open.start.notBefore()), open.input, open.fields);
  }

  /** Returns a batch with one more item; null if the item exceeds a limit. */
  static @Nullable InstanceHeader joined(InstanceHeader open, InstanceHeader item, long now) {
    byte[] input = BatchInput.joined(open.input, item.input);
    TaggedFields fields = Starter.joined(open.fields, item.fields);
    if (input == null
        || input.length > INPUT_BYTES_MAX
        || Starter.all(fields).size() > SENDERS_MAX) {
      return null;
    }
    List<Violation> violations =
        Stream.concat(violations(open).stream(), violations(asItemOf(open, item)).stream())
            .distinct()
            .limit(VIOLATIONS_MAX)
            .toList();
    Batch grown = batch(open).grown();
    fields =
        fields
            .with(Field.BATCH, grown.toText())
            .with(Field.VIOLATIONS, ViolationText.write(violations));
    // Restarts and detached starts inherit the subject, by which an erasure selects them.
    if (!Objects.equals(fields.text(Field.SUBJECT), item.fields.text(Field.SUBJECT))) {
      fields = fields.without(Field.SUBJECT);
    }
    // Otherwise a loop of sent messages could go on for ever by joining batches.
    if (depth(item) > depth(open)) {
      fields = fields.with(Field.CHAIN_DEPTH, item.fields.text(Field.CHAIN_DEPTH));
    }
    return open.startingAt(grown.startsAt(open.createdAt, now), input, fields);
  }

  /**
   * Returns a batch with a start key that also depends on its last item. A restored cluster can
   * collect other items, whose requests a receiver must not take for repetitions.
   */
  static InstanceHeader keyed(InstanceHeader joined, InstanceHeader item) {
    if (hasOwnKey(joined)) {
      return joined;
    }
    String key = StartKeys.joined(identity(joined), identity(item));
    return joined.withKey(key, joined.fields.with(Field.START_KEY, key));
  }

  /** Returns whether the rule of the first item has set the idempotency key. */
  private static boolean hasOwnKey(InstanceHeader batch) {
    return batch.idempotencyKey != null
        && !batch.idempotencyKey.equals(batch.fields.text(Field.START_KEY));
  }

  private static String identity(InstanceHeader start) {
    return start.idempotencyKey == null ? start.id().toString() : start.idempotencyKey;
  }

  /** Returns an item whose violations point to the position that it gets in a batch. */
  static InstanceHeader asItemOf(InstanceHeader open, InstanceHeader item) {
    String position = ITEM + batch(open).size();
    List<Violation> moved =
        violations(item).stream()
            .map(
                it ->
                    new Violation(it.pointer().replaceFirst("^" + ITEM + 0, position), it.reason()))
            .toList();
    return moved.isEmpty()
        ? item
        : item.startingAt(
            0, item.input, item.fields.with(Field.VIOLATIONS, ViolationText.write(moved)));
  }

  private static List<Violation> violations(InstanceHeader instance) {
    return ViolationText.read(instance.fields.text(Field.VIOLATIONS));
  }

  private static int depth(InstanceHeader instance) {
    String depth = instance.fields.text(Field.CHAIN_DEPTH);
    return depth == null ? 0 : Integer.parseInt(depth);
  }

  static boolean isBatch(InstanceHeader instance) {
    return instance.fields.text(Field.BATCH) != null;
  }

  private static Batch batch(InstanceHeader instance) {
    return Objects.requireNonNull(Batch.of(instance.fields));
  }
}
