package io.distric.verticle.instances;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceJson;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Parameters;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.instance.InstanceIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A page of tasks: first the remaining tasks of the last instance on the previous page, then those
 * of the next instances.
 *
 * @param request parameters of the request
 * @param cursor cursor of the next instances
 * @param shown last task of the previous page, if its instance can have more tasks
 */
record TaskPage(InstanceJson writer, PageRequest request, String cursor, @Nullable UUID shown) {

  static TaskPage of(PageRequest request, InstanceJson writer) {
    if (request.cursor().isEmpty()) {
      return new TaskPage(writer, request, "", null);
    }
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(request.cursor());
      String[] parts = new String(bytes, StandardCharsets.UTF_8).split(" ", -1);
      if (parts.length == 2) {
        return new TaskPage(
            writer, request, parts[0], parts[1].isEmpty() ? null : UUID.fromString(parts[1]));
      }
    } catch (IllegalArgumentException e) {
      // Refused below, like other invalid cursors.
    }
    throw RefusedException.badCursor(request.cursor());
  }

  /** Reads a page of instances. */
  @FunctionalInterface
  interface Instances {
    /** Returns instances after a cursor that match a filter. */
    InstanceQueries.Page page(InstanceFilter filter, String cursor, int limit) throws IOException;
  }

  /** Finds the instance that a cursor names. */
  @FunctionalInterface
  interface Finder {
    /** Returns an instance, if it exists and the client may read it. */
    Optional<InstanceRecord> find(UUID id) throws IOException;
  }

  /** Writes the tasks. Returns the cursor of the next page, or an empty text. */
  String write(JsonText out, Finder finder, Instances instances) throws IOException {
    int left = request.limit();
    if (shown != null) {
      Optional<InstanceRecord> begun = finder.find(InstanceIds.instanceOf(shown));
      List<TaskRecord> rest = begun.map(this::wanted).orElse(List.of());
      UUID last = write(out, InstanceIds.instanceOf(shown), rest, left);
      if (last != null) {
        return text(cursor, last);
      }
      left -= rest.size();
    }
    if (left == 0) {
      return text(cursor, null);
    }
    InstanceQueries.Page page = instances.page(request.filter(), cursor, left);
    for (int i = 0; i < page.instances().size(); i++) {
      if (left == 0) {
        return text(page.cursors().get(i - 1), null);
      }
      InstanceRecord instance = page.instances().get(i);
      List<TaskRecord> tasks = wanted(instance);
      UUID last = write(out, instance.id(), tasks, left);
      if (last != null) {
        return text(page.cursors().get(i), last);
      }
      left -= tasks.size();
    }
    return page.next().isEmpty() ? "" : text(page.next(), null);
  }

  /** Writes up to {@code room} tasks. Returns the last written one if there are more. */
  private @Nullable UUID write(JsonText out, UUID instance, List<TaskRecord> tasks, int room) {
    List<TaskRecord> written = tasks.subList(0, Math.min(room, tasks.size()));
    written.forEach(task -> writer.write(out, instance, task));
    return written.size() < tasks.size() ? written.getLast().id() : null;
  }

  private List<TaskRecord> wanted(InstanceRecord instance) {
    // Task ids are greater than the id of their instance, and ascend in the order of the tasks.
    UUID id = instance.id();
    UUID last = shown != null && InstanceIds.instanceOf(shown).equals(id) ? shown : id;
    return instance.tasks().stream()
        .filter(task -> request.statuses().contains(task.status()))
        .filter(task -> task.id().compareTo(last) > 0)
        .toList();
  }

  private static String text(String cursor, @Nullable UUID shown) {
    return Parameters.cursor(cursor + " " + (shown == null ? "" : shown));
  }
}
