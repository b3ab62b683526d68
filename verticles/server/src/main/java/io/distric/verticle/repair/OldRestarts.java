package io.distric.verticle.repair;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Starter;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Finds the restarts that the engine has forgotten with the dedup window. The history keeps a new
 * instance longer than the one whose place it has taken.
 */
public final class OldRestarts {

  private static final int PAGE_SIZE = 1000;

  /** The engine can forget a restart between this search and the start that follows it. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  private OldRestarts() {}

  /**
   * Returns the successors of closed instances by the ids of these. The history has no index for
   * this, so one search serves all instances of a workflow.
   */
  public static Map<UUID, UUID> of(
      List<InstanceRecord> instances, InstanceQueries queries, long now) throws IOException {
    long known = queries.restartsKnownSince(now) + MARGIN.toMillis();
    Map<String, List<InstanceRecord>> old =
        instances.stream()
            .filter(it -> it.status().terminal() && it.status() != Status.FAILED)
            .filter(it -> it.completedAt() <= known)
            .collect(Collectors.groupingBy(InstanceRecord::workflow));
    Map<UUID, UUID> successors = new HashMap<>();
    for (List<InstanceRecord> ended : old.values()) {
      search(ended, known, queries, successors);
    }
    return successors;
  }

  private static void search(
      List<InstanceRecord> ended, long known, InstanceQueries queries, Map<UUID, UUID> successors)
      throws IOException {
    Map<String, UUID> ids = new HashMap<>();
    ended.forEach(it -> ids.put(Starter.RETRY_PREFIX + it.id(), it.id()));
    InstanceRecord first = ended.getFirst();
    String message = ids.size() == 1 ? Starter.RETRY_PREFIX + first.id() : null;
    long from = ended.stream().mapToLong(InstanceRecord::createdAt).min().orElseThrow();
    InstanceFilter filter =
        new InstanceFilter(
            Set.of(), first.workflow(), null, message, null, from, known + 1, Set.of(), null, null);
    String cursor = "";
    do {
      InstanceQueries.Page page = queries.list(filter, cursor, PAGE_SIZE);
      for (InstanceRecord later : page.instances()) {
        UUID replaced = ids.get(later.messageId());
        // Other clients can choose the same id for their messages.
        if (replaced != null
            && later.parent() == null
            && later.fields().textOrEmpty(Field.CLIENT).equals(Starter.RETRIES)) {
          successors.put(replaced, later.id());
        }
      }
      cursor = page.next();
    } while (!cursor.isEmpty() && !successors.keySet().containsAll(ids.values()));
  }
}
