package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Lists the instances of the workflows that a key may read, except for the excluded ones. */
record ScopedPages(
    InstanceQueries queries, NamePatterns allowed, Exclusions exclusions, Reasons reasons) {

  private static final int STEP = 500;

  /** After so many steps, the page ends early, and the client continues with its cursor. */
  private static final int STEPS_MAX = 20;

  /** Returns whether an instance that matches the filter is in the list. */
  boolean shows(InstanceRecord instance) throws IOException {
    return allowed.allows(instance.workflow()) && !exclusions.excludes(instance, reasons);
  }

  InstanceQueries.Page read(InstanceFilter filter, String after, int limit) throws IOException {
    String named = filter.workflow();
    if (named != null && !allowed.allows(named)) {
      return new InstanceQueries.Page(List.of(), List.of(), "");
    }
    if (exclusions.isEmpty() && (named != null || !allowed.isLimited())) {
      return queries.list(filter, after, limit);
    }
    List<InstanceRecord> found = new ArrayList<>();
    List<String> cursors = new ArrayList<>();
    String next = after;
    int steps = 0;
    do {
      InstanceQueries.Page page = queries.list(filter, next, STEP);
      for (int i = 0; i < page.instances().size(); i++) {
        if (shows(page.instances().get(i))) {
          if (found.size() == limit) {
            return new InstanceQueries.Page(found, cursors, cursors.getLast());
          }
          found.add(page.instances().get(i));
          cursors.add(page.cursors().get(i));
        }
      }
      next = page.next();
      steps++;
    } while (!next.isEmpty() && found.size() < limit && steps < STEPS_MAX);
    return new InstanceQueries.Page(found, cursors, next);
  }
}
