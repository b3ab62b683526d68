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
import org.jspecify.annotations.Nullable;

/**
 * Finds the restarts that the engine has forgotten with the dedup window. The history keeps a new
 * instance longer than the one whose place it has taken. It has no index for this, so one search
 * serves all instances of a workflow. Used by the thread of one request or bulk action.
 */
public final class OldRestarts {

  private static final int PAGE_SIZE = 1000;

  /** The engine can forget a restart between this search and the start that follows it. */
  private static final long MARGIN_MILLIS = Duration.ofMinutes(1).toMillis();

  private record Successor(UUID id, long createdAt) {}

  private final InstanceQueries queries;
  private final @Nullable String message;

  /** For each workflow, the time before which all its restarts were found. */
  private final Map<String, Long> searchedUntil = new HashMap<>();

  private final Map<String, Successor> byMessage = new HashMap<>();

  /**
   * Creates the search.
   *
   * @param only the one instance that will be asked for, or null
   */
  public OldRestarts(InstanceQueries queries, @Nullable UUID only) {
    this.queries = queries;
    this.message = only == null ? null : Starter.RETRY_PREFIX + only;
  }

  /** Returns the successors of closed instances by the ids of these. */
  public Map<UUID, UUID> of(List<InstanceRecord> instances, long now) throws IOException {
    long known = queries.restartsKnownSince(now) + MARGIN_MILLIS;
    Map<String, List<InstanceRecord>> old =
        instances.stream()
            .filter(it -> it.status().terminal() && it.status() != Status.FAILED)
            .filter(it -> it.completedAt() <= known)
            .collect(Collectors.groupingBy(InstanceRecord::workflow));
    Map<UUID, UUID> successors = new HashMap<>();
    for (List<InstanceRecord> ended : old.values()) {
      String workflow = ended.getFirst().workflow();
      long from =
          searchedUntil.getOrDefault(workflow, message == null ? 0 : ended.getFirst().createdAt());
      if (from <= known) {
        search(workflow, from);
        searchedUntil.put(workflow, now - MARGIN_MILLIS);
      }
      for (InstanceRecord instance : ended) {
        Successor next = byMessage.get(Starter.RETRY_PREFIX + instance.id());
        if (next != null && next.createdAt <= known) {
          successors.put(instance.id(), next.id);
        }
      }
    }
    return successors;
  }

  private void search(String workflow, long from) throws IOException {
    InstanceFilter filter =
        new InstanceFilter(
            Set.of(), workflow, null, message, null, from, Long.MAX_VALUE, Set.of(), null, null);
    String cursor = "";
    do {
      InstanceQueries.Page page = queries.list(filter, cursor, PAGE_SIZE);
      for (InstanceRecord later : page.instances()) {
        // Other clients can choose the same id for their messages.
        if (later.parent() == null
            && later.fields().textOrEmpty(Field.CLIENT).equals(Starter.RETRIES)) {
          byMessage.put(later.messageId(), new Successor(later.id(), later.createdAt()));
        }
      }
      cursor = page.next();
    } while (!cursor.isEmpty() && (message == null || byMessage.isEmpty()));
  }
}
