package io.distric.verticle.refusal;

import io.distric.telemetry.MessageLimit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what a partition has refused in the attempts of sources, so that later records of the
 * same attempt do not overtake it. Confined to the partition's context.
 *
 * <p>An attempt has each record once, so a set of subjects is enough. The reader limits its size.
 * Only earlier attempts are forgotten, and nothing passes if more of them should still arrive.
 */
public final class RefusedAttempts {

  /** An attempt can arrive in several batches, which can wait for memory or for a leader. */
  static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The subjects that earlier attempts may keep, for each record of a full backlog. */
  private static final int SUBJECTS_PER_RECORD = 16;

  private final int earlierSubjectsMax;

  /** By their numbers, in the order of their first refusals. */
  private final LinkedHashMap<Integer, Attempt> attempts = new LinkedHashMap<>();

  /** The refusals of an attempt. */
  private static final class Attempt {
    private final MessageLimit limit;
    private final long since;

    /** Null if they are forgotten. */
    private @Nullable Set<Long> subjects = new HashSet<>();

    Attempt(MessageLimit limit, long since) {
      this.limit = limit;
      this.since = since;
    }
  }

  /** Creates the memory of a partition whose open instances may take so many bytes. */
  public RefusedAttempts(long openBytesMax) {
    this.earlierSubjectsMax = SUBJECTS_PER_RECORD * recordsMax(openBytesMax);
  }

  /** Returns how many refused records a reader may keep, if a partition has this limit. */
  public static int recordsMax(long openBytesMax) {
    return Math.clamp(openBytesMax / (48 << 10), 1024, 8192);
  }

  /** Forgets the attempts that have ended long ago. */
  public void expire(long nanos) {
    while (!attempts.isEmpty() && nanos - attempts.firstEntry().getValue().since >= KEEP_NANOS) {
      attempts.pollFirstEntry();
    }
  }

  /** Returns whether a record of this attempt could have to wait for another one. */
  public boolean hasAnyOf(int attempt) {
    return attempts.containsKey(attempt);
  }

  /** Notes that a limit has refused a record. */
  public void refuse(int attempt, RefusedMessages.Subjects record, MessageLimit limit, long nanos) {
    Attempt known = attempts.get(attempt);
    if (known == null) {
      forgetOldest();
      known = new Attempt(limit, nanos);
      attempts.put(attempt, known);
    }
    if (known.subjects != null) {
      known.subjects.addAll(record.joins());
    }
  }

  /** Decides about a record that no limit refuses, like {@link RefusedMessages#pass}. */
  public @Nullable MessageLimit pass(int attempt, RefusedMessages.Subjects record) {
    Attempt known = attempts.get(attempt);
    if (known == null || record.awaits().isEmpty()) {
      return null;
    }
    Set<Long> subjects = known.subjects;
    if (subjects == null) {
      return known.limit;
    }
    if (record.awaits().stream().noneMatch(subjects::contains)) {
      return null;
    }
    subjects.addAll(record.joins());
    return known.limit;
  }

  private void forgetOldest() {
    long kept = 0;
    for (Attempt earlier : attempts.sequencedValues().reversed()) {
      kept += earlier.subjects == null ? 0 : earlier.subjects.size();
      if (kept > earlierSubjectsMax) {
        earlier.subjects = null;
      }
    }
  }
}
