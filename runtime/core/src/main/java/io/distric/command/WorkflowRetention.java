package io.distric.command;

import io.distric.command.TaggedFields.Field;

/**
 * The option {@code retention} of a workflow in the fields of its events and finished instances:
 * the number of milliseconds for which the journal and the history keep them at most.
 */
public final class WorkflowRetention {

  /** The retention of a workflow without the option, and the time at which its records expire. */
  public static final long NONE = Long.MAX_VALUE;

  private WorkflowRetention() {}

  /** Returns the retention in some fields, or {@link #NONE}. */
  public static long of(TaggedFields fields) {
    String millis = fields.text(Field.RETENTION);
    return millis == null ? NONE : Long.parseLong(millis);
  }

  /** Returns fields with a retention, unless they have a shorter one. */
  public static TaggedFields shorten(TaggedFields fields, long millis) {
    return millis == NONE || of(fields) <= millis
        ? fields
        : fields.with(Field.RETENTION, Long.toString(millis));
  }

  /** Returns the retention of an instance's own workflow, which no move has shortened. */
  public static long own(TaggedFields fields, long ofVersion) {
    String before = fields.text(Field.RETENTION_BEFORE_MOVE);
    return before == null ? ofVersion : Math.max(ofVersion, Long.parseLong(before));
  }

  /** Returns the time at which a record of some time expires, or {@link #NONE}. */
  public static long expiry(long time, long retention) {
    return retention >= NONE - time ? NONE : time + retention;
  }
}
