package io.distric.workflow.state.instance;

import io.distric.command.KeyLimit;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import org.jspecify.annotations.Nullable;

/**
 * When an instance may start, and its business key.
 *
 * @param key its business key, or null
 * @param limit limits the running instances with this key; null: no limit
 * @param notBefore time of a delayed start in milliseconds since the epoch, or 0
 * @param movable whether later messages can move its delayed start: it is a batch, or is postponed
 */
public record StartRule(
    @Nullable String key, @Nullable KeyLimit limit, long notBefore, boolean movable) {

  /** The instance starts immediately, and has no business key. */
  static final StartRule NONE = new StartRule(null, null, 0, false);

  /** Reads the rule of an instance. */
  public static StartRule of(TaggedFields fields) {
    String key = fields.text(Field.BUSINESS_KEY);
    String time = fields.text(Field.STARTS_AT);
    if (key == null && time == null) {
      return NONE;
    }
    KeyLimit limit = key == null ? null : KeyLimit.of(fields);
    boolean movable =
        key != null
            && (fields.text(Field.BATCH) != null
                || (limit != null && limit.onRunning() == KeyLimit.OnRunning.POSTPONE));
    return new StartRule(key, limit, time == null ? 0 : Long.parseLong(time), movable);
  }

  /** Reads the rule of a nested instance, which never waits for its start. */
  static StartRule ofNested(TaggedFields fields) {
    String key = fields.text(Field.CHILD_KEY);
    return key == null ? NONE : new StartRule(key, null, 0, false);
  }
}
