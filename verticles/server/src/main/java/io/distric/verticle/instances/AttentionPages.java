package io.distric.verticle.instances;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Lists the instances that need attention, newest first. */
final class AttentionPages {
  private static final String CURSOR = "a.";
  private static final int STEP = 1000;

  /** After so many steps, the page ends early, and the client continues with its cursor. */
  private static final int STEPS_MAX = 20;

  private AttentionPages() {}

  /**
   * Reads a page.
   *
   * @param filter the other conditions of the list
   * @throws IllegalArgumentException if the cursor is invalid
   */
  static InstanceQueries.Page read(
      ScopedPages pages, InstanceFilter filter, String cursor, int limit) throws IOException {
    Reasons reasons = pages.reasons();
    List<InstanceRecord> found = new ArrayList<>();
    UUID reached = position(cursor);
    for (int steps = 0; steps < STEPS_MAX; steps++) {
      List<UUID> suspects = reasons.suspectsBefore(reached, STEP);
      for (UUID id : suspects) {
        InstanceRecord instance = pages.queries().find(id).filter(filter::matches).orElse(null);
        if (instance != null && pages.shows(instance) && reasons.needsAttention(instance)) {
          if (found.size() == limit) {
            return page(found, CURSOR + found.getLast().id());
          }
          found.add(instance.listed());
        }
      }
      if (suspects.size() < STEP) {
        return page(found, "");
      }
      reached = suspects.getLast();
    }
    return page(found, CURSOR + reached);
  }

  private static UUID position(String cursor) {
    if (cursor.isEmpty()) {
      return InstanceQueries.LAST;
    }
    if (!cursor.startsWith(CURSOR)) {
      throw new IllegalArgumentException("'" + cursor + "' is not a cursor of this list");
    }
    return UUID.fromString(cursor.substring(CURSOR.length()));
  }

  private static InstanceQueries.Page page(List<InstanceRecord> found, String next) {
    return new InstanceQueries.Page(
        found, found.stream().map(it -> CURSOR + it.id()).toList(), next);
  }
}
