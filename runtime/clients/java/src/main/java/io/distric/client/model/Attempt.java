package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;

/**
 * An attempt of a task that failed.
 *
 * @param json the object as the node sent it
 */
public record Attempt(JsonMap json) implements View {

  /** The name of the step in the workflow. */
  public String step() {
    return json.text("task_definition_id");
  }

  public long number() {
    return json.number("attempt");
  }

  public String worker() {
    return json.text("assigned_worker");
  }

  public Instant startedAt() {
    return json.time("started_at");
  }

  public Instant completedAt() {
    return json.time("completed_at");
  }

  public Failure error() {
    return new Failure(json.object("error"));
  }

  /** The last lines that the attempt has logged. Empty in lists. */
  public List<LogLine> log() {
    return json.objects("log", LogLine::new);
  }

  /** The number of earlier lines that are not in {@link #log}. */
  public long logDropped() {
    return json.findNumber("log_dropped").orElse(0);
  }
}
