package io.distric.verticle.workers;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceJson;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.codec.JsonText;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.instance.InstanceIds;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The route that lists the running tasks of a worker, also those in loops and child workflows.
 *
 * @param machines the state of each partition
 */
record WorkerTaskRoute(
    List<PartitionMachine> machines, InstanceQueries queries, BlockingReads reads)
    implements Routes {

  private static final InstanceJson WRITER = new InstanceJson(worker -> worker);

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listWorkerTasks", this::list);
  }

  private void list(Call call) {
    String worker = call.pathParam("id");
    UUID before = cursor(call.request().getParam("cursor"));
    int limit = Parameters.pageLimit(call.request());
    reads.json(
        call,
        () ->
            page(running(worker).headSet(before, false).descendingSet(), limit, call.workflows()));
  }

  private static UUID cursor(@Nullable String text) {
    try {
      return text == null || text.isEmpty() ? InstanceQueries.LAST : UUID.fromString(text);
    } catch (IllegalArgumentException invalid) {
      throw RefusedException.badCursor(String.valueOf(text));
    }
  }

  /** Returns the ids of the tasks. They begin with the time at which their instance was created. */
  private NavigableSet<UUID> running(String worker) {
    NavigableSet<UUID> tasks = new TreeSet<>();
    for (PartitionMachine machine : machines) {
      Set<String> sessions =
          machine.gauges().runningSessions().stream()
              .filter(session -> WorkerHello.workerOf(session).equals(worker))
              .collect(Collectors.toSet());
      tasks.addAll(machine.runningIds(sessions));
    }
    return tasks;
  }

  private JsonText page(Set<UUID> tasks, int limit, NamePatterns allowed) throws IOException {
    JsonText out = new JsonText(4096).object().name("tasks").list();
    int listed = 0;
    String next = null;
    for (UUID id : tasks) {
      Optional<InstanceRecord> instance = queries.find(InstanceIds.instanceOf(id));
      Optional<TaskRecord> task =
          instance.filter(it -> allowed.allows(it.workflow())).flatMap(it -> it.task(id));
      if (task.isEmpty()) {
        continue;
      }
      if (listed++ == limit) {
        return out.endList().name("next").text(next).endObject();
      }
      WRITER.write(out, InstanceIds.instanceOf(id), task.get());
      next = id.toString();
    }
    return out.endList().name("next").nothing().endObject();
  }
}
