package io.distric.verticle.bulk;

import io.distric.workflow.state.views.DeadLetter;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a bulk action has not reached.
 *
 * @param before they have lower ids than this one
 * @param after they are dead letters that were created after this one, and the oldest one is next;
 *     null: the highest id is next
 * @param closed the cursor in the list of closed instances, which come first; null if none is left
 */
record BulkPosition(UUID before, DeadLetter.@Nullable Creation after, @Nullable String closed) {

  BulkPosition(UUID before, DeadLetter.@Nullable Creation after) {
    this(before, after, null);
  }
}
