package io.distric.workflow.state.instance;

import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.message.JsonHash;
import io.distric.workflow.plan.Mix;
import java.nio.charset.StandardCharsets;

/**
 * Marks the instances that {@code other_input: "fail"} has failed at their start. Such an instance
 * only keeps a request. Lists and erasures find it by its business key, but it never owns this key.
 */
public final class OtherInputs {

  /** The error code of such an instance, and of a detached step with another input. */
  public static final String CODE = "input_differs";

  private OtherInputs() {}

  /** Returns a start with the mark, which holds the hash of its input. */
  public static InstanceHeader marked(InstanceHeader start) {
    String hash = Long.toHexString(hash(start.input));
    return start.withKey(start.idempotencyKey, start.fields.with(Field.OTHER_INPUT, hash));
  }

  public static boolean isMarked(TaggedFields fields) {
    return fields.text(Field.OTHER_INPUT) != null;
  }

  /** Returns a text that is equal for marked starts with the same input. */
  public static String mark(TaggedFields fields) {
    return fields.textOrEmpty(Field.OTHER_INPUT);
  }

  /** Returns a hash that does not depend on the order of fields. */
  public static long hash(byte[] input) {
    try {
      return new JsonHash().of(input, 0, input.length);
    } catch (IllegalStateException beyondLimits) {
      // A computed input can have numbers that no message may have.
      return Mix.mix(0, new String(input, StandardCharsets.UTF_8));
    }
  }
}
