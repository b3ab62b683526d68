package io.distric.verticle.workers;

import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.task.HideableTask;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The task {@code workers.list}. It runs on coordinators. Thread-safe. */
record WorkersTask(RosterKeeper roster) implements HideableTask {

  private static final long RETRY_MILLIS = 100;
  private static final String LABELS = "labels";

  @Override
  public String name() {
    return TaskDescriptions.WORKERS_LIST;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    Value given = Paths.field(Json.trusted(PlainJson.write(context.input())), LABELS);
    // A workflow would act on all workers if a mistake in its filter were ignored.
    for (String name : context.input().keySet()) {
      if (!name.equals(LABELS) && !name.equals(TaskDescriptions.DEPTH)) {
        return badInput(
            "workers.list has no parameter '%s'; write labels: { role: \"web\" }".formatted(name));
      }
    }
    Map<String, String> labels = new TreeMap<>();
    if (given instanceof Value.Fields(var fields)) {
      for (Map.Entry<String, Value> label : fields.entrySet()) {
        Value value = label.getValue();
        if (value instanceof Value.Items
            || value instanceof Value.Fields
            || !(Functions.text(value) instanceof Value.Text(String text))) {
          return badInput(
              "the label '%s' must be a text, a number or a boolean".formatted(label.getKey()));
        }
        labels.put(label.getKey(), text);
      }
    }
    if (labels.isEmpty() && !(given instanceof Value.Missing)) {
      return badInput(
          "labels must be a map with at least one label that has a value; to list all workers,"
              + " leave it out");
    }
    return TaskOutcome.completed(result(await(labels)));
  }

  private static TaskOutcome badInput(String message) {
    return TaskOutcome.rejected("bad_input", message);
  }

  /** The time limit of the task ends this loop with an interrupt. */
  private Roster await(Map<String, String> labels) throws InterruptedException {
    Optional<Roster> found = roster.find(labels);
    while (found.isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      found = roster.find(labels);
    }
    return found.get();
  }

  private static Map<String, Object> result(Roster found) {
    List<Object> workers = new ArrayList<>();
    List<Object> absent = new ArrayList<>();
    found.workers().forEach((name, it) -> (it.isAbsent() ? absent : workers).add(fields(name, it)));

    Map<String, Object> result = new LinkedHashMap<>();
    result.put("workers", workers);
    result.put("absent", absent);
    return result;
  }

  private static Map<String, Object> fields(String name, KnownWorker worker) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put(LABELS, worker.labels());
    if (worker.isAgent()) {
      fields.put("agent", true);
    }
    if (worker.isAbsent()) {
      fields.put("lost_at", Instant.ofEpochMilli(worker.lostAt()).toString());
    }
    return fields;
  }
}
